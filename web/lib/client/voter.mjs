// @ts-check
// What a voter does in every ballot scheme: believe only an election that the log proves, and check the receipt.

import { readDefinition } from "../definitions/definition.mjs";
import { equal, hex, unbase64url, utf8 } from "../format/bytes.mjs";
import { frameHash } from "../format/frame.mjs";
import { unpack } from "../format/msgpack.mjs";
import { OutOfTime } from "../format/receipt.mjs";
import { anonymous, readStatus } from "./account.mjs";
import { demand } from "./reader.mjs";
import { alone, lostRecordOf } from "./store.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Account } from "./account.mjs"
 * @import { Log } from "./log.mjs"
 * @import { Store } from "./store.mjs"
 *
 * @typedef {object} Election What a voter believes of one.
 * @property {string} id
 * @property {Uint8Array} eid
 * @property {Uint8Array} data The definition, to the byte.
 * @property {any} definition
 * @property {number} [weight] The voter's, in the definition's units.
 * @property {string} [group] The voter's.
 * @property {string} [holder] The id of the voter whose code it is.
 * @property {{opensUs: number, closesUs: number, notice: string, withdrawn?: string[][],
 *   statements?: Record<number, string>[], isResumed?: true}} [corrected] Where something was corrected.
 */

export const loadVotingCode = () => import("./voting-code.mjs");

export class BaseVoter {
  /** Whose vote it is, if the election lists several `voters` for the account. Each needs a `store` of their own. */
  member = "";
  /** The voting code, if the voter has one, as `readCode` gives it. */
  code = "";
  /** Whether the scheme may leave a copy of its secrets with the nodes, for another device. */
  leavesCopy = true;
  /** Set it only while the voter is told that a meeting's code file is lost. */
  acceptsUnsigned = false;

  /**
   * @param {Account} account Signed in.
   * @param {Log} log
   * @param {Store} store
   * @param {string[]} casting Names of the nodes to which this page never says who its user is.
   */
  constructor(account, log, store, casting) {
    this.account = account;
    this.log = log;
    this.store = store;
    this.casting = casting;
  }

  /** What was kept of the vote in this election. @param {string} id @returns {Promise<any>} */
  secrets(id) {
    return this.store.load(id);
  }

  /** Adds to what is kept, without undoing what another tab added. @param {string} id @param {object} news */
  keep(id, news) {
    return alone(id, async () => this.store.save(id, { ...(await this.secrets(id)), ...news }));
  }

  /**
   * The open election, once it is proven to be what everybody else sees. Throws Untrusted.
   * @param {string} id
   * @param {Schemas["ElectionView"]} [shown] What a node shows this voter of it, where that was asked for already.
   * @returns {Promise<Election>}
   */
  async believe(id, shown) {
    shown ??= /** @type {Schemas["ElectionView"]} */ (await this.account.get(`/api/elections/${id}`));
    const data = /** @type {Uint8Array} */ (unbase64url(shown.definition));
    const eid = frameHash("election", data);
    // A key shown to one voter alone would give that voter's ballot away.
    const entry = /** @type {any} */ (await this.log.entry(Number(shown.opened_at)));
    const fields = unpack(entry.publicPart, { textKeys: true });
    const isOurs = entry.kind === "ElectionOpened" && equal(fields.get("election"), unbase64url(id));
    demand(isOurs, "another election was opened");
    demand(equal(fields.get("eid"), eid) && equal(fields.get("definition"), data), "the log has another definition");
    const definition = readDefinition(data);
    const { origin, genesis } = definition;
    demand(origin === this.log.origin && genesis === hex(this.log.genesis), "the election is another log's");
    const kept = await this.secrets(id);
    if (!kept?.eid || !equal(kept.eid, eid)) await this.log.confirmOpening(unbase64url(id), eid);
    const weight = Math.round(/** @type {number} */ (shown.weight) * 10 ** (definition.decimals ?? 0));
    const corrected = await this.#corrected(shown, eid, definition, true);
    const election = { id, eid, data, definition, weight, group: shown.group ?? "", corrected };
    if (!this.code) return election;
    const { demandOrganiser, holderOf } = await loadVotingCode();
    await demandOrganiser(this.code, election, fields.get("order"), this.acceptsUnsigned);
    return { ...election, holder: await holderOf(this.code, shown.voters) };
  }

