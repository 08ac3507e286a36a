// @ts-check
// When the count may start: after the wait that the definition asks for, and once any paper ballots are final.

import { ensure } from "../book.mjs";

/**
 * @import { Step, Topic } from "../book.mjs"
 * @import { Election } from "../tables.mjs"
 */

/** Whether the count still waits for its time or for an organiser. @param {Election} election */
export const isCountHeld = ({ definition, count }) => definition?.counts_us !== undefined && !count.isAllowed;

/** Whether anything still holds the count back. @param {Election} election */
export const countWaits = (election) => isCountHeld(election) || election.awaitsPaper;

/** A rule for each event that helps to read ballots. @param {{election: Election}} step */
export function theCountMayStart({ election }) {
  ensure(!countWaits(election), "count", "CountedTooEarly", "the count has to wait");
}

/** @param {Step<"CountAllowed">} step */
function theTimeOrAnOrganiserEndsTheWait({ timeUs, event, election }) {
  const countsUs = BigInt(election.definition?.counts_us ?? 0);
  ensure(isCountHeld(election), "count", "CountAllowedWrongly", "the count waits for no time and no organiser");
  ensure(event.early === timeUs < countsUs, "count", "CountAllowedWrongly", "it misstates whether the time has come");
  const isDue = countsUs > 0 && !event.early;
  ensure(isDue || election.isOrganisedBy(event.by), "count", "CountedTooEarly", "only an organiser can end this wait");
}

/** @param {Step<"CountAllowed">} step */
function countAllowed(step) {
  step.election.count.isAllowed = true;
}

/** @param {{timeUs: bigint, election: Election}} step */
function waited({ timeUs, election }) {
  election.count.waitedUntilUs = timeUs;
}

/** @type {Topic} */
export const COUNT_GATE = {
  CountAllowed: { rules: [theTimeOrAnOrganiserEndsTheWait], changes: [countAllowed, waited] },
  PaperBallotsEntered: { changes: [waited] },
  PaperBallotsSealed: { changes: [waited] },
  PaperBallotsConfirmed: { changes: [waited] },
  TallyPublished: { rules: [theCountMayStart] },
};
