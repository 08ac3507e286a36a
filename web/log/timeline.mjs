// @ts-check
// The events that match one filter, newest first: the earlier ones on request, and new ones as they arrive.

import { eventsPath, followEvents } from "../lib/client/events.mjs";
import { PERSONAL_KINDS } from "./fields.mjs";

/** @import { EventFilter, LedgerEvent } from "../lib/client/events.mjs" */

const PAGE_EVENTS = 500;
const PAGE_ROWS = 20;
/** In a long run of ballots, one request of the reader loads no more pages than this. */
const MOST_PAGES = 6;
const MOST_EVENTS = 20_000;

/** Groups events into rows. A run of voters' events shares one. @param {LedgerEvent[]} events */
export function fold(events) {
  /** @type {LedgerEvent[][]} */
  const rows = [];
  const isFolded = (/** @type {LedgerEvent} */ event) => PERSONAL_KINDS.has(event.kind) && !event.void;
  for (const event of events) {
    const row = rows.at(-1);
    if (row && isFolded(row[0]) && isFolded(event)) row.push(event);
    else rows.push([event]);
  }
  return rows;
}

export class Timeline {
  /** @type {LedgerEvent[]} */
  events = [];
  isLoading = true;
  /** @type {unknown} */
  error = null;
  #account;
  #isShown;
  #onChange;
  #rowCount = 0;
  /** @type {number | null} Where the earlier events continue. */
  #before = Number.MAX_SAFE_INTEGER;
  #shownUpTo = Infinity;
  #isFollowing = false;
  #stopping = new AbortController();

  /**
   * @param {import("../lib/client/account.mjs").Account} account
   * @param {EventFilter} filter What the nodes are asked for.
   * @param {(event: LedgerEvent) => boolean} isShown Chooses among their events.
   * @param {() => void} onChange
   */
  constructor(account, filter, isShown, onChange) {
    this.filter = filter;
    this.#account = account;
    this.#isShown = isShown;
    this.#onChange = onChange;
  }

  get chosenEvents() {
    return this.events.filter(this.#isShown);
  }

  get isPaused() {
    return this.#shownUpTo !== Infinity;
  }

  /** While it is paused, new events are only counted, so that nothing moves under the reader's eyes. */
  set isPaused(isPaused) {
    this.#shownUpTo = isPaused ? Math.min(this.#shownUpTo, this.events[0]?.index ?? 0) : Infinity;
  }

  /** The rows to show, how many newer events are `waiting`, and whether there are earlier ones. */
  get shown() {
    const { chosenEvents } = this;
    const events = chosenEvents.filter(({ index }) => index <= this.#shownUpTo);
    const rows = fold(events);
    return {
      rows: rows.slice(0, this.#rowCount),
      waiting: chosenEvents.length - events.length,
      hasEarlier: this.#before !== null || rows.length > this.#rowCount,
    };
  }

  /** Shows further rows. The first call also begins to follow the log. */
  async loadEarlier() {
    this.isLoading = true;
    this.#rowCount += PAGE_ROWS;
    this.#onChange();
    try {
      for (let pages = 0; this.#before && pages < MOST_PAGES; pages++) {
        if (fold(this.chosenEvents).length > this.#rowCount) break;
        const page = await this.#account.get(eventsPath(this.filter, { before: this.#before, limit: PAGE_EVENTS }));
        this.events.push(...page.events);
        this.#before = page.next;
        if (!this.#isFollowing) this.#follow(page.last + 1);
      }
    } catch (error) {
      this.error = error;
    }
    this.isLoading = false;
    this.#onChange();
  }

  stop() {
    this.#stopping.abort();
  }

  /** @param {number} from */
  async #follow(from) {
    this.#isFollowing = true;
    try {
      for await (const event of followEvents(this.#account, { ...this.filter, from, signal: this.#stopping.signal })) {
        this.events.unshift(event);
        if (this.events.length > MOST_EVENTS && !this.isPaused && !this.isLoading) {
          this.events.length = MOST_EVENTS;
          this.#before = this.events[MOST_EVENTS - 1].index;
        }
        this.#onChange();
      }
    } catch (error) {
      this.error = error;
      this.#onChange();
    }
  }
}
