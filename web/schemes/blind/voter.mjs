// A voter: credential, ballot, receipt (docs/reference/api-voting.md; docs/protocol/blind.md).
//
// Everything secret is stored before anything of it is sent, so every step may be taken again after a crash, and in two
// tabs at once: both find the same secrets and send the same bytes.

import { NoAnswer, preconnect, Refused, send } from "../../lib/client/nodes.mjs";
import { demand } from "../../lib/client/reader.mjs";
import { alone } from "../../lib/client/store.mjs";
import { BaseVoter, loadVotingCode } from "../../lib/client/voter.mjs";
import { BALLOT_BITS, newKey, sign } from "../../lib/cryptography/keys.mjs";
import { readChoice, readDefinition, withSortedTicks } from "../../lib/definitions/definition.mjs";
import { encode } from "../../lib/definitions/document.mjs";
import { base64url, concat, equal, random, unbase64url, unhex } from "../../lib/format/bytes.mjs";
import { frame, keyHash } from "../../lib/format/frame.mjs";
import { contextOf } from "./ballot.mjs";
import { seal } from "./envelope.mjs";
import { open as openKeepsake, seal as sealKeepsake } from "./keepsake.mjs";
import { groupOf, leadOf, registrarFor } from "./registrars.mjs";
import { blind, unblind } from "./signatures.mjs";
import { readFile, votingFile } from "./wallet.mjs";

/**
 * @typedef {object} Registrar
 * @property {Uint8Array} registrar The key that signs this voter's credential.
 * @property {Uint8Array} [lead] What its prefix must begin with.
 * @property {string} [elector] The id of the member whose vote it is.
 * @typedef {import("../../lib/client/voter.mjs").Election & Registrar} Election
 *
 * @typedef {object} Secrets What is kept of one vote, under the election's id.
 * @property {import("../../lib/cryptography/keys.mjs").Key} key
 * @property {Uint8Array} prefix
 * @property {Uint8Array} blinded
 * @property {Uint8Array} unblinder
 * @property {Uint8Array} eid
 * @property {Uint8Array} definition
 * @property {Election["corrected"]} [corrected]
 * @property {string} [voter] Whose they are, until there is a credential: two people may sign in at one browser.
 * @property {string} [castFor] The member with whose login the ballot goes. It is set only once the log has proven a
 *   resumption: see `cast`.
 * @property {string} [code] Opens the copy that the nodes keep for another device.
 * @property {Uint8Array} [credential]
 * @property {Uint8Array} [body] The sealed ballot: from now on nothing else may be cast.
 * @property {string} [receipt]
 * @property {{index: number, signers: number, servers: number}} [recorded] What the receipt was found to prove.
 */

const CAST_PATH = "/api/votes";
const CAST_HEADERS = { "Content-Type": "application/octet-stream" };
/** Browsers let requests of 64 KiB in all outlive their page. */
const KEEPALIVE_BYTES = 60_000;

export class Voter extends BaseVoter {
  /** The ballot that is on its way. @type {{body: Uint8Array, answer: Promise<any>} | null} */
  #request = null;

  /** @param {string} id @param {any} [shown] @returns {Promise<Election>} */
  async believe(id, shown) {
    shown ??= await this.account.get(`/api/elections/${id}`);
    const election = await super.believe(id, shown);
    const { definition, weight, group } = election;
    const number = definition.registrars.length > 1 ? registrarFor(definition, weight, group) : 0;
    demand(number >= 0, "no key for the weight of this voter");
    const lead = leadOf(definition, number);
    const registrar = unhex(definition.registrars[number].n);
    const elector = this.member || election.holder || shown.voters?.[0]?.id;
    return { ...election, group: groupOf(definition, lead), registrar, lead, elector };
  }

  /** The credential is issued once, to the device that asks first. @param {Election} election */
  async reserve(election) {
    try {
      await this.askCredential(election);
      return true;
    } catch (error) {
      if (error.refusal === "AlreadyIssued") return false;
      throw error;
    }
  }

  /** Opens the connection for the ballot, so that it can follow its credential at once. */
  connect() {
    preconnect(this.casting[0], CAST_PATH, CAST_HEADERS);
  }

  /** Whether the credential that was issued fits secrets on this device, or those behind the `code` of a link. */
  async regain(election, code) {
    if ((await this.begun(election.id)) && (await this.reserve(election))) return true;
    return Boolean(code) && (await this.resumeLink(election, code)) && this.reserve(election);
  }

