// @ts-check
// The record of a result, as in `ballot/reports/record.py`. The API's results are one, and the check page builds its own.

import { candidatesOf, listsIn } from "./names.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["Question"]} Question
 * @typedef {Schemas["Decision"]} Decision
 * @typedef {Schemas["DecidingCount"]} Count
 * @typedef {Pick<Schemas["CountDocument"], "questions"> & Partial<Schemas["CountDocument"]>} Tally
 * @typedef {Partial<Omit<Schemas["ResultsView"], "tally">> & {questions: Question[], tally: Tally | null}} ResultRecord
 */

/** This election's own count of a question. @param {ResultRecord} record @param {number} number @returns {Count} */
export function signedCount({ questions, tally, outcome, decision }, number) {
  if (!tally || !outcome) throw new Error("it is not counted");
  const round = decision?.[number].rounds?.length || 1;
  return {
    round,
    question: questions[number],
    result: tally.questions[number],
    outcome: outcome[number],
    is_own: true,
    invalid: tally.ballots?.invalid ?? 0,
  };
}

/** The counts that gave the seats. @param {ResultRecord} record @param {number} number */
export function decidingCounts(record, number) {
  const basis = record.basis?.[number];
  return [basis?.before_vacancy, basis?.counts].find((counts) => counts?.length) ?? [signedCount(record, number)];
}

/** The recounts and other rounds on which the decision rests. @param {ResultRecord} record @param {number} number */
export function furtherCounts(record, number) {
  const { before_vacancy: earlier = [], counts = [] } = record.basis?.[number] ?? {};
  const stages = (/** @type {Count} */ count) => JSON.stringify(count.outcome.rounds);
  const distinct = new Map([...earlier, ...counts].map((count) => [`${count.round} ${stages(count)}`, count]));
  return [...distinct.values()].filter(
    (count) => !count.is_own || stages(count) !== stages(signedCount(record, number)),
  );
}

/** @param {Count} count */
export const winnersOf = ({ question, outcome }) => outcome.winners.map((winner) => candidatesOf(question)[winner]);

/**
 * Without a stated decision, the count decides alone.
 * @param {ResultRecord} record @param {number} number @returns {Decision}
 */
export function decisionOf(record, number) {
  if (record.decision) return record.decision[number];
  const { question, outcome } = signedCount(record, number);
  const seats = outcome.winners.map((winner) => ({ name: candidatesOf(question)[winner] }));
  const decision = { verdict: outcome.verdict, seats, open_seats: outcome.open_seats, by_lot: outcome.by_lot };
  const lists = outcome.lists?.map((counted, place) => {
    const { name, candidates } = listsIn(question)[place];
    const holders = seats.map((seat) => seat.name).filter((holder) => candidates.includes(holder));
    return { name, seats: counted.seats, holders, reserves: [] };
  });
  return lists ? { ...decision, lists } : decision;
}

/** @param {Decision} decision */
export const roundsHeld = ({ rounds = [] }) => rounds.length;

/** @param {Tally} tally */
export function hasShares({ weights = {}, paper, questions }) {
  const hasHeavyBallots = Object.entries(weights).some(([weight, ballots]) => ballots && weight !== "1");
  return hasHeavyBallots || paper?.votes !== paper?.ballots || questions.some(({ decimals }) => decimals);
}
