// @ts-check
// Builds the record of a result from what the audit counted in this browser.

import { outcomeOf } from "../lib/counting/outcome.mjs";
import { lastRecounts } from "../lib/statements/decision.mjs";
import { hasShares, signedCount } from "../lib/statements/record.mjs";

/**
 * @import { Decision, ResultRecord, Tally } from "../lib/statements/record.mjs"
 * @typedef {{index: number, kind: string, text: string}} Correction
 * @typedef {{election: string, rounds?: ResultRecord["rounds"]}} Audited
 */

/**
 * @param {ResultRecord & {tally: Tally, corrections: Correction[], meeting?: string, audited: Audited}} election
 * @returns {ResultRecord}
 */
export function recordOf(election) {
  const { tally, corrections, decision, meeting, audited } = election;
  return {
    ...election,
    poll: { has_shares: hasShares(tally) },
    annulled: corrections.find(({ kind }) => kind === "annulled")?.text,
    rounds: audited.rounds,
    basis: decision?.map((decided, number) => ({ counts: ownCounts(election, number, decided, audited.election) })),
    notices: standingNotices(corrections),
    in_meeting: Boolean(meeting),
  };
}

/**
 * The count that decided this round of a question, if it is a recount or one of several rounds.
 * @param {ResultRecord} record @param {number} number @param {Decision} decision @param {string} election
 */
function ownCounts(record, number, decision, election) {
  const { rounds = [] } = decision;
  const round = rounds.findIndex((link) => link.election === election) + 1;
  const signed = { ...signedCount(record, number), round };
  const recount = lastRecounts(decision).get(round);
  if (!recount?.result) return rounds.length > 1 ? [signed] : [];
  const result = { ...signed.result, ...recount.result };
  const outcome = { ...outcomeOf(signed.question, result), paper: signed.outcome.paper };
  // A recount treats those whom it leaves out as withdrawn.
  if (outcome.withdrawn) outcome.withdrawn = { ...outcome.withdrawn, options: signed.outcome.withdrawn?.options ?? [] };
  return [{ ...signed, result, outcome, is_recount: recount.without.length > 0 }];
}

/** The notices that were not taken off the ballot again. @param {Correction[]} corrections */
function standingNotices(corrections) {
  const start = corrections.map(({ kind }) => kind).lastIndexOf("back_to_draft") + 1;
  const notices = corrections.slice(start).filter(({ kind }) => kind === "notice");
  return notices.filter(({ text }, at) => text && (at === notices.length - 1 || notices[at + 1].text));
}
