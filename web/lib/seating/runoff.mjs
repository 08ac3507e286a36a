// @ts-check
// Who goes on to a further round when nobody has the majority.

import { inTiers } from "./finishing-order.mjs";
import { leading, within } from "./ties.mjs";

/**
 * @import { Course, VotingRound } from "./courses.mjs"
 * @import { Result } from "./finishing-order.mjs"
 * @typedef {{field?: "all" | "best" | "all_but_last", best?: number}} Plan
 */

/**
 * Which of these options go on for the open seats, with everybody who is level with the last of them.
 * @param {Result} result @param {number[]} options @param {number} seats @param {Plan} plan
 */
export function advancing(result, options, seats, plan) {
  const places = placesFor(options.length, seats, plan);
  return leading(byVotes(result, options, places), places).flat();
}

/** @param {VotingRound} voting @returns {Plan} */
export const nextPlan = ({ question }) => question.rules.further_rounds?.[0] ?? {};

/**
 * Who goes on by the round's own rules, and which of them are level for a place that a ruling must give.
 * @param {{voting: VotingRound, course: Course}} end @param {string[]} eligible @param {number} seats
 */
export function runoffField({ voting, course }, eligible, seats) {
  const standing = within(eligible, course.tiers.flat());
  if (!standing.length || voting.isVoid) return { runoff: standing.length ? standing : eligible, level: [] };
  const options = within(voting.contest.lot, voting.options(standing));
  const places = placesFor(options.length, seats, nextPlan(voting));
  const tiers = leading(voting.tiers(byVotes(course.result, options, places)), places);
  const runoff = tiers.flat().slice(0, voting.question.rules.ties === "lot" ? places : undefined);
  return { runoff, level: runoff.length > places && voting.ties === "decide" ? tiers[tiers.length - 1] : [] };
}

/** @param {number} candidates @param {number} seats @param {Plan} plan */
const placesFor = (candidates, seats, { field = "best", best = 2 * seats }) =>
  Math.max({ all: candidates, all_but_last: candidates - 1, best }[field], seats + 1);

/**
 * By the last round that had more of them than there are places: no elimination by lot keeps anybody out.
 * @param {Result} result @param {number[]} options @param {number} places
 */
function byVotes({ rounds }, options, places) {
  const crowded = rounds.filter((round) => options.filter((option) => option in round.votes).length > places);
  const { votes } = crowded.at(-1) ?? rounds[0];
  /** @param {number} option */
  const figure = (option) => BigInt(String(votes[option]).replace(".", ""));
  const ranked = options.filter((option) => option in votes).sort((a, b) => Number(figure(b) - figure(a)));
  return inTiers(ranked, (a, b) => votes[a] === votes[b]);
}
