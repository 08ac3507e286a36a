// @ts-check
// The figures of a question's conditions: the votes in each one's scope, its base, and the votes that it needs.

import { conditionsOf, fewest, isFor, isOnMainCount, meetsConditions, readShare } from "./conditions.mjs";
import { electByVotes, result } from "./method.mjs";
import { traitsOf } from "./traits.mjs";

/**
 * @import { Condition, Conditional, ConditionCount } from "./conditions.mjs"
 * @typedef {{voters: number, weight: number}} Electorate
 * @typedef {Record<string, any>} Result
 */

/**
 * Those on the roll who may answer the question, or only those of them in one `group`.
 * @param {Conditional} question @param {Electorate | Map<string, Electorate>} roll @returns {Electorate}
 */
export function entitled(question, roll, group = "") {
  if (!(roll instanceof Map)) return roll;
  const parts = [...roll].filter(([name]) => isFor(question, name) && ["", name].includes(group));
  const sum = (/** @type {keyof Electorate} */ name) => parts.reduce((total, [, part]) => total + part[name], 0);
  return { voters: sum("voters"), weight: sum("weight") };
}

/** The votes without blanks and abstentions. @param {Result} counted @returns {number} */
export const expressed = ({ method, ballots, blank, rounds }) =>
  traitsOf(method).isMotion ? rounds[0].votes[0] + rounds[0].votes[1] : ballots - blank;

/**
 * The votes that a share is `of`. The count and the electorates are those of its scope.
 * @param {{of?: string, by: string}} condition @param {Result} counted
 * @param {{roll: Electorate, members?: Electorate}} people @returns {number}
 */
export function baseOf({ of, by }, counted, { roll, members = roll }) {
  if (of === "roll" || of === "members") return { roll, members }[of][by === "heads" ? "voters" : "weight"];
  return of === "took_part" ? counted.ballots : expressed(counted);
}

/**
 * No condition is met without a vote. Where a motion needs half or more, a tie usually fails.
 * @param {Conditional} question @param {Condition} condition @param {Record<string, number>} votes
 * @param {number} whole @returns {ConditionCount}
 */
export function countCondition({ method = "", rules = {} }, { needs, by }, votes, whole, decimals = 0) {
  const share = readShare(needs);
  if (!share) return { votes, whole, needed: Number(needs) * 10 ** (by === "heads" ? 0 : decimals) };
  const least = Math.max(1, fewest(share, whole));
  const tieFails = traitsOf(method).isMotion && !(rules.conditions && rules.half_suffices);
  const isTie = tieFails && 2 * share.part >= share.whole && 2 * least === votes[0] + votes[1];
  return { votes, whole, needed: least + Number(isTie) };
}

/**
 * Each condition with its figures, whether the result lists them or not.
 * @param {Conditional} question @param {Result} decided @returns {(Condition & ConditionCount)[]}
 */
export const countsIn = (question, decided) =>
  conditionsOf(question).map((condition, at) => {
    const { rounds, whole, decimals } = (condition.by === "heads" && decided.heads) || decided;
    const count = decided.conditions?.[at] ?? countCondition(question, condition, rounds.at(-1).votes, whole, decimals);
    return { ...condition, ...count };
  });

/**
 * By how many votes an option exceeds its hardest condition. It is negative if one is not met.
 * @param {ConditionCount[]} counts @param {number} option
 */
export const spareVotes = (counts, option) => Math.min(...counts.map(({ votes, needed }) => votes[option] - needed));

/**
 * The conditions on the main count give it a `threshold`, the highest, and a `whole`, that of the first.
 * @param {Conditional} question @param {Result} counted @param {ConditionCount[]} counts @returns {Result}
 */
export function withThreshold(question, counted, counts) {
  const main = conditionsOf(question).flatMap((condition, at) =>
    isOnMainCount(question, condition) ? counts[at] : [],
  );
  const threshold = Math.max(0, ...main.map(({ needed }) => needed));
  return { ...counted, rounds: [{ ...counted.rounds[0], threshold }], whole: main[0]?.whole ?? expressed(counted) };
}

/**
 * A plurality count whose seat goes to the most votes among those who meet all the conditions that it lists.
 * @param {Conditional & {other: number | null}} question @param {Result} counted @param {number[]} lot
 */
export function amongQualified(question, counted, lot) {
  const [{ votes }] = counted.rounds;
  const { ballots: total, blank, conditions: counts } = counted;
  const standing = Object.keys(votes)
    .map(Number)
    .filter((option) => option !== question.other);
  const qualified = standing.filter((option) => meetsConditions(counted, option));
  const entry = { ...electByVotes(1, new Map(qualified.map((option) => [option, votes[option]])), 1, lot), votes };
  const decided = { ...counted, ...result(question, { total, blank }, [entry], entry.elected) };
  if (qualified.length) decided.margin = Math.min(decided.margin, spareVotes(counts, entry.elected[0]) + 1);
  else if (standing.length) decided.margin = Math.min(...standing.map((option) => -spareVotes(counts, option)));
  return withThreshold(question, decided, counts);
}
