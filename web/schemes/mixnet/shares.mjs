// @ts-check
// Decryption shares with one proof for all of them (Chaum and Pedersen), and their combination.

import { sha256 } from "../../lib/cryptography/sha256.mjs";
import { frameHash } from "../../lib/format/frame.mjs";
import { runSlices, stage } from "../../lib/parallel/work.mjs";
import { linearCombination, trustedPoints, validPoints } from "./batch.mjs";
import { BASE, sumPoints, trustedPoint } from "./fast-points.mjs";
import {
  checkWords,
  encodeScalars,
  ensure,
  hashToScalar,
  invert,
  join,
  multiplyPublic,
  multiplySecret,
  randomScalar,
  splitWords,
  WORD,
  weight,
  wordAt,
} from "./group.mjs";

/**
 * @typedef {import("./group.mjs").Point} Point
 * @typedef {import("../../lib/parallel/work.mjs").Work} Work
 * @typedef {{start: Uint8Array, publicShare: Point, points: Uint8Array}} SharesStatement The points have been checked.
 *   `publicShare` may be of either library.
 */
/** @template T @typedef {import("../../lib/parallel/work.mjs").Pausable<T>} Pausable */

const MULTIPLICATIONS_PER_SLICE = 256;
const POINTS_PER_SLICE = 2600;

/** @param {SharesStatement} statement @param {Uint8Array} shares @returns {Uint8Array} */
const sharesSeed = ({ start, publicShare, points }, shares) =>
  frameHash("mix-shares", start, publicShare.toBytes(), sha256(points, shares));

/** @param {Uint8Array} seed @param {Point} ofBase @param {Point} ofPoints */
const sharesChallenge = (seed, ofBase, ofPoints) =>
  hashToScalar("mix-shares-challenge", seed, ofBase.toBytes(), ofPoints.toBytes());

/** The shares, followed by the proof. @param {SharesStatement} statement @param {bigint} secretShare @param {Work} work */
export async function makeShares(statement, secretShare, work = {}) {
  const { points } = statement;
  /** @param {number} from @param {number} to */
  const slice = (from, to) => ({ points: points.slice(from * WORD, to * WORD), secretShare });
  const items = { count: points.length / WORD, limit: MULTIPLICATIONS_PER_SLICE, slice };
  const shares = join(await runSlices(shareSlice, items, stage(work, 0, 0.9)));
  const seed = sharesSeed(statement, shares);
  const combined = await combine(seed, points, true, stage(work, 0.9, 1));
  const nonce = (work.random ?? randomScalar)();
  const challenge = sharesChallenge(seed, multiplySecret(BASE, nonce), multiplySecret(combined, nonce));
  return join([shares, encodeScalars([challenge, nonce + challenge * secretShare])]);
}

/** @param {{points: Uint8Array, secretShare: bigint}} slice @returns {Pausable<Uint8Array>} */
export function* shareSlice({ points, secretShare }) {
  const shares = [];
  for (const word of splitWords(points)) {
    shares.push(multiplySecret(trustedPoint(word), secretShare).toBytes());
    yield;
  }
  return join(shares);
}

/** Returns the shares without their proof. Throws MixError. @param {SharesStatement} statement @param {Uint8Array} data @param {Work} work */
export async function checkShares(statement, data, work = {}) {
  const { points, publicShare } = statement;
  ensure(data.length === points.length + 2 * WORD, "WrongLength");
  const shares = data.subarray(0, points.length);
  const seed = sharesSeed(statement, shares);
  const combinedShares = await combine(seed, shares, false, stage(work, 0, 0.6));
  const [challenge, response] = checkWords(data.subarray(points.length), 0, 2).scalars;
  const combinedPoints = await combine(seed, points, true, stage(work, 0.6, 1));
  /** @param {Point} base @param {Point} multiple */
  const nonce = (base, multiple) => multiplyPublic(base, response).subtract(multiplyPublic(multiple, challenge));
  const ofBase = nonce(BASE, trustedPoint(publicShare.toBytes()));
  const expected = sharesChallenge(seed, ofBase, nonce(combinedPoints, combinedShares));
  ensure(challenge === expected, "DecryptionProof");
  return shares;
}

/** The sum of the points times their weights. @param {Uint8Array} seed @param {Uint8Array} points @param {boolean} areChecked @param {Work} work */
async function combine(seed, points, areChecked, work) {
  /** @param {number} from @param {number} to */
  const slice = (from, to) => ({ seed, from, points: points.slice(from * WORD, to * WORD), areChecked });
  const sums = await runSlices(combineSlice, { count: points.length / WORD, limit: POINTS_PER_SLICE, slice }, work);
  return sumPoints(
    sums.map((sum) => {
      ensure(sum, "InvalidPoint");
      return trustedPoint(sum);
    }),
  );
}

/** @param {{seed: Uint8Array, from: number, points: Uint8Array, areChecked: boolean}} slice @returns {Pausable<Uint8Array | null>} */
export function* combineSlice({ seed, from, points, areChecked }) {
  const decoded = yield* areChecked ? trustedPoints(points) : validPoints(points);
  if (!decoded) return null;
  /** @type {[Point, bigint][]} */
  const terms = [];
  for (const [index, point] of decoded.entries()) {
    terms.push([point, weight(seed, from + index)]);
    yield;
  }
  return (yield* linearCombination(terms)).toBytes();
}

/**
 * The Lagrange coefficients at 0, as small integers over one denominator, which saves most multiplications.
 * @param {number[]} trustees
 */
export function lagrangeCoefficients(trustees) {
  /** @param {number} j @param {(m: number) => number} factor */
  const product = (j, factor) => trustees.reduce((total, m) => (m === j ? total : total * BigInt(factor(m))), 1n);
  const fractions = trustees.map((j) => [product(j, (m) => m), product(j, (m) => m - j)]);
  let denominator = 1n;
  while (fractions.some(([above, below]) => (above * denominator) % below !== 0n)) denominator++;
  return { numerators: fractions.map(([above, below]) => (above * denominator) / below), denominator };
}

/**
 * For each point b, b minus the combination of its shares.
 * @param {{masked: Uint8Array, servers: Uint8Array, trustees: Uint8Array[]}} columns Checked points, equally many of each.
 * @param {{numerators: bigint[], denominator: bigint}} coefficients Of the trustees' shares.
 * @param {Work} work
 */
export async function decrypt({ masked, servers, trustees }, { numerators, denominator }, work = {}) {
  const inverse = invert(denominator);
  /** @param {number} from @param {number} to */
  const slice = (from, to) => ({
    columns: [masked, servers, ...trustees].map((words) => words.slice(from * WORD, to * WORD)),
    numerators,
    inverse,
  });
  const items = { count: masked.length / WORD, limit: MULTIPLICATIONS_PER_SLICE, slice };
  return join(await runSlices(decryptSlice, items, work));
}

/** @param {{columns: Uint8Array[], numerators: bigint[], inverse: bigint}} slice @returns {Pausable<Uint8Array>} */
export function* decryptSlice({ columns, numerators, inverse }) {
  const messages = [];
  for (let index = 0; index < columns[0].length / WORD; index++) {
    const [masked, servers, ...shares] = columns.map((words) => trustedPoint(wordAt(words, index)));
    const multiples = numerators.map((numerator, j) =>
      numerator < 0n ? multiplyPublic(shares[j].negate(), -numerator) : multiplyPublic(shares[j], numerator),
    );
    const trustees = multiplyPublic(sumPoints(multiples), inverse);
    messages.push(masked.subtract(servers).subtract(trustees).toBytes());
    yield;
  }
  return join(messages);
}
