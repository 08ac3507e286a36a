// @ts-check
// What cumulative votes and elections by lists ask of a question and of an answer (docs/reference/counting.md).

import { hasExactly, isText, MAX_NAME } from "../definitions/checking.mjs";
import { isShown } from "../definitions/names.mjs";
import { readShare } from "./conditions.mjs";
import { MOST_POINTS, maxChoicesFlaw, rulesFlaw, seatsRule } from "./limits.mjs";
import { traitsOf } from "./traits.mjs";

/**
 * @typedef {{name: string, candidates: string[]}} CandidateList
 * @typedef {{method: string, options: string[], rules: Record<string, any>}} Listed
 * @typedef {Listed & {maxChoices: number, declared: string[], writeIns: number, candidates: string[]}} Question
 */

export const MAX_SEATS = 200;
export const FORMULAS = ["dhondt", "sainte_lague", "largest_remainder"];
const COMMON_RULES = ["ties", "quorum", "quorum_by", "quorum_of"];

/** Returns the lists, of which other methods have none. @param {Pick<Listed, "rules">} question @returns {CandidateList[]} */
export const listsOf = ({ rules }) => (Array.isArray(rules?.lists) ? rules.lists : []);

/** Returns the numbers that the lists have in answers and results. @param {Listed} question */
export const listNumbers = (question) => listsOf(question).map((_, place) => question.options.length + place);

/** Returns the numbers of each list's people, in the list's own order. @param {Listed} question */
export function membersOf(question) {
  const numbers = new Map(question.options.map((name, number) => [name, number]));
  return listsOf(question).map(({ candidates }) => candidates.map((name) => numbers.get(name) ?? -1));
}

/** Returns the numbers that a voter can mark. @param {Listed} question */
export function markable(question) {
  if (traitsOf(question.method).marking === "list") return listNumbers(question);
  return [...question.options.keys(), ...(question.rules.list_votes ? listNumbers(question) : [])];
}

/**
 * Returns the most votes that one ballot can give to one candidate.
 * @param {{rules: Record<string, any>, maxChoices?: number, max_choices?: number}} question @returns {number}
 */
export const perCandidate = (question) => question.rules.per_candidate ?? question.maxChoices ?? question.max_choices;

/** @param {Question} question @param {number[]} answer */
function isAnswer(question, answer) {
  const lowest = traitsOf(question.method).marking === "list" ? question.options.length : 0;
  const limit = lowest || question.rules.list_votes ? question.candidates.length : question.options.length;
  const cap = perCandidate(question);
  // In a sorted answer, a candidate with too many votes appears again that many places later.
  /** @param {number} mark @param {number} at */
  const fits = (mark, at) => (answer[at - 1] ?? lowest) <= mark && mark < limit && answer[at + cap] !== mark;
  return answer.length <= question.maxChoices && answer.every(fits);
}

/** @param {Question} question */
const longest = (question) =>
  markable(question)
    .flatMap((mark) => Array(perCandidate(question)).fill(mark))
    .slice(-question.maxChoices);

/** @param {Question} question @param {number} mostVotes @param {Record<string, unknown>} knownRules */
function commonFlaw(question, mostVotes, knownRules) {
  if (question.writeIns) return "no names can be written in";
  const unfit = ["none_of_these", "abstention_ceiling"].find((rule) => rule in question.rules);
  return unfit ? `rule ${unfit}` : maxChoicesFlaw(question, mostVotes) || rulesFlaw(question, knownRules);
}

/** @param {unknown} lists @param {Question} question */
function areLists(lists, { options, candidates }) {
  /** @param {any} entry */
  const isList = (entry) =>
    hasExactly(entry, ["name", "candidates"]) &&
    isText(entry.name) &&
    isShown(entry.name, MAX_NAME) &&
    Array.isArray(entry.candidates) &&
    entry.candidates.length > 0;
  if (!Array.isArray(lists) || !lists.every(isList)) return false;
  const members = lists.flatMap((entry) => entry.candidates);
  const areDistinct = new Set(candidates.map((name) => name.normalize("NFC"))).size === candidates.length;
  return areDistinct && members.length === options.length && options.every((name) => members.includes(name));
}

/** @param {Question} question @param {number} mostVotes @param {Record<string, unknown>} ownRules */
function listsFlaw(question, mostVotes, ownRules) {
  const { rules } = question;
  const knownRules = {
    ...ownRules,
    seats: [1, MAX_SEATS],
    lists: areLists,
    formula: (/** @type {string} */ word) => FORMULAS.includes(word),
    exhausted: (/** @type {string} */ word) =>
      word === "vacant" || (word === "pass_on" && rules.formula !== "largest_remainder"),
    threshold: readShare,
    larger_first: "truth",
  };
  const wrong =
    Object.keys(rules).find((rule) => !Object.hasOwn(knownRules, rule) && !COMMON_RULES.includes(rule)) ??
    ["lists", "formula", "exhausted"].find((rule) => !(rule in rules));
  if (wrong !== undefined) return `rule ${wrong}`;
  if (rules.ties === "open") return "rule ties";
  if (rules.list_votes && question.maxChoices !== 1) return "rule list_votes";
  return commonFlaw(question, mostVotes, knownRules);
}

/** @param {Question} question */
const capRule = ({ maxChoices }) => ({ per_candidate: [1, maxChoices] });

/** @param {(question: Question) => string} questionFlaw */
const form = (questionFlaw) => ({ form: "list", questionFlaw, isAnswer, longest });

export const LIST_FORMS = {
  cumulative: form((question) => commonFlaw(question, MOST_POINTS, { ...seatsRule(question), ...capRule(question) })),
  closed_list: form((question) => listsFlaw(question, 1, {})),
  open_list: form((question) => listsFlaw(question, MOST_POINTS, { ...capRule(question), list_votes: "truth" })),
};
