// @ts-check
// How many candidates a question and a whole ballot may have.

import { MAX_LIST_PEOPLE, MAX_OPTIONS } from "../counting/limits.mjs";
import { traitsOf } from "../counting/traits.mjs";

const MAX_FIGURES = 200_000;
const LONG_LISTS_SINCE = 9;

/** @typedef {{method: string, options: string[], candidates: string[]}} Question */

/** @param {Question} question */
export function hasAllowedSize({ method, options, candidates }) {
  if (!options.length) return false;
  if (!traitsOf(method).hasLists) return candidates.length <= MAX_OPTIONS;
  return options.length <= MAX_LIST_PEOPLE && candidates.length - options.length <= MAX_OPTIONS;
}

/** Tells whether the result fits into one entry, by the rules of this version. @param {Question[]} questions */
export function fitsOneCount(questions, rulesVersion = 0) {
  let figures = 0;
  for (const { method, candidates } of questions) {
    if (rulesVersion >= LONG_LISTS_SINCE && traitsOf(method).hasLists) figures += candidates.length;
    else if (candidates.length > MAX_OPTIONS) return false;
    else figures += candidates.length ** 2;
  }
  return figures <= MAX_FIGURES;
}
