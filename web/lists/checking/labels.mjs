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
 * `distinct`. Namesakes at one address are labelled with their numbers, so that their invitations differ. It changes
 * the voters.
 * @param {Member[]} voters @param {string} numberHeading Such as "Plot", or "".
 */
export function* tellApart(voters, numberHeading) {
  yield;
  const households = [...groupedBy(voters, ({ email }) => email)].filter(([, household]) => household.length > 1);
  for (const [email, household] of households) if (email) labelWithNumbers(household, numberHeading);
  yield;
  countOff(voters, "number", () => true);
  for (const [email, household] of households) {
    yield;
    countOff(household, "name", (namesakes) => Boolean(email) || namesakes.some(({ number }) => !number));
    if (household.every(({ number }) => number)) continue;
    // Whoever has no name matches everybody at the address.
    if (email) numberThem(nameless(household), "name", new Set(household.map(({ name }) => folded(name))));
    if (email && household.length > HOUSEHOLD) for (const voter of household) voter.distinct = true;
  }
  yield;
  for (const family of familiesOf(voters)) {
    if (family.length > 1) for (const place of family) voters[place].distinct = true;
  }
}

/** Labels namesakes as "(Plot 12)" and "(Plot 13)", if each has a number of their own. @param {Member[]} household @param {string} heading */
function labelWithNumbers(household, heading) {
  for (const [name, namesakes] of groupedBy(household, (voter) => folded(voter.name))) {
    const numbers = new Set(namesakes.map(({ number }) => folded(number)).filter(Boolean));
    if (!name || namesakes.length < 2 || numbers.size < namesakes.length) continue;
    for (const voter of namesakes) {
      const label = folded(voter.number).startsWith(folded(heading)) ? voter.number : `${heading} ${voter.number}`;
      voter.name = labelled(voter.name, label, LIMITS.name);
    }
  }
}

/**
 * Gives voters the names that they have on the roll, if only "(1)" or a label with their number differs. So nobody is
 * added again or renamed because a namesake has come.
 * @param {Member[]} voters @param {{number: string | null, name: string | null, email: string | null}[]} roll
 */
export function labelledAsOnRoll(voters, roll) {
  /** @param {{name: string | null, email: string | null}} person */
  const keyOf = ({ name, email }) => folded(`${name}\n${email ?? ""}`);
  const storedKeys = new Set(roll.map(keyOf));
  const listedKeys = new Set(voters.map(keyOf));
  const storedNames = new Map(roll.map(({ number, name }) => [number, name]));
  return voters.map((voter) => {
    const { number, name } = voter;
    const storedName = number && storedNames.get(number);
    if (storedName && withoutNumber(storedName, number) === withoutNumber(name, number))
      return { ...voter, name: storedName };
    if (!voter.name.endsWith(FIRST_LABEL) || storedKeys.has(keyOf(voter))) return voter;
    const unlabelled = { ...voter, name: voter.name.slice(0, -FIRST_LABEL.length) };
    return storedKeys.has(keyOf(unlabelled)) && !listedKeys.has(keyOf(unlabelled)) ? unlabelled : voter;
  });
}

/** @param {string} name @param {string} number */
const withoutNumber = (name, number) => (name.endsWith(`${number})`) ? name.replace(/ \([^()]*\)$/, "") : name);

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
