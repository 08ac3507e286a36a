// @ts-check
// Turns the record of a result into statements. It is the port of `ballot/reports/statements/`, module by module.

import { amendmentStatements, isAmended } from "./amendments.mjs";
import { countStatements, writtenWinners } from "./count.mjs";
import { explanations, nextSteps, rulingStatements, unopposedStatement, verdictStatement } from "./decision.mjs";
import { doubtStatements } from "./doubts.mjs";
import { leadOf } from "./lead.mjs";
import { betweenLists } from "./lists.mjs";
import { only, phrase, state } from "./model.mjs";
import { decidingCounts, decisionOf, roundsHeld, signedCount } from "./record.mjs";
import { asWithdrawal, rejectedIn, roundStatements, turnoutStatements } from "./rounds.mjs";

/**
 * @import { Statement } from "./model.mjs"
 * @import { ResultRecord } from "./record.mjs"
 */

/**
 * All that there is to say about one question, in reading order.
 * @param {ResultRecord} record @param {number} number @returns {Statement[]}
 */
export function statementsOf(record, number) {
  const notices = (record.notices ?? []).map(({ text }) =>
    state("warning", "notice", phrase("decision.notice", { text })),
  );
  if (record.annulled) {
    const counted = record.tally ? countStatements(record, number, signedCount(record, number)) : [];
    return [...notices, ...annulment(record.annulled), ...only(counted, "votes", "total")];
  }
  return record.tally ? [...notices, ...decided(record, number)] : notices;
}

/** The positions that needed no vote, each with its statements. @param {ResultRecord} record */
export const positionsOf = ({ questions, unopposed = [], rulings = [], annulled }) =>
  unopposed.map((position, at) => ({
    ...position,
    statements: annulled
      ? annulment(annulled)
      : [unopposedStatement(position.decision), ...rulingStatements(rulings, questions.length + at, position.decision)],
  }));

/** @param {string} reason */
export const annulment = (reason) => [
  state("verdict", "decision", phrase("charts.annulled")),
  state("reason", "decision", phrase("charts.annulled.reason", { reason })),
];

/** @param {ResultRecord} record @param {number} number */
function* decided(record, number) {
  const question = record.questions[number];
  const decision = decisionOf(record, number);
  const counts = decidingCounts(record, number);
  const last = counts[counts.length - 1];
  const written = writtenWinners(last);
  const vacant = record.vacant_seats?.[number];
  const rejected = rejectedIn(record, number);
  const verdict = verdictStatement(question, decision, { isAmended: isAmended(record, number), vacant, rejected });
  const lead = leadOf(record, number);
  yield { ...verdict, more: [...verdict.more, ...written] };
  if (lead) yield state("figure", "lead", lead, ...written);
  yield* amendmentStatements(record, number);
  const rulings = (record.rulings ?? []).map((ruling) => betweenLists(question, ruling));
  const rounds = counts.map((count) => count.question);
  for (const statement of [...explanations(question, decision, rounds), ...rulingStatements(rulings, number, decision)])
    yield asWithdrawal(record, number, statement);
  yield* doubtStatements(record, number);
  yield* roundStatements(record, number);
  for (const count of counts) {
    const { round } = count;
    if (roundsHeld(decision) > 1)
      yield { ...state("figure", "heading", phrase("decision.round", { number: round })), round };
    yield* countStatements(record, number, count);
  }
  yield* turnoutStatements(record, number);
  yield* nextSteps(last, decision, vacant);
}
