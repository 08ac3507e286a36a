// @ts-check
// A trustee's part in making the key, and the fingerprints that people compare. What a node shows is checked here, and
// the comparison proves that everybody was shown the same.

import { decode } from "../../../lib/definitions/document.mjs";
import { base64url, equal, unbase64url } from "../../../lib/format/bytes.mjs";
import { checkAttempt, checkDeals, checkEnrolment, checkKeys, fingerprint, transcriptOf } from "../keys.mjs";

/**
 * @import { Account } from "../../../lib/client/account.mjs"
 * @import { Attempt, Deal, ElectionKeys, Enrolled } from "../keys.mjs"
 * @import { TrusteeKey } from "../trustee-key.mjs"
 *
 * @typedef {object} Listed
 * @property {string} name
 * @property {boolean} own
 * @property {boolean} lost
 * @property {string | null} enrolment
 * @property {string | null} deal
 * @property {string | null} confirmation
 * @property {string | null} turn
 *
 * @typedef {object} Progress The answer of GET /api/elections/{id}/mixnet, which proves nothing.
 * @property {string} scope
 * @property {number} k
 * @property {string} stage
 * @property {string[]} waiting_for
 * @property {number} needed
 * @property {number} attempt
 * @property {{trustee: string, dealer: string} | null} complaint
 * @property {Listed[]} trustees
 * @property {string | null} previous
 * @property {{kind: string, state: string}[]} steps
 */

/** @typedef {import("../../interface.mjs").Fingerprint} Fingerprint */

/** No bytes for what is missing or malformed, which every check then refuses. @param {string | null} text */
export const bytesOf = (text) => unbase64url(text ?? "") ?? new Uint8Array();

/** @param {string} election @returns {`/api/elections/${string}/mixnet`} */
export const mixnetPath = (election) => `/api/elections/${election}/mixnet`;

/** Whether the trustees make the key in three rounds. Otherwise each only enrols. @param {Progress} progress */
export const hasRounds = ({ k, trustees }) => k < trustees.length;

/** @param {Listed} trustee @param {Uint8Array} publicKeys */
export const hasEnrolled = ({ enrolment }, publicKeys) =>
  equal(bytesOf(enrolment).subarray(0, publicKeys.length), publicKeys);

/** @param {Progress} progress */
const attemptIn = ({ scope, attempt, k, trustees }) =>
  checkAttempt({
    ...{ scope: bytesOf(scope), attempt, k },
    trustees: trustees.map(({ name, enrolment }) => ({ name, enrolment: bytesOf(enrolment) })),
  });

/** @param {Progress} progress */
const dealsIn = ({ trustees }) => trustees.map(({ deal }) => bytesOf(deal));

/** @param {Attempt} attempt @param {Deal[]} deals @returns {Fingerprint} */
const sharedFingerprint = (attempt, deals) => ({
  text: fingerprint(transcriptOf(attempt, deals)),
  k: attempt.k,
  names: attempt.trustees.map(({ name }) => name),
});

/** @param {Enrolled} trustee @returns {Fingerprint} */
const singleFingerprint = ({ name, hash }) => ({ text: fingerprint(hash), k: 1, names: [name] });

/**
 * Those that can be compared already: one for all trustees, or one for each if all are needed. Throws MixError.
 * @param {Progress} progress @returns {Promise<Fingerprint[]>}
 */
export async function fingerprintsIn(progress) {
  if (hasRounds(progress)) {
    if (!progress.trustees.every(({ deal }) => deal)) return [];
    const attempt = await attemptIn(progress);
    return [sharedFingerprint(attempt, await checkDeals(attempt, dealsIn(progress)))];
  }
  const found = [];
  for (const { name, enrolment } of progress.trustees) {
    if (!enrolment) continue;
    found.push(singleFingerprint(await checkEnrolment(bytesOf(progress.scope), name, bytesOf(enrolment))));
  }
  return found;
}

/**
 * The one that covers these keys, if there is one. A name or the mark `own` is only the server's word, and could lead to
 * a key that the server holds. Throws MixError.
 * @param {Progress} progress @param {Uint8Array} publicKeys @returns {Promise<Fingerprint | undefined>}
 */
export async function ownFingerprint(progress, publicKeys) {
  const own = progress.trustees.find((trustee) => hasEnrolled(trustee, publicKeys));
  return own && (await fingerprintsIn(hasRounds(progress) ? progress : { ...progress, k: 1, trustees: [own] }))[0];
}

/** Those of an election's keys. @param {ElectionKeys} keys @returns {Fingerprint[]} */
export const fingerprintsOf = ({ attempt, deals }) =>
  deals.length ? [sharedFingerprint(attempt, deals)] : attempt.trustees.map(singleFingerprint);

/** Those of the keys in a definition, or none if these are wrong. @param {string} election @param {string} definition */
export async function fingerprintsInDefinition(election, definition) {
  try {
    return fingerprintsOf(await checkKeys(bytesOf(election), decode(bytesOf(definition))));
  } catch {
    return [];
  }
}

/** Throws Refused, NoAnswer. @param {Account} account @param {string} election @param {string} name @param {TrusteeKey} key */
export async function enrol(account, election, name, key) {
  await account.post(`${mixnetPath(election)}/enrolment`, { name, enrolment: base64url(await key.enrol(name)) });
}

/**
 * Deals, or answers the deals of all, if it is this trustee's turn. Throws MixError, Refused, NoAnswer.
 * @param {Account} account @param {string} election @param {Progress} progress @param {TrusteeKey} key
 * @returns {Promise<boolean>} Whether it was.
 */
export async function advanceKey(account, election, progress, key) {
  const turn = progress.trustees.find(({ own }) => own)?.turn;
  if (turn !== "deal" && turn !== "confirm") return false;
  const attempt = await attemptIn(progress);
  /** @param {string} route @param {object} fields */
  const send = (route, fields) =>
    account.post(`${mixnetPath(election)}/${route}`, {
      ...{ attempt: progress.attempt, trustee: key.numberIn(attempt) },
      ...fields,
    });
  if (turn === "deal") await send("deal", { deal: base64url(await key.deal(attempt)) });
  else {
    const { dealer, signature } = await key.answer(attempt, await checkDeals(attempt, dealsIn(progress)));
    await send(dealer ? "complaint" : "confirmation", { dealer, signature: base64url(signature) });
  }
  return true;
}
