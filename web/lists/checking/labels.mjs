// @ts-check
// Makes all voters differ under the rule of `voting/identity.py`, so that the nodes store each of them.

import { HOUSEHOLD } from "../likeness.mjs";
import { folded, LONGEST_NAME, LONGEST_NUMBER } from "../members.mjs";
import { familiesOf } from "../mixing.mjs";

/** @import { Member } from "../members.mjs" */

const FIRST_LABEL = " (1)";
const LIMITS = { name: LONGEST_NAME, number: LONGEST_NUMBER };

/** Names one of a member's ballots with its group. @param {Member} voter */
export function labelWithGroup(voter) {
  const name = voter.name || (voter.number ? "" : voter.email);
  voter.name = name && labelled(name, voter.group, LIMITS.name);
  voter.number &&= labelled(voter.number, voter.group, LIMITS.number);
}

/**
 * Labels those who would be taken for one person as "(1)" and "(2)", and marks those who resemble each other as
 * `distinct`. It changes the voters.
 * @param {Member[]} voters
 */
export function tellApart(voters) {
  countOff(voters, "number", () => true);
  const households = groupedBy(voters, ({ email }) => email);
  for (const [email, household] of households) {
    if (household.length < 2 || household.every(({ number }) => number)) continue;
    countOff(household, "name", (namesakes) => namesakes.some(({ number }) => !number));
    // Whoever has no name matches everybody at the address.
    if (email) numberThem(nameless(household), "name", new Set(household.map(({ name }) => folded(name))));
    if (email && household.length > HOUSEHOLD) for (const voter of household) voter.distinct = true;
  }
  for (const family of familiesOf(voters)) {
    if (family.length > 1) for (const place of family) voters[place].distinct = true;
  }
}

/**
 * Takes the label "(1)" off a voter who is on the roll without it, so that a namesake's arrival does not add both.
 * @param {Member[]} voters @param {{name: string | null, email: string | null}[]} roll
 */
export function labelledAsOnRoll(voters, roll) {
  /** @param {{name: string | null, email: string | null}} person */
  const keyOf = ({ name, email }) => folded(`${name}\n${email ?? ""}`);
  const storedKeys = new Set(roll.map(keyOf));
  const listedKeys = new Set(voters.map(keyOf));
  return voters.map((voter) => {
    if (!voter.name.endsWith(FIRST_LABEL) || storedKeys.has(keyOf(voter))) return voter;
    const unlabelled = { ...voter, name: voter.name.slice(0, -FIRST_LABEL.length) };
    return storedKeys.has(keyOf(unlabelled)) && !listedKeys.has(keyOf(unlabelled)) ? unlabelled : voter;
  });
}

/** @param {Member[]} voters */
const nameless = (voters) => voters.filter(({ name }) => !name);

/** Labels the voters who have the same text in this field. @param {Member[]} voters @param {"name" | "number"} field @param {(alike: Member[]) => boolean} needLabels */
function countOff(voters, field, needLabels) {
  const holders = groupedBy(voters, (voter) => folded(voter[field]));
  const takenTexts = new Set(holders.keys());
  for (const [text, alike] of holders)
    if (text && alike.length > 1 && needLabels(alike)) numberThem(alike, field, takenTexts);
}

/** @param {Member[]} voters @param {"name" | "number"} field @param {Set<string>} takenTexts Folded. The new ones are added. */
function numberThem(voters, field, takenTexts) {
  let counter = 0;
  for (const voter of voters) {
    const plain = voter[field];
    do {
      counter += 1;
      voter[field] = labelled(plain, String(counter), LIMITS[field]);
    } while (takenTexts.has(folded(voter[field])));
    takenTexts.add(folded(voter[field]));
  }
}

/** Shortens what would be too long with its label. @param {string} text @param {string} label @param {number} limit */
function labelled(text, label, limit) {
  const suffix = [...` (${[...label].slice(0, limit / 2).join("")})`];
  return `${[...text]
    .slice(0, limit - suffix.length)
    .join("")
    .trimEnd()}${suffix.join("")}`.trim();
}

/** @param {Member[]} voters @param {(voter: Member) => string} keyOf */
function groupedBy(voters, keyOf) {
  /** @type {Map<string, Member[]>} */
  const groups = new Map();
  for (const voter of voters) {
    const key = keyOf(voter);
    if (!groups.get(key)?.push(voter)) groups.set(key, [voter]);
  }
  return groups;
}
