// @ts-check
// The rows that only a named vote has.

import { table } from "../../../lib/audit/tables.mjs";

/**
 * @import { Election } from "../../../lib/audit/tables.mjs"
 * @import { OpenDefinition } from "../definition.mjs"
 */

class Rows {
  /** @type {Map<string, Uint8Array>} The commitments, by voter. */
  digests = new Map();
  /** @type {Map<string, Uint8Array>} Those that are published, by voter. */
  ballots = new Map();
  closedUs = 0n;
}

/** @type {(election: Election) => Rows} */
export const rowsOf = table(Rows);

/** For the states after the opening. @param {Election} election */
export const definitionOf = (election) => /** @type {OpenDefinition} */ (election.definition);

/** @param {Election} election */
export function forgetBallots(election) {
  const { digests, ballots } = rowsOf(election);
  digests.clear();
  ballots.clear();
}
