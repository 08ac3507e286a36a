// @ts-check
// A voter who casts a ballot in one request, with a login: in the mix-net, and in a named vote.
//
// The ballot is stored before it is sent, so after a crash the same bytes are sent again and get the same receipt.

import { base64, base64url, unbase64url, utf8 } from "../format/bytes.mjs";
import { isSignedOut } from "./account.mjs";
import { Refused } from "./nodes.mjs";
import { alone } from "./store.mjs";
import { BaseVoter, loadVotingCode } from "./voter.mjs";

/** @import { SchemeVoting } from "../../schemes/interface.mjs" */

/**
 * @import { Schemas } from "#api"
 *
 * @typedef {object} Entitlement
 * @property {string} castFor The id of the voter whose ballot it is. Only their login, or their proxy's, can send it.
 * @property {string} [signedAs] For a proxy that is signed with a voting code, the id of its holder.
 * @property {number} openedAt The entry that opened the election.
 *
 * @typedef {object} Sealed
 * @property {Uint8Array} eid
 * @property {Uint8Array} definition
 * @property {string} group
 * @property {Uint8Array} body The ballot.
 * @property {Uint8Array} [signature]
 * @property {string} [receipt]
 * @typedef {Entitlement & Sealed} Kept What is kept of one vote, under the election's id.
 *
 * @typedef {{voter: Uint8Array, holder?: Uint8Array}} Ids
 */

/** @param {Entitlement} entitlement @returns {Ids} */
function idsOf({ castFor, signedAs }) {
  const bytesOf = (/** @type {string} */ id) => /** @type {Uint8Array} */ (unbase64url(id));
  return { voter: bytesOf(castFor), ...(signedAs && { holder: bytesOf(signedAs) }) };
}

/** Tells whether a ballot is refused for good. After a restore, the election may still go on. @param {unknown} error */
const isFinal = (error) =>
  error instanceof Refused && !isSignedOut(error) && !error.isRollback && error.refusal !== "ElectionPaused";

/** A scheme's subclass has `path` and `seal`, and may have `fieldsOf`. */
export class SignedInVoter extends BaseVoter {
  /** Where the ballot is sent, below the election's address. */
  path = "";

  /**
   * Makes the ballot, and the message that a voting code signs for it.
   * @abstract @param {any} _kept @param {Ids} _ids @param {(number | string)[][]} _answers
   * @returns {{ballot: Uint8Array, message: Uint8Array}}
   */
  seal(_kept, _ids, _answers) {
    throw new TypeError("a voter of no ballot scheme");
  }

  /** The scheme's own fields of the request, which its entry must have too. @param {any} _kept */
  fieldsOf(_kept) {
    return {};
  }

  /**
   * @param {string} id @param {Schemas["ElectionView"]} [shown]
   * @returns {Promise<import("./voter.mjs").Election & Entitlement>}
   */
  async believe(id, shown) {
    shown ??= /** @type {Schemas["ElectionView"]} */ (await this.account.get(`/api/elections/${id}`));
    const election = await super.believe(id, shown);
    const voters = /** @type {Schemas["ElectorView"][]} */ (shown.voters);
    const member = voters.find((voter) => voter.id === (this.member || election.holder || voters[0].id));
    if (!member) throw new Refused({ status: 403, refusal: "NotOnRoll", detail: "not on the list of voters" });
    const signedAs = member.as_proxy ? election.holder : undefined;
    return { ...election, castFor: member.id, signedAs, openedAt: /** @type {number} */ (shown.opened_at) };
  }

  /** Nothing is used up before the cast, so this only notes what the ballot will need. @param {import("./voter.mjs").Election} election */
  async reserve(election) {
    const { id, data, ...facts } = election;
    await alone(id, async () => {
      if (!(await this.secrets(id))?.body) await this.store.save(id, { ...facts, definition: data });
    });
    return true;
  }

  /**
   * Seals the answers, one list a question. False if a ballot was sealed before, which stays as it is: it may have been
   * recorded.
   * @param {string} id @param {(number | string)[][] | ReturnType<SignedInVoter["seal"]>} answers Or a sealed ballot.
   */
  fillIn(id, answers) {
    return alone(id, async () => {
      /** @type {Kept} */
      const kept = await this.secrets(id);
      if (kept.body) return false;
      const { ballot, message } = Array.isArray(answers) ? this.seal(kept, idsOf(kept), answers) : answers;
      const signature = this.code ? await (await loadVotingCode()).sign(this.code, message) : undefined;
      await this.store.save(id, { ...kept, body: ballot, signature });
      return true;
    });
  }

  /** What the receipt proves. After NoAnswer, or after signing in again, call it again. @param {string} id */
  async cast(id) {
    /** @type {Kept | undefined} */
    const kept = await this.secrets(id);
    if (!kept?.body) throw new Refused({ status: 409, refusal: "", detail: "the ballot was refused in another tab" });
    const { body: ballot, signature, castFor } = kept;
    await this.account.accessToken(); // Renewing it replaces the refresh token.
    const request = {
      voter: castFor,
      ...this.fieldsOf(kept),
      ballot: base64url(ballot),
      signature: signature && base64url(signature),
      refresh_token: this.account.refreshToken,
    };
    const answer = await this.account.post(`/api/elections/${id}/${this.path}`, request).catch(async (error) => {
      // A ballot that is refused for good must not stand in the way of another, nor be cast later without asking.
      if (isFinal(error)) await this.#discardUnrecorded(id);
      throw error;
    });
    return this.takeReceipt(id, answer, { ...idsOf(kept), ...this.fieldsOf(kept), signature });
  }

  /** @param {string} id */
  #discardUnrecorded(id) {
    return alone(id, async () => {
      const kept = await this.secrets(id);
      if (kept?.body && !kept.receipt) await this.store.remove(id);
    });
  }
}

/** What such schemes have in common. @type {Omit<SchemeVoting, "Voter">} */
export const SIGNED_IN_VOTING = {
  prepare: () => {},
  // Nothing lies between "not voted" and "voted".
  isReserved: () => false,
  isCast: () => true,
  groupOf: (_definition, { group }) => group,
  receiptFile: ({ eid, body, receipt }) =>
    JSON.stringify({ eid: base64(eid), body: base64(body), receipt: base64(utf8(receipt)) }),
};
