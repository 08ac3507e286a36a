// @ts-check
// What a result by lists means: each list's share of the votes, and the table of claims that gave the seats.

import { claimStrength, compareFractions } from "./apportionment.mjs";
import { listNumbers } from "./list-rules.mjs";
import { seatsOf, sum } from "./method.mjs";
import { rankedMembers } from "./party-lists.mjs";
import { percent } from "./percent.mjs";

/**
 * @import { Fraction } from "./apportionment.mjs"
 * @import { Listed } from "./list-rules.mjs"
 * @typedef {{votes: number, seats: number, admitted: boolean}} ListCount
 * @typedef {{lists: ListCount[]} & Record<string, any>} Result
 */

const FEWEST_PLACES = 2;
const MOST_PLACES = 12;

/**
 * Returns one outcome for each list. Figures have two decimals, or enough to show why the last seat was won.
 * @param {Listed} question @param {Result} result
 */
export function listOutcomes(question, result) {
  const table = claimsOf(question, result);
  /** @param {boolean} haveWon */
  const strongestFirst = (haveWon) =>
    table
      .flat()
      .filter(({ hasWon }) => hasWon === haveWon)
      .map(({ strength }) => strength)
      .sort((first, second) => compareFractions(second, first));
  const won = strongestFirst(true);
  const [firstLost] = strongestFirst(false);
  const places = won.length && firstLost ? placesToPart(won[won.length - 1], firstLost) : FEWEST_PLACES;
  const allVotes = sum(result.lists.map(({ votes }) => votes));
  return listNumbers(question).map((option, list) => {
    const { votes, seats, admitted } = result.lists[list];
    const claims = table[list].map(({ strength, hasWon }) => ({
      figure: rounded(strength, places),
      seat: hasWon ? won.findIndex((other) => !compareFractions(other, strength)) + 1 : null,
      tied: Boolean(result.rounds[0].tie) && !compareFractions(strength, firstLost),
    }));
    const scaled = votes / 10 ** (result.decimals ?? 0);
    return { option, votes: scaled, percent: percent(votes, allVotes), seats, admitted, claims };
  });
}

/** Returns each list's claims that won, and then the first that did not. @param {Listed} question @param {Result} result */
function claimsOf(question, { lists, rounds, withdrawn, verdict, decimals = 0 }) {
  const { formula, exhausted } = question.rules;
  const allSeats = seatsOf(question);
  const unit = formula === "largest_remainder" ? 1n : 10n ** BigInt(decimals);
  const admittedVotes = sum(lists.filter(({ admitted }) => admitted).map(({ votes }) => votes));
  const ranking = rankedMembers(question, rounds[0].votes, withdrawn?.options);
  return lists.map(({ votes, seats, admitted }, list) => {
    const most = exhausted === "pass_on" ? Math.min(allSeats, ranking[list].length) : allSeats;
    const length = admitted && verdict !== "no_quorum" ? Math.min(seats + 1, most) : 0;
    const claims = Array.from({ length }, (_, won) => {
      const [numerator, denominator] = claimStrength(formula, votes, won, allSeats, admittedVotes);
      return { strength: /** @type {Fraction} */ ([numerator, denominator * unit]), hasWon: won < seats };
    });
    return claims.filter(({ strength }) => strength[0] > 0n);
  });
}

/** @param {Fraction} lastWon @param {Fraction} firstLost */
function placesToPart(lastWon, firstLost) {
  let places = FEWEST_PLACES;
  if (!compareFractions(lastWon, firstLost)) return places;
  while (places < MOST_PLACES && rounded(lastWon, places) === rounded(firstLost, places)) places += 1;
  return places;
}

/** Writes a figure with so many decimals, rounding a half upward. @param {Fraction} figure @param {number} places */
function rounded([numerator, denominator], places) {
  const digits = String((2n * numerator * 10n ** BigInt(places) + denominator) / (2n * denominator));
  const padded = digits.padStart(places + 1, "0");
  return `${padded.slice(0, -places)}.${padded.slice(-places)}`;
}
