// @ts-check
// Named votes in the console: the choice, which is folded away, its suggestion, and who voted how.

import { DEFAULT_SCHEME, isNamed, NAMED_SCHEME } from "../lib/scheme/name.mjs";
import { api } from "../ui/api.mjs";
import { button, choice } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { listedName, namedBallots, readNamedVotes } from "../ui/named-votes.mjs";
import { html, nothing } from "../ui/page.mjs";
import { lacksNames, membersOf, openFirst } from "./codes/names.mjs";

/**
 * @import { NamedVote, NameOf } from "../ui/named-votes.mjs"
 * @import { Desk } from "./desk.mjs"
 */

/**
 * @param {{scheme?: string}} draft @param {(scheme: string) => void} onChange
 * @param {{secret?: string, hint?: string}} [options] `secret` is the scheme that the vote has if it is not named.
 */
export function namingField(draft, onChange, { secret = DEFAULT_SCHEME, hint = "" } = {}) {
  if (!isNamed(draft) && draft.scheme && draft.scheme !== secret) return nothing; // Its trustees have made it a mix-net.
  const box = choice({
    ...{ name: "named", value: "yes", type: "checkbox", checked: isNamed(draft), label: t("naming.choose") },
    about: `${t("naming.hint")} ${hint}`,
    onChange: (isOn) => onChange(isOn ? NAMED_SCHEME : secret),
  });
  return html`<details class="rare" id="naming"><summary>${t(isNamed(draft) ? "naming.named" : "naming.secret")}</summary>${box}</details>`;
}

/** @param {Desk} desk @param {{id: string, scheme: string}} vote An election, a meeting's list, or one of its votes. */
export function namingSuggestion(desk, { id, scheme }) {
  if (desk.isObserver || (id === desk.election.id && scheme !== DEFAULT_SCHEME)) return nothing;
  const onClick = () =>
    desk.try(() => api.patch(`/api/elections/${id}`, { scheme: NAMED_SCHEME }).then(() => desk.reload()));
  return html`<p>${t("naming.suggested")}</p><p>${button(t("naming.choose"), { busy: desk.busy, onClick })}</p>`;
}

/** Null unless this is a named vote that is counted. @param {{id: string, scheme: string, status: string}} vote */
export const namedVotesOf = async (vote) =>
  isNamed(vote) && vote.status === "tallied" ? readNamedVotes(vote.id) : null;

/** With the way "code", only the code file has the names. @param {Desk} desk @returns {NameOf} */
export const namesIn = (desk) => (member) => {
  const { file } = desk.codes;
  return listedName((file && member.id && membersOf(file)?.get(member.id)) || member);
};

/** @param {Desk} desk @param {import("#api").Schemas["Question"][]} questions @param {NamedVote[] | null} votes */
export function whoVotedHow(desk, questions, votes) {
  if (!votes) return nothing;
  const list = lacksNames(desk)
    ? openFirst(desk, async () => {}, t("naming.code_file"))
    : namedBallots(questions, votes, namesIn(desk));
  return html`<section class="card"><h2>${t("named.list")}</h2>${list}</section>`;
}
