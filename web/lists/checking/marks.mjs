// @ts-check
// The values of a "May vote" column, and which of them give a vote.

import { answerIn } from "../eligibility.mjs";
import { means } from "../headings.mjs";
import { folded } from "../members.mjs";
import { STANDING } from "../words.mjs";

/**
 * @typedef {object} Value
 * @property {string} key
 * @property {string} text As its first cell has it.
 * @property {number} count
 * @property {boolean | undefined} givesVote Undefined until the organiser has said it.
 */

/** The key of all dates, so that a column such as "Fee paid on" has two values. No folded cell is in capitals. */
export const ANY_DATE = "DATE";
const DATE =
  /^(?:\d{4}[./-]\d\d?[./-]\d\d?|\p{L}{3,9}\.? \d\d?, \d{4}|\d\d?[./-]\d\d?[./-]\d{2,4}|\d\d?\.?[ -]\p{L}{3,9}\.?[ -]\d{2,4})(?:[ T].*)?$/u;

/** Words for a member who has not paid, or has left. */
export const NOT_IN_GOOD_STANDING = new RegExp(STANDING.lapsed, "iu");

/** @param {string} cell */
export const valueKey = (cell) => (DATE.test(cell) ? ANY_DATE : folded(cell));

/** @param {Map<string, Value>} values @param {string} cell */
export const valueFor = (values, cell) => values.get(valueKey(cell)) ?? values.get(folded(cell));

/**
 * Counts the values, and lists the most frequent first. Where everybody has a date, it matters which.
 * @param {string} heading @param {string[]} cells @param {Record<string, boolean>} chosen By the key.
 * @returns {Map<string, Value>}
 */
export function valuesOf(heading, cells, chosen) {
  /** @type {Map<string, Value>} */
  const values = new Map();
  const keyOf = cells.every((cell) => DATE.test(cell)) ? folded : valueKey;
  for (const cell of cells) {
    const key = keyOf(cell);
    const value = values.get(key) ?? { key, text: cell, count: 0, givesVote: undefined };
    value.count += 1;
    values.set(key, value);
  }
  const meanings = plainMeanings(heading, [...values.values()]);
  for (const value of values.values())
    value.givesVote = Object.hasOwn(chosen, value.key) ? chosen[value.key] : meanings.get(value.key);
  return new Map([...values].sort(([, first], [, second]) => second.count - first.count));
}

/** Finds the values that say yes or no. An empty cell says the opposite of those that are filled. @param {string} heading @param {Value[]} values */
function plainMeanings(heading, values) {
  const isNegative = means(heading, "ineligible") || means(heading, "departure") || NOT_IN_GOOD_STANDING.test(heading);
  const answers = values.map(({ text }) => answerIn(text));
  const affirming = answers.includes("yes") ? "yes" : "cross"; // Beside a tick, a cross may mean no.
  /** @type {Map<string, boolean>} */
  const meanings = new Map();
  for (const [place, { key, text }] of values.entries()) {
    if (answers[place] === affirming) meanings.set(key, !isNegative);
    else if (answers[place] === "no") meanings.set(key, isNegative);
    else if (means(text, "ineligible")) meanings.set(key, false);
    else if (means(text, "eligible")) meanings.set(key, true);
  }
  const isAnyAffirmed = [...meanings.values()].includes(true);
  const areAllDenied = meanings.size > 0 && meanings.size === values.length - 1;
  if (isNegative || isAnyAffirmed || areAllDenied) meanings.set("", isNegative || !isAnyAffirmed);
  return meanings;
}
