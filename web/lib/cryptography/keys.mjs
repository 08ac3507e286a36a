// A voter's RSA keys, kept as bytes: some browsers refuse to store what scripts cannot read.

import { unbase64url } from "../format/bytes.mjs";

const { subtle } = globalThis.crypto;
const PSS = { name: "RSA-PSS", hash: "SHA-384" };
const EXPONENT = Uint8Array.of(1, 0, 1);
const SALT_BYTES = 48;

export const BALLOT_BITS = 2048;

/** @typedef {{n: Uint8Array, pkcs8: Uint8Array}} Key The modulus, and the private key in PKCS #8. */

const ahead = new Map();

/** Begins to make a key that will be needed: an old phone takes a while, which passes as people read and type. */
export function makeAhead(bits) {
  if (ahead.has(bits)) return;
  const key = generate(bits);
  key.catch(() => ahead.delete(bits)); // `newKey` tries again, and tells.
  ahead.set(bits, key);
}

/** @returns {Promise<Key>} One made ahead, or a new one; never the same twice. */
export function newKey(bits) {
  const key = ahead.get(bits) ?? generate(bits);
  ahead.delete(bits);
  return key;
}

/** The browser does it beside the page. */
async function generate(modulusLength) {
  const algorithm = { ...PSS, modulusLength, publicExponent: EXPONENT };
  const pair = await subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const { publicKey, privateKey } = /** @type {CryptoKeyPair} */ (pair);
  const { n } = await subtle.exportKey("jwk", publicKey);
  return { n: unbase64url(n), pkcs8: new Uint8Array(await subtle.exportKey("pkcs8", privateKey)) };
}

/** @returns {Promise<Key>} The key in these PKCS #8 bytes. Throws for anything else. */
export async function keyOf(pkcs8) {
  const { n } = await subtle.exportKey("jwk", await subtle.importKey("pkcs8", pkcs8, PSS, true, ["sign"]));
  return { n: unbase64url(n), pkcs8 };
}

/** PSS(key, message): SHA-384, MGF1 with the same, a salt of 48 bytes. */
export async function sign({ pkcs8 }, message) {
  const key = await subtle.importKey("pkcs8", pkcs8, PSS, false, ["sign"]);
  return new Uint8Array(await subtle.sign({ name: "RSA-PSS", saltLength: SALT_BYTES }, key, message));
}
