// @ts-check
// A trustee's key file: one seed and the scope that it serves, under a passphrase.

import { KeyFileError } from "../../lib/cryptography/keyfile.mjs";
import { binaryValue, readSealedFile, writeSealedFile } from "../../lib/cryptography/sealed-file.mjs";
import { base64, base64url, unbase64url } from "../../lib/format/bytes.mjs";

/** @typedef {{scope: Uint8Array, seed: Uint8Array}} KeyFileContent */

const KIND = { format: "ballot-trustee", label: "trustee-file", Refusal: KeyFileError };

/** The text of the file. @param {KeyFileContent} content @param {string} passphrase */
export const writeTrusteeFile = ({ scope, seed }, passphrase) =>
  writeSealedFile(KIND, { scope: base64url(scope), seed: base64(seed) }, passphrase);

/**
 * Throws KeyFileError, with the reason "file", "newer" or "passphrase".
 * @param {string} text @param {string} passphrase @returns {Promise<KeyFileContent>}
 */
export async function readTrusteeFile(text, passphrase) {
  const content = await readSealedFile(KIND, text, passphrase);
  const scope = typeof content.scope === "string" ? unbase64url(content.scope) : null;
  const seed = binaryValue(content.seed);
  if (scope?.length !== 16 || seed?.length !== 32 || Object.keys(content).length !== 2) throw new KeyFileError("file");
  return { scope, seed };
}
