// @ts-check
// The log as a trustee sees it: an election's extract, audited from its first entry on, and followed as it grows. It is
// read as it arrives, and the ballots and rolls of other elections are forgotten when they are over.

import { BATCH_BYTES, inBatches } from "../../../lib/audit/batches.mjs";
import { ChainCheck } from "../../../lib/audit/chain.mjs";
import { runHere } from "../../../lib/audit/checks.mjs";
import { readRecords } from "../../../lib/audit/run.mjs";
import { AuditState } from "../../../lib/audit/state.mjs";
import { namedElection } from "../../../lib/audit/unreadable.mjs";
import { NoAnswer } from "../../../lib/client/nodes.mjs";
import { demand } from "../../../lib/client/reader.mjs";
import { hex, unbase64url } from "../../../lib/format/bytes.mjs";
import { ExportError } from "../../../lib/format/export.mjs";
import { UpdateNeeded } from "../../../lib/format/newer.mjs";

/**
 * @import { ExportRecord } from "../../../lib/format/export.mjs"
 * @import { Level } from "../../../lib/audit/life-cycle.mjs"
 * @import { Account } from "../../../lib/client/account.mjs"
 * @import { Log } from "../../../lib/client/log.mjs"
 * @import { Work } from "../../../lib/parallel/work.mjs"
 */

const SILENCE_MS = 20_000;

/** A void entry must not stop a count, so it is only a warning. Findings about other elections are ignored. */
class TrusteeState extends AuditState {
  fault = "";
  /** @type {{election: string, name: string, index: number}[]} The broken rules, each with the election in hex. */
  warnings = [];
  /** @type {Map<number, Uint8Array>} The public parts of the entries that are being read. */
  reading = new Map();

  /** @param {Level} level @param {string} name @param {number} index */
  find(level, name, index) {
    const isOfAll = level === "structure" || level === "chain" || !this.reading.has(index);
    if (isOfAll || this.#followedAt(index)) this.fault ||= `${name}, entry ${index}`;
  }

  /** @param {Level} _level @param {string} name @param {number} index */
  findBrokenRule(_level, name, index) {
    const election = this.#followedAt(index);
    if (election) this.warnings.push({ election, name, index });
  }

  /** The id in hex of the election that this entry names, if the trustee follows it. @param {number} index */
  #followedAt(index) {
    const election = this.elections.get(namedElection(this.reading.get(index) ?? new Uint8Array()));
    return election && this.covers(election) ? hex(election.id) : "";
  }
}

export class AuditedLog {
  /** @type {TrusteeState} It is replaced when the log is read again. */
  state;
  #account;
  #log;
  #id;
  #work;
  #batchBytes;
  #chain;
  /** Names the elections that the entries so far could show. It is empty for the whole log. */
  #extract = "";
  /** The most entries that were ever read. A new extract must not take any back. */
  #mostEntries = 0;
  /** @type {Promise<unknown>} */
  #reading = Promise.resolve();
  /** @type {Set<(fraction: number) => void>} Whoever waits behind an earlier read hears how far that is. */
  #waiting = new Set();
  /** @type {Uint8Array | null} The newest checkpoint, until it is known to continue what this browser saw before. */
  #unproven = null;