  /**
   * The election with the corrections that a node shows now. Throws Untrusted, NoAnswer.
   * @param {Election} election @param {{corrections?: Schemas["CorrectionView"][]}} shown @returns {Promise<Election>}
   */
  async withCorrections(election, shown, { asMember = true } = {}) {
    return { ...election, corrected: await this.#corrected(shown, election.eid, election.definition, asMember) };
  }

  /** Makes what the ballot will need. Nothing is sent, and nothing is used up. @param {Election} _election @returns {Promise<unknown>} */
  async begin(_election) {
    return undefined;
  }

  /** The last step before `fillIn`. False if only another device can finish this vote. @param {Election} election */
  async reserve({ id, eid, data, weight, group, holder, corrected }) {
    if (!(await this.secrets(id))?.body)
      await this.keep(id, { eid, definition: data, weight, group, holder, corrected });
    return true;
  }

  /**
   * Checks and keeps the receipt of the ballot that is kept. Only then may the voter be told "recorded".
   * @param {string} id @param {{receipt: string, index: number, consistency?: unknown}} answer A node's, to the cast.
   * @param {object} [sent] Where the ballot is a public entry: the other fields that this must have.
   */
  async takeReceipt(id, answer, sent) {
    const { eid, body, ...kept } = await this.secrets(id);
    const definition = readDefinition(kept.definition);
    /** @param {{opensUs: number, closesUs: number}} dates */
    const check = ({ opensUs, closesUs }) =>
      this.log.receipt(utf8(answer.receipt), body, { election: unbase64url(id), eid, opensUs, closesUs, sent });
    this.log.reader.offer(answer.consistency);
    const recorded = await check(kept.corrected ?? definition).catch(async (error) => {
      if (!(error instanceof OutOfTime)) throw error;
      // The dates may have been corrected since. Nobody says who they are just after casting.
      const shown = await readStatus(`/api/elections/${id}`, anonymous(this.log.reader.nodes)).catch((why) => {
        throw why.refusal ? error : why;
      });
      const corrections = shown.corrections ?? shown.date_changes;
      return check((await this.#corrected({ corrections }, eid, definition, false)) ?? definition);
    });
    demand(recorded.index === answer.index, "the receipt is for another place than the answer says");
    await this.keep(id, { receipt: answer.receipt, recorded });
    return recorded;
  }

  /** Tells whether a recovery has lost the ballot whose receipt is kept. Throws Untrusted, NoAnswer. @param {string} id */
  async isLost(id) {
    const kept = await this.secrets(id);
    return Boolean(kept?.recorded) && this.log.hasLost(utf8(kept.receipt), kept.recorded.index);
  }

  /**
   * Lets `cast` send a ballot again that the log does not have. Its receipt stays as evidence, in a record of its own.
   * @param {Election} election @param {boolean} _hasBegun Whether the nodes say that the member has begun to vote.
   */
  async prepareResend({ id }, _hasBegun) {
    await alone(id, async () => {
      const { receipt, recorded, ...unsent } = await this.secrets(id);
      if (!recorded) return;
      const { eid, definition, body } = unsent;
      const earlier = await this.store.load(lostRecordOf(id));
      await this.store.save(lostRecordOf(id), { eid, definition, body, receipt, recorded, earlier });
      await this.store.save(id, unsent);
    });
  }

  /**
   * The dates and the notice after the corrections that a node has shown; undefined without any.
   * @param {{corrections?: Schemas["CorrectionView"][]}} shown @param {Uint8Array} eid @param {any} definition @param {boolean} asMember
   */
  async #corrected({ corrections = [] }, eid, definition, asMember) {
    if (!corrections.length) return undefined;
    const { corrected } = await import("./corrections.mjs");
    return corrected(
      (index) => this.log.entry(index, { anonymouslyOf: asMember ? null : eid }),
      corrections,
      eid,
      definition,
    );
  }
}
