// @ts-check
// The later sittings of a meeting, each with a quorum of its own (section 7).

import { ensure } from "../book.mjs";
import { meetingOf, theMeetingHasBegun } from "./meetings.mjs";

/** @import { Step, Topic } from "../book.mjs" */

const SECOND_SITTING = 2;

/** @param {Step<"SittingCalled">} step */
const earlierCall = (step) => meetingOf(step).laterSittings.at(Number(step.event.number) - SECOND_SITTING);

/** @param {Step<"SittingCalled">} step */
function aSittingFollowsAnAdjournmentOrPrecedesAllVotes(step) {
  if (earlierCall(step)) return;
  const { laterSittings, newestVote, isAdjourned } = meetingOf(step);
  const isNext = Number(step.event.number) === laterSittings.length + SECOND_SITTING;
  ensure(isNext, "ballots", "InvalidSitting", "the sitting before it was not called");
  ensure(isAdjourned || !newestVote, "ballots", "InvalidSitting", "a vote was opened, and no adjournment followed");
}

/** @param {Step<"SittingCalled">} step */
function aSittingIsCorrectedOnlyBeforeItBegins(step) {
  const sitting = earlierCall(step);
  if (!sitting) return;
  const { adjournedUs, newestVote } = meetingOf(step);
  const isSameAdjournment = adjournedUs !== null && adjournedUs < sitting.calledUs;
  const hasVote = (newestVote?.openedAt ?? 0) > sitting.index;
  ensure(isSameAdjournment && !hasVote, "ballots", "InvalidSitting", "the sitting has begun");
}

/** @param {Step<"MeetingCalled">} step */
function theFirstQuorumStaysAfterAnotherSitting({ election }) {
  ensure(!election.meeting?.laterSittings.length, "ballots", "InvalidSitting", "another sitting was called");
}

/** @param {Step<"SittingCalled">} step */
function sittingCalled(step) {
  const { event, index, timeUs } = step;
  const number = Number(event.number);
  meetingOf(step).laterSittings[number - SECOND_SITTING] = { number, index, calledUs: timeUs, quorum: event.quorum };
}

/** @type {Topic} */
export const SITTINGS = {
  SittingCalled: {
    rules: [theMeetingHasBegun, aSittingFollowsAnAdjournmentOrPrecedesAllVotes, aSittingIsCorrectedOnlyBeforeItBegins],
    changes: [sittingCalled],
  },
  MeetingCalled: { rules: [theFirstQuorumStaysAfterAnotherSitting] },
};