  /** @param {Account} account @param {Log} log @param {string} id Of the election or the meeting. @param {Work} work */
  constructor(account, log, id, work, batchBytes = BATCH_BYTES) {
    this.#batchBytes = batchBytes;
    this.#account = account;
    this.#log = log;
    this.#id = id;
    this.#work = work;
    [this.state, this.#chain] = this.#newAudit();
  }

  /** @returns {[TrusteeState, ChainCheck]} */
  #newAudit() {
    const state = new TrusteeState(hex(unbase64url(this.#id)));
    state.workFor = () => this.#work;
    return [state, new ChainCheck(state, hex(this.#log.genesis))];
  }

  /** Reads what is new. Throws Untrusted, UpdateNeeded, Refused, NoAnswer. @param {(fraction: number) => void} [onProgress] */
  catchUp(onProgress = () => {}) {
    this.#waiting.add(onProgress);
    const read = () => this.#read().finally(() => this.#waiting.delete(onProgress));
    this.#reading = this.#reading.then(read, read);
    return this.#reading;
  }

  /** @returns {Promise<void>} */
  async #read() {
    const { state } = this;
    const before = state.tree.size;
    demand(!state.fault, state.fault);
    for await (const { batch, last, extract } of this.#download(before)) {
      if (before && extract !== this.#extract) {
        // The election's family has grown, so entries that were withheld may be needed now.
        this.#mostEntries = Math.max(this.#mostEntries, before);
        [this.state, this.#chain] = this.#newAudit();
        break;
      }
      this.#extract = extract;
      await this.#audit(batch);
      const fraction = Math.min(1, (state.tree.size - before) / Math.max(1, last - before));
      for (const onProgress of this.#waiting) onProgress(fraction);
      if (state.fault) break;
    }
    if (state !== this.state) return this.#read();
    demand(!state.fault, state.fault);
    demand(this.#chain.covered === state.tree.size, "the end of the log is not signed");
    if (this.#unproven) await this.#log.follow(this.#unproven);
    this.#unproven = null;
    if (state.tree.size < this.#mostEntries) throw new NoAnswer(`the node has not got to entry ${this.#mostEntries}`);
    if (state.tooNew.length) throw new UpdateNeeded(state.tooNew[0].detail);
  }

  /** @param {ExportRecord[]} batch */
  async #audit(batch) {
    const { state } = this;
    const entries = batch.filter((record) => record.type === "entry" || record.type === "withheld");
    const first = state.tree.size + 1;
    state.reading = new Map(
      entries.flatMap((entry, offset) => (entry.type === "entry" ? [[first + offset, entry.public]] : [])),
    );
    await readRecords(batch, state, this.#chain).catch((error) => {
      state.fault = error.message; // An entry was only half applied, so nothing can follow it.
      throw error;
    });
    // The last checkpoint covers all earlier ones, and is verified when the download has ended.
    state.waiting = state.waiting.filter(({ job }) => job[0] !== "note");
    await state.settle(runHere);
    this.#unproven = batch.findLast((record) => record.type === "checkpoint")?.note ?? this.#unproven;
    state.forgetOthers();
  }

  /**
   * The records after entry `before`. A batch ends with a checkpoint or the end, so a download that was cut off can be
   * continued. `last` is roughly the length of the log.
   * @param {number} before
   */
  async *#download(before) {
    const stalled = new AbortController();
    /** A download may take long, but is given up when it stalls, as it does under a closed lid. @template T @param {Promise<T>} waiting */
    const watched = (waiting) => {
      const timer = setTimeout(() => stalled.abort(), SILENCE_MS);
      return waiting.finally(() => clearTimeout(timer));
    };
    try {
      const path = `/api/ledger/export?election=${this.#id}&widen=1&from=${before + 1}`;
      const response = await watched(this.#account.ask("GET", path, undefined, {}, { signal: stalled.signal }));
      const last = Number(response.headers.get("Ledger-Index"));
      const extract = response.headers.get("Ledger-Extract") ?? "";
      const body = /** @type {ReadableStream<Uint8Array>} */ (response.body).getReader();
      const pieces = async function* () {
        for (let read = await watched(body.read()); !read.done; read = await watched(body.read())) yield read.value;
      };
      for await (const { records, isBroken } of inBatches(pieces(), before, this.#batchBytes)) {
        if (!isBroken) yield { batch: records, last, extract };
      }
    } catch (/** @type {any} */ error) {
      const isCutOff = error instanceof ExportError || error instanceof TypeError || error.name === "AbortError";
      throw isCutOff || error.refusal === "BadRange" ? new NoAnswer(error.message) : error;
    } finally {
      stalled.abort(); // After a fault, the rest is not wanted.
    }
  }
}
