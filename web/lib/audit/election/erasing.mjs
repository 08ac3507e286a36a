// @ts-check
// The erasure of private parts. The ballot scheme says when an election no longer needs its own.

import { equal, hex } from "../../format/bytes.mjs";
import { ensure } from "../book.mjs";

/** @import { Step, Topic } from "../book.mjs" */

/** @param {Step<"PrivateErased">} step */
function anErasureNamesItsElectionInFull({ event, election }) {
  if (event.election === undefined) {
    ensure(event.eid === undefined, "structure", "MalformedEvent", "an eid without an election");
    return;
  }
  ensure(election, "ballots", "UnknownElection", "it was never drafted");
  ensure(event.eid && equal(event.eid, election.eid), "ballots", "WrongElection", "eid is not that of the election");
}

/** @param {Step<"VotersKept">} step */
function keptVotersWereOnTheRoll({ event, election }) {
  if (election.isRollForgotten) return;
  const areKnown = [...event.voters, event.without].every((voter) => election.roll.has(hex(voter)));
  ensure(areKnown, "ballots", "KeptWrongly", "a voter was never added to the roll");
}

/** @param {Step<"VotersErased">} step */
function theOwnerErasesOnceTheRecordsAreNoLongerKept({ timeUs, event, election: { committee } }) {
  ensure(equal(event.by, committee.owner), "ballots", "NotOnCommittee", "it was not done by the owner");
  ensure(committee.keptUntilUs <= timeUs, "ballots", "ErasedTooEarly", "the records are still kept");
}

/** @type {Topic} */
export const ERASING = {
  PrivateErased: { rules: [anErasureNamesItsElectionInFull] },
  VotersErased: { rules: [theOwnerErasesOnceTheRecordsAreNoLongerKept] },
  VotersKept: { rules: [keptVotersWereOnTheRoll] },
};
