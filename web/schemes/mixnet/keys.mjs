// @ts-check
// The public side of the keys: enrolments, deals, the servers' key, and the election's key that follows from them.
// Every function that checks something throws MixError.

import { isSound } from "../../lib/cryptography/ed25519.mjs";
import { isSigned } from "../../lib/cryptography/signing.mjs";
import { hex, toBigInt, u32, unhex, utf8 } from "../../lib/format/bytes.mjs";
import { frame, frameHash } from "../../lib/format/frame.mjs";
import { checkWords, ensure, IDENTITY, multiplyPublic, sumPoints, WORD, wordAt } from "./group.mjs";
import { provesKnowledge } from "./knowledge.mjs";
import { isThreshold } from "./limits.mjs";

/**
 * @typedef {import("./group.mjs").Point} Point
 *
 * @typedef {object} Enrolled A trustee whose enrolment has been checked.
 * @property {string} name
 * @property {Uint8Array} signingKey
 * @property {Point} receivingKey
 * @property {Point} ownKey
 * @property {Uint8Array} hash What the trustee compares with the organiser if k = n.
 *
 * @typedef {object} Attempt A checked list of trustees. Trustee j is at position j - 1.
 * @property {Uint8Array} scope
 * @property {number} k
 * @property {Enrolled[]} trustees
 * @property {Uint8Array} context
 *
 * @typedef {{bytes: Uint8Array, commitments: Point[], ephemeralKey: Point, shares: bigint[]}} Deal A checked deal.
 *
 * @typedef {object} ElectionKeys The checked keys of a definition.
 * @property {Attempt} attempt
 * @property {Deal[]} deals None if k = n.
 * @property {Uint8Array} transcript
 * @property {Uint8Array[]} signingKeys By key holder: the servers, then the trustees.
 * @property {Point[]} publicShares By key holder.
 * @property {Uint8Array} key The election's key, Y.
 *
 * @typedef {object} KeyDocument The keys as a definition's `mixnet` has them, in hex.
 * @property {string} scope
 * @property {number} attempt
 * @property {{name: string, enrolment: string, deal?: string, confirmation?: string}[]} trustees
 * @property {string} servers
 */

const SIGNATURE = 64;
const ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/** The first 20 bytes of a hash, as people compare them. @param {Uint8Array} hash */
export const fingerprint = (hash) =>
  toBigInt(hash.subarray(0, 20))
    .toString(32)
    .padStart(32, "0")
    .replace(/./g, (digit) => ALPHABET[Number.parseInt(digit, 32)])
    .replace(/.{4}(?=.)/g, "$&-");

/** @param {Uint8Array} scope @param {string} name @param {Uint8Array} keys */
export const trusteeHash = (scope, name, keys) => frameHash("mix-trustee", scope, utf8(name), keys);

/** @param {Uint8Array} scope @param {string} name @param {Uint8Array} body */
export const enrolmentMessage = (scope, name, body) => frame("mix-enrolment", scope, utf8(name), body);

/** @param {Attempt} attempt @param {number} dealer @param {Uint8Array} shares */
export const dealStatement = ({ context }, dealer, shares) => frameHash("mix-dealer", context, u32(dealer), shares);

/** @param {Attempt} attempt @param {number} dealer @param {Uint8Array} body */
export const dealMessage = ({ context }, dealer, body) => frame("mix-deal", context, u32(dealer), body);

/** @param {Uint8Array} transcript */
export const confirmationMessage = (transcript) => frame("mix-confirmation", transcript);

/** @param {Attempt} attempt @param {number} dealer */
export const complaintMessage = ({ context }, dealer) => frame("mix-complaint", context, u32(dealer));

/** @param {Attempt} attempt @param {Deal[]} deals @returns {Uint8Array} */
export const transcriptOf = ({ context }, deals) =>
  frameHash("mix-transcript", context, ...deals.map((deal) => deal.bytes));

/** @param {Uint8Array} signingKey @param {Uint8Array} signature @param {Uint8Array} message */
export async function checkTrusteeSignature(signingKey, signature, message) {
  ensure(await isSigned(signingKey, signature, message), "TrusteeSignature");
}

/** @param {Uint8Array} scope @param {string} name @param {Uint8Array} enrolment @returns {Promise<Enrolled>} */
export async function checkEnrolment(scope, name, enrolment) {
  ensure(enrolment.length === 7 * WORD + SIGNATURE, "WrongLength");
  const [signingKey, body] = [wordAt(enrolment, 0), enrolment.subarray(0, -SIGNATURE)];
  const { points, scalars } = checkWords(body.subarray(WORD), 4, 2);
  await checkTrusteeSignature(signingKey, enrolment.subarray(-SIGNATURE), enrolmentMessage(scope, name, body));
  const hash = trusteeHash(scope, name, body.subarray(0, 3 * WORD));
  ensure(provesKnowledge(hash, points.slice(0, 2), points.slice(2), scalars), "PossessionProof");
  return { name, signingKey, receivingKey: points[0], ownKey: points[1], hash };
}

