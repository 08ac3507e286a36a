// @ts-check
// Apportionment: how many seats each list gets for its votes. The strongest claims win (docs/protocol/count.md).

import { fewest } from "./conditions.mjs";
import { rising, sum } from "./method.mjs";

/**
 * @typedef {[bigint, bigint]} Fraction A numerator, and a positive denominator.
 * @typedef {{list: number, strength: Fraction, tieBreaks: number[]}} Claim Lower tie-breaks come first.
 * @typedef {{lists: number[], chosen: number[], brokenBy: string}} ListTie Lists are numbered from 0.
 */

const TIE_BREAKS = ["more_votes", "candidate_left", "lot"];

/** Returns a negative number if the first is smaller, and 0 if both are equal. @param {Fraction} first @param {Fraction} second */
export const compareFractions = (first, second) => Math.sign(Number(first[0] * second[1] - second[0] * first[1]));

/**
 * Returns the claim of a list that has already `won` some seats. For the largest remainder, it is a number of seats.
 * @param {string} formula @param {number} votes @param {number} won @param {number} seats @param {number} admittedVotes
 * @returns {Fraction}
 */
export function claimStrength(formula, votes, won, seats, admittedVotes) {
  if (formula === "largest_remainder")
    return [BigInt(votes) * BigInt(seats) - BigInt(won) * BigInt(admittedVotes), BigInt(admittedVotes)];
  return [BigInt(votes), BigInt(formula === "dhondt" ? won + 1 : 2 * won + 1)];
}

/** Returns the first tie-break in which two claims differ. @param {Claim} first @param {Claim} second */
const decidingTieBreak = (first, second) => first.tieBreaks.findIndex((value, at) => value !== second.tieBreaks[at]);

/** @param {Claim} first @param {Claim} second */
function strongestFirst(first, second) {
  const depth = decidingTieBreak(first, second);
  return compareFractions(second.strength, first.strength) || first.tieBreaks[depth] - second.tieBreaks[depth];
}

/**
 * Shares the seats among lists with these `votes`. `people` is the number of candidates on each list. With `passOn`, a
 * list claims no more seats than that. `lot` has the lists in the order drawn.
 * @param {number[]} votes @param {number} seats @param {string} formula
 * @param {{threshold?: Parameters<typeof fewest>[0] | null, people?: number[], passOn?: boolean, largerFirst?: boolean,
 *   lot?: number[]}} options
 */
export function apportion(votes, seats, formula, options = {}) {
  const { threshold, people = votes.map(() => seats), passOn, largerFirst, lot = [...votes.keys()] } = options;
  const minimum = Math.max(1, threshold ? fewest(threshold, sum(votes)) : 1);
  const admitted = votes.map((listVotes) => listVotes >= minimum);
  const admittedVotes = sum(votes.filter((listVotes) => listVotes >= minimum));
  /** @param {number} list @returns {Claim[]} */
  const claimsOf = (list) =>
    Array.from({ length: passOn ? Math.min(seats, people[list]) : seats }, (_, won) => ({
      list,
      strength: claimStrength(formula, votes[list], won, seats, admittedVotes),
      tieBreaks: [largerFirst ? -votes[list] : 0, Number(won >= people[list]), lot.indexOf(list)],
    }));
  const ranking = admitted.flatMap((isAdmitted, list) => (isAdmitted ? claimsOf(list) : [])).sort(strongestFirst);
  const winners = ranking.slice(0, seats);
  return {
    seats: votes.map((_, list) => winners.filter((claim) => claim.list === list).length),
    admitted,
    tie: tieBetween(winners, ranking.slice(seats, seats + votes.length)),
  };
}

/**
 * Finds the tie that parts the last winning claim from the first losing one.
 * @param {Claim[]} winners @param {Claim[]} losers @returns {ListTie | null}
 */
function tieBetween(winners, losers) {
  const last = winners[winners.length - 1];
  if (!losers.length || compareFractions(last.strength, losers[0].strength)) return null;
  const depth = decidingTieBreak(last, losers[0]);
  /** @param {Claim} claim */
  const isTied = (claim) =>
    !compareFractions(claim.strength, last.strength) &&
    claim.tieBreaks.slice(0, depth).every((value, at) => value === last.tieBreaks[at]);
  /** @param {Claim[]} claims */
  const tiedLists = (claims) => rising(claims.filter(isTied).map(({ list }) => list));
  return { lists: tiedLists([...winners, ...losers]), chosen: tiedLists(winners), brokenBy: TIE_BREAKS[depth] };
}
