// @ts-check
// The encrypted ballot, as a voter makes it.

import { concat, u32 } from "../../lib/format/bytes.mjs";
import { frame, frameHash } from "../../lib/format/frame.mjs";
import { BASE, encodePoints, encodeScalars, multiplySecret, randomScalar, trustedPoint, validPoint } from "./group.mjs";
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
  if (plaintext.length !== election.width * PIECE) throw new RangeError("the plaintext has another width");
  const key = trustedPoint(election.key);
  const messages = Array.from({ length: election.width }, (_, index) =>
    embed(plaintext.subarray(index * PIECE, (index + 1) * PIECE), random),
  );
  const secrets = messages.map(() => random());
  const row = encodePoints(
    secrets.flatMap((secret, index) => [
      multiplySecret(BASE, secret),
      messages[index].add(multiplySecret(key, secret)),
    ]),
  );
  return concat(row, proveKnowledge(ballotStatement(election, voter, row), secrets, random));
}
