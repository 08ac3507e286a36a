// Members get codes: those of a list, those who are on the roll already, and one who lost a letter. The file is saved
// first, so that no node has a key whose member the organisation could forget.

import { newMember } from "../../lib/client/code-file.mjs";
import { follow, issue, newestCode } from "../../lib/client/issuing.mjs";
import { turns } from "../../lib/client/turns.mjs";
import { base64url, unbase64url } from "../../lib/format/bytes.mjs";
import { fingerprint, writeLink } from "../../lib/format/codes.mjs";
import { isRecognised } from "../../lists/likeness.mjs";
import { Register } from "../../lists/members.mjs";
import { Refused } from "../../ui/api.mjs";
import { t } from "../../ui/i18n.mjs";
import { membersOf } from "../parts/names.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { act } from "./acts.mjs";

/** @typedef {import("../desk.mjs").Desk} Desk */

const PIECE = 1000;

/**
 * Enters the members of a list in the code file. Returns those who are not on the roll yet, each with `id` and `key`.
 * One who `isBack` was in the file before, and keeps the code. Throws Stopped, Refused, NoAnswer.
 * @param {Desk} desk
 * @param {import("../../lists/members.mjs").Member[]} listed
 */
export function withCodes(desk, listed) {
  return desk.codes.change(async (file) => {
    const { election } = desk;
    const roll = election.roll_size ? await wholeRoll(desk) : [];
    // Only the file can tell whether somebody is on such a roll already.
    const count = election.way === "code" ? roll.filter(({ id }) => !membersOf(file).has(id)).length : 0;
    if (count) throw new Stopped(t("codes.doubt.unknown", { count }));
    const [onRoll, inFile] = [registerOf(roll), registerOf(file.members)];
    return making(
      desk,
      listed.filter((one) => !onRoll.find(one)),
      async (one) => {
        const member = enter(file, newMember(textsOf(one), keptId(file, election, recognised(inFile, one), one)));
        const newest = await newestCode(file, election, member);
        const { key } = newest ?? (await issue(file, election, member));
        if (election.status !== "draft") desk.codes.late.add(member.voter);
        return { ...one, id: member.voter, key: base64url(key), isBack: newest !== null };
      },
    );
  });
}

/** New codes for these lines of the roll; one that they had ends. Throws Stopped, Refused, NoAnswer. @param {Desk} desk */
export async function giveCodes(desk, voters) {
  const listed = registerOf(desk.codes.listed);
  const before = desk.election.organiser_key ? await desk.codes.need() : null;
  const codes = await desk.codes.change((file) =>
    making(desk, voters, async (voter) => {
      const asListed = () => newMember(textsOf({ ...recognised(listed, known(voter)), ...known(voter) }), voter.id);
      const member = (await memberOf(desk, file, voter)) ?? enter(file, asListed());
      const { key } = await issue(file, desk.election, member, desk.codes.file && voter.key);
      return { voter: voter.id, key: base64url(key) };
    }),
  );
  codes.sort((first, second) => (first.voter < second.voter ? -1 : 1)); // The log must not show the order of names.
  for (let start = 0; start < codes.length; start += PIECE) {
    try {
      await act(desk, "codes", { codes: codes.slice(start, start + PIECE) });
    } catch (error) {
      // Otherwise the newest copy would take codes that still work for ended.
      if (before && start === 0 && error instanceof Refused) await desk.codes.replace(before);
      throw error;
    }
  }
}

/**
 * Corrects members in the code file, which changes only if `send` succeeds. Throws Stopped, Refused, NoAnswer.
 * @param {Desk} desk
 * @param {{entry: any, fields: Record<string, string | number>}[]} changes
 * @param {() => Promise<unknown>} send
 */
export function correctInFile(desk, changes, send) {
  return desk.codes.change(async (file) => {
    for (const { entry, fields } of changes) {
      const member = await memberOf(desk, file, entry);
      if (!member) throw new Stopped(t("codes.doubt.unknown", { count: 1 }));
      for (const [name, value] of Object.entries(fields)) member[name] = String(value ?? "").trim();
    }
    await send();
  });
}

/** `linkFor` gives the link that signs in with a code. It names the file that the code was `madeBy`. @param {Desk} desk */
export async function linkMaker({ election, codes }) {
  const madeBy = fingerprint((await codes.key()).public, election.way);
  const [site, id] = [new URL(document.baseURI).origin, unbase64url(election.id)];
  return { madeBy, linkFor: (code) => writeLink(site, { election: id, code, fingerprint: madeBy }) };
}

/** The member of the file on this line of the roll. A correction gives a line a new id, and leaves its key. */
async function memberOf(desk, file, voter) {
  const isMoved = voter.key && desk.codes.file && !membersOf(file).has(voter.id);
  return membersOf(file).get(
    isMoved ? (await follow(file, desk.election, [voter])).members.get(voter.id).voter : voter.id,
  );
}

/** The roll has null for what it does not know. */
const known = (voter) => ({ ...voter, number: voter.number ?? "", name: voter.name ?? "", email: voter.email ?? "" });

const textsOf = (listed) => ({ ...listed, postal: listed.postal?.join("\n") });

/** @returns {Register<any>} */
function registerOf(members) {
  const register = new Register();
  for (const member of members) register.add(known(member));
  return register;
}

/** The number of somebody who has left may be another person's by now. */
const recognised = (register, member) => register.find(member, (found) => isRecognised(found, member));

/**
 * The id of one who comes back as `listed`. The nodes keep number, name and address with an id: if these differ there
 * is none, and the `earlier` member leaves the file.
 */
function keptId(file, { way }, earlier, listed) {
  const isSame = (field) => earlier[field] === listed[field];
  if (!earlier || way === "code" || ["number", "name", "email"].every(isSame)) return earlier?.voter;
  if (membersOf(file).delete(earlier.voter)) file.members.splice(file.members.indexOf(earlier), 1);
  return undefined;
}

/** Into the file, in the place of what it said of this voter. The count of their codes goes on. */
function enter(file, member) {
  const earlier = membersOf(file).get(member.voter);
  if (earlier) return Object.assign(earlier, { ...member, issues: earlier.issues });
  file.members.push(member);
  membersOf(file).set(member.voter, member);
  return member;
}

/** What `make` gives for each, while the page stays usable and shows how far it is. */
export function making(desk, all, make) {
  return desk.showing(t("codes.making"), async (tell) => {
    const [made, turn] = [[], turns()];
    for (const one of all) {
      if (made.push(await make(one)) % 100 === 0) tell(made.length / all.length);
      await turn();
    }
    return made;
  });
}
