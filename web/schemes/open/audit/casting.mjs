// @ts-check
// A named vote opens without trustees, and each voter commits to one ballot.

import { ensure } from "../../../lib/audit/book.mjs";
import {
  aLateVoterHasAClass,
  classOf,
  eachVoterVotesOnce,
  nobodyVotesAfterTheClosingTime,
  voteUsed,
} from "../../../lib/audit/election/casting.mjs";
import { aHolderHasTheProxy, proxyUsed } from "../../../lib/audit/election/proxies.mjs";
import { ensureSignedWithCode } from "../../../lib/audit/election/voting-codes.mjs";
import { voterOf } from "../../../lib/audit/tables.mjs";
import { hex } from "../../../lib/format/bytes.mjs";
import { castMessage } from "../ballot.mjs";
import { definitionOf, rowsOf } from "./tables.mjs";

/**
 * @import { Step, Topic } from "../../../lib/audit/book.mjs"
 * @import { Election } from "../../../lib/audit/tables.mjs"
 */

/** @param {Election} election */
const classesOf = (election) => definitionOf(election).classes;

/** @param {Step<"ElectionOpened">} step */
function aNamedVoteHasNoTrustees({ election }) {
  ensure(election.trustees.invited.size === 0, "ballots", "TrusteesDiffer", "a named vote has no trustees");
}

/** @param {Step<"NamedBallotCast">} step */
function aVoterWithACodeSignsTheDigest(step) {
  return ensureSignedWithCode(step, step.event.signature, () => castMessage(step.event));
}

/** @param {Step<"NamedBallotCast">} step */
function theVoterHasAClass({ event, election }) {
  const position = classOf(election, classesOf(election), voterOf(election, hex(event.voter)));
  ensure(position >= 0, "ballots", "WrongClass", `voter ${hex(event.voter)}`);
}

/** @param {Step<"NamedBallotCast">} step */
function ballotCast({ event, election }) {
  rowsOf(election).digests.set(hex(event.voter), event.digest);
  election.casts += 1;
}

/** @type {Topic} */
export const CASTING = {
  ElectionOpened: { rules: [aNamedVoteHasNoTrustees] },
  VotersAdded: { objections: [aLateVoterHasAClass(classesOf)] },
  VoterChanged: { objections: [aLateVoterHasAClass(classesOf)] },
  NamedBallotCast: {
    rules: [
      nobodyVotesAfterTheClosingTime("CastOutsideElection"),
      eachVoterVotesOnce("IssuedTwice"),
      aVoterWithACodeSignsTheDigest,
      aHolderHasTheProxy,
      theVoterHasAClass,
    ],
    changes: [voteUsed, proxyUsed, ballotCast],
  },
};
