// @ts-check
// JSON under a passphrase: the form of the code file and of a mix-net trustee's key file (docs/protocol/elections.md, "The code file").

import { base64, fromUtf8, unbase64, utf8 } from "../format/bytes.mjs";
import { frame } from "../format/frame.mjs";
import { passphraseKey } from "./keyfile.mjs";

/**
 * @typedef {object} FileKind
 * @property {string} format
 * @property {string} label The kind of the frame that is authenticated with the content.
 * @property {new (reason: "file" | "newer" | "passphrase") => Error} Refusal What is thrown if a file does not open.
 */

const VERSION = 1;
const [SALT, NONCE] = [16, 12];

/** @param {FileKind} kind @param {object} content @param {string} passphrase @returns {Promise<string>} */
export async function writeSealedFile(kind, content, passphrase) {
  const [salt, nonce] = [SALT, NONCE].map((length) => crypto.getRandomValues(new Uint8Array(length)));
  const sealed = base64(await crypt("encrypt", kind, passphrase, salt, nonce, utf8(JSON.stringify(content))));
  return `${JSON.stringify({ format: kind.format, version: VERSION, salt: base64(salt), nonce: base64(nonce), sealed })}\n`;
}

/** @param {FileKind} kind @param {string} text @param {string} passphrase @returns {Promise<Record<string, any>>} */
export async function readSealedFile(kind, text, passphrase) {
  const outer = parseObject(kind, () => text.replace(/^\ufeff/, ""));
  if (outer.format === kind.format && outer.version > VERSION) throw new kind.Refusal("newer");
  const [salt, nonce, sealed] = [outer.salt, outer.nonce, outer.sealed].map(binaryValue);
  const isKnown = outer.format === kind.format && outer.version === VERSION;
  if (!isKnown || salt?.length !== SALT || nonce?.length !== NONCE || !sealed) throw new kind.Refusal("file");
  const content = await crypt("decrypt", kind, passphrase, salt, nonce, sealed).catch(() => {
    throw new kind.Refusal("passphrase");
  });
  return parseObject(kind, () => fromUtf8(content));
}

/** The bytes of a value in base64, or null for any other value. @param {unknown} value @returns {Uint8Array<ArrayBuffer> | null} */
export const binaryValue = (value) => (typeof value === "string" ? unbase64(value) : null);

/**
 * Keyboards differ in how they type a letter with an accent, so the passphrase is normalised.
 * @param {"encrypt" | "decrypt"} use @param {FileKind} kind @param {string} passphrase
 * @param {Uint8Array} salt @param {BufferSource} iv @param {BufferSource} data
 */
async function crypt(use, { label }, passphrase, salt, iv, data) {
  const key = await passphraseKey(passphrase.normalize("NFC"), salt, use, "AES-GCM");
  return new Uint8Array(await crypto.subtle[use]({ name: "AES-GCM", iv, additionalData: frame(label) }, key, data));
}

/** @param {FileKind} kind @param {() => string} readText @returns {Record<string, any>} */
function parseObject(kind, readText) {
  let value;
  try {
    value = JSON.parse(readText());
  } catch {
    throw new kind.Refusal("file");
  }
  if (typeof value !== "object" || value === null || Array.isArray(value)) throw new kind.Refusal("file");
  return value;
}
