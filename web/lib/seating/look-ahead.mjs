// @ts-check
// Whether a candidate fits the limits, given who else could still be seated. The search takes the members of reserved
// lists one by one, and remembers only the limits that have members both behind and ahead of it.

import { sum } from "../counting/method.mjs";
import { except, remembered, setKey, within } from "./ties.mjs";

/**
 * @import { PassedOver } from "./decision-types.mjs"
 * @import { SeatLimit } from "../counting/seat-rules.mjs"
 */

/** @param {number[]} a @param {number[]} b */
const lexically = (a, b) => a.map((item, at) => item - (b[at] ?? item)).find(Boolean) ?? a.length - b.length;

export class SeatLimits {
  /** @type {Map<string, number[]>} */
  #listing = new Map();

  /** @param {SeatLimit[]} all @param {number} seats */
  constructor(all, seats) {
    this.all = all;
    this.seats = seats;
    this.least = all.map((limit) => limit.at_least ?? 0);
    this.most = all.map((limit) => limit.at_most ?? seats);
    for (const [at, { candidates }] of all.entries()) for (const name of candidates) this.listing(name).push(at);
    this.searchOrder = this.#searchOrder();
  }

  /** The numbers of a candidate's limits. @param {string} name */
  listing(name) {
    return remembered(this.#listing, name, () => []);
  }

  /** @param {string[]} seated */
  held(seated) {
    const counts = this.all.map(() => 0);
    for (const name of seated) for (const at of this.listing(name)) counts[at] += 1;
    return counts;
  }

  /** The reserved lists that miss seats, and how many. @param {string[]} seated */
  unmet(seated) {
    const rows = this.held(seated).map((held, at) => ({ ...this.all[at], missing: this.least[at] - held }));
    return rows.filter(({ missing }) => missing > 0);
  }

  /** The seats that are taken, or kept for a reserved list. @param {string[]} seated @returns {number} */
  load(seated) {
    return seated.length + sum(this.unmet(seated).map(({ unfilled, missing }) => (unfilled ? 0 : missing)));
  }

  /** @param {string} name @param {string[]} seated @returns {SeatLimit | undefined} */
  fullLimit(name, seated) {
    const held = this.held(seated);
    return this.all[this.listing(name).find((at) => held[at] >= this.most[at]) ?? -1];
  }

  /** How many combinations of the limits' counts one search can meet, summed over its steps. */
  searchSize() {
    const total = this.held(this.searchOrder);
    /** @type {Map<string, number>} */
    const kinds = new Map();
    const combinations = (/** @type {number[]} */ counts) =>
      counts.reduce((product, count) => product * (count + 1), 1);
    const sizes = this.searchOrder.map((name, step) => {
      const [kind, seen] = [this.listing(name).join(), this.held(this.searchOrder.slice(0, step + 1))];
      kinds.set(kind, (kinds.get(kind) ?? 0) + 1);
      const begun = seen.map((count, at) => (count < total[at] ? Math.min(count, this.ceiling(at)) : 0));
      return Math.min(combinations(begun), combinations([...kinds.values()]));
    });
    return sum(sizes);
  }

  /** Beyond this, it makes no difference how many of a limit's members are seated. @param {number} at */
  ceiling(at) {
    return this.most[at] < Math.min(this.seats, this.all[at].candidates.length) ? this.most[at] : this.least[at];
  }

  /** It always finishes the limit with the fewest members left, and prefers one that it has begun. */
  #searchOrder() {
    let left = [...this.#listing.keys()].filter((name) => this.listing(name).some((at) => this.least[at]));
    /** @type {string[]} */
    const order = [];
    while (left.length) {
      const begun = this.held(order);
      const ranks = this.held(left).flatMap((number, at) => (number ? [[Number(!begun[at]), number, at]] : []));
      const { candidates } = this.all[ranks.sort(lexically)[0][2]];
      const [following] = within(candidates, left).sort((a, b) => lexically(this.listing(a), this.listing(b)));
      order.push(following);
      left = except(left, [following]);
    }
    return order;
  }
}

export class LookAhead {
  #limits;
  #pool;
  /** @type {Map<string, boolean>} */
  #known = new Map();
  /** @type {Map<string, number>} */
  #best = new Map();

  /** @param {SeatLimits} limits @param {string[]} pool Those whom the walk may yet seat. */
  constructor(limits, pool) {
    this.#limits = limits;
    this.#pool = within(limits.searchOrder, pool);
  }

