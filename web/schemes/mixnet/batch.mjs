// @ts-check
// Faster ways to check many points at once. Their time depends on their input, so they must never be given a secret.
// They are generators that yield wherever the work may pause (see work.mjs), and their points are those of
// fast-points.mjs.

import { toBigInt } from "../../lib/format/bytes.mjs";
import { decodePoint, IDENTITY, sumPoints, trustedPoint } from "./fast-points.mjs";
import { ORDER, reduce, WORD, wordAt } from "./group.mjs";

/** @typedef {import("./group.mjs").Point} Point */
/** @template T @typedef {import("../../lib/parallel/work.mjs").Pausable<T>} Pausable */

const SECURITY_BITS = 128;
const ADDITIONS_PER_PAUSE = 1024;
const SCALAR_BITS = ORDER.toString(2).length;

/** A verifier's own factor for combining equations. @returns {bigint} */
export const randomFactor = () => toBigInt(crypto.getRandomValues(new Uint8Array(SECURITY_BITS / 8)));

/** Decodes points that have been checked before. @param {Uint8Array} data @returns {Pausable<Point[]>} */
export function* trustedPoints(data) {
  const points = [];
  for (let index = 0; index < data.length / WORD; index++) {
    points.push(trustedPoint(wordAt(data, index)));
    yield;
  }
  return points;
}

/** The points if every word is a valid point, and otherwise null. @param {Uint8Array} data @returns {Pausable<Point[] | null>} */
export function* validPoints(data) {
  const points = [];
  for (let index = 0; index < data.length / WORD; index++) {
    const point = decodePoint(wordAt(data, index));
    if (!point || point.is0()) return null;
    points.push(point);
    yield;
  }
  for (const point of points.length > SECURITY_BITS ? yield* randomSubsetSums(points) : points) {
    if (!point.isTorsionFree()) return null;
    yield;
  }
  return points;
}

/**
 * The sums of 128 independent random subsets. If a point is outside the subgroup, so is each sum with a probability of
 * at least one half. A round puts each point into a random bucket, and each bit of the buckets' numbers picks a subset.
 * @param {Point[]} points @returns {Pausable<Point[]>}
 */
function* randomSubsetSums(points) {
  const bits = Math.min(12, Math.max(4, Math.floor(Math.log2(points.length)) - 3));
  const sums = [];
  while (sums.length < SECURITY_BITS) {
    /** @type {Point[]} */
    let buckets = new Array(2 ** bits).fill(IDENTITY);
    const numbers = new Uint16Array(ADDITIONS_PER_PAUSE);
    for (let index = 0; index < points.length; index++) {
      if (index % numbers.length === 0) {
        crypto.getRandomValues(numbers);
        yield;
      }
      const number = numbers[index % numbers.length] % buckets.length;
      buckets[number] = add(buckets[number], points[index]);
    }
    while (buckets.length > 1) {
      const upper = buckets.slice(buckets.length / 2);
      sums.push(sumPoints(upper));
      buckets = upper.map((bucket, number) => add(bucket, buckets[number]));
      yield;
    }
  }
  return sums;
}

/** An addition that costs nothing for an empty bucket. @param {Point} left @param {Point} right */
const add = (left, right) => (left === IDENTITY ? right : right === IDENTITY ? left : left.add(right));

/**
 * The sum of each point times its scalar, by Pippenger's bucket method with signed digits.
 * @param {[Point, bigint][]} terms @returns {Pausable<Point>}
 */
export function* linearCombination(terms) {
  const bits = Math.min(13, Math.max(2, Math.round(0.8 * Math.log2(terms.length + 1))));
  const windows = Math.floor(SCALAR_BITS / bits) + 1;
  const digits = new Int16Array(terms.length * windows);
  const negated = [];
  for (const [index, [point, scalar]] of terms.entries()) {
    writeSignedDigits(reduce(scalar), bits, digits.subarray(index * windows, (index + 1) * windows));
    negated.push(point.negate());
    if (index % 64 === 0) yield;
  }
  let total = IDENTITY;
  for (let window = windows - 1; window >= 0; window--) {
    /** @type {Point[]} */
    const buckets = new Array(2 ** (bits - 1) + 1).fill(IDENTITY);
    for (let index = 0; index < terms.length; index++) {
      const digit = digits[index * windows + window];
      if (digit > 0) buckets[digit] = add(buckets[digit], terms[index][0]);
      if (digit < 0) buckets[-digit] = add(buckets[-digit], negated[index]);
      if (index % ADDITIONS_PER_PAUSE === 0) yield;
    }
    for (let bit = 0; bit < bits; bit++) total = total.double();
    let running = IDENTITY;
    for (let digit = buckets.length - 1; digit > 0; digit--) {
      running = add(running, buckets[digit]);
      total = add(total, running);
    }
  }
  return total;
}

/** Digits from -2^(bits-1) to 2^(bits-1), the lowest first. @param {bigint} scalar @param {number} bits @param {Int16Array} digits */
function writeSignedDigits(scalar, bits, digits) {
  const [shift, base] = [BigInt(bits), 2 ** bits];
  let [rest, carry] = [scalar, 0];
  for (let window = 0; window < digits.length; window++) {
    const digit = Number(BigInt.asUintN(bits, rest)) + carry;
    carry = digit > base / 2 ? 1 : 0;
    digits[window] = digit - carry * base;
    rest >>= shift;
  }
}
