// @ts-check
// Whether further ballots could change an outcome, whatever they say. The answer is no only where that is proven from
// the result. The outcome is the verdict and the set of winners, and a tie counts as a change.

import { countCondition, countsIn, spareVotes } from "./condition-counts.mjs";
import { fewest, isByHeads, readShare } from "./conditions.mjs";
import { STARS } from "./forms.mjs";
import { perCandidate } from "./list-rules.mjs";
import { seatsOf, sum } from "./method.mjs";
import { motionVerdict } from "./motion.mjs";
import { traitsOf } from "./traits.mjs";

/**
 * @typedef {{method: string, rules: Record<string, any>, other: number | null, maxChoices?: number,
 *   max_choices?: number}} Question
 * @typedef {{votes: Record<string, number | string>, elected: number[], finalists?: number[]}} Round
 * @typedef {{rounds: Round[], winners: number[], ballots: number, blank: number} & Record<string, any>} Result
 * @typedef {(question: Question, result: Result, extra: number) => boolean} Proof
 * @typedef {Map<number, number>} Votes
 */

/** With these rules the outcome depends on more than the tests below look at. */
const UNPROVEN = ["limits", "terms", "seat_names", "abstention_ceiling", "default_option", "quota_required"];

/**
 * Whether the outcome could be another than the `final` one, if ballots with `extra` votes in all were marked otherwise
 * or were not cast.
 * @param {Question} question @param {Result} without The result of all other ballots.
 * @param {Result} final @param {number} extra @param {number} [ballots] Their number, for a count by heads.
 */
export function couldChange(question, without, final, extra, ballots = 0) {
  if (!extra || final.verdict === "no_quorum") return false;
  if (UNPROVEN.some((rule) => rule in question.rules)) return true;
  const outcome = (/** @type {Result} */ { verdict, winners }) => `${verdict} ${[...winners].sort()}`;
  if (outcome(without) !== outcome(final)) return true;
  if (traitsOf(question.method).isMotion) return !motionHolds(question, without, extra, ballots);
  const holds = HOLDS[traitsOf(question.method).family];
  if (without.ballots === without.blank || !holds) return true;
  if (without.conditions) return !conditionsHold(question, without, extra, ballots);
  if (without.winners.length < seatsOf(question)) return !seatsStayOpen(question, without, extra);
  return !holds(question, without, extra);
}

/** Whole votes, rounded down. @param {Round} round @returns {Votes} */
const votesIn = ({ votes }) =>
  new Map(Object.entries(votes).map(([option, count]) => [Number(option), Number(String(count).split(".")[0])]));

/** @param {Votes} votes @param {number[]} options */
const votesFor = (votes, options) => options.map((option) => votes.get(option) ?? 0);

/** @param {Question} question @param {Result} result */
const losersOf = ({ other }, { rounds, winners }) =>
  [...votesIn(rounds[0]).keys()].filter((option) => option !== other && !winners.includes(option));

/** @param {Question} question @param {Result} result @param {number} extra @returns {number} */
const largestWhole = ({ rules }, { whole }, extra) => (["roll", "members"].includes(rules.of) ? whole : whole + extra);

/** The votes that a winner needs once all extra ones are counted. @param {Question} question @param {Result} result @param {number} extra */
function needed(question, result, extra) {
  const share = readShare(question.rules.needs);
  return share ? Math.max(1, fewest(share, largestWhole(question, result, extra))) : 1;
}

/**
 * The conditions if all extra ballots were in the scope of each, and were for this option, or for somebody else.
 * @param {Question} question @param {Result} result @param {number} extra @param {number} ballots @param {number} [option]
 */
const withMore = (question, result, extra, ballots, option) =>
  countsIn(question, result).map((count) => {
    const more = count.by === "heads" ? ballots : extra;
    const votes = option === undefined ? count.votes : { ...count.votes, [option]: count.votes[option] + more };
    const whole = count.whole + (["roll", "members"].includes(count.of) ? 0 : more);
    return countCondition(question, count, votes, whole, result.decimals);
  });

/** @param {Question} question @param {Result} result @param {number} extra @param {number} ballots */
const motionHolds = (question, result, extra, ballots) =>
  motionVerdict(question, withMore(question, result, extra, ballots, result.winners.length ? 1 : 0)) === result.verdict;

/**
 * The winner still meets them all, and nobody else can both meet them and catch up.
 * @param {Question} question @param {Result} result @param {number} extra @param {number} ballots
 */
function conditionsHold(question, result, extra, ballots) {
  /** @param {number} option @param {number} [favoured] */
  const meets = (option, favoured) => spareVotes(withMore(question, result, extra, ballots, favoured), option) >= 0;
  const [votes, more] = [votesIn(result.rounds[0]), isByHeads(question) ? ballots : extra];
  const [best = 0] = votesFor(votes, result.winners);
  const hasRival = losersOf(question, result).some(
    (loser) => (votes.get(loser) ?? 0) + more >= best && meets(loser, loser),
  );
  return !hasRival && result.winners.every((winner) => meets(winner));
}

