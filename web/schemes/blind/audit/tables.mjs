// @ts-check
// The rows that only this scheme has.

import { NO_BYTES, table } from "../../../lib/audit/tables.mjs";

/**
 * @import { AuditState } from "../../../lib/audit/state.mjs"
 * @import { Election } from "../../../lib/audit/tables.mjs"
 * @import { BlindDefinition } from "../definition.mjs"
 */

class Credentials {
  /** @type {Map<string, number>} The number of the registrar that signed, by voter. */
  issued = new Map();
  /** @type {Map<string, {index: number, registrar: number}>} Those that were claimed as unused, by ballot key. */
  claimed = new Map();
  /** How many of those are not on the board. */
  unspent = 0;
  /** The end of the time for claims, or 0. */
  claimsUntilUs = 0n;
  /** Whether it was reported that more were used than issued. */
  areMinted = false;
  /** After `forgetBallots`, a late claim cannot be compared with those that were issued and used. */
  areForgotten = false;
}

export class Board {
  /** @type {Uint8Array[]} */
  ballots = [];
  /** @type {Uint8Array[]} Their hashes. */
  names = [];
  /** The hash of the epoch's last ballot so far. */
  lastName = NO_BYTES;
  /** @type {Set<string>} The ballot keys. */
  spent = new Set();
  chunks = 0;
  /** @type {Map<number, boolean>} Whether each node that spoke recorded the same ballots. */
  attestations = new Map();
  /** Whether the nodes have erased their own copies of the casts. */
  isErased = false;
}

/** The epoch that is to be published next. */
class Epoch {
  number = 0;
  /** When the one before ended, or voting began. */
  sinceUs = 0n;
  hasEnded = false;
  /** The number of casts when it ended. */
  casts = 0;
  /** Whether a chunk of it is published. */
  isBegun = false;
}

class Seeds {
  /** @type {Uint8Array[]} In the order of the board. */
  all = [];
  /** @type {{first: number, index: number}[]} The first seed and the entry of each chunk. */
  chunks = [];
  haveEnded = false;
}

/** After a resumption. */
class SignedInVoting {
  /** @type {Map<string, boolean>} Whether each voter who got a credential since has had her cast. */
  hasCast = new Map();
  /** The voter whose cast was announced and has not come, or "". */
  awaited = "";
}

class ElectionRows {
  signedIn = new SignedInVoting();
  credentials = new Credentials();
  board = new Board();
  epoch = new Epoch();
  seeds = new Seeds();
  /** @type {Map<number, [bigint, bigint]>} The primes of each released key, by trustee. */
  released = new Map();
}

class ClusterRows {
  /** @type {Map<string, {node: number, signer: string} | null>} Keys that nodes offered; null once one is used. */
  offered = new Map();
  /** @type {Map<string, string>} The election and the user of each key that a person enrolled. */
  enrolled = new Map();
}

/** @type {(election: Election) => ElectionRows} */
export const rowsOf = table(ElectionRows);
/** @type {(state: AuditState) => ClusterRows} */
export const keysOf = table(ClusterRows);

/** For the states after the opening. @param {Election} election */
export const definitionOf = (election) => /** @type {BlindDefinition} */ (election.definition);

/** @param {Election} election */
export function forgetBallots(election) {
  const { board, credentials, seeds } = rowsOf(election);
  board.ballots = [];
  board.names = [];
  board.spent.clear();
  seeds.all = [];
  credentials.issued.clear();
  credentials.areForgotten = true;
}
