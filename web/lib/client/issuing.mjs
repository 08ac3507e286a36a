// The codes of a code file, for the roll of one election (docs/protocol/elections.md, "The code file").

import { base64url, unbase64url } from "../format/bytes.mjs";
import { fingerprint, makeCode, organiserKey, voterKey } from "../format/codes.mjs";
import { MOST_ISSUES, newMember } from "./code-file.mjs";
import { turns } from "./turns.mjs";

/**
 * @typedef {import("./code-file.mjs").CodeFile} CodeFile
 * @typedef {import("./code-file.mjs").Member} Member
 * @typedef {{id: string, way: string}} Election As the API shows it.
 * @typedef {{id: string, key: string | null, weight: number | string, group: string | null}} Line Of the roll, as the API shows it.
 * @typedef {object} Difference
 * @property {Member} member
 * @property {"added" | "unknown" | "missing" | "changed" | "foreign" | "ended"} kind
 * `added`: by another copy of the file. `unknown`: on the roll alone. `missing`: in the file alone. `changed`: another weight
 * or group. `foreign`: a key that the file did not make. `ended`: not the key of the member's newest code.
 */

/** After so many searches in vain, the keys that the file does not know are taken for foreign. */
const MOST_SEARCHES = 20;
const organiserKeys = new WeakMap();

/**
 * The member's next code, which it notes in `member.issues`. Throws RangeError after `MOST_ISSUES`.
 * @param {CodeFile} file @param {Election} election @param {Member} member
 * @param {string | null} [onRoll] The key that the roll has for the member now, which may come from another copy of the file.
 * @returns {Promise<{code: string, key: Uint8Array}>}
 */
export async function issue(file, election, member, onRoll) {
  if (onRoll) await find(file, election, member, onRoll);
  const number = (member.issues[election.id] ?? 0) + 1;
  if (number > MOST_ISSUES) throw new RangeError(`a member has at most ${MOST_ISSUES} codes`);
  member.issues[election.id] = number;
  return derive(file, election, member, election.id, number);
}

/**
 * By the ids on the roll: who each voter is, and the code of each whose key there is the file's newest. And where file and
 * roll differ. Codes that another copy made are noted in `issues`.
 * @param {CodeFile} file @param {Election} election @param {Line[]} roll
 * @returns {Promise<{members: Map<string, Member>, codes: Map<string, string>, differences: Difference[]}>}
 */
export async function follow(file, election, roll) {
  const left = new Map(file.members.map((member) => [member.voter, member]));
  const [members, codes, differences, turn] = [new Map(), new Map(), [], turns()];
  const moved = await offTheRoll(file, election, roll);
  let inVain = 0;
  for (const { id, key, weight, group } of roll) {
    await turn();
    const voter = moved.get(key) ?? id;
    const member = left.get(voter) ?? newMember({ weight: plain(Number(weight)), group }, id);
    const isKnown = left.delete(voter);
    members.set(id, member);
    const found = key ? await find(file, election, member, key, inVain < MOST_SEARCHES) : null;
    if (found && !found.isEnded) codes.set(id, found.code);
    if (key && !found) {
      inVain++;
      differences.push({ kind: "foreign", member });
    } else if (!isKnown) differences.push({ kind: key ? "added" : "unknown", member });
    else if (found ? found.isEnded : Object.keys(member.issues).length) differences.push({ kind: "ended", member });
    else if (Number(weight) !== Number(member.weight) || (group ?? "") !== member.group) {
      differences.push({ kind: "changed", member });
    }
  }
  for (const member of left.values()) differences.push({ kind: "missing", member });
  return { members, codes, differences };
}

/** Their ids, by their newest keys. Whose name or address was corrected has a new id on the roll, and the old key. */
async function offTheRoll(file, election, roll) {
  const [ids, found, turn] = [new Set(roll.map(({ id }) => id)), new Map(), turns()];
  for (const member of file.members.filter(({ voter }) => !ids.has(voter))) {
    await turn();
    const newest = await newestCode(file, election, member);
    if (newest) found.set(base64url(newest.key), member.voter);
  }
  return found;
}

/** The last one that the file made for this member, with its key; null if it made none. */
export async function newestCode(file, election, member) {
  const { issues } = member;
  const madeIn = election.id in issues ? election.id : Object.keys(issues).at(-1);
  return madeIn ? derive(file, election, member, madeIn, issues[madeIn]) : null;
}

/** A weight as the file has it: never with an exponent. */
const plain = new Intl.NumberFormat("en", { useGrouping: false, maximumFractionDigits: 9 }).format;

/** The code of this key, or null. */
async function find(file, election, member, key, searches = true) {
  const { issues } = member;
  const turn = turns();
  for (const [madeIn, number] of candidates(issues, [election.id, file.election], searches)) {
    await turn();
    const { code, key: own } = await derive(file, election, member, madeIn, number);
    if (base64url(own) !== key) continue;
    issues[madeIn] = Math.max(number, issues[madeIn] ?? 0);
    return { code, isEnded: number < issues[madeIn] || (madeIn !== election.id && election.id in issues) };
  }
  return null;
}

/** The likeliest first. */
function* candidates(issues, elections, searches) {
  yield* Object.entries(issues);
  const all = new Set([...elections, ...Object.keys(issues)]);
  for (let number = 1; number <= (searches ? MOST_ISSUES : 1); number++)
    for (const madeIn of all) yield [madeIn, number];
}

async function derive({ seed }, { way }, { voter }, madeIn, number) {
  if (!organiserKeys.has(seed)) organiserKeys.set(seed, organiserKey(seed));
  const madeBy = fingerprint((await organiserKeys.get(seed)).public, way);
  const code = makeCode(seed, unbase64url(madeIn), unbase64url(voter), number, madeBy);
  return { code, key: (await voterKey(code)).public };
}
