// @ts-check
// What the prover and the verifier of a shuffle share: the generators, the layout and the challenges.

import { sha256 } from "../../lib/cryptography/sha256.mjs";
import { u32 } from "../../lib/format/bytes.mjs";
import { frameHash } from "../../lib/format/frame.mjs";
import { hashToPoint } from "./fast-points.mjs";
import { hashToScalar, WORD } from "./group.mjs";

/**
 * @typedef {object} ShuffleStatement
 * @property {Uint8Array} start The step's `start`.
 * @property {Uint8Array} key The election's key.
 * @property {number} weightClass
 * @property {number} width
 * @property {Uint8Array} rows The list before the shuffle. Its points have been checked.
 */

/** @type {Map<number, import("./group.mjs").Point>} */
const generators = new Map();
const CACHED_GENERATORS = 20_000;

/** H_i of the protocol. @param {number} index */
export function generator(index) {
  const point = generators.get(index) ?? hashToPoint(frameHash("mix-generator", u32(index)));
  if (index < CACHED_GENERATORS) generators.set(index, point);
  return point;
}

/** @param {number} width */
export const rowLength = (width) => 2 * width * WORD;

/** The bytes in the shuffle of a list. @param {number} count Its rows. @param {number} width */
export const shuffleLength = (count, width) => count && ((2 * width + 3) * (count + 1) + 2 * count + width + 3) * WORD;

/** @param {ShuffleStatement} statement @param {Uint8Array} shuffled @param {Uint8Array} commitments @returns {Uint8Array} */
export function shuffleSeed({ start, key, weightClass, width, rows }, shuffled, commitments) {
  const numbers = [weightClass, width, rows.length / rowLength(width)].map(u32);
  return frameHash("mix-shuffle", start, key, ...numbers, sha256(rows), sha256(shuffled, commitments));
}

/** @param {Uint8Array} seed @param {Uint8Array} chain @param {Uint8Array} chainNonces @param {Uint8Array} nonces */
export const shuffleChallenge = (seed, chain, chainNonces, nonces) =>
  hashToScalar("mix-shuffle-challenge", seed, sha256(chain, chainNonces, nonces));
