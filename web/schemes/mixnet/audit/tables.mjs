// @ts-check
// The rows that only the mix-net has.

import { table } from "../../../lib/audit/tables.mjs";

/**
 * @import { AuditState } from "../../../lib/audit/state.mjs"
 * @import { Election } from "../../../lib/audit/tables.mjs"
 * @import { Cast } from "../ballot.mjs"
 * @import { Count, SignedStep } from "../count.mjs"
 * @import { MixDefinition } from "../definition.mjs"
 * @import { Attempt, Deal, ElectionKeys } from "../keys.mjs"
 *
 * @typedef {object} Ceremony One attempt to make the trustees' key. Trustee j is at position j - 1 of the lists.
 * @property {number} number
 * @property {number} startedAt Its entry.
 * @property {Uint8Array[]} users
 * @property {Uint8Array[]} enrolments
 * @property {Attempt} attempt
 * @property {Map<number, Deal>} deals By trustee.
 * @property {Map<number, Uint8Array>} confirmations By trustee.
 *
 * @typedef {object} Pending A step whose last part is in the log.
 * @property {number} index The entry of that part.
 * @property {SignedStep} step
 * @property {Map<number, {fault: string, index: number}>} attestations By node.
 *
 * @typedef {object} Decision
 * @property {Count} before The count that the step was meant to continue.
 * @property {string} rejectedFor Empty if the nodes accepted it.
 * @property {string} [fault] What this program found, once it has looked. Empty if the step is right.
 */

class ScopeRows {
  attempts = 0;
  /** @type {Ceremony | null} The latest, unless a complaint or a dropped key ended it. See `currentCeremony`. */
  ceremony = null;
}

/** An election since its latest opening. */
export class Opening {
  /** @type {Cast[]} The input. */
  casts = [];
  /** @type {{at: number, voter: string, holder: string}[]} Who cast each of these ballots, and in which entry. */
  casters = [];
  /** @type {Map<number, string>} The faults of ballots that were checked ahead of their turn, by entry. */
  checkedAhead = new Map();
  /** @type {Set<number>} The trustees who declared their key lost. */
  lost = new Set();
  /** The time of the close, and then of the start of the count. */
  waitingSinceUs = 0n;
  /** @type {Count | null} With the steps that the nodes accepted, which `checkSteps` has yet to check. */
  count = null;
  /** @type {Map<number, {parts: Uint8Array[], digest: Uint8Array}>} By author. */
  unfinished = new Map();
  /** @type {Map<number, Pending>} By the entry of the last part. */
  pending = new Map();
  /** @type {(Pending & Decision)[]} */
  decided = [];
  /** What remains of `count` after `forgetBallots`. */
  wasDecrypted = false;

  /** @param {number} index @param {ElectionKeys} keys @param {Uint8Array} input */
  constructor(index, keys, input) {
    this.index = index;
    this.keys = keys;
    /** The hash of the ballots so far. */
    this.input = input;
  }

  get trustees() {
    return this.keys.attempt.trustees;
  }

  /** Whether the shares of k trustees are accepted. */
  get isDecrypted() {
    return this.wasDecrypted || this.count?.phase === null;
  }
}

class ClusterRows {
  /** @type {Map<string, {holder: string, enrolment: Uint8Array}>} By signing key. `holder` is the scope and the user. */
  enrolments = new Map();
  /** @type {Set<string>} The servers' public shares. */
  serverKeys = new Set();
}

/** @type {(election: Election) => ScopeRows} */
export const scopeOf = table(ScopeRows);
/** @type {(state: AuditState) => ClusterRows} */
export const keysOf = table(ClusterRows);

/** @type {WeakMap<Election, Opening>} */
export const OPENINGS = new WeakMap();

/** For the states after the opening. @param {Election} election */
export const openingOf = (election) => /** @type {Opening} */ (OPENINGS.get(election));

/** For the states after the opening. @param {Election} election */
export const definitionOf = (election) => /** @type {MixDefinition} */ (election.definition);

/** For the states after the start of the count. @param {Election} election */
export const countOf = (election) => /** @type {Count} */ (openingOf(election).count);

/** The scope's attempt, unless something has ended it. @param {Election} scope */
export function currentCeremony(scope) {
  const { ceremony } = scopeOf(scope);
  return ceremony && ceremony.startedAt > scope.trustees.changedAt ? ceremony : null;
}

/** Each step of the count has all ballots once more. Later rules only ask how far it came. @param {Election} election */
export function forgetBallots(election) {
  const opening = openingOf(election);
  opening.wasDecrypted = opening.isDecrypted;
  opening.casts = [];
  opening.casters = [];
  opening.decided = [];
  opening.unfinished.clear();
  opening.pending.clear();
  opening.count = null;
}
