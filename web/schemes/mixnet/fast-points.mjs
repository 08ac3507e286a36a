// @ts-check
// Points for the long lists of a count. They come from @noble/curves, which can use a table for any point, and in
// Chromium is faster than the small library that voters load. Points of the two libraries do not mix: they are
// exchanged as words.

import { hex, u32 } from "../../lib/format/bytes.mjs";
import { frameHash } from "../../lib/format/frame.mjs";
import { ed25519 } from "../../lib/vendor/noble-curves.mjs";
import { pointDecoder } from "./group.mjs";

/** @import { Point } from "@noble/ed25519" */

const Curve = /** @type {typeof Point} */ (/** @type {any} */ (ed25519).Point);
const TABLE_WINDOW = 6;
const MAX_TABLES = 8;

/** @type {Map<string, Point>} */
const tables = new Map();

export const BASE = Curve.BASE;
export const IDENTITY = Curve.ZERO;

export const decodePoint = pointDecoder(Curve);

/** @param {Point[]} points */
export const sumPoints = (points) => points.reduce((sum, point) => sum.add(point), IDENTITY);

/** A point that has been checked before, or that this program computed. @param {Uint8Array} word */
export const trustedPoint = (word) => Curve.fromBytes(word);

/** The same for a point that is multiplied often. @param {Uint8Array} word @returns {Point} */
export function fixedBase(word) {
  const point = tables.get(hex(word)) ?? /** @type {any} */ (trustedPoint(word)).precompute(TABLE_WINDOW);
  if (tables.size > MAX_TABLES) tables.clear();
  tables.set(hex(word), point);
  return point;
}

/** A point of the subgroup whose logarithm nobody knows. @param {Uint8Array} seed */
export function hashToPoint(seed) {
  for (let attempt = 0; ; attempt++) {
    const point = decodePoint(frameHash("mix-point", seed, u32(attempt)))?.clearCofactor();
    if (point && !point.is0()) return point;
  }
}
