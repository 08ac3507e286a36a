// @ts-check
// Finds the earlier voter whom a row repeats, and says in what.

import { areAlike, areDifferent, HOUSEHOLD } from "../likeness.mjs";
import { folded } from "../members.mjs";
import { mayBeOne } from "../table.mjs";

/**
 * @import { Entry } from "./entries.mjs"
 * @typedef {typeof REPEATS[number]} Repeat
 */

/** The ways in which a row repeats another, the closest first. `CAUSES` in outcomes.mjs explains them. */
export const REPEATS = /** @type {const} */ ([
  "repeated",
  "sameName",
  "namesake",
  "unnamed",
  "groups",
  "twoAddresses",
  "sameNumber",
  "sameAddress",
  "namesakes",
]);

/** Finds the entries that have a row, a number, an address or a name in common with another. @param {Entry[]} entries */
export function* sharingEntries(entries) {
  /** @type {Set<Entry>} */
  const sharing = new Set(
    entries.filter(({ row }, place) => row === entries[place - 1]?.row || row === entries[place + 1]?.row),
  );
  for (const detail of /** @type {const} */ (["numberKey", "email", "nameKey"])) {
    yield;
    /** @type {Map<string, Entry>} */
    const holders = new Map();
    for (const entry of entries) {
      const holder = holders.get(entry[detail]);
      if (holder) sharing.add(holder).add(entry);
      else if (entry[detail]) holders.set(entry[detail], entry);
    }
  }
  return sharing;
}

/** @template {{entry: Entry}} Voter */
export class EarlierVoters {
  /** By each detail that can be repeated. @type {Map<string, Voter[]>} */
  #index = new Map();
  #areAlike;

  /** @param {boolean} hasHeadings Without them the names may come from an address book, which shortens them. */
  constructor(hasHeadings) {
    this.#areAlike = hasHeadings ? areAlike : mayBeOne;
  }

  /** @param {Voter} voter */
  add(voter) {
    for (const detail of detailsOf(voter.entry)) {
      const voters = this.#index.get(detail);
      if (!voters) this.#index.set(detail, [voter]);
      else if (voters.length < HOUSEHOLD && !voters.includes(voter)) voters.push(voter);
    }
  }

  /** Returns the closest, and among those one with the same number and postal address. @param {Entry} entry */
  find(entry) {
    /** @type {{voter: Voter, cause: Repeat, distance: number} | undefined} */
    let closest;
    for (const detail of detailsOf(entry)) {
      for (const voter of this.#index.get(detail) ?? []) {
        const cause = this.#causeBetween(voter.entry, entry);
        if (!cause) continue;
        const distance = 3 * REPEATS.indexOf(cause) + differences(voter.entry, entry);
        if (!closest || distance < closest.distance) closest = { voter, cause, distance };
      }
    }
    return closest;
  }

  /** @param {Entry} first @param {Entry} second @returns {Repeat | undefined} */
  #causeBetween(first, second) {
    if (first.row === second.row && first.email !== second.email) return "twoAddresses";
    const areNumbered = Boolean(first.number && second.number);
    const shareNumber = areNumbered && first.numberKey === second.numberKey;
    const shareAddress = Boolean(first.email) && first.email === second.email;
    const areNamed = Boolean(first.name && second.name);
    const shareName =
      areNamed &&
      (first.nameKey === second.nameKey || ((shareAddress || shareNumber) && this.#areAlike(first.name, second.name)));
    if (shareNumber && ((areNamed && !shareName) || areDifferent(first.email, second.email))) return "sameNumber";
    if (shareAddress && !shareName && !shareNumber && (areNamed || areNumbered)) return "sameAddress";
    if (!shareAddress && !shareNumber) {
      if (!shareName || areNumbered) return undefined;
      if (first.email || second.email) return "namesakes";
    }
    if (areDifferent(first.group, second.group) && (shareNumber || !areNumbered)) return "groups";
    if (shareName && !shareAddress) return "namesake";
    if (shareName && !isExactRepeat(first, second)) return "sameName";
    return folded(first.rest) === folded(second.rest) ? "repeated" : "unnamed";
  }
}

/** With weights, an equal row may be a further share. @param {Entry} first @param {Entry} second */
const isExactRepeat = (first, second) =>
  !second.share &&
  /** @type {const} */ (["name", "number", "rest"]).every((part) => folded(first[part]) === folded(second[part]));

/** @param {Entry} entry */
const detailsOf = ({ row, numberKey, nameKey, email }) =>
  [
    `row ${row.line}`,
    numberKey && `number ${numberKey}`,
    email && `email ${email}`,
    nameKey && `name ${nameKey}`,
    nameKey && `both ${email} ${nameKey}`,
  ].filter(Boolean);

/** @param {Entry} first @param {Entry} second */
const differences = (first, second) =>
  Number(first.numberKey !== second.numberKey) + Number(String(first.postal) !== String(second.postal));
