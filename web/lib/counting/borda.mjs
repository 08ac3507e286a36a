// @ts-check
// Borda: each rank is worth a fixed number of points, and the highest sum wins.

import { FORMS, pointsOf } from "./forms.mjs";
import { electByVotes, result, seatsOf, sorted } from "./method.mjs";

export const borda = {
  ...FORMS.borda,
  /** @param {any} question @param {[number[], number][]} ballots @param {number[]} lot */
  count(question, ballots, lot) {
    const [given, points] = [sorted(ballots), pointsOf(question)];
    /** @type {Map<number, number>} */
    const sums = new Map([...question.options.keys()].map((option) => [option, 0]));
    for (const [ranking, weight] of given.marked) {
      for (const [rank, option] of ranking.entries())
        sums.set(option, (sums.get(option) ?? 0) + weight * (points[rank] ?? 0));
    }
    const entry = electByVotes(1, sums, seatsOf(question), lot);
    return result(question, given, [entry], entry.elected);
  },
};
