// Voting codes: a secret for each voter that the organisation makes and no server sees (section 7). Every function
// that takes a `code` wants it as `makeCode` or `readCode` return it.

import { signingKey } from "../cryptography/signing.mjs";
import { base64url, toBigInt, u32, unbase64url, utf8 } from "./bytes.mjs";
import { frame, frameHash } from "./frame.mjs";

const ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const [SECRET, SEAL, CHECK] = [21, 5, 2];
export const LENGTH = SECRET + SEAL + CHECK;
const BETWEEN = /[\t-\r \-\u00a0\u00ad\u2000-\u2015\u202f\u2212\u3000]/g;

/** The text is no code, or no link with one. */
export class CodeError extends Error {
  /** @param {"character" | "length" | "check" | "link"} flaw */
  constructor(flaw) {
    super(`not a code: ${flaw}`);
    this.flaw = flaw;
  }
}

export const organiserKey = (seed) => signingKey(frameHash("organiser-secret", seed));

/** Names the organiser's public key together with the way: "mail", "code" or "both". */
export const fingerprint = (key, way) => frameHash("organiser-key", key, utf8(way));

/** The code as it is printed. `issue` is 1 for a voter's first one, and `madeBy` the organiser's fingerprint. */
export function makeCode(seed, election, voter, issue, madeBy) {
  const secret = characters(frameHash("code-secret", seed, election, voter, u32(issue)), SECRET);
  const sealed = secret + seal(secret, madeBy);
  return grouped(sealed + check(sealed));
}

/** The code as it is printed, from what somebody typed or pasted. Throws CodeError. */
export function readCode(typed) {
  const upper = typed.replace(BETWEEN, "").replace(/[a-z]/g, (letter) => letter.toUpperCase());
  const plain = upper.replaceAll("O", "0").replace(/[IL]/g, "1");
  if ([...plain].some((character) => !ALPHABET.includes(character))) throw new CodeError("character");
  if (plain.length !== LENGTH) throw new CodeError("length");
  if (plain.slice(-CHECK) !== check(plain.slice(0, -CHECK))) throw new CodeError("check");
  return grouped(plain);
}

/** Whether the code comes from the organiser with this fingerprint. */
export const isMadeBy = (code, madeBy) => plainOf(code).slice(SECRET, -CHECK) === seal(secretOf(code), madeBy);

export const voterKey = (code) => signingKey(frameHash("voter-secret", utf8(secretOf(code))));

const plainOf = (code) => code.replaceAll("-", "");
const secretOf = (code) => plainOf(code).slice(0, SECRET);
const grouped = (plain) => plain.match(/.{4}/g).join("-");
const seal = (secret, madeBy) => characters(frameHash("code-seal", utf8(secret), madeBy), SEAL);
const characters = (digest, count) => spelt(toBigInt(digest) >> BigInt(256 - 5 * count), count);
const spelt = (number, count) =>
  number
    .toString(32)
    .padStart(count, "0")
    .replace(/./g, (digit) => ALPHABET[Number.parseInt(digit, 32)]);

function check(sealed) {
  const rest = [...`${sealed}00`].reduce((sum, character) => (sum * 32 + ALPHABET.indexOf(character)) % 1021, 0);
  return spelt((1022 - rest) % 1021, CHECK);
}

/** @typedef {{election: Uint8Array, code: string, fingerprint: Uint8Array}} Link */

/** For a QR code or a mail. @param {string} site @param {Link} link */
export const writeLink = (site, link) =>
  `${site.replace(/\/+$/, "")}/vote/#${base64url(link.election)}/${plainOf(link.code)}/${base64url(link.fingerprint)}`;

/** @returns {Link} Reads a link, or what follows its `#`. Throws CodeError. */
export function readLink(address) {
  const parts = address.trim().split("#").at(-1).split("/");
  const [election, madeBy] = [parts[0], parts[2] ?? ""].map(unbase64url);
  if (parts.length !== 3 || election?.length !== 16 || madeBy?.length !== 32) throw new CodeError("link");
  const code = readCode(parts[1]);
  if (!isMadeBy(code, madeBy)) throw new CodeError("link");
  return { election, code, fingerprint: madeBy };
}

export const signInMessage = (challenge) => frame("sign-in", challenge);

/** The request for the credential of this voter. */
export const requestMessage = (election, eid, voter, blinded) =>
  frame("credential-request", election, eid, voter, blinded);

/** @param {Uint8Array} meeting @param {Uint8Array} voter @param {boolean} present */
export const attendanceMessage = (meeting, voter, present) => frame(present ? "arrive" : "leave", meeting, voter);
