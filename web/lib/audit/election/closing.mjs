// @ts-check
// How voting ends: with the close, or with a cancellation.

import { ensure } from "../book.mjs";
import { meaningOf } from "../events.mjs";
import { definitionOf } from "../tables.mjs";

/** @import { Step, Topic } from "../book.mjs" */

/** @param {Step<"ElectionClosed">} step */
function onlyTheOrganiserClosesEarly({ timeUs, event, election }) {
  const isRight = election.isOrganisedBy(event.by) || election.isOver(timeUs);
  ensure(isRight, "ballots", "ClosedTooEarly", "not yet time, and the organiser did not close it");
}

/** @param {Step<"ElectionClosed">} step */
function theCloseCountsTheCasts({ event, election: { casts } }) {
  ensure(event.casts === casts, "ballots", "CloseCountDiffers", `${event.casts} stated, ${casts} in the log`);
}

/** @param {Step<"ElectionClosed">} step */
function claimsEndAsTheDefinitionSays({ timeUs, event, election }) {
  const { claimsS } = definitionOf(election);
  const untilUs = claimsS === undefined ? -1n : timeUs + BigInt(claimsS) * 1_000_000n;
  const isRight = BigInt(event.claims_until_us ?? -1) === untilUs;
  ensure(isRight, "ballots", "ClaimsEndDiffers", `by the definition it is ${untilUs < 0n ? 0 : untilUs}`);
}

/** @param {Step<"ElectionClosed">} step */
function electionClosed({ index, election }) {
  election.closedAt = index;
  election.status = "closed";
}

/** @param {Step<"ElectionCancelled">} step */
function electionCancelled({ election, event, kind, digest }) {
  election.status = "cancelled";
  election.isCancelledByRestore = Boolean(event.restored) || election.isPaused;
  election.isConcluded = meaningOf({ kind, digest }) === "ElectionConcluded";
}

/** @type {Topic} */
export const CLOSING = {
  ElectionClosed: {
    rules: [onlyTheOrganiserClosesEarly, theCloseCountsTheCasts, claimsEndAsTheDefinitionSays],
    changes: [electionClosed],
  },
  ElectionCancelled: { changes: [electionCancelled] },
};
