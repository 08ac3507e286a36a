// @ts-check
// The prime-order subgroup of Ed25519, and its points and scalars as words of 32 bytes (docs/protocol/mixnet.md).

import { toBigInt, u32, unsigned } from "../../lib/format/bytes.mjs";
import { frameHash } from "../../lib/format/frame.mjs";
import { Point as VendoredPoint } from "../../lib/vendor/noble-ed25519.mjs";

/**
 * @import * as noble from "@noble/ed25519"
 * @typedef {noble.Point} Point
 * @typedef {() => bigint} Random A source of random scalars. Only tests replace `randomScalar`.
 */

const Curve = /** @type {typeof noble.Point} */ (/** @type {unknown} */ (VendoredPoint));

export const WORD = 32;
export const ORDER = Curve.CURVE().n;
export const BASE = Curve.BASE;
export const IDENTITY = Curve.ZERO;

/** A message of the mix-net is refused. `fault` is the name that the protocol gives to the reason. */
export class MixError extends Error {
  /** @param {string} fault */
  constructor(fault) {
    super(fault);
    this.fault = fault;
  }
}

/** @param {unknown} condition @param {string} fault @returns {asserts condition} */
export function ensure(condition, fault) {
  if (!condition) throw new MixError(fault);
}

/** The fault for which `check` refuses something, or "" if it does not. @param {() => unknown} check */
export async function faultOf(check) {
  try {
    await check();
    return "";
  } catch (error) {
    if (error instanceof MixError) return error.fault;
    throw error;
  }
}

/** @param {bigint} value */
export const reduce = (value) => ((value % ORDER) + ORDER) % ORDER;

/** The inverse of a scalar that is not secret. @param {bigint} scalar */
export function invert(scalar) {
  let [result, power] = [1n, reduce(scalar)];
  for (let exponent = ORDER - 2n; exponent; exponent >>= 1n) {
    if (exponent & 1n) result = (result * power) % ORDER;
    power = (power * power) % ORDER;
  }
  return result;
}

/** @param {Uint8Array} bytes @returns {bigint} */
const littleEndian = (bytes) => toBigInt(Uint8Array.from(bytes).reverse());

/** @type {Random} */
export const randomScalar = () => littleEndian(crypto.getRandomValues(new Uint8Array(2 * WORD))) % ORDER;

/** Hs of the protocol. @param {string} kind @param {Uint8Array[]} fields */
export const hashToScalar = (kind, ...fields) => littleEndian(frameHash(kind, ...fields)) % ORDER;

/** @param {Uint8Array} seed @param {number} index */
export const weight = (seed, index) => hashToScalar("mix-weight", seed, u32(index));

/** A multiple by a secret scalar, with the library's routine for secrets. @param {Point} point @param {bigint} scalar */
export const multiplySecret = (point, scalar) => (scalar === 0n ? point.subtract(point) : point.multiply(scalar));

/** A multiple by a scalar that anybody may know. @param {Point} point @param {bigint} scalar */
export const multiplyPublic = (point, scalar) => point.multiplyUnsafe(reduce(scalar));

/** @param {Point[]} points */
export const sumPoints = (points) => points.reduce((sum, point) => sum.add(point), IDENTITY);

/**
 * The function gives the point of the curve with a canonical encoding, or null. The point may be outside the subgroup.
 * @param {typeof noble.Point} library @returns {(word: Uint8Array) => Point | null}
 */
export const pointDecoder = (library) => (word) => {
  try {
    return library.fromBytes(word);
  } catch {
    return null;
  }
};

const decodePoint = pointDecoder(Curve);

/** A point that has been checked before, or that this program computed. @param {Uint8Array} word */
export const trustedPoint = (word) => Curve.fromBytes(word);

/** The point if the word is a valid one, and otherwise null. @param {Uint8Array} word */
export function validPoint(word) {
  const point = decodePoint(word);
  return point && !point.is0() && point.isTorsionFree() ? point : null;
}

/** @param {Uint8Array} data @param {number} index */
export const wordAt = (data, index) => data.subarray(index * WORD, (index + 1) * WORD);

/** @param {Uint8Array} data */
export const splitWords = (data) => Array.from({ length: data.length / WORD }, (_, index) => wordAt(data, index));

/** Like `concat`, for more items than a call can have arguments. @param {Uint8Array[]} items @returns {Uint8Array} */
export function join(items) {
  const whole = new Uint8Array(items.reduce((length, item) => length + item.length, 0));
  let offset = 0;
  for (const item of items) {
    whole.set(item, offset);
    offset += item.length;
  }
  return whole;
}

/** @param {Point[]} points */
export const encodePoints = (points) => join(points.map((point) => point.toBytes()));

/** @param {bigint[]} scalars */
export const encodeScalars = (scalars) => join(scalars.map((scalar) => unsigned(reduce(scalar), WORD).reverse()));

/** The words as integers, which are not checked. @param {Uint8Array} data */
export const decodeScalars = (data) => splitWords(data).map(littleEndian);

/** @param {bigint[]} scalars */
export const areValidScalars = (scalars) => scalars.every((scalar) => scalar < ORDER);

/**
 * Checks the words of a message that has these numbers of points and scalars. Throws MixError.
 * @param {Uint8Array} data @param {number} pointCount @param {number} scalarCount
 */
export function checkWords(data, pointCount, scalarCount) {
  ensure(data.length === (pointCount + scalarCount) * WORD, "WrongLength");
  const points = splitWords(data.subarray(0, pointCount * WORD)).map((word) => {
    const point = validPoint(word);
    ensure(point, "InvalidPoint");
    return point;
  });
  const scalars = decodeScalars(data.subarray(pointCount * WORD));
  ensure(areValidScalars(scalars), "InvalidScalar");
  return { points, scalars };
}
