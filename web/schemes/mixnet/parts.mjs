// @ts-check
// The hashes that tie a count together: the input, the start of a step, and the signed parts of its data.

import { isSigned } from "../../lib/cryptography/signing.mjs";
import { u32, utf8 } from "../../lib/format/bytes.mjs";
import { frame, frameHash } from "../../lib/format/frame.mjs";
import { ensure } from "./group.mjs";

/**
 * @typedef {"shuffle" | "shares"} StepKind
 * @typedef {{data: Uint8Array, signature: Uint8Array}} Part
 */

export const PART_LENGTH = 262_144;

/** @param {Uint8Array} eid @returns {Uint8Array} */
export const emptyInput = (eid) => frameHash("mix-input", eid);

/** @param {Uint8Array} input @param {import("./ballot.mjs").Cast} cast @returns {Uint8Array} */
export const extendInput = (input, { voter, weightClass, ballot }) =>
  frameHash("mix-input-ballot", input, voter, u32(weightClass), ballot);

/** @param {Uint8Array} eid @param {StepKind} kind @param {number} author @param {Uint8Array} previous @returns {Uint8Array} */
export const stepStart = (eid, kind, author, previous) => frameHash("mix-step", eid, utf8(kind), u32(author), previous);

/** @param {number} length Of a step's data. */
export const partCount = (length) => Math.max(1, Math.ceil(length / PART_LENGTH));

/** @param {number} length Of a step's data. @param {number} part */
export const partLength = (length, part) => Math.min(PART_LENGTH, length - part * PART_LENGTH);

/** @param {Uint8Array} digest @param {Uint8Array} data @returns {Uint8Array} */
export const nextDigest = (digest, data) => frameHash("mix-part", digest, data);

/** @param {Uint8Array} digest */
export const partMessage = (digest) => frame("mix-part-signature", digest);

/**
 * Cuts a step's data into signed parts.
 * @param {Uint8Array} start @param {Uint8Array} data @param {(message: Uint8Array) => Promise<Uint8Array>} sign
 */
export async function signParts(start, data, sign) {
  /** @type {Part[]} */
  const parts = [];
  let digest = start;
  for (let part = 0; part < partCount(data.length); part++) {
    const bytes = data.subarray(part * PART_LENGTH, (part + 1) * PART_LENGTH);
    digest = nextDigest(digest, bytes);
    parts.push({ data: bytes, signature: await sign(partMessage(digest)) });
  }
  return { parts, digest };
}

/** Returns the digest after this part. Throws MixError. @param {Uint8Array} signingKey @param {Uint8Array} digest @param {Part} part */
export async function checkPart(signingKey, digest, { data, signature }) {
  const next = nextDigest(digest, data);
  ensure(await isSigned(signingKey, signature, partMessage(next)), "StepSignature");
  return next;
}
