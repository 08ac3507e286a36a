// @ts-check
// What keeps a trustee's page going: it asks whose turn it is, and takes this trustee's turns while their key is open.
// Everything that matters is in the log or in the key file, so it can begin again at any point.

import { bestStore, memoryStore } from "../../../../lib/client/store.mjs";
import { UpdateNeeded } from "../../../../lib/format/newer.mjs";
import { api, explain, NoAnswer, shortForm } from "../../../../ui/api.mjs";
import { annulment } from "../../../../ui/corrections.mjs";
import { t } from "../../../../ui/i18n.mjs";
import { readKeyNeed } from "../../../../ui/key-advice.mjs";
import { advanceKey, hasEnrolled, hasRounds, mixnetPath, ownFingerprint } from "../../trustee/key-making.mjs";
import { STORE } from "../../trustee/records.mjs";
import { Counting } from "./counting.mjs";
import { KeyFile } from "./key-file.mjs";
import { isFault, openAuditedLog } from "./log.mjs";

/**
 * @import { AuditedLog } from "../../trustee/audited-log.mjs"
 * @import { Fingerprint, Listed, Progress } from "../../trustee/key-making.mjs"
 * @import { OpenDuties, Shown } from "../../../interface.mjs"
 */

const PAUSE_MS = { least: 80, attending: 700, idle: 3000, over: 30_000 };
const READ_AHEAD_MS = 2000;
/** Another trustee, or another tab, was faster, or the chair was. */
const OVERTAKEN = ["StepOutOfTurn", "CeremonyOutOfTurn", "Annulled"];

/** A node that is cut off from the others must not keep the page waiting. @param {string} id */
const readProgress = (id) => api.get(`${mixnetPath(id)}?consistency=linearizable`);

export class Session {
  store = memoryStore();
  /** @type {Progress} Of the key and, unless this is a meeting, of the count. */
  progress = /** @type {any} */ (null);
  /** @type {Listed} */
  own = /** @type {any} */ (null);
  /** @type {{state: string, list: Shown, votes: Shown[]} | null} */
  meeting = null;
  /** @type {Map<string, Counting>} The elections that are closed and have no result yet, unless they were annulled. */
  counts = new Map();
  /** @type {Fingerprint | undefined} What this trustee compares with the organiser, once it is known. */
  fingerprint;
  /** @type {import("#api").Schemas["NeedView"] | null} What the key is still needed for, once the vote is over. */
  need = null;
  /** Why the page cannot go on at the moment. It tries again. */
  trouble = "";
  /** Why the page refuses to go on. */
  refusal = "";
  /** @type {AuditedLog | null} */
  #log = null;
  #readAt = 0;
  #fingerprinted = "";
  #wake = () => {};
  /** The attempt at a key that the trustee has agreed to take part in. */
  #agreedTo = "";
  /** @type {Promise<unknown>} */
  #refreshing = Promise.resolve();

  /** @param {Parameters<OpenDuties>[0]} page @param {Shown} shown */
  constructor(page, shown) {
    this.page = page;
    this.election = shown;
    this.id = shown.meeting ?? shown.id;
    this.keyFile = new KeyFile(this);
  }

  get isOver() {
    return this.meeting
      ? this.meeting.state === "ended" && !this.counts.size
      : ["done", "cancelled"].includes(this.progress.stage);
  }

  /** Whether the trustee's key is linked with the others, and no vote has been opened with it. */
  get isComparing() {
    const isLinked = !hasRounds(this.progress) || Boolean(this.own.confirmation);
    return isLinked && this.election.status === "draft" && !this.meeting?.votes.some(({ eid }) => eid);
  }

  /** Whether another key is being made after the trustee has compared one. Then the page asks before it deals. */
  get needsConsent() {
    return this.own.turn === "deal" && this.keyFile.compared.length > 0 && this.#agreedTo !== this.#attemptShown;
  }

