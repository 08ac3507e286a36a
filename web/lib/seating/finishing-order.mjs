// @ts-check
// The finishing order: all candidates of a count from first to last, and how far down a seat may be given.

import { meetsConditions } from "../counting/conditions.mjs";
import { compareValues } from "../counting/majority.mjs";
import { layers } from "../counting/schulze.mjs";
import { candidatesOf } from "../counting/seat-rules.mjs";
import { traitsOf } from "../counting/traits.mjs";

/**
 * @import { Ruled } from "../counting/seat-rules.mjs"
 * @typedef {number[][]} Tiers Options from first to last. Those in one tier are tied, and stand in the order of the lot.
 * @typedef {{options: number[], chosen: number[], broken_by: string}} Tie
 * @typedef {{round: number, votes: Record<string, number | string>, threshold: number | string, elected: number[],
 *   eliminated: number[], tie?: Tie}} Round
 * @typedef {{rounds: Round[], winners: number[], ballots: number, blank: number} & Record<string, any>} Result
 *
 * @typedef {object} FinishingOrder
 * @property {Tiers} qualified Those who meet the question's thresholds.
 * @property {Tiers} unqualified
 * @property {string} [shortfall] The verdict that says why these do not.
 * @property {number[]} [openTie] A tie in some round that keeps the count from going on after the qualified.
 * @property {boolean} [isPartial] The order of the others takes the ballots.
 * @property {Record<string, string>} [dropped] The options that failed against Schulze's default option.
 * @property {Round["votes"]} [recounted] The votes in the last round of a further count that transfers votes.
 * @property {Result} [recount] That count.
 */

/** The verdicts of a vote that decides nothing. @type {unknown[]} */
export const VOID = ["no_quorum", "undecided"];

/** @param {FinishingOrder} order */
export const tiersOf = ({ qualified, unqualified }) => [...qualified, ...unqualified];

/**
 * @param {Ruled} question @param {Result} result @param {number[]} lot
 * @param {Result} [continued] For STAR, the same count with a seat for every option.
 * @returns {FinishingOrder}
 */
export function finishingOrder(question, result, lot, continued) {
  const { verdict, winners } = result;
  const candidates = candidatesOf(question);
  const standing = lot.filter((option) => candidates.has(option) && !result.withdrawn?.options.includes(option));
  const inRounds = traitsOf(question.method).hasFinalists
    ? starOrder
    : traitsOf(question.method).transfers
      ? transferOrder
      : null;
  const order = (inRounds ?? directOrder)(question, result, standing, continued);
  if (VOID.includes(verdict) || result.ballots === result.blank)
    return { qualified: [], unqualified: tiersOf(order), shortfall: VOID.includes(verdict) ? verdict : "nobody" };
  if (!inRounds || !["tied", "none_of_these", "no_majority"].includes(verdict)) return order;
  const tied = result.rounds.find(({ tie }) => tie?.broken_by === "open")?.tie?.options ?? [];
  const openTie = standing.filter((option) => tied.includes(option) && !winners.includes(option));
  return { ...cut(tiersOf(order), (option) => winners.includes(option), verdict), openTie };
}

/** @param {Tiers} tiers @param {(option: number) => boolean} qualifies @param {string} shortfall @returns {FinishingOrder} */
function cut(tiers, qualifies, shortfall) {
  const first = tiers.findIndex(([option]) => !qualifies(option));
  const end = first < 0 ? tiers.length : first;
  return { qualified: tiers.slice(0, end), unqualified: tiers.slice(end), shortfall };
}

/** @param {FinishingOrder} order */
const unlessAllQualify = (order) => (order.unqualified.length ? order : { ...order, shortfall: undefined });

/** @param {number[]} options @param {(first: number, second: number) => boolean} areTied */
export function inTiers(options, areTied) {
  /** @type {Tiers} */
  const tiers = [];
  for (const [place, option] of options.entries()) {
    if (place && areTied(options[place - 1], option)) tiers[tiers.length - 1].push(option);
    else tiers.push([option]);
  }
  return tiers;
}

/**
 * A candidate must do better than "none of these", if that meets the thresholds itself.
 * @param {Ruled} question @param {Result} result @param {number[]} standing @returns {FinishingOrder}
 */
