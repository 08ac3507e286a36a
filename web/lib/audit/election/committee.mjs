// @ts-check
// Who runs an election (section 7).

import { ATTRIBUTED_ACTS } from "../../../schemes/events.mjs";
import { equal, hex } from "../../format/bytes.mjs";
import { ensure } from "../book.mjs";
import { roleOf } from "./accounts.mjs";

/**
 * @import { Step, Topic } from "../book.mjs"
 * @import { Election } from "../tables.mjs"
 */

/** The first rule of every event. @param {{event: {actor?: Uint8Array}, election?: Election}} step */
export function theActorIsAnOrganiser({ event: { actor }, election }) {
  const isSeated = actor === undefined || election?.isOrganisedBy(actor);
  ensure(isSeated, "ballots", "NotOnCommittee", "the actor is no organiser of this election");
}

/** An objection to every act that says who did it. @param {{event: {by: Uint8Array}, election: Election}} step */
function onlyOrganisersAct({ event: { by }, election }) {
  const isSeated = !by.length || election.isOrganisedBy(by);
  ensure(isSeated, "ballots", "NotOnCommittee", "it was done by somebody who is no organiser");
}

/** @param {Step<"CommitteeChanged">} step */
function nobodyHasTwoSeats({ event }) {
  const seated = [...event.organisers, ...event.observers];
  ensure(new Set(seated.map(hex)).size === seated.length, "ballots", "SeatedTwice", "on it twice");
}

/** @param {Step<"CommitteeChanged">} step */
function committeeChanged({ event, election }) {
  election.committee.organisers = event.organisers;
}

/** @param {Step<"ElectionHandedOver">} step */
function anAdminHandsOverToAnOrganiser({ state: { roles }, event }) {
  const isRight = roles.has(roleOf(event.by, "admin")) && roles.has(roleOf(event.organiser, "organiser"));
  ensure(isRight, "ballots", "HandedOverWrongly", "not by an admin, or not to an organiser");
}

/** @param {Step<"ElectionHandedOver">} step */
function aVoteIsHandedOverAfterItsMeeting({ event, election }) {
  const follows = !election.meeting || election.isList || equal(election.meeting.list.committee.owner, event.organiser);
  ensure(follows, "ballots", "HandedOverWrongly", "the vote's meeting has another organiser");
}

/** @param {Step<"ElectionHandedOver">} step */
function electionHandedOver(step) {
  step.election.committee.owner = step.event.organiser;
}

/** @param {Step<"TellersChanged">} step */
function anOrganiserAppointsTheTellersOfAMeeting(step) {
  onlyOrganisersAct(step);
  ensure(step.election.meeting, "ballots", "InvalidTellers", "only a meeting has tellers");
}

/** @param {Step<"TellersChanged">} step */
function tellersChanged({ event, election }) {
  election.tellers = event.tellers;
}

/** @type {Topic} */
export const TELLERS = {
  TellersChanged: { rules: [anOrganiserAppointsTheTellersOfAMeeting], changes: [tellersChanged] },
};

/** @type {Topic} */
export const COMMITTEE = {
  ...Object.fromEntries(ATTRIBUTED_ACTS.map((kind) => [kind, { objections: [onlyOrganisersAct] }])),
  CommitteeChanged: { rules: [nobodyHasTwoSeats], changes: [committeeChanged] },
  ElectionHandedOver: {
    rules: [anAdminHandsOverToAnOrganiser],
    objections: [aVoteIsHandedOverAfterItsMeeting],
    changes: [electionHandedOver],
  },
};
