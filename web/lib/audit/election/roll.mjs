// @ts-check
// Who may vote, and with what weight (section 7).

import { hex } from "../../format/bytes.mjs";
import { ensure } from "../book.mjs";
import { votersOf } from "../roll.mjs";
import { voterOf } from "../tables.mjs";

/** @import { Step, Topic } from "../book.mjs" */

/** The voter after the change. @param {Step<"VoterChanged">} step */
export function changedVoter({ event, election }) {
  const before = voterOf(election, hex(event.voter));
  const { weight, decimals = before.decimals, group = before.group } = event;
  return { ...before, weight, decimals, group };
}

/** @param {Step<"VotersAdded" | "VoterChanged">} step */
function lateVotersAreInTheDefinition({ election: { status, definition } }) {
  ensure(status === "draft" || definition?.late_voters, "ballots", "ChangedAfterFreeze", `the election is ${status}`);
}

/** @param {Step<"VotersAdded">} step */
function addedVotersAreNew({ event, election }) {
  const fresh = new Set(event.voters.map(([voter]) => hex(voter)).filter((voter) => !election.roll.has(voter)));
  ensure(fresh.size === event.voters.length, "ballots", "VoterTwiceOnRoll", "a voter is added a second time");
}

/** @param {Step<"VoterChanged">} step */
function weightsChangeOnlyInADraft(step) {
  const voter = hex(step.event.voter);
  const before = step.election.roll.get(voter);
  ensure(before, "ballots", "VoterChangedWrongly", `voter ${voter}`);
  const { weight, decimals } = changedVoter(step);
  const isFixed = step.election.status !== "draft" && weight > 0 && before.weight > 0;
  const endsInZero = decimals > 0 && weight % 10 === 0;
  const isCounted = step.event.step === Number(weight > 0) - Number(before.weight > 0);
  ensure(!isFixed && !endsInZero && isCounted, "ballots", "VoterChangedWrongly", `voter ${voter}`);
}

/** @param {Step<"VotersAdded" | "VoterChanged">} step */
function theRollStaysAfterTheDeadline({ timeUs, election }) {
  ensure(!election.isOver(timeUs), "ballots", "CorrectedTooLate", "the roll changes after the deadline");
}

/** @param {Step<"VoterChanged">} step */
function whoBeganToVoteStays({ event, election }) {
  const voter = hex(event.voter);
  ensure(!election.voted.has(voter), "ballots", "VoterChangedWrongly", `${voter} has begun to vote`);
}

/** @param {Step<"VotersAdded">} step */
function votersAdded({ event, election }) {
  for (const [id, voter] of votersOf(event)) election.roll.set(id, voter);
}

/** @param {Step<"VoterChanged">} step */
function voterChanged(step) {
  step.election.roll.set(hex(step.event.voter), changedVoter(step));
}

/** @type {Topic} */
export const ROLL = {
  VotersAdded: {
    rules: [lateVotersAreInTheDefinition, addedVotersAreNew],
    objections: [theRollStaysAfterTheDeadline],
    changes: [votersAdded],
  },
  VoterChanged: {
    rules: [lateVotersAreInTheDefinition, weightsChangeOnlyInADraft],
    objections: [theRollStaysAfterTheDeadline, whoBeganToVoteStays],
    changes: [voterChanged],
  },
};