  /** As `resume`, but false if the code is wrong. Throws NoAnswer. */
  async resumeLink(election, code) {
    try {
      await this.resume(election, code);
      return true;
    } catch (error) {
      if (error instanceof NoAnswer) throw error;
      return false;
    }
  }

  /** From now on only these secrets can vote: ask just before the cast. @param {Election} election */
  async askCredential(election) {
    const { id } = election;
    const secrets = await alone(id, async () => {
      const kept = await this.#begin(election);
      // It is a second copy, and the vote does not wait for it.
      return !this.leavesCopy || kept.code || kept.credential ? kept : this.#leaveKeepsake(id, kept).catch(() => kept);
    });
    if (election.corrected) await this.keep(id, { corrected: election.corrected });
    if (!secrets.credential) await this.#fetchCredential(election, secrets);
    if (election.corrected?.isResumed && !secrets.body) await this.keep(id, { castFor: election.elector });
  }

  /** @param {Election} election @param {Secrets} secrets */
  async #fetchCredential(election, secrets) {
    const { id, eid, registrar } = election;
    const { blinded, key, prefix, unblinder } = secrets;
    const route = election.corrected?.isResumed ? "unrecorded-credential" : "credential";
    const request = await this.#credentialRequest(election, this.member || election.holder, blinded);
    const reply = await this.account.post(`/api/elections/${id}/${route}`, request);
    const prepared = concat(prefix, frame("credential", eid, key.n));
    const credential = await unblind(registrar, prepared, unbase64url(reply.blind_sig), unblinder);
    await alone(id, async () => {
      if (!(await this.secrets(id))?.credential) await this.#replace(id, { ...secrets, credential, voter: undefined });
    });
  }

  /** @param {{id: string, eid: Uint8Array}} election @param {string | undefined} voter @param {Uint8Array} blinded */
  async #credentialRequest(election, voter, blinded) {
    const signature =
      this.code && voter ? await (await loadVotingCode()).signRequest(this.code, election, voter, blinded) : undefined;
    return { blinded: base64url(blinded), refresh_token: this.account.refreshToken, voter, signature };
  }

  /**
   * Also lets `cast` send the ballot with the login, so tell the voter first. Throws Refused (BallotLost, AlreadyIssued).
   * @param {Election} election @param {boolean} hasBegun
   */
  async prepareResend(election, hasBegun) {
    const { id, corrected, elector } = election;
    if (!corrected?.isResumed) {
      const detail =
        "a restore has lost the ballot, which can be sent again only if the organiser resumes the election";
      throw new Refused({ status: 409, refusal: "BallotLost", detail });
    }
    // The nodes would refuse it, and learn whose it is for nothing.
    if (hasBegun && !(await this.secrets(id)).castFor) {
      const detail = "this member began to vote before the backup, or has voted on another device since";
      throw new Refused({ status: 409, refusal: "AlreadyIssued", detail });
    }
    await this.keep(id, { corrected, castFor: elector });
    await super.prepareResend(election, hasBegun);
  }

  /** The secrets of whoever is signed in, made now if there are none. Nothing is sent. @param {Election} election */
  begin(election) {
    return alone(election.id, () => this.#begin(election));
  }

  /** The code with which another device can go on. It uses nothing up. Throws Refused, NoAnswer. */
  privateCode(election) {
    return alone(election.id, async () => {
      const kept = await this.#begin(election);
      return kept.code ?? (await this.#leaveKeepsake(election.id, kept)).code;
    });
  }

  /** What whoever is signed in began in this browser. @returns {Promise<Secrets | undefined>} */
  async begun(id) {
    const kept = await this.secrets(id);
    return kept && !this.#isAnothers(kept) ? kept : this.store.load(aside(id, this.account.user?.id));
  }

  /** @param {Secrets} secrets */
  #isAnothers({ voter }) {
    return voter !== undefined && voter !== this.account.user?.id;
  }

  /** @returns {Promise<Secrets>} */
  async #begin(election) {
    return this.#replace(election.id, (await this.begun(election.id)) ?? (await this.#newSecrets(election)));
  }

  async #newSecrets({ eid, data, registrar, lead = [] }) {
    const [key, prefix] = [await newKey(BALLOT_BITS), random(32)];
    prefix.set(lead);
    const blinded = await blind(registrar, concat(prefix, frame("credential", eid, key.n)));
    return { eid, definition: data, key, prefix, ...blinded };
  }

  /** Those of somebody else are put aside for them: their credential may have been issued, and the answer lost. */
  async #replace(id, secrets) {
    const [before, voter] = [await this.secrets(id), this.account.user?.id];
    if (before && this.#isAnothers(before)) await this.store.save(aside(id, before.voter), before);
    const own = secrets.credential ? secrets : { ...secrets, voter };
    await this.store.save(id, own);
    if (await this.store.load(aside(id, voter))) await this.store.remove(aside(id, voter)).catch(() => {});
    return own;
  }

  /**
   * Leaves the secrets with the nodes, sealed under a code that only this browser knows. Whoever brings the code and signs
   * in can go on at another device. @returns {Promise<Secrets>}
   */
  async #leaveKeepsake(id, secrets) {
    const { code, data } = await sealKeepsake(votingFile(secrets), new Uint8Array(secrets.eid));
    await this.account.put(this.#keepsake(id), { data: base64url(data) });
    await this.store.save(id, { ...secrets, code });
    return { ...secrets, code };
  }

  #keepsake(id) {
    return `/api/elections/${id}/keepsake${this.member && `?voter=${this.member}`}`;
  }

  /** Goes on with what another browser began and left under this code. Throws KeepsakeError, Refused (NoKeepsake). */
  async resume(election, code) {
    const { data } = await this.account.get(this.#keepsake(election.id));
    const file = await openKeepsake(code, new Uint8Array(unbase64url(data)), new Uint8Array(election.eid));
    await this.resumeFile(election, file, code);
  }

  /** Goes on with the text of a voting file. Throws WalletError. */
  async resumeFile(election, text, code = undefined) {
    const secrets = { ...(await readFile(text, election)), code };
    await alone(election.id, () => this.#replace(election.id, secrets));
  }

  /**
   * Seals the ballot with these answers, one list a question. False where one was sealed before, which stays as it is:
   * it may have been recorded.
   */
  fillIn(id, answers) {
    return alone(id, async () => {
      const secrets = await this.secrets(id);
      if (secrets.body) return false;
      const body = await sealed(secrets, answers);
      await this.store.save(id, { ...secrets, body });
      return true;
    });
  }

  /**
   * What the receipt proves: only then may the voter be told "recorded". After NoAnswer, call it again.
   *
   * A page cannot open a connection of its own for the cast, but a browser shares none between two names (save over
   * HTTP/2, where one certificate has both): `casting` are names of nodes to which this page never says who its user is.
   *
   * After a resumption, a ballot needs the login. It goes without one first, because the backup may have it.
   */
  async cast(id) {
    const { answer } = await this.dispatch(id);
    const receipt = await answer.finally(() => (this.#request = null)).catch((error) => this.#castSignedIn(id, error));
    return this.takeReceipt(id, receipt);
  }

  /** Throws the `refusal` again, unless it asks for the login and the log has proven a resumption. */
  async #castSignedIn(id, refusal) {
    const { eid, blinded, body, castFor } = await this.secrets(id);
    if (refusal.refusal !== "SignInToCast" || !castFor) throw refusal;
    await this.account.accessToken(); // Renewing it replaces the refresh token.
    const request = await this.#credentialRequest({ id, eid }, castFor, blinded);
    return this.account.post(`/api/elections/${id}/signed-in-ballot`, { ...request, ballot: base64url(body) });
  }

  /** Starts sending the sealed ballot, which then outlives the page if it is small enough. `cast` takes the answer. */
  async dispatch(id) {
    const body = /** @type {Uint8Array<ArrayBuffer>} */ ((await this.secrets(id)).body);
    if (this.#request && equal(this.#request.body, body)) return this.#request;
    const keepalive = body.length <= KEEPALIVE_BYTES;
    const response = send(this.casting, CAST_PATH, { method: "POST", headers: CAST_HEADERS, body, keepalive });
    const answer = response.then((reply) => reply.json());
    answer.catch(() => {}); // `cast` reports it.
    this.#request = { body, answer };
    return this.#request;
  }
}

/** Where secrets without a credential wait while somebody else votes in this browser. */
const aside = (id, voter) => `${id} ${voter}`;

/** The bytes to cast. @param {Secrets} secrets */
async function sealed({ definition, eid, key, prefix, credential }, answers) {
  const read = readDefinition(definition);
  const choice = encode({ answers: withSortedTicks(read.questions, answers) });
  if (readChoice(read.questions, choice) === null) throw new RangeError("not a valid choice");
  const envelope = await seal(contextOf(read, eid, keyHash(key.n)), choice, random(32));
  const cast = frame("cast", eid, key.n, prefix, credential, envelope);
  return frame("ballot", cast, await sign(key, cast));
}
