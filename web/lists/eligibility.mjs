// @ts-check
// Recognises a column such as "Eligible to vote", as `lists/eligibility.py` does.

import { isNumber } from "./cells.mjs";
import { means } from "./headings.mjs";
import { folded } from "./members.mjs";
import { ANSWERS } from "./words.mjs";

/** What the heading of such a column may mean. */
export const HEADINGS = ["eligible", "ineligible", "status"];

/** A key of `ANSWERS`, or "" for any other text. @param {string} cell */
export function answerIn(cell) {
  const text = folded(cell).replace(/(\.|\ufe0f)+$/, "");
  return Object.keys(ANSWERS).find((answer) => new RegExp(`^(?:${ANSWERS[answer]})$`).test(text)) ?? "";
}

/**
 * Whether these filled cells say who may vote. Numbers other than 0 and 1 are rather weights.
 * @param {string} heading @param {string[]} cells
 */
export function isEligibility(heading, cells) {
  const values = [...new Set(cells)];
  if (values.some((cell) => means(cell, "ineligible"))) return true;
  const hasWeights = values.some((cell) => isNumber(cell) && !answerIn(cell));
  return values.some(answerIn) && !means(heading, "status") && !hasWeights;
}
