// @ts-check
// Elections by lists: the lists share the seats, and their candidates take them in order (docs/protocol/count.md).

import { apportion } from "./apportionment.mjs";
import { readShare } from "./conditions.mjs";
import { listNumbers, markable, membersOf } from "./list-rules.mjs";
import { result, rising, roundEntry, seatsOf, sorted, sum, tieEntry } from "./method.mjs";

/** @import { Listed } from "./list-rules.mjs" */

/**
 * Returns each list's standing people in the order in which they take seats: by votes, then by position.
 * @param {Listed} question @param {Record<number, any>} votes @param {number[]} [withdrawn]
 */
export const rankedMembers = (question, votes, withdrawn = []) =>
  membersOf(question).map((members) =>
    members
      .filter((person) => !withdrawn.includes(person))
      .sort((first, second) => (votes[second] ?? 0) - (votes[first] ?? 0)),
  );

/**
 * Counts a closed or an open list. The votes for somebody who has withdrawn still count for their list.
 * @param {Listed} question @param {[number[], number][]} ballots @param {number[]} lot @param {number[]} [withdrawn]
 */
export function countLists(question, ballots, lot, withdrawn = []) {
  const { rules } = question;
  const given = sorted(ballots);
  const marks = new Map(markable(question).map((mark) => [mark, 0]));
  for (const [answer, weight] of given.marked) for (const mark of answer) marks.set(mark, marks.get(mark) + weight);
  const numbers = listNumbers(question);
  const totals = membersOf(question).map((members, list) =>
    sum([numbers[list], ...members].map((mark) => marks.get(mark) ?? 0)),
  );
  const ranking = rankedMembers(question, Object.fromEntries(marks), withdrawn);
  const { seats, admitted, tie } = apportion(totals, seatsOf(question), rules.formula, {
    threshold: readShare(rules.threshold),
    people: ranking.map((people) => people.length),
    passOn: rules.exhausted === "pass_on",
    largerFirst: rules.larger_first,
    lot: lot.filter((number) => numbers.includes(number)).map((number) => numbers.indexOf(number)),
  });
  // If no tied list has anybody left, there is nobody to rule between.
  const awaitsRuling =
    tie?.brokenBy === "lot" && rules.ties === "decide" && seats[tie.chosen[0]] <= ranking[tie.chosen[0]].length;
  if (awaitsRuling) for (const list of tie.chosen) seats[list] -= 1;
  /** @param {number[]} lists */
  const numbered = (lists) => lists.map((list) => numbers[list]);
  const roundTie =
    tie &&
    (awaitsRuling
      ? tieEntry(numbered(tie.lists), [], "open")
      : tieEntry(numbered(tie.lists), numbered(tie.chosen), tie.brokenBy));
  const winners = ranking.flatMap((people, list) => people.slice(0, seats[list]));
  const round = { ...roundEntry(1, marks), elected: winners, ...(roundTie && { tie: roundTie }) };
  return {
    ...result(question, given, [round], winners, 0),
    lists: totals.map((votes, list) => ({ votes, seats: seats[list], admitted: admitted[list] })),
    ...(withdrawn.length > 0 && { withdrawn: { options: rising(withdrawn), votes: 0 } }),
  };
}
