// @ts-check
// A candidate's statement that arrives after the opening (section 7).

import { canWithdraw } from "../../counting/withdrawal.mjs";
import { ensure } from "../book.mjs";
import { definitionOf } from "../tables.mjs";

/** @import { Step, Topic } from "../book.mjs" */

/** @param {Step<"StatementAdded">} step */
function aStatementIsAListedCandidates({ timeUs, event, election }) {
  ensure(!election.isOver(timeUs), "ballots", "CorrectedTooLate", "the deadline has passed");
  const question = definitionOf(election).questions[event.question];
  const isListed = question?.options[event.option] === event.name && canWithdraw(question, event.option);
  ensure(isListed, "ballots", "InvalidStatement", "the ballot has no such candidate");
  ensure(event.casts === election.casts, "ballots", "InvalidStatement", "it misstates how many ballots were cast");
}

/** @type {Topic} */
export const STATEMENTS = { StatementAdded: { rules: [aStatementIsAListedCandidates] } };
