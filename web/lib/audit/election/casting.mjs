// @ts-check
// What every ballot scheme asks of the event in which a voter uses their vote. The scheme's topic lists these rules,
// together with `ensureSignedWithCode` from voting-codes.mjs and `aHolderHasTheProxy` from proxies.mjs.

import { findWeightClass } from "../../definitions/weight-classes.mjs";
import { hex } from "../../format/bytes.mjs";
import { ensure } from "../book.mjs";
import { inUnits, votersOf } from "../roll.mjs";
import { changedVoter } from "./roll.mjs";

/**
 * @import { WeightClass } from "../../definitions/weight-classes.mjs"
 * @import { Definition } from "../../../schemes/interface.mjs"
 * @import { Step } from "../book.mjs"
 * @import { Voter } from "../roll.mjs"
 * @import { Election } from "../tables.mjs"
 * @typedef {object} Voting
 * @property {number} index
 * @property {bigint} timeUs
 * @property {Election} election
 * @property {{voter: Uint8Array, holder?: Uint8Array, meeting?: Uint8Array}} event With a proxy, it names the `holder`,
 *   and the `meeting` on whose list the proxy stands.
 */

/** @param {{election: Election}} step */
export function theElectionIsNotPaused({ election }) {
  ensure(!election.isPaused, "ballots", "ActedWhilePaused", "a restore had paused the election");
}

/**
 * Also refuses a vote during a pause.
 * @param {string} finding @returns {(step: {timeUs: bigint, election: Election}) => void}
 */
export const nobodyVotesAfterTheClosingTime = (finding) => (step) => {
  theElectionIsNotPaused(step);
  ensure(!step.election.isOver(step.timeUs), "ballots", finding, "the closing time had passed");
};

/** @param {string} finding That of a second vote. @returns {(step: Voting) => void} */
export const eachVoterVotesOnce =
  (finding) =>
  ({ event, election }) => {
    const voter = hex(event.voter);
    ensure(election.hasVoter(voter), "ballots", "NotOnRoll", `voter ${voter}`);
    ensure(!election.voted.has(voter), "ballots", finding, `voter ${voter}`);
  };

/** @param {Voting} step */
export function voteUsed({ index, event, election }) {
  election.lastVoteAt = index;
  election.voted.add(hex(event.voter));
}

/** The position of a voter's class, or -1. @param {Election} election @param {WeightClass[]} classes @param {Voter} voter */
export const classOf = ({ definition }, classes, voter) =>
  findWeightClass(classes, inUnits(/** @type {Definition} */ (definition), voter), voter.group);

/** @param {(election: Election) => WeightClass[]} classesOf @returns {(step: Step<"VotersAdded" | "VoterChanged">) => void} */
export const aLateVoterHasAClass = (classesOf) => (step) => {
  const { election } = step;
  const voters = step.kind === "VotersAdded" ? votersOf(step.event).map(([, voter]) => voter) : [changedVoter(step)];
  const areServed = voters.every((voter) => !voter.weight || classOf(election, classesOf(election), voter) >= 0);
  ensure(areServed, "ballots", "NoRegistrar", "no class has a late voter's weight and group");
};
