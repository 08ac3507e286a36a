// @ts-check
// The Yes/No ballot for a further round's only candidate. The port of `lone_candidate.py`.

import { CONDITIONS, SEAT_RULES } from "../counting/conditions.mjs";
import { traitsOf } from "../counting/traits.mjs";
import { isYesNo, NONE_OF_THESE } from "../definitions/yes-no.mjs";

/** @import { Question } from "../seating/contest.mjs" */

const DROPPED_RULES = ["none_of_these", "none_of_these_eliminated", "quota_required"];

/** Tells whether a question has a single candidate, and no answer of its own that rejects her. @param {Question} question */
function needsYesNo({ method, options, writeIns, rules }) {
  if (traitsOf(method).isMotion || writeIns || "default_option" in rules) return false;
  const candidates = options.filter((name) => name !== NONE_OF_THESE);
  const hasUsualAnswer = candidates.length < options.length;
  return candidates.length === 1 && hasUsualAnswer === "none_of_these" in rules;
}

/**
 * Returns the `announced` question as a Yes/No ballot if the `held` one is that, and otherwise as it is.
 * @param {Question} announced @param {Question} held @returns {Question}
 */
export function inFormOf(announced, held) {
  if (!(isYesNo(held) && needsYesNo(announced))) return announced;
  const options = [announced.options[Number(announced.rules.none_of_these === 0)], NONE_OF_THESE];
  const kept = Object.entries(announced.rules).filter(
    ([rule]) => [...CONDITIONS, ...SEAT_RULES].includes(rule) && !DROPPED_RULES.includes(rule),
  );
  const rules = { ...Object.fromEntries(kept), none_of_these: 1 };
  return { ...announced, method: "plurality", options, candidates: options, maxChoices: 1, grades: [], rules };
}