function directOrder({ rules }, result, standing) {
  const { none_of_these: none } = rules;
  const { dropped = {} } = result;
  const options = [...(none === undefined ? [] : [none]), ...standing].filter((option) => !(option in dropped));
  const { compare, qualifies } = places(result, options);
  const tiers = inTiers(options.filter((option) => option !== none).sort(compare), (a, b) => !compare(a, b));
  const order =
    options.includes(none) && qualifies(none)
      ? cut(tiers, (option) => compare(option, none) < 0, "none_of_these")
      : unlessAllQualify(cut(tiers, qualifies, rules.needs || rules.conditions ? "no_majority" : "nobody"));
  const last = standing.filter((option) => option in dropped);
  return { ...order, unqualified: [...order.unqualified, ...(last.length ? [last] : [])], dropped };
}

/**
 * How options sort from best to worst, and whether one has the votes that a seat takes.
 * @param {Result} result @param {number[]} options
 * @returns {{compare: (a: number, b: number) => number, qualifies: (option: number) => boolean}}
 */
function places({ paths, grades, conditions, rounds: [{ votes, threshold }] }, options) {
  if (paths) {
    const tiers = layers(paths, options);
    const ranks = Object.fromEntries(tiers.flatMap((tier, rank) => tier.map((option) => [option, rank])));
    return { compare: (a, b) => ranks[a] - ranks[b], qualifies: () => true };
  }
  if (grades) return { compare: (a, b) => compareValues(grades[a], grades[b]), qualifies: () => true };
  const qualifies = (/** @type {number} */ option) =>
    Number(votes[option]) >= Math.max(1, Number(threshold)) && meetsConditions({ conditions }, option);
  return {
    compare: (a, b) => Number(qualifies(b)) - Number(qualifies(a)) || Number(votes[b]) - Number(votes[a]),
    qualifies,
  };
}

/** @param {Ruled} question @param {Result} result @param {number[]} standing @returns {FinishingOrder} */
function transferOrder({ rules }, { rounds, winners }, standing) {
  const { none_of_these: none } = rules;
  /** @param {number} option */
  const history = (option) =>
    rounds.filter(({ votes }) => option in votes).map(({ votes }) => BigInt(String(votes[option]).replace(".", "")));
  const options = [...(none === undefined ? [] : [none]), ...standing];
  /** @type {Record<number, bigint[]>} */
  const votes = Object.fromEntries(options.map((option) => [option, history(option)]));
  const eliminated = rounds.flatMap((round) => round.eliminated);
  /** @param {number} a @param {number} b */
  const compare = (a, b) => {
    const differences = votes[a].map((figure, at) => Number((votes[b][at] ?? 0n) - figure)).reverse();
    const byFate = Number(eliminated.includes(a)) - Number(eliminated.includes(b));
    return votes[b].length - votes[a].length || byFate || (differences.find(Boolean) ?? 0);
  };
  /** @param {number} a @param {number} b */
  const areTied = (a, b) => votes[a].every((figure, at) => figure === (votes[b][at] ?? figure));
  const losers = standing.filter((option) => !winners.includes(option)).sort(compare);
  const tiers = [...inTiers(winners, areTied), ...inTiers(losers, areTied)];
  if (rules.needs || rules.quota_required) return cut(tiers, (option) => winners.includes(option), "no_majority");
  /** @param {number} option */
  const qualifies = (option) => {
    const last = votes[option].length - 1;
    return winners.includes(option) || votes[option][last] > (none === undefined ? 0n : (votes[none][last] ?? 0n));
  };
  return unlessAllQualify(cut(tiers, qualifies, none === undefined ? "nobody" : "none_of_these"));
}

/**
 * @param {Ruled} question @param {Result} result @param {number[]} standing @param {Result} [continued]
 * @returns {FinishingOrder}
 */
function starOrder({ rules }, result, standing, continued) {
  const { winners } = result;
  const drawn = (continued ?? result).rounds.flatMap(({ tie }) => (tie?.broken_by === "lot" ? [tie.options] : []));
  /** @param {number[]} options */
  const tiered = (options) => inTiers(options, (a, b) => drawn.some((tie) => tie.includes(a) && tie.includes(b)));
  if (!continued) return { qualified: tiered(winners), unqualified: [], isPartial: winners.length < standing.length };
  const ranked = continued.winners;
  const others = standing.filter((option) => !winners.includes(option));
  const none = ranked.indexOf(rules.none_of_these);
  const [before, after] = none < 0 ? [ranked, []] : [ranked.slice(0, none), ranked.slice(none)];
  /** @param {number[]} options */
  const further = (options) => tiered(options.filter((option) => others.includes(option)));
  const withoutPoints = others.filter((option) => !ranked.includes(option));
  return {
    qualified: [...tiered(winners), ...further(before)],
    unqualified: [...further(after), ...(withoutPoints.length ? [withoutPoints] : [])],
    shortfall: none >= 0 ? "none_of_these" : withoutPoints.length ? "nobody" : undefined,
  };
}
