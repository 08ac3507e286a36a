// @ts-check
// What a chair decides about one vote of a meeting: who may not take part, and that it is annulled (section 7).

import { equal, hex } from "../../format/bytes.mjs";
import { ensure } from "../book.mjs";
import { definitionIn } from "./opening.mjs";

/**
 * @import { Step, Topic } from "../book.mjs"
 * @import { Election } from "../tables.mjs"
 */

/** @param {Election} vote */
export const isAnnulled = ({ history }) => history.corrections.some(({ kind }) => kind === "annulled");

/** The list of the meeting that the event names, if this is a vote of it. @param {Step<"ExclusionChanged" | "VoteAnnulled">} step */
const listOf = ({ event, election }) =>
  election.meeting && !election.isList && equal(election.meeting.list.id, event.meeting) ? election.meeting.list : null;

/** @param {Step<"ExclusionChanged">} step */
function anExclusionIsFromAVoteOfTheMeeting(step) {
  const { event, election } = step;
  const [list, voter] = [listOf(step), hex(event.voter)];
  ensure(list, "ballots", "ExcludedWrongly", "this is no vote of the meeting");
  ensure(event.excluded !== election.excluded.has(voter), "ballots", "ExcludedWrongly", "it changes nothing");
  if (list.isRollForgotten) return;
  ensure(!event.excluded || list.hasVoter(voter), "ballots", "ExcludedWrongly", "this person is not on the list");
}

/** @param {Step<"ElectionOpened">} step */
function theExcludedAreInTheDefinitionAndOffTheRoll({ event, election }) {
  const stated = definitionIn(event).meeting?.excluded ?? [];
  const isComplete = stated.length === election.excluded.size && stated.every(({ id }) => election.excluded.has(id));
  ensure(isComplete, "ballots", "ExcludedWrongly", "the definition excludes others than the log");
  for (const { id, group, weight, decimals } of stated) {
    const person = election.meeting?.list.roll.get(id);
    const terms = person?.guest ? { group: "", weight: 0, decimals: 0 } : person;
    const isRight = person?.weight && terms?.group === group && terms.weight === weight && terms.decimals === decimals;
    ensure(isRight, "ballots", "ExcludedWrongly", "somebody excluded is otherwise on the list");
    ensure(!election.hasVoter(id), "ballots", "ExcludedOnRoll", "somebody who may not vote is on the roll");
  }
}

/** @param {Step<"VoteAnnulled">} step */
function aVoteIsAnnulledOnceWhileItsMeetingRuns(step) {
  const { event, election } = step;
  const list = listOf(step);
  ensure(list, "ballots", "AnnulledWrongly", "this is no vote that a meeting has held");
  ensure(list.status === "draft", "ballots", "OutsideMeeting", "the meeting has ended");
  const isRight = !isAnnulled(election) && event.reason && election.isOrganisedBy(event.by);
  ensure(isRight, "ballots", "AnnulledWrongly", "it was annulled before, or no organiser gives a reason");
}

/** @param {Step<"ElectionOpened">} step */
function anAnnulledVoteHasNoSecondRound({ state, event }) {
  const first = state.elections.get(definitionIn(event).first_round ?? "");
  ensure(!(first && isAnnulled(first)), "ballots", "FirstRoundWrongly", "the first round was annulled");
}

/** @param {Step<"ExclusionChanged">} step */
function exclusionChanged({ event, election }) {
  if (event.excluded) election.excluded.add(hex(event.voter));
  else election.excluded.delete(hex(event.voter));
}

/** @param {Step<"WithdrawalsAnnulled">} step */
function withdrawalsAreAnnulledWithTheirVote({ election }) {
  const canBeAnnulled = election.definition && election.meeting && !isAnnulled(election);
  ensure(canBeAnnulled, "ballots", "AnnulledWrongly", "this is no vote of a meeting that could still be annulled");
}

/** @param {Step<"WithdrawalsAnnulled">} step */
function withdrawalsAnnulled({ election }) {
  election.areWithdrawalsAnnulled = true;
}

/** @param {Step<"CountAbandoned">} step */
function onlyTheCountOfAnAnnulledVoteIsAbandoned({ election }) {
  ensure(isAnnulled(election), "ballots", "AnnulledWrongly", "the vote was not annulled");
}

/** @param {Step<"CountAbandoned">} step */
function countAbandoned({ election }) {
  election.status = "cancelled";
}

/** @type {Topic} */
export const MOTIONS = {
  ExclusionChanged: { rules: [anExclusionIsFromAVoteOfTheMeeting], changes: [exclusionChanged] },
  ElectionOpened: { rules: [theExcludedAreInTheDefinitionAndOffTheRoll, anAnnulledVoteHasNoSecondRound] },
  VoteAnnulled: { rules: [aVoteIsAnnulledOnceWhileItsMeetingRuns] },
  WithdrawalsAnnulled: { rules: [withdrawalsAreAnnulledWithTheirVote], changes: [withdrawalsAnnulled] },
  CountAbandoned: { rules: [onlyTheCountOfAnAnnulledVoteIsAbandoned], changes: [countAbandoned] },
};
