// @ts-check
// Each voter casts one encrypted ballot, in their own weight class.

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
import { equal, hex } from "../../../lib/format/bytes.mjs";
import { castMessage } from "../ballot.mjs";
import { ballotFaults } from "../ballot-check.mjs";
import { extendInput } from "../parts.mjs";
import { levelOf } from "./faults.mjs";
import { theElectionIsNotInterrupted } from "./opening.mjs";
import { definitionOf, openingOf } from "./tables.mjs";

/**
 * @import { Step, Topic } from "../../../lib/audit/book.mjs"
 * @import { Event } from "../../../lib/audit/events.mjs"
 * @import { Election } from "../../../lib/audit/tables.mjs"
 */

/** @param {Event<"MixBallotCast">} event */
const castIn = ({ voter, weight_class: weightClass, ballot }) => ({ voter, weightClass, ballot });

/** @param {Election} election */
const classesOf = (election) => definitionOf(election).mixnet.classes;

/** @param {Step<"MixBallotCast">} step */
function aBallotIsInItsVotersClass({ event, election }) {
  const isRight = event.weight_class === classOf(election, classesOf(election), voterOf(election, hex(event.voter)));
  ensure(isRight, "ballots", "WrongClass", `voter ${hex(event.voter)}`);
}

/** @param {Step<"MixBallotCast">} step */
function aVoterWithACodeSignsTheBallot(step) {
  const { event } = step;
  return ensureSignedWithCode(step, event.signature, () => castMessage(event.eid, castIn(event), event.holder));
}

/** Checking many ballots at once is far faster, so the ones that follow in the log are checked with this one. @param {Step<"MixBallotCast">} step */
async function theBallotIsValid({ state, index, event, election }) {
  if (!state.covers(election)) return;
  const { checkedAhead, keys } = openingOf(election);
  if (!checkedAhead.has(index)) {
    const later = state.ahead("MixBallotCast").filter((entry) => equal(entry.event.eid, event.eid));
    const entries = [{ index, event }, ...later];
    const statement = { eid: event.eid, key: keys.key, width: definitionOf(election).mixnet.width };
    const casts = entries.map((entry) => castIn(entry.event));
    const faults = await ballotFaults(statement, casts, state.workFor("mixnet"));
    for (const [position, fault] of faults.entries()) checkedAhead.set(entries[position].index, fault);
  }
  const fault = /** @type {string} */ (checkedAhead.get(index));
  checkedAhead.delete(index);
  ensure(fault === "", levelOf(fault), fault, `the ballot of voter ${hex(event.voter)}`);
}

/** @param {Step<"MixBallotCast">} step */
function theInputGrowsByThisBallot({ event, election }) {
  const isRight = equal(event.input, extendInput(openingOf(election).input, castIn(event)));
  ensure(isRight, "count", "InputDiffers", "it is not the hash of the ballots so far");
}

/** @param {Step<"MixBallotCast">} step */
function ballotCast({ index, event, election }) {
  openingOf(election).input = event.input;
  openingOf(election).casts.push(castIn(event));
  openingOf(election).casters.push({
    at: index,
    voter: hex(event.voter),
    holder: event.holder ? hex(event.holder) : "",
  });
  election.casts += 1;
}

/** @type {Topic} */
export const CASTING = {
  VotersAdded: { objections: [aLateVoterHasAClass(classesOf)] },
  VoterChanged: { objections: [aLateVoterHasAClass(classesOf)] },
  MixBallotCast: {
    rules: [
      nobodyVotesAfterTheClosingTime("CastOutsideElection"),
      theElectionIsNotInterrupted,
      eachVoterVotesOnce("IssuedTwice"),
      aVoterWithACodeSignsTheBallot,
      aHolderHasTheProxy,
      aBallotIsInItsVotersClass,
      theBallotIsValid,
      theInputGrowsByThisBallot,
    ],
    changes: [voteUsed, proxyUsed, ballotCast],
  },
};
