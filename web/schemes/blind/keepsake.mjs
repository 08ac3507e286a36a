// A voting file for another device: sealed here under a new code, kept by the nodes, opened where the voter brings the
// code. The code belongs into a link behind `#`, or onto paper, and never into a request.

import { concat, fromUtf8, utf8 } from "../../lib/format/bytes.mjs";

const { subtle } = globalThis.crypto;
// Without letters that look like others: Crockford's base 32.
const LETTERS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const CODE_LETTERS = 32;
const IV_BYTES = 12;

/** A code that does not open the keepsake, or a keepsake of another election. */
export class KeepsakeError extends Error {
  name = "KeepsakeError";
}

/**
 * Seals the text of a voting file (`votingFile`) of the election `eid`.
 * @param {string} file
 * @param {Uint8Array<ArrayBuffer>} eid
 * @returns {Promise<{code: string, data: Uint8Array<ArrayBuffer>}>} `code` has 160 bits, in groups of four letters.
 */
export async function seal(file, eid) {
  const drawn = globalThis.crypto.getRandomValues(new Uint8Array(CODE_LETTERS));
  const letters = Array.from(drawn, (byte) => LETTERS[byte & 31]).join("");
  const iv = globalThis.crypto.getRandomValues(new Uint8Array(IV_BYTES));
  const key = await keyOf(letters, eid);
  const sealed = await subtle.encrypt({ name: "AES-GCM", iv, additionalData: eid }, key, utf8(file));
  return { code: letters.replace(/.{4}(?=.)/g, "$&-"), data: concat(iv, new Uint8Array(sealed)) };
}

/**
 * The text that was sealed. Throws KeepsakeError.
 * @param {string} code as somebody may have typed it: small letters, other separators, O for 0, I or L for 1
 * @param {Uint8Array<ArrayBuffer>} data
 * @param {Uint8Array<ArrayBuffer>} eid
 */
export async function open(code, data, eid) {
  const letters = code
    .toUpperCase()
    .replace(/O/g, "0")
    .replace(/[IL]/g, "1")
    .replace(/[^0-9A-Z]/g, "");
  const iv = data.slice(0, IV_BYTES);
  try {
    const key = await keyOf(letters, eid);
    const opened = await subtle.decrypt({ name: "AES-GCM", iv, additionalData: eid }, key, data.slice(IV_BYTES));
    return fromUtf8(new Uint8Array(opened));
  } catch {
    throw new KeepsakeError("the code does not open this keepsake");
  }
}

async function keyOf(letters, eid) {
  const secret = await subtle.importKey("raw", utf8(letters), "HKDF", false, ["deriveKey"]);
  const how = { name: "HKDF", hash: "SHA-256", salt: eid, info: utf8("ballot keepsake") };
  return subtle.deriveKey(how, secret, { name: "AES-GCM", length: 256 }, false, ["encrypt", "decrypt"]);
}
