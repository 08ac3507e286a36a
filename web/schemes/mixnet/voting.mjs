// @ts-check
// Voting in a mix-net election, as pages and programs reach it through scheme/voter.mjs.

import { SIGNED_IN_VOTING } from "../../lib/client/signed-in-voter.mjs";
import { ballotFingerprint } from "./ballot.mjs";
import { Voter } from "./voter.mjs";

/** @import { SchemeVoting } from "../interface.mjs" */

/** @type {SchemeVoting} */
export const VOTING = {
  ...SIGNED_IN_VOTING,
  Voter,
  isCounted: async (...known) => (await import("./counted.mjs")).isCounted(...known),
  fingerprintOf: ({ eid, body }) => ballotFingerprint(eid, body),
  loadTests: async () => (await import("./ballot-test.mjs")).TESTS,
};
