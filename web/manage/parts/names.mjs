// With the way "code" the nodes know voters by their ids alone. Their names are in the code file, and are searched there.

import { labelOf, searchFor } from "../../lists/members.mjs";
import { button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";

const MOST_NAMED = 20;

/** @type {WeakMap<object, Map<string, import("../../lib/client/code-file.mjs").Member>>} */
const indexes = new WeakMap();

/** The members of a file, by their ids on the roll. @param {import("../../lib/client/code-file.mjs").CodeFile} file */
export function membersOf(file) {
  if (!indexes.has(file)) indexes.set(file, new Map(file.members.map((member) => [member.voter, member])));
  return indexes.get(file);
}

/** These lines of the roll with what the file says of them, and only those in which all words of `find` occur. */
export function named(voters, file, find = "") {
  const members = file ? membersOf(file) : new Map();
  const withName = (voter) => {
    const { number, name, email } = members.get(voter.id) ?? (file ? { name: t("codes.outdated.name") } : {});
    return { ...voter, number: number || null, name: name || null, email: email || null };
  };
  return voters.map(withName).filter(searchFor(find));
}

/** "Ada, Bo, …" */
export function someOf(members, nameOf = (member) => labelOf(member) || (member.voter ?? member.id)) {
  const names = members.slice(0, MOST_NAMED).map((member) => nameOf(member));
  return [...names, ...(members.length > MOST_NAMED ? ["…"] : [])].join(", ");
}

export const lacksNames = (desk) => desk.election.way === "code" && !desk.codes.file;

/** Whether the code file should be opened for its names. A meeting that has lost it goes on without them. */
export const awaitsNames = (desk) => lacksNames(desk) && !desk.meeting?.code_file_lost_at;

/** In the place of what needs the file. @param {() => Promise<unknown>} onOpened */
export function openFirst(desk, onOpened, text = t("codes.names")) {
  const open = () => desk.try(() => desk.codes.need().then(onOpened));
  return html`<p>${text}</p><div class="actions">${button(t("codes.open"), { onClick: open })}</div>`;
}
