// @ts-check
// A candidate withdraws, and a withdrawal is taken back (section 7).

import { canWithdraw } from "../../counting/withdrawal.mjs";
import { ensure } from "../book.mjs";
import { definitionOf } from "../tables.mjs";

/**
 * @import { Step, Topic } from "../book.mjs"
 * @typedef {Step<"CandidateWithdrawn" | "CandidateReinstated">} Candidacy
 */

/** @param {Candidacy} step */
const withdrawalOf = ({ event, election }) =>
  election.withdrawals.find(({ question, option }) => question === event.question && option === event.option);

/** @param {Candidacy} step */
function aCandidateWithdrawsOrReturnsBeforeTheDeadline(step) {
  const { kind, timeUs, event, election } = step;
  const wasHeld = step.kind === "CandidateWithdrawn" && step.event.salt;
  ensure(wasHeld || !election.isOver(timeUs), "ballots", "CorrectedTooLate", "the deadline has passed");
  const question = definitionOf(election).questions[event.question];
  const isKnown = question && canWithdraw(question, event.option) && question.candidates[event.option] === event.name;
  ensure(isKnown, "ballots", "WithdrawnWrongly", "there is no such candidate");
  const withdrawal = withdrawalOf(step);
  ensure(!withdrawal === (kind === "CandidateWithdrawn"), "ballots", "WithdrawnWrongly", "it changes nothing");
  const casts = election.casts - (withdrawal?.casts ?? 0);
  ensure(Number(event.casts) === casts, "ballots", "WithdrawnWrongly", "it misstates how many ballots were cast");
}

/** @param {Candidacy} step */
function candidacyChanged(step) {
  const { event, election } = step;
  const [earlier, casts] = [withdrawalOf(step), Number(event.casts)];
  if (earlier) election.withdrawals = election.withdrawals.filter((withdrawal) => withdrawal !== earlier);
  else election.withdrawals.push({ question: event.question, option: event.option, casts });
  election.candidacies.push({ at: step.index, question: event.question, option: event.option });
}

/** The next definition may number its candidates otherwise. @param {Step<"OpeningTakenBack">} step */
function withdrawalsForgotten({ election }) {
  election.withdrawals = [];
  election.candidacies = [];
}

const CANDIDACY = { rules: [aCandidateWithdrawsOrReturnsBeforeTheDeadline], changes: [candidacyChanged] };

/** @type {Topic} */
export const WITHDRAWALS = {
  CandidateWithdrawn: CANDIDACY,
  CandidateReinstated: CANDIDACY,
  OpeningTakenBack: { changes: [withdrawalsForgotten] },
};