/** Only marks show that nobody else can reach the majority. @type {Proof} */
function seatsStayOpen(question, result, extra) {
  if (!traitsOf(question.method).ticks || "none_of_these" in question.rules) return false;
  const [votes, least] = [votesIn(result.rounds[0]), needed(question, result, extra)];
  const stayOut = votesFor(votes, losersOf(question, result)).every((count) => count + extra < least);
  return stayOut && votesFor(votes, result.winners).every((count) => count >= least);
}

/** Returns the most that one ballot of weight 1 can add to one candidate's total. @param {Question} question */
function mostForOne(question) {
  const { pointsByRank, sumsScores, repeatsMarks } = traitsOf(question.method);
  if (pointsByRank) return question.rules.points?.[0] ?? question.maxChoices ?? question.max_choices;
  if (sumsScores) return question.rules.max_score ?? 10;
  return repeatsMarks ? perCandidate(question) : 1;
}

/** @type {Proof} */
function sumsHold(question, result, extra) {
  const votes = votesIn(result.rounds[0]);
  const most = extra * mostForOne(question);
  const least = Math.min(...votesFor(votes, result.winners));
  const stayBehind = votesFor(votes, losersOf(question, result)).every((count) => count + most < least);
  return stayBehind && least >= needed(question, result, extra);
}

/** Follows the rounds that must come whatever the extra ballots say, to one in which the winner is out of reach. @type {Proof} */
function runoffHolds(question, result, extra) {
  const drops = question.other !== null || "drop_in_round_1" in question.rules;
  /** @type {Votes[]} */
  const certain = [];
  for (const [place, votes] of result.rounds.map(votesIn).entries()) {
    if (place > Number(drops) && !certain.some((earlier) => mustFollow(earlier, votes, extra))) continue;
    const [own] = votesFor(votes, result.winners);
    if (2 * own > sum([...votes.values()]) + extra && own >= needed(question, result, extra)) return true;
    if (place || !drops) certain.push(votes);
  }
  return false;
}

/** Those who leave in between have too few votes to overtake anybody who stays. @param {Votes} earlier @param {Votes} later @param {number} extra */
function mustFollow(earlier, later, extra) {
  const staying = votesFor(earlier, [...later.keys()]);
  return sum([...earlier.values()]) - sum(staying) + extra < Math.min(...staying);
}

/** Every winner has the largest possible quota in first preferences, or there is nobody else. @type {Proof} */
function quotasHold(question, result, extra) {
  const quota = Math.floor((result.ballots - result.blank + extra) / (seatsOf(question) + 1)) + 1;
  const haveQuotas = votesFor(votesIn(result.rounds[0]), result.winners).every((count) => count >= quota);
  return haveQuotas || !losersOf(question, result).length;
}

/** @param {Question} question @param {Result} result @param {(winner: number, loser: number) => boolean} holds */
const everyPair = (question, result, holds) =>
  losersOf(question, result).every((loser) => result.winners.every((winner) => holds(winner, loser)));

/** @type {Proof} */
function pairsHold(question, result, extra) {
  const wins = result.pairwise;
  return everyPair(question, result, (winner, loser) => wins[winner][loser] > wins[loser][winner] + extra);
}

/** @type {Proof} */
const gradesHold = (question, result, extra) =>
  everyPair(question, result, (winner, loser) => staysAhead(result.grades[winner], result.grades[loser], extra));

/**
 * Compares the majority gauges if every extra vote gives the winner the worst grade, and the loser the best.
 * @param {number[]} winner @param {number[]} loser @param {number} extra
 */
function staysAhead(winner, loser, extra) {
  const low = winner.map((count, grade) => (grade === winner.length - 1 ? count + extra : count));
  const high = loser.map((count, grade) => (grade ? count : count + extra));
  const [grade, rival] = [median(low), median(high)];
  if (grade !== rival) return grade < rival;
  const strength = (/** @type {number[]} */ own, /** @type {number[]} */ other) =>
    Math.max(sum(own.slice(0, grade)), sum(other.slice(grade + 1)));
  return strength(low, high) > strength(high, low);
}

/** @param {number[]} grades */
const median = (grades) => grades.findIndex((_, grade) => 2 * sum(grades.slice(0, grade + 1)) > sum(grades));

/** For each seat the same two reach the final, and the same one wins it. @type {Proof} */
const finalsHold = (_, { rounds }, extra) =>
  rounds.every((round) => {
    const votes = votesIn(round);
    const [ahead, most] = [round.finalists ?? round.elected, round.finalists ? extra * STARS : extra];
    const least = Math.min(...votesFor(votes, ahead));
    return [...votes].every(([option, count]) => ahead.includes(option) || count + most < least);
  });

/** Whether the winners, who fill all seats, stay the same. @type {Record<string, Proof>} */
const HOLDS = {
  sums: sumsHold,
  transfers: (question, result, extra) =>
    (traitsOf(question.method).quota ? quotasHold : runoffHolds)(question, result, extra),
  pairs: pairsHold,
  medians: gradesHold,
  finalists: finalsHold,
};
