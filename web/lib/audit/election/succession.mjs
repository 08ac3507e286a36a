// @ts-check
// An organiser passes an election on to a successor (section 7).

import { equal } from "../../format/bytes.mjs";
import { ensure } from "../book.mjs";
import { roleOf } from "./accounts.mjs";

/** @import { Step, Topic } from "../book.mjs" */

/** @param {Step<"ElectionPassedOn">} step */
function theOwnerPassesItOnToAnOrganiser({ state: { roles }, event, election }) {
  const isRight = equal(election.committee.owner, event.by) && roles.has(roleOf(event.organiser, "organiser"));
  ensure(isRight, "ballots", "HandedOverWrongly", "not by its own organiser, or not to an organiser");
}

/** @param {Step<"ElectionPassedOn">} step */
function electionPassedOn({ event, election }) {
  election.committee.owner = event.organiser;
}

/** @type {Topic} */
export const SUCCESSION = {
  ElectionPassedOn: { rules: [theOwnerPassesItOnToAnOrganiser], changes: [electionPassedOn] },
};
