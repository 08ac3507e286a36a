// @ts-check
// Which seating rules decide an election. One that was opened under the first edition keeps it where the two can differ.

import { isRecounted } from "../counting/conditions.mjs";
import { candidatesOf } from "../counting/seat-rules.mjs";
import { traitsOf } from "../counting/traits.mjs";
import { personOf } from "../definitions/one-office.mjs";

/**
 * @import { OneOffice } from "../definitions/one-office.mjs"
 * @import { Ruled, SeatLimit } from "../counting/seat-rules.mjs"
 */

export const CURRENT = 2;

/**
 * Whether any ballots and rulings could give other seats, terms or verdicts in one edition than in the other.
 * @param {{questions: Ruled[], one_office?: OneOffice, first_round?: unknown, meeting?: unknown}} definition
 */
export function editionsCanDiffer({ questions, one_office: oneOffice = false, first_round: firstRound, meeting }) {
  if (firstRound || (meeting && oneOffice)) return true;
  const names = questions.flatMap((question) => [...candidatesOf(question).values()]);
  const people = names.flatMap((name) => personOf(oneOffice, name) ?? []);
  return new Set(people).size < people.length || questions.some(canDiffer);
}

/** @param {Ruled} question */
function canDiffer(question) {
  const { method, rules } = question;
  if (traitsOf(method).isMotion) return false;
  /** @type {SeatLimit[]} */
  const limits = rules.limits ?? [];
  const countsAgain = traitsOf(method).inRounds || isRecounted(question);
  /** @param {SeatLimit} own */
  const overlaps = (own) =>
    limits.some((other) => other !== own && other.candidates.some((name) => own.candidates.includes(name)));
  return (
    "seat_names" in rules ||
    rules.ties === "decide" ||
    (rules.ties === "open" && (limits.length > 0 || new Set(rules.terms).size > 1 || countsAgain)) ||
    (rules.ties === "lot" && ("needs" in rules || "conditions" in rules)) ||
    ("default_option" in rules && !("none_of_these" in rules)) ||
    limits.some((limit) => limit.unfilled || (limit.at_least && overlaps(limit)))
  );
}