/**
 * @param {{scope: Uint8Array, attempt: number, k: number, trustees: {name: string, enrolment: Uint8Array}[]}} list
 * @returns {Promise<Attempt>}
 */
export async function checkAttempt({ scope, attempt, k, trustees: listed }) {
  ensure(isThreshold(k, listed.length), "InvalidCeremony");
  const signingKeys = new Set(listed.map(({ enrolment }) => hex(wordAt(enrolment, 0))));
  ensure(signingKeys.size === listed.length, "KeyReused");
  const trustees = [];
  for (const { name, enrolment } of listed) trustees.push(await checkEnrolment(scope, name, enrolment));
  const fields = listed.flatMap(({ name, enrolment }) => [utf8(name), enrolment]);
  return { scope, k, trustees, context: frameHash("mix-ceremony", scope, u32(attempt), u32(k), ...fields) };
}

/** @param {Attempt} attempt @param {number} dealer From 1. @param {Uint8Array} bytes @returns {Promise<Deal>} */
export async function checkDeal(attempt, dealer, bytes) {
  const { k, trustees } = attempt;
  const body = bytes.subarray(0, -SIGNATURE);
  const { points, scalars } = checkWords(body, 2 * (k + 1), k + 1 + trustees.length);
  const signature = bytes.subarray(-SIGNATURE);
  await checkTrusteeSignature(trustees[dealer - 1].signingKey, signature, dealMessage(attempt, dealer, body));
  const statement = dealStatement(attempt, dealer, body.subarray(-trustees.length * WORD));
  ensure(provesKnowledge(statement, points.slice(0, k + 1), points.slice(k + 1), scalars), "PossessionProof");
  return { bytes, commitments: points.slice(0, k), ephemeralKey: points[k], shares: scalars.slice(k + 1) };
}

/** Checks the deals of all trustees, in their order. @param {Attempt} attempt @param {Uint8Array[]} deals */
export async function checkDeals(attempt, deals) {
  const { k, trustees } = attempt;
  ensure(deals.length === (k < trustees.length ? trustees.length : 0), "InvalidCeremony");
  const checked = [];
  for (const [index, deal] of deals.entries()) checked.push(await checkDeal(attempt, index + 1, deal));
  return checked;
}

/** The public point of the share that a dealer owes this trustee. @param {Deal} deal @param {number} trustee */
export const committedShare = ({ commitments }, trustee) =>
  commitments.reduceRight((sum, commitment) => multiplyPublic(sum, BigInt(trustee)).add(commitment), IDENTITY);

/**
 * Checks the servers' key, and adds it to the trustees', whose confirmations the caller has checked.
 * @param {Uint8Array} election @param {Attempt} attempt @param {Deal[]} deals @param {Uint8Array} servers
 * @returns {ElectionKeys}
 */
export function addServersKey(election, attempt, deals, servers) {
  const transcript = transcriptOf(attempt, deals);
  const signingKey = wordAt(servers, 0);
  const { points, scalars } = checkWords(servers.subarray(WORD), 2, 1);
  ensure(isSound(signingKey), "WeakKey");
  const statement = frameHash("mix-servers", election, transcript, signingKey);
  ensure(provesKnowledge(statement, [points[0]], [points[1]], scalars), "PossessionProof");

  const shares = attempt.trustees.map(({ ownKey }, index) =>
    deals.length ? sumPoints(deals.map((deal) => committedShare(deal, index + 1))) : ownKey,
  );
  const trusteesKey = sumPoints(deals.length ? deals.map((deal) => deal.commitments[0]) : shares);
  const key = trusteesKey.add(points[0]);
  ensure(!trusteesKey.is0() && !key.is0(), "InvalidPoint");
  const signingKeys = [signingKey, ...attempt.trustees.map((trustee) => trustee.signingKey)];
  return { attempt, deals, transcript, signingKeys, publicShares: [points[0], ...shares], key: key.toBytes() };
}

/**
 * Checks all keys of a definition, and adds them up.
 * @param {Uint8Array} election @param {{k: number, mixnet: KeyDocument}} definition
 * @returns {Promise<ElectionKeys>}
 */
export async function checkKeys(election, { k, mixnet }) {
  const trustees = mixnet.trustees.map(({ name, enrolment }) => ({ name, enrolment: unhex(enrolment) }));
  const attempt = await checkAttempt({ scope: unhex(mixnet.scope), attempt: mixnet.attempt, k, trustees });
  /** @param {"deal" | "confirmation"} field @returns {Uint8Array[]} */
  const all = (field) => mixnet.trustees.flatMap((trustee) => (field in trustee ? [unhex(trustee[field])] : []));
  const deals = await checkDeals(attempt, all("deal"));
  const confirmations = all("confirmation");
  ensure(confirmations.length === deals.length, "InvalidCeremony");
  const message = confirmationMessage(transcriptOf(attempt, deals));
  for (const [index, signature] of confirmations.entries()) {
    await checkTrusteeSignature(attempt.trustees[index].signingKey, signature, message);
  }
  return addServersKey(election, attempt, deals, unhex(mixnet.servers));
}