  /** What keeps a candidate from joining those seated. @param {string} name @param {string[]} seated @returns {PassedOver | null} */
  obstacle(name, seated) {
    const limits = this.#limits;
    const full = limits.fullLimit(name, seated);
    if (full) return { name, reason: "limit", detail: full.name };
    const best = remembered(this.#best, setKey(seated), () => this.#fewestMissing(seated));
    if (this.#canReach([...seated, name], best)) {
      const cannotImprove = this.#pool.includes(name) || !limits.searchOrder.includes(name);
      if (cannotImprove) this.#best.set(setKey([...seated, name]), best);
      return null;
    }
    const lists = limits.unmet([...seated, name]).map((limit) => limit.name);
    return { name, reason: "reserved", detail: lists.join(", ") };
  }

  /** The fewest reserved seats that a board must leave missing. @param {string[]} seated */
  #fewestMissing(seated) {
    let [low, high] = [0, sum(this.#limits.least)];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#canReach(seated, middle)) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /** Whether some vote could seat her. @param {string} name @param {string[]} seated */
  isEligible(name, seated) {
    return !this.#limits.fullLimit(name, seated) && this.#canReach([...seated, name], sum(this.#limits.least));
  }

  /**
   * Whether the pool can complete an allowed board that misses at most this many reserved seats.
   * @param {string[]} seated @param {number} missing
   */
  #canReach(seated, missing) {
    const limits = this.#limits;
    const held = limits.held(seated);
    const useful = except(this.#pool, seated)
      .map((name) => limits.listing(name))
      .filter((own) => own.some((at) => held[at] < limits.least[at]) && own.every((at) => held[at] < limits.most[at]));
    const key = JSON.stringify([held, seated.length, useful, missing]);
    return remembered(this.#known, key, () => this.#search(seated, useful, missing));
  }

  /** @param {string[]} seated @param {number[][]} useful The limits of each who can fill a reserved seat. @param {number} missing */
  #search(seated, useful, missing) {
    const limits = this.#limits;
    const { least, most, seats } = limits;
    const start = limits.held(seated);
    const unmet = start.map((held, at) => Math.max(0, least[at] - held));
    const supply = least.map(() => 0);
    const later = [...useful]
      .reverse()
      .map((own) => own.map((at) => ({ at, remaining: supply[at]++ })))
      .reverse();
    const mostGain = Math.max(0, ...useful.map((own) => own.filter((at) => unmet[at]).length));
    const seen = new Set();
    /**
     * @param {number} step @param {number[]} held @param {number} room @param {number} excess Over the allowed load.
     * @param {number} short The reserved seats that are missing. @param {number} lost Those that are so for good.
     * @returns {boolean}
     */
    const succeeds = (step, held, room, excess, short, lost) => {
      if (Math.max(lost, short - room * mostGain) > missing || excess > room * Math.max(0, mostGain - 1)) return false;
      if (short <= missing && excess <= 0) return true;
      const state = String([step, held, room, excess, short, lost]);
      if (!room || step === useful.length || seen.has(state)) return false;
      seen.add(state);
      const ahead = later[step];
      const wanted = ahead.filter(({ at }) => held[at] < least[at]);
      const kept = wanted.filter(({ at }) => !limits.all[at].unfilled).length;
      const forgone = wanted.filter(({ at, remaining }) => held[at] + remaining < least[at]).length;
      const helps = wanted.length > 0 && ahead.every(({ at }) => held[at] < most[at]);
      return (
        (helps &&
          succeeds(
            step + 1,
            this.#counted(held, ahead, 1),
            room - 1,
            excess + 1 - kept,
            short - wanted.length,
            lost,
          )) ||
        succeeds(step + 1, this.#counted(held, ahead, 0), room, excess, short, lost + forgone)
      );
    };
    const lost = sum(unmet.map((number, at) => Math.max(0, number - supply[at])));
    return succeeds(0, start, seats - seated.length, limits.load(seated) - seats, sum(unmet), lost);
  }

  /**
   * The counts after one candidate. A limit with no member ahead is forgotten, so that states coincide.
   * @param {number[]} held @param {{at: number, remaining: number}[]} ahead @param {number} added
   */
  #counted(held, ahead, added) {
    const counts = [...held];
    for (const { at, remaining } of ahead)
      counts[at] = remaining && Math.min(held[at] + added, this.#limits.ceiling(at));
    return counts;
  }
}
