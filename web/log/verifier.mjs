// @ts-check
// Verifies listed events from their raw entries: the hash, the inclusion in a checkpoint, and the nodes' signatures.

import { KINDS, meaningOf } from "../lib/audit/events.mjs";
import { NoAnswer, Refused, UnconfirmedRecovery } from "../lib/client/nodes.mjs";
import { demand, read } from "../lib/client/reader.mjs";
import { memoryStore } from "../lib/client/store.mjs";
import { hex, unbase64url, utf8 } from "../lib/format/bytes.mjs";
import { isIncluded } from "../lib/format/merkle.mjs";
import { openLog } from "../ui/open-log.mjs";
import { shownFields } from "./fields.mjs";

/** @import { Log } from "../lib/client/log.mjs" */
/** @import { LedgerEvent } from "../lib/client/events.mjs" */
/**
 * @typedef {{size: number, steps: number, signers: string[], servers: number}} Proof
 * @typedef {{state: "verified", proof: Proof, fields: import("./fields.mjs").Field[] | null}
 *   | {state: "rejected" | "unanswered", error: Error} | {state: "checking"}} Verdict
 */

export class Verifier {
  /** @type {WeakMap<LedgerEvent, Verdict>} */
  verdicts = new WeakMap();
  /** @type {UnconfirmedRecovery | undefined} Once an event has been rejected for that reason. */
  recovery;
  #account;
  /** @type {Log | undefined} */
  #log;
  /** Events that are verified together mostly come with the same checkpoint. */
  #newest = { note: "", signed: /** @type {Awaited<ReturnType<Log["signed"]>> | null} */ (null) };

  /** @param {import("../lib/client/account.mjs").Account} account */
  constructor(account) {
    this.#account = account;
  }

  /** @param {LedgerEvent} event */
  isDue(event) {
    return [undefined, "unanswered"].includes(this.verdicts.get(event)?.state);
  }

  /** Gives the event its verdict, unless it has one. @param {LedgerEvent} event @param {string} [election] */
  async verify(event, election) {
    if (!this.isDue(event)) return;
    this.verdicts.set(event, { state: "checking" });
    try {
      this.verdicts.set(event, await this.#prove(event, election));
    } catch (error) {
      if (error instanceof UnconfirmedRecovery) this.recovery = error;
      const state = error instanceof NoAnswer || error instanceof Refused ? "unanswered" : "rejected";
      this.verdicts.set(event, { state, error: /** @type {Error} */ (error) });
    }
  }

  /** @param {LedgerEvent} event @param {string} [election] @returns {Promise<Verdict>} */
  async #prove(event, election) {
    const shown = await this.#account.get(/** @type {const} */ (`/api/ledger/events/${event.index}`));
    /** @type {any} */
    const entry = read(shown);
    for (const [name, value] of Object.entries(headerOf(entry))) {
      demand(event[/** @type {keyof LedgerEvent} */ (name)] === value, `the listed ${name} is not that of the entry`);
    }
    demand(event.meaning === meaningOf(entry), "the listed meaning is not that of the entry");
    const { size, root, signers, servers } = await this.#signed(shown.checkpoint);
    const proof = shown.proof.map(unbase64url);
    demand(isIncluded(entry.leaf, event.index - 1, size, proof, root), "the entry is not in the signed log");
    const fields = shownFields(entry);
    const isVoid = entry.labels.length > 0 && !fields && Object.hasOwn(KINDS, entry.kind);
    demand(event.void || !isVoid, "the entry is void, and is not listed so");
    const named = fields?.find(({ name }) => name === "election")?.value;
    demand(!election || !fields || named === election, "the entry belongs to another election");
    return { state: "verified", proof: { size, steps: proof.length, signers, servers }, fields };
  }

  /** @param {string} note */
  async #signed(note) {
    if (this.#newest.signed && this.#newest.note === note) return this.#newest.signed;
    this.#log ??= await openLog(this.#account.nodes, memoryStore());
    const signed = await this.#log.signed(utf8(note));
    this.#newest = { note, signed };
    return signed;
  }
}

/** What a list must say about this entry. @param {any} entry */
function headerOf({ index, term, timeUs, kind, hash, prevHash }) {
  const microseconds = String(timeUs % 1000n).padStart(3, "0");
  const time = new Date(Number(timeUs / 1000n)).toISOString().replace("Z", `${microseconds}Z`);
  return { index: Number(index), term: Number(term), time, kind, hash: hex(hash), prev_hash: hex(prevHash) };
}
