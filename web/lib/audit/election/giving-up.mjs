// @ts-check
// Giving up an election whose ballots cannot be opened (section 7).

import { ensure } from "../book.mjs";
import { countWaits } from "./count-gate.mjs";

/** @import { Step, Topic } from "../book.mjs" */

export const PATIENCE_US = 14n * 86_400_000_000n;

/**
 * Whether the trustees have had their time. They are awaited `sinceUs`, unless the count had to wait longer.
 * @param {Step<"ElectionGivenUp">} step @param {bigint} sinceUs
 */
export const areTrusteesOverdue = ({ timeUs, election }, sinceUs) =>
  !countWaits(election) && [sinceUs, election.count.waitedUntilUs].every((fromUs) => timeUs >= fromUs + PATIENCE_US);

/** @param {Step<"ElectionGivenUp">} step */
function onlyWhatCannotBeCountedIsGivenUp(step) {
  const check = step.election.scheme?.requireUncountable;
  ensure(check, "ballots", "GivenUpWrongly", "its ballots can always be counted");
  ensure(step.event.reason, "ballots", "GivenUpWrongly", "it gives no reason");
  return check(step);
}

/** @param {Step<"ElectionGivenUp">} step */
function electionGivenUp(step) {
  step.election.status = "cancelled";
}

/** @type {Topic} */
export const GIVING_UP = {
  ElectionGivenUp: { rules: [onlyWhatCannotBeCountedIsGivenUp], changes: [electionGivenUp] },
};