  get #attemptShown() {
    const { attempt, k, trustees } = this.progress;
    return JSON.stringify([attempt, k, trustees.map(({ name, enrolment }) => [name, enrolment])]);
  }

  agreeToNewKey() {
    this.#agreedTo = this.#attemptShown;
    this.page.update();
    this.#wake();
  }

  /** Throws Error("stranger") for who is no trustee of it, Refused, NoAnswer. */
  async start() {
    this.store = await bestStore(STORE);
    await this.#read();
    if (!this.own) throw new Error("stranger");
    await this.keyFile.load();
    await this.#checkKey();
    document.addEventListener("visibilitychange", () => this.#wake());
    addEventListener("online", () => this.#wake());
    this.#run();
  }

  /** Reads how far everybody is, and goes on at once. Throws Refused, NoAnswer. */
  async refresh() {
    await this.#refresh();
    this.#wake();
  }

  /** One after the other, so that an older answer never replaces a newer one. */
  #refresh() {
    const read = () => this.#read().then(() => this.#checkKey());
    this.#refreshing = this.#refreshing.then(read, read);
    return this.#refreshing;
  }

  /** @param {Counting} count */
  approve(count) {
    return this.#attempt(() => count.approve()).then(() => this.#wake());
  }

  /** The trustee has compared a fingerprint that replaced the earlier one. @param {Fingerprint} fingerprint */
  accept(fingerprint) {
    return this.#attempt(() => this.keyFile.noteCompared(fingerprint));
  }

  /** In a draft the steps begin again. */
  lose() {
    return this.keyFile.try(async () => {
      const open = (this.meeting?.votes ?? []).filter(
        ({ scheme, status, trustees }) =>
          scheme === "mixnet" && status === "open" && trustees.some(({ name }) => name === this.own.name),
      );
      for (const id of new Set([...open.map((vote) => vote.id), ...this.counts.keys(), this.id]))
        await api.post(`/api/elections/${id}/trustee-key/lost`, {});
      this.election = await api.get(`/api/elections/${this.id}`);
      await this.refresh();
    });
  }

  async #run() {
    while (!this.refusal) {
      const pause = new Promise((resolve) => {
        this.#wake = () => resolve(undefined);
        setTimeout(resolve, this.#pauseMs);
      });
      await pause;
      if (!api.user) return location.reload(); // The login has ended, and the page asks for a new one.
      await this.#attempt(async () => {
        await this.#refresh();
        await this.#act();
        if (!this.counts.size) this.trouble = "";
      });
    }
  }

  get #pauseMs() {
    if (this.need) return PAUSE_MS.over;
    if (!this.keyFile.key || this.trouble) return PAUSE_MS.idle;
    const running = [...this.counts.values()].filter((count) => count.isRunning || count.review);
    if (!running.length) return PAUSE_MS.attending;
    // A step may take a moment or, if its trustee is away, days. Either way, the pauses add a twentieth to it.
    const quietMs = Date.now() - Math.max(...running.map((count) => count.changedAt));
    const longest = this.meeting ? PAUSE_MS.attending : PAUSE_MS.idle;
    return Math.min(longest, Math.max(PAUSE_MS.least, quietMs / 20));
  }

  async #read() {
    /** @type {Progress} */
    const progress = await readProgress(this.id);
    if (this.election.meeting) {
      this.meeting = await shortForm(`/api/meetings/${this.id}`, "votes=brief");
      this.election = this.meeting?.list ?? this.election;
    } else if (progress.stage !== this.progress?.stage) {
      this.election = await api.get(`/api/elections/${this.id}`);
    }
    this.progress = progress;
    this.own = progress.trustees.find(({ own }) => own) ?? this.own;
    await this.#readCounts();
    const needs = this.isOver ? await readKeyNeed(this.page, this.id).catch(() => null) : null;
    this.need = needs?.trustee_key ?? null;
  }

  async #readCounts() {
    const closed = (this.meeting?.votes ?? [this.election]).filter(
      (vote) => vote.scheme === "mixnet" && ["closed", "published"].includes(vote.status) && !annulment(vote),
    );
    const counts = new Map();
    for (const { id } of closed) {
      const progress = this.meeting ? await readProgress(id) : this.progress;
      const count = this.counts.get(id) ?? new Counting(this, id, progress);
      count.take(progress);
      // A trustee who lost their key during a meeting cannot count the earlier votes with the new one.
      if (count.progress.trustees.some(({ own, enrolment }) => own && enrolment === this.own?.enrolment))
        counts.set(id, count);
    }
    this.counts = counts;
  }

  /** Forgets a key that is no longer needed. A fingerprint is shown only for a list that has this trustee's real key. */
  async #checkKey() {
    const { keyFile, own, progress } = this;
    const isStale = keyFile.kept && !hasEnrolled(own, keyFile.kept.publicKeys) && this.election.status === "draft";
    if (keyFile.kept && (this.need?.needed_for === null || (isStale && !keyFile.busy))) await keyFile.forget();
    const publicKeys = keyFile.kept?.publicKeys;
    const sent = progress.trustees.map(({ enrolment, deal }) => [enrolment, deal]);
    const shown = JSON.stringify([publicKeys, progress.k, sent]);
    if (shown !== this.#fingerprinted) this.fingerprint = publicKeys && (await ownFingerprint(progress, publicKeys));
    this.#fingerprinted = shown;
    if (this.fingerprint && this.isComparing && !keyFile.compared.length) await keyFile.noteCompared(this.fingerprint);
  }

  async #act() {
    const { key } = this.keyFile;
    if (!key || this.isOver) return;
    const log = (this.#log ??= await openAuditedLog(this.id, this.store));
    if (!this.needsConsent && (await advanceKey(api, this.id, this.progress, key))) await this.#refresh();
    // Long work is not awaited, so that the page keeps learning what the others do.
    for (const count of this.counts.values()) {
      this.#attempt(async () => {
        await count.advance({ account: api, log, store: this.store, key });
        this.trouble = "";
      });
    }
    const isVoting = (this.meeting?.votes ?? [this.election]).some(({ status }) => status === "open");
    if (isVoting && Date.now() > this.#readAt + READ_AHEAD_MS) {
      this.#readAt = Infinity;
      this.#attempt(() => log.catchUp()).then(() => (this.#readAt = Date.now()));
    }
  }

  /** @param {() => Promise<unknown>} work */
  async #attempt(work) {
    try {
      await work();
    } catch (/** @type {any} */ error) {
      if (error.fault === "SecondInput") this.refusal = t("mix.refused.second");
      else if (error.fault === "CountedTooEarly") this.trouble = t("mix.clock");
      else if (error instanceof UpdateNeeded) this.trouble = t("mix.newer");
      else if (isFault(error)) {
        this.refusal = t("mix.refused", { detail: error.message });
      } else if (error instanceof NoAnswer) this.trouble = t("mix.offline");
      else if (!OVERTAKEN.includes(error.refusal ?? "")) this.trouble = explain(error).text;
    }
    this.page.update();
  }
}
