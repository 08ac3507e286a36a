// @ts-check
// The corrections that do not say that they are any: changes of the roll and of codes, and how voting ended (section 7).

import { verdictsAtOpening } from "../counting/at-opening.mjs";
import { electorates, withoutExcluded } from "./roll.mjs";
import { definitionOf } from "./tables.mjs";

const TOGETHER_US = 3_600_000_000;
/** @type {Record<string, string>} The two entries that correct a name or an address, and what each is without the other. */
const HALVES = { corrected_from: "voters_removed", corrected_to: "voters_added" };

/**
 * @typedef {import("./tables.mjs").Election} Election
 * @typedef {object} Act
 * @property {number} index
 * @property {number} timeUs
 * @property {string} by In hex, like `signer`.
 * @property {string} kind
 * @property {number} voters
 * @property {number} added Codes,
 * @property {number} replaced and those that end another.
 * @property {string} signer
 * @typedef {{index: number, kind: string, time_us: number, by: string, text: string, before_us: number,
 *   closes_us: number, count: number, on_list: boolean, last_us: number}} Correction
 */

/** What was done to a meeting's list after it began. For one of its votes, until that was opened. @param {Election} election */
const listChanges = (election) =>
  election.meeting?.list.history.acts.filter(({ index }) => election.isList || index < election.history.from) ?? [];

/** All of an election or of a meeting's list, oldest first. @param {Election} election @returns {Correction[]} */
export function correctionsOf(election) {
  const listed = rollChanges(listChanges(election)).map((one) => ({ ...one, on_list: true }));
  const own = election.history.from && !election.isList ? election.history.acts : [];
  const all = [...election.history.corrections, ...listed, ...rollChanges(own), ...endings(election, own)];
  return all.sort((a, b) => a.index - b.index);
}

/** @param {Act} row @param {string} kind @returns {Correction} */
const correction = ({ index, timeUs, by }, kind, count = 0) => ({
  ...{ index, kind, time_us: timeUs, by, text: "" },
  ...{ before_us: 0, closes_us: 0, count, on_list: false, last_us: 0 },
});

/** Changes of one kind that one person makes within an hour are one correction. @param {Act[]} rows */
function rollChanges(rows) {
  /** @type {Correction[]} */
  const found = [];
  /** @type {Map<string, Correction>} */
  const newest = new Map();
  for (const one of rows.flatMap(oneByOne)) {
    const earlier = newest.get(`${one.kind} ${one.by}`);
    if (earlier && one.time_us >= earlier.time_us && one.time_us - earlier.time_us < TOGETHER_US) {
      earlier.count += one.count;
      earlier.last_us = one.time_us;
    } else {
      newest.set(`${one.kind} ${one.by}`, one);
      found.push(one);
    }
  }
  return found;
}

/** @param {Act} row @param {number} at @param {Act[]} rows */
function oneByOne(row, at, rows) {
  if (isReplacement(rows[at - 1], row)) return [];
  const kind = isReplacement(row, rows[at + 1]) ? "voters_replaced" : (HALVES[row.kind] ?? row.kind);
  const counts =
    kind === "codes_given" ? { codes_replaced: row.replaced, codes_added: row.added } : { [kind]: row.voters };
  return Object.entries(counts).flatMap(([name, count]) => (count ? [correction(row, name, count)] : []));
}

/** A return to earlier details puts that id back on the roll, with the very next entry. @param {Act} [first] @param {Act} [second] */
function isReplacement(first, second) {
  if (first?.kind !== "corrected_from" || !second) return false;
  const isReturn = second.kind === "voters_added" && second.voters === 1 && second.index === first.index + 1;
  return second.kind === "corrected_to" || isReturn;
}

/** @param {Election} election @param {Act[]} rows */
const endings = ({ closesUs, meeting, definition }, rows) =>
  rows.flatMap((row) => {
    if (row.kind.endsWith("_unsigned")) return definition?.way ? [correction(row, row.kind)] : [];
    const isEarly = row.kind === "closed" && row.timeUs < closesUs && !meeting;
    return isEarly ? [{ ...correction(row, "closed_early"), before_us: closesUs }] : [];
  });

/** The codes that came after the opening, and for a meeting's vote since the meeting began. @param {Election} election */
export function countCodes(election) {
  const codes = { codes_added: election.codes.added, codes_replaced: election.codes.replaced, codes_unsigned: 0 };
  for (const { added, replaced, signer } of listChanges(election)) {
    codes.codes_added += added;
    codes.codes_replaced += replaced;
    if (!signer || signer !== election.definition?.organiser_key) codes.codes_unsigned += replaced;
  }
  return codes;
}

/**
 * The questions whose verdict would be another one with the roll of the opening.
 * @param {Election} election @param {any} count The document that was made here, if any.
 */
export function otherVerdicts(election, count) {
  if (!count) return [];
  const definition = definitionOf(election);
  return verdictsAtOpening(
    definition,
    count,
    electorates(definition, withoutExcluded(definition, (election.meeting?.list ?? election).history.firstRoll)),
  );
}
