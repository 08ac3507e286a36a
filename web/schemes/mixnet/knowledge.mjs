// @ts-check
// Schnorr's proof that its author knows the logarithms of some points.

import { concat } from "../../lib/format/bytes.mjs";
import { BASE, encodePoints, encodeScalars, hashToScalar, multiplyPublic, multiplySecret } from "./group.mjs";

/** @typedef {import("./group.mjs").Point} Point */

/** @param {Uint8Array} statement @param {Uint8Array} points @param {Uint8Array} commitments */
export const knowledgeChallenge = (statement, points, commitments) =>
  hashToScalar("mix-schnorr", statement, points, commitments);

/** The secrets' multiples of the base point, encoded. @param {bigint[]} secrets */
export const publicPoints = (secrets) => encodePoints(secrets.map((secret) => multiplySecret(BASE, secret)));

/** @param {Uint8Array} statement @param {bigint[]} secrets @param {import("./group.mjs").Random} random */
export function proveKnowledge(statement, secrets, random) {
  const nonces = secrets.map(() => random());
  const commitments = publicPoints(nonces);
  const challenge = knowledgeChallenge(statement, publicPoints(secrets), commitments);
  return concat(commitments, encodeScalars(secrets.map((secret, i) => nonces[i] + challenge * secret)));
}

/**
 * Whether a proof is valid. Its words must have been checked.
 * @param {Uint8Array} statement @param {Point[]} points @param {Point[]} commitments @param {bigint[]} responses
 */
export function provesKnowledge(statement, points, commitments, responses) {
  const challenge = knowledgeChallenge(statement, encodePoints(points), encodePoints(commitments));
  return points.every((point, i) =>
    multiplyPublic(BASE, responses[i]).equals(commitments[i].add(multiplyPublic(point, challenge))),
  );
}
