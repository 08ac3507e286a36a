// @ts-check
// The digest by which orders and confirmations name paper ballots.

import { sha256 } from "../cryptography/sha256.mjs";
import { encode } from "../definitions/document.mjs";
import { unbase64url } from "./bytes.mjs";
import { frameHash } from "./frame.mjs";

/** @import { Batch } from "./paper.mjs" */

/**
 * Hashes a document of paper ballots. A sealed one has a salt, because its figures could be guessed.
 * @param {Uint8Array} document @param {Uint8Array | null} [salt] @returns {Uint8Array}
 */
export const documentDigest = (document, salt) =>
  salt ? frameHash("paper-commitment", salt, document) : sha256(document);

/** Computes what the organiser signs, and a second one confirms. @param {Batch[]} batches @param {string | null} [salt] */
export const paperDigest = (batches, salt) => documentDigest(encode({ batches }), salt ? unbase64url(salt) : null);
