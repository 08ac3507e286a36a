// @ts-check
// The count of a question from which candidates have withdrawn (docs/reference/counting-ballots.md). The method counts the question
// without them, and the result gets the ballot's numbers back.

import { isBlank, rising, sum } from "./method.mjs";
import { traitsOf } from "./traits.mjs";

/**
 * @typedef {{method: string, options: string[], candidates: string[], grades: string[], other: number | null,
 *   rules: Record<string, any>}} Question
 * @typedef {[number[], number][]} Ballots Answers with their weights.
 * @typedef {Record<string, any>} Result
 */

const NAMING_AN_OPTION = ["none_of_these", "drop_in_round_1"];
const LISTS = ["one", "some", "order", "votes"];

/**
 * The answers to a motion are no candidates, and nor are "none of these", a default option or all other names.
 * @param {{method: string, options: string[], declared?: string[], rules: Record<string, any>}} question
 * @param {number} option
 */
export const canWithdraw = ({ method, options, declared = [], rules }, option) =>
  option < options.length + declared.length &&
  !traitsOf(method).isMotion &&
  [...options, ...declared][option] !== rules.default_option &&
  NAMING_AN_OPTION.every((rule) => rules[rule] !== option);

/**
 * @param {(question: Question, ballots: Ballots, lot: number[]) => Result} count The method's.
 * @param {Question} question @param {Ballots} ballots @param {number[]} lot @param {number[]} withdrawn
 */
export function countWithout(count, question, ballots, lot, withdrawn) {
  const standing = [...question.candidates.keys()].filter((option) => !withdrawn.includes(option));
  const places = new Map(standing.map((option, place) => [option, place]));
  /** @param {number} mark */
  const placeOf = (mark) => (mark < 0 ? mark : (places.get(mark) ?? standing.length + mark));
  /** @param {number[]} answer */
  const without = (answer) =>
    LISTS.includes(traitsOf(question.method).marking)
      ? answer.filter((mark) => !withdrawn.includes(mark)).map(placeOf)
      : answer.filter((_, option) => places.has(option));
  const lost = sum(ballots.map(([answer, weight]) => (isBlank(without(answer)) && !isBlank(answer) ? weight : 0)));
  // In a runoff the rank is not skipped. It goes to an option that is not in the count, like one that was eliminated.
  const rest = traitsOf(question.method).keepsSpoiltRanks
    ? (/** @type {number[]} */ answer) => answer.map(placeOf)
    : without;
  const moved = NAMING_AN_OPTION.filter((rule) => rule in question.rules);
  const among = {
    ...question,
    options: question.options.filter((_, option) => places.has(option)),
    candidates: standing.map((option) => question.candidates[option]),
    other: question.other === null ? null : placeOf(question.other),
    rules: { ...question.rules, ...Object.fromEntries(moved.map((rule) => [rule, placeOf(question.rules[rule])])) },
  };
  const drawn = lot.filter((option) => places.has(option)).map(placeOf);
  /** @type {Ballots} */
  const remaining = ballots.map(([answer, weight]) => [rest(answer), weight]);
  const counted = renumber(count(among, remaining, drawn), question, standing);
  const blank = counted.blank - (traitsOf(question.method).ticks ? lost : 0);
  return { ...counted, blank, withdrawn: { options: rising(withdrawn), votes: lost } };
}

/**
 * Tables with a line for each option get an empty one for each who has withdrawn.
 * @param {Result} counted @param {Question} question @param {number[]} standing
 */
function renumber(counted, { options, grades }, standing) {
  /** @param {number[]} places */
  const listed = (places) => places.map((place) => standing[place]);
  /** @param {Record<string, unknown>} figures */
  const keyed = (figures) =>
    Object.fromEntries(Object.entries(figures).map(([place, figure]) => [standing[Number(place)], figure]));
  /** @param {unknown[]} lines @param {unknown} empty */
  const padded = (lines, empty) => options.map((_, option) => lines[standing.indexOf(option)] ?? empty);
  /** @param {unknown[][]} rows @param {unknown} empty */
  const square = (rows, empty) => options.map((_, option) => padded(rows[standing.indexOf(option)] ?? [], empty));
  /** @param {Result} part @returns {Result} */
  const renumbered = (part) =>
    Object.fromEntries(Object.entries(part).map(([name, value]) => [name, fields[name]?.(value) ?? value]));
  const lists = ["winners", "elected", "eliminated", "surplus", "finalists", "options", "chosen"];
  const ungraded = grades.map(() => 0);
  /** @type {Record<string, (value: any) => unknown>} */
  const fields = {
    ...Object.fromEntries(lists.map((name) => [name, listed])),
    votes: keyed,
    keep: keyed,
    dropped: keyed,
    rounds: (rounds) => rounds.map(renumbered),
    tie: renumbered,
    pairwise: (rows) => square(rows, 0),
    paths: (rows) => square(rows, [0, 0]),
    grades: (rows) => padded(rows, ungraded),
    majority: (rows) => (rows.length ? padded(rows, { grade: grades.length - 1, above: 0, below: 0 }) : rows),
  };
  return renumbered(counted);
}
