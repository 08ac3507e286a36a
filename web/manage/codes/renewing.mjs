// @ts-check
// Gives the members of a meeting's copy new codes in a new code file. After an interruption it goes on where it stopped.

import { newMember } from "../../lib/client/code-file.mjs";
import { issue, newestCode } from "../../lib/client/issuing.mjs";
import { base64url } from "../../lib/format/bytes.mjs";
import { sortedById } from "../../lists/mixing.mjs";
import { api } from "../../ui/api.mjs";
import { t } from "../../ui/i18n.mjs";
import { membersOf } from "../parts/names.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { pieces, wholeRoll } from "../parts/roll-pages.mjs";
import { giveCodes, making } from "./giving.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Member } from "../../lib/client/code-file.mjs"
 * @import { Desk } from "../desk.mjs"
 * @typedef {Schemas["VoterView"]} Voter
 */

/**
 * Opens the original's code file, and checks that it knows everybody whom no server knows. Throws Stopped.
 * @param {Desk} original @param {Voter[]} members
 */
export async function openOldFile(original, members) {
  const lacking = () => members.filter(({ id }) => !original.codes.file || !membersOf(original.codes.file)?.has(id));
  const isNameless = original.election.way === "code";
  if (isNameless && lacking().length) await original.codes.openAnother();
  const file = await original.codes.need();
  const count = isNameless ? lacking().length : 0;
  if (count) throw new Stopped(t("codes.doubt.unknown", { count }));
  return file;
}

/**
 * Throws Stopped, Refused, NoAnswer.
 * @param {Desk} original @param {Voter[]} members Those of the original who come along. @param {Desk} copy
 */
export async function renewCodes(original, members, copy) {
  const oldMembers = copy.election.organiser_key ? [] : (await openOldFile(original, members)).members;
  if (copy.election.way !== "code") return giveCodesAgain(copy, members, oldMembers);
  if (oldMembers.length) await makeFile(copy, members, oldMembers);
  await enrolFromFile(copy);
}

/** Names a member by what both lists say of her, because they have no id in common. @param {Voter} voter */
const detailsOf = ({ number, name, email }) => JSON.stringify([number, name, email]);

/**
 * The servers have copied the members, so the old file adds only their postal addresses.
 * @param {Desk} copy @param {Voter[]} members @param {Member[]} oldMembers
 */
async function giveCodesAgain(copy, members, oldMembers) {
  const hadCode = new Set(members.filter(({ key }) => key).map(detailsOf));
  const needsCode = (/** @type {Voter} */ voter) =>
    copy.election.way === "both" || !voter.email || hadCode.has(detailsOf(voter));
  const voters = (await wholeRoll(copy)).filter((voter) => !voter.key && needsCode(voter));
  const listed = oldMembers.map((member) => ({ ...member, postal: member.postal.split("\n") }));
  Object.assign(copy.codes, { listed });
  if (voters.length) await giveCodes(copy, voters);
}

/** Takes weights and groups from the list, because the file may be older. @param {Desk} copy @param {Voter[]} members @param {Member[]} oldMembers */
function makeFile(copy, members, oldMembers) {
  const byId = new Map(oldMembers.map((member) => [member.voter, member]));
  const decimal = new Intl.NumberFormat("en", { useGrouping: false, maximumFractionDigits: 9 });
  return copy.codes.change((file) =>
    making(copy, members, async (/** @type {Voter} */ { id, weight, group }) => {
      const member = newMember({ ...byId.get(id), weight: decimal.format(weight), group });
      await issue(file, copy.election, member);
      file.members.push(member);
    }),
  );
}

/** Puts those of the new file on the list who are not there yet. @param {Desk} copy */
async function enrolFromFile(copy) {
  const file = await copy.codes.need();
  const enrolled = new Set((await wholeRoll(copy)).map(({ id }) => id));
  const missing = file.members.filter(({ voter }) => !enrolled.has(voter));
  const voters = await making(copy, missing, async (/** @type {Member} */ member) => {
    const code = await newestCode(file, copy.election, member);
    const { voter: id, weight, group } = member;
    return { id, key: code && base64url(code.key), weight: Number(weight), group };
  });
  for (const piece of pieces(sortedById(voters))) {
    await api.post(`${copy.path}/roll/changes`, { add: piece });
  }
}
