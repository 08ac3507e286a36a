// Ed25519 signatures (RFC 8032), valid exactly where docs/protocol/log.md says so. WebCrypto checks them where it knows them,
// which browsers learned between 2023 and 2025.

import { concat, equal, toBigInt } from "../format/bytes.mjs";

const { subtle } = globalThis.crypto;
/** @type {() => Promise<any>} */
const loadCurve = () => import("../vendor/noble-ed25519.mjs");

const fromLittle = (bytes) => toBigInt(Uint8Array.from(bytes).reverse());

const P = 2n ** 255n - 19n;
const Y_OF_ORDER_8 = 0x05fc536d880238b13933c6d305acdfd5f098eff289f4c345b027b2c28f95e826n;
const Y_OF_SMALL_ORDER = [0n, 1n, P - 1n, Y_OF_ORDER_8, P - Y_OF_ORDER_8];

/** False for a second spelling of a key, and for one of small order, under which anybody can sign. */
export function isSound(key) {
  const y = fromLittle(key) % 2n ** 255n;
  return key.length === 32 && y < P && !Y_OF_SMALL_ORDER.includes(y);
}

/** Whether `signature` (64 bytes) is that of `message` under this key (32 bytes). */
export async function verifyEd25519(key, signature, message) {
  if (key.length !== 32 || signature.length !== 64) return false;
  // Some browsers refuse more than the protocol does, such as points of small order: their "no" is not the last word.
  return (await verifyByBrowser(key, signature, message).catch(() => false)) || verifyHere(key, signature, message);
}

async function verifyByBrowser(key, signature, message) {
  const known = await subtle.importKey("raw", key, "Ed25519", false, ["verify"]);
  return subtle.verify("Ed25519", known, signature, message);
}

/**
 * The same with nothing but SHA-512 of the browser's. The library's own `verify` multiplies by the cofactor, and so would
 * take signatures that the nodes refuse.
 */
export async function verifyHere(key, signature, message) {
  const { Point } = await loadCurve();
  const order = Point.CURVE().n;
  const [r, s] = [signature.subarray(0, 32), fromLittle(signature.subarray(32))];
  const owner = pointOf(Point, key);
  if (s >= order || owner === null) return false;
  const k = fromLittle(new Uint8Array(await subtle.digest("SHA-512", concat(r, key, message)))) % order;
  return equal(Point.BASE.multiplyUnsafe(s).subtract(owner.multiplyUnsafe(k)).toBytes(), r);
}

/** The point that a key stands for, in whichever of its encodings; null for none. */
function pointOf(Point, key) {
  try {
    return Point.fromBytes(key, true);
  } catch {
    return null;
  }
}
