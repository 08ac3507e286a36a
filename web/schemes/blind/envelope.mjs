// The sealed ballot: opened by k trustees or by its seed, and sealed again to compare every byte.

import { expand, extract } from "../../lib/cryptography/hkdf.mjs";
import { decryptOaep, encryptOaep } from "../../lib/cryptography/rsa.mjs";
import { sha256 } from "../../lib/cryptography/sha256.mjs";
import { combine, share } from "../../lib/cryptography/shamir.mjs";
import { compare, concat, equal, u16, u32 } from "../../lib/format/bytes.mjs";
import { FrameError, frame, keyHash, parseFrame } from "../../lib/format/frame.mjs";

const { subtle } = globalThis.crypto;
const TAG_BYTES = 16;
const SEED_BYTES = 32;

/** What an envelope is bound to; `trustees` are their moduli, number 1 first. */
export class Context {
  constructor(eid, bid, k, trustees, padLen) {
    this.eid = eid;
    this.bid = bid;
    this.k = k;
    this.trustees = trustees;
    this.padLen = padLen;
    this.encoded = frame("envelope-ctx", eid, bid, u32(k), u32(trustees.length), u32(padLen));
  }

  label(number) {
    return frame("share", this.eid, this.bid, u32(number), keyHash(this.trustees[number - 1]));
  }
}

/** The body and the sealed shares, or null where the public shape is wrong. */
export function parseEnvelope(ctx, env) {
  let fields;
  try {
    fields = parseFrame("envelope", env, 1 + ctx.trustees.length);
  } catch (error) {
    if (error instanceof FrameError) return null;
    throw error;
  }
  const [body, ...shares] = fields;
  if (body.length !== ctx.padLen + TAG_BYTES) return null;
  const fits = (sealed, at) => sealed.length === ctx.trustees[at].length && compare(sealed, ctx.trustees[at]) < 0;
  return shares.every(fits) ? { body, shares } : null;
}

/** What all secrets of an envelope come from. */
const secretOf = (ctx, seed) => extract(sha256(ctx.encoded), seed);

/** @returns {Promise<[AesGcmParams, CryptoKey]>} */
async function payloadCipher(ctx, secret, use) {
  const derived = expand(secret, frame("kdf-payload"), 44);
  const key = await subtle.importKey("raw", derived.subarray(0, 32), "AES-GCM", false, [use]);
  return [{ name: "AES-GCM", iv: derived.subarray(32), additionalData: ctx.encoded }, key];
}

/** The envelope with this choice and this seed. */
export async function seal(ctx, choice, seed) {
  const secret = secretOf(ctx, seed);
  const [algorithm, key] = await payloadCipher(ctx, secret, "encrypt");
  const body = new Uint8Array(await subtle.encrypt(algorithm, key, pad(ctx, choice)));
  return frame("envelope", body, ...sealShares(ctx, seed, secret));
}

function pad(ctx, choice) {
  const padded = new Uint8Array(ctx.padLen);
  padded.set(concat(u16(choice.length), choice));
  return padded;
}

/** The trustees' shares of the seed, each encrypted to its trustee. */
function sealShares(ctx, seed, secret) {
  const coefficients = expand(secret, frame("kdf-shamir"), SEED_BYTES * (ctx.k - 1));
  return share(seed, coefficients, ctx.trustees.length).map((value, at) => {
    const oaepSeed = expand(secret, frame("kdf-oaep", u32(at + 1)), 32);
    return encryptOaep(ctx.trustees[at], value, ctx.label(at + 1), oaepSeed);
  });
}

/** The choice, by public operations alone; null when the seed does not open the envelope. */
export async function openWithSeed(ctx, env, seed) {
  const parsed = parseEnvelope(ctx, env);
  if (parsed === null || seed.length !== SEED_BYTES) return null;
  const secret = secretOf(ctx, seed);
  const [algorithm, key] = await payloadCipher(ctx, secret, "decrypt");
  let padded;
  try {
    padded = new Uint8Array(await subtle.decrypt(algorithm, key, parsed.body));
  } catch {
    return null;
  }
  const choice = padded.subarray(2, 2 + ((padded[0] << 8) | padded[1]));
  // Sealed again it must be the same to the last byte. AES-GCM turns the same text into the same bytes: that is not redone.
  if (!equal(pad(ctx, choice), padded)) return null;
  return sealShares(ctx, seed, secret).every((sealed, at) => equal(sealed, parsed.shares[at])) ? choice : null;
}

/** { seed, choice } by the keys of the first k of `keys` (a Map by number, rising); null when the ballot is invalid. */
export async function openWithKeys(ctx, env, keys) {
  const parsed = parseEnvelope(ctx, env);
  if (parsed === null) return null;
  const shares = new Map();
  for (const [number, key] of [...keys].slice(0, ctx.k)) {
    const value = await decryptOaep(await key, parsed.shares[number - 1], ctx.label(number));
    if (value === null) return null;
    shares.set(number, value);
  }
  if (new Set([...shares.values()].map((value) => value.length)).size !== 1) return null;
  const seed = combine(shares);
  const choice = await openWithSeed(ctx, env, seed);
  return choice === null ? null : { seed, choice };
}
