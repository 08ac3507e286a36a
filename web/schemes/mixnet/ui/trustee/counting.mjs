// @ts-check
// One count on a trustee's page: it is checked unasked, waits for the trustee's approval, and then goes on by itself.

import { Counter } from "../../trustee/counter.mjs";

/**
 * @import { OnProgress, Review } from "../../trustee/counter.mjs"
 * @import { Progress } from "../../trustee/key-making.mjs"
 */

export class Counting {
  /** @type {Review | null} */
  review = null;
  /** @type {{name: string, fraction: number} | null} The work that is being done. */
  task = null;
  /** Whether the trustee said that they have counted this election on another device. */
  wasCountedBefore = false;
  /** Whether the trustee said that nobody counted this election before the restore. */
  wasNeverCounted = false;
  /** When the page last saw the count move on. */
  changedAt = Date.now();
  /** @type {Counter | null} */
  #counter = null;
  /** @type {AbortController | null} While work is being done. */
  #working = null;
  /** @type {string | null} The latest shuffle that was checked. */
  #checked = null;
  #session;

  /** @param {import("./session.mjs").Session} session @param {string} id @param {Progress} progress */
  constructor(session, id, progress) {
    this.#session = session;
    this.id = id;
    this.progress = progress;
  }

  get turn() {
    return this.progress.trustees.find(({ own }) => own)?.turn ?? null;
  }

  get warnings() {
    return this.#counter?.warnings ?? [];
  }

  /** Whether the trustees are at work. */
  get isRunning() {
    return ["shuffle", "shares"].includes(this.progress.stage);
  }

  /** A shuffle that the nodes are checking will probably be accepted, and one made beside it would be refused. */
  get #isOvertaken() {
    return this.progress.steps.some(({ kind, state }) => kind === "shuffle" && state === "pending");
  }

  /** @param {Progress} progress */
  take(progress) {
    const before = this.progress;
    this.progress = progress;
    if (JSON.stringify(progress) !== JSON.stringify(before)) this.changedAt = Date.now();
    if (progress.previous !== before.previous || this.#isOvertaken) this.#working?.abort();
  }

  async approve() {
    if (!this.review) return;
    await this.#counter?.approve(this.review);
    this.review.isApproved = true;
  }

  /** Does what can be done now, unless it is being done. @param {ConstructorParameters<typeof Counter>[1]} parties */
  async advance(parties) {
    const { previous } = this.progress;
    const isDue =
      this.review?.isApproved && this.turn && !this.#isOvertaken && !this.#counter?.isWaitingAfter(previous);
    const hasWork = !this.review || previous !== this.#checked || isDue;
    if (this.#working || !this.isRunning || !hasWork) return;
    this.#counter ??= new Counter(this.id, parties);
    const { signal } = (this.#working = new AbortController());
    /** @type {OnProgress} */
    const onProgress = (name, fraction) => {
      this.task = { name, fraction };
      this.#session.page.update();
    };
    try {
      this.review ??= await this.#counter.review(onProgress);
      if (!this.review) return;
      this.#session.page.update();
      if (await this.#counter.contribute(onProgress, signal)) await this.#session.refresh();
      this.#checked = previous;
    } catch (error) {
      if (!signal.aborted || error !== signal.reason) throw error;
    } finally {
      [this.#working, this.task] = [null, null];
      this.#session.page.update();
    }
  }
}
