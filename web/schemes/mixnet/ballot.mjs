// @ts-check
// The encrypted ballot, as a voter makes it.

import { concat, u32 } from "../../lib/format/bytes.mjs";
import { frame, frameHash } from "../../lib/format/frame.mjs";
import { BASE, encodePoints, encodeScalars, multiplySecret, randomScalar, trustedPoint, validPoint } from "./group.mjs";
import { fingerprint } from "./keys.mjs";
import { proveKnowledge } from "./knowledge.mjs";
import { PIECE } from "./limits.mjs";

/**
 * @typedef {{eid: Uint8Array, key: Uint8Array, width: number}} Election `key` is the one that `checkKeys` computed.
 * @typedef {{voter: Uint8Array, weightClass: number}} Voter
 * @typedef {Voter & {ballot: Uint8Array}} Cast
 */

/** @param {Election} election @param {Voter} voter @param {Uint8Array} row @returns {Uint8Array} */
export const ballotStatement = ({ eid, key }, { voter, weightClass }, row) =>
  frameHash("mix-ballot", eid, key, voter, u32(weightClass), row);

/** What a voting code signs. @param {Uint8Array} eid @param {Cast} cast @param {Uint8Array} [holder] Of a proxy. */
export const castMessage = (eid, { voter, weightClass, ballot }, holder = new Uint8Array()) =>
  frame("mix-cast", eid, voter, holder, u32(weightClass), ballot);

/** Hashes the row, which is the ballot's first half. @param {Uint8Array} eid @param {Uint8Array} ballot */
export const ballotFingerprint = (eid, ballot) =>
  fingerprint(frameHash("mix-ballot-fingerprint", eid, ballot.subarray(0, ballot.length / 2)));

/** @param {Uint8Array} piece @param {import("./group.mjs").Random} random */
function embed(piece, random) {
  for (;;) {
    const spare = encodeScalars([random()]);
    const point = validPoint(concat(spare.subarray(0, 1), piece, spare.subarray(1, 2)));
    if (point) return point;
  }
}

/** The piece in a decrypted point. @param {Uint8Array} word */
export const pieceOf = (word) => word.subarray(1, 1 + PIECE);

/**
 * Encrypts a plaintext. Nothing that could open the ballot outlives the call.
 * @param {Election} election @param {Voter} voter @param {Uint8Array} plaintext @returns {Uint8Array}
 */
export function encryptBallot(election, voter, plaintext, random = randomScalar) {
  const steps = encryptInSteps(election, voter, plaintext, random);
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

/**
 * Does the same, and pauses after each piece.
 * @param {Election} election @param {Voter} voter @param {Uint8Array} plaintext @param {() => bigint} random
 * @returns {Generator<void, Uint8Array, void>}
 */
export function* encryptInSteps(election, voter, plaintext, random) {
  if (plaintext.length !== election.width * PIECE) throw new RangeError("the plaintext has another width");
  const key = trustedPoint(election.key);
  const messages = [];
  for (let start = 0; start < plaintext.length; start += PIECE) {
    messages.push(embed(plaintext.subarray(start, start + PIECE), random));
    yield;
  }
  const secrets = messages.map(() => random());
  const ciphertexts = [];
  for (const [index, secret] of secrets.entries()) {
    ciphertexts.push(encodePoints([multiplySecret(BASE, secret), messages[index].add(multiplySecret(key, secret))]));
    yield;
  }
  const row = concat(...ciphertexts);
  return concat(row, proveKnowledge(ballotStatement(election, voter, row), secrets, random));
}
