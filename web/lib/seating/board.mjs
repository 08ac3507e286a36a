// @ts-check
// The seats of one contest as a row of slots, each with its term.

import { among, commonTiers, distinct, except, within } from "./ties.mjs";

/**
 * @import { FurtherCount, PassedOver, Seat } from "./decision-types.mjs"
 * @import { Tier } from "./ties.mjs"
 * @import { WalkOutcome } from "./walk.mjs"
 */

export const [VACANT, AWAITING] = /** @type {const} */ (["vacant", "awaits a new vote"]);

/** @param {FurtherCount} recount */
const keyOf = ({ round, without }) => JSON.stringify([round, without]);

export class Board {
  /** The holders in one level are tied for their slots. @type {Tier[]} */
  levels = [];
  /** Tiers whose members got their slots by lot. @type {Tier[]} */
  drawn = [];
  /** Those who have left, and have no successor yet. @type {string[]} */
  predecessors = [];
  /** @type {Map<string, PassedOver>} */
  passedOver = new Map();
  /** @type {FurtherCount[]} */
  recounts = [];
  byLot = false;
  untriedTies = false;

  /** @param {(string | null)[]} terms */
  constructor(terms) {
    this.terms = terms;
    /** @type {(Seat | typeof VACANT | typeof AWAITING)[]} */
    this.slots = terms.map(() => VACANT);
  }

  get seats() {
    return this.slots.flatMap((slot) => (typeof slot === "string" ? [] : [slot]));
  }

  get holders() {
    return this.seats.map(({ name }) => name);
  }

  get vacant() {
    return within(this.slots, [VACANT]).length;
  }

  get awaiting() {
    return within(this.slots, [AWAITING]).length;
  }

  /** The slots of these holders, in order. @param {string[]} names */
  places(names) {
    return this.slots.flatMap((slot, at) => (typeof slot !== "string" && names.includes(slot.name) ? [at] : []));
  }

  /** @param {string} name */
  levelOf(name) {
    return this.levels.find((level) => level.includes(name)) ?? [];
  }

  /** @param {Tier} names */
  differInTerms(names) {
    return new Set(this.places(names).map((at) => this.terms[at])).size > 1;
  }

  /** For each candidate whom some outcome seats. @param {WalkOutcome[]} outcomes */
  possibleSlots(outcomes) {
    /** @type {Map<string, number[]>} */
    const possible = new Map();
    for (const { groups } of outcomes) {
      const vacant = [...this.slots.keys()].filter((at) => this.slots[at] === VACANT);
      for (const group of groups) {
        const slots = vacant.splice(0, group.length);
        for (const name of group) possible.set(name, distinct([...(possible.get(name) ?? []), ...slots]));
      }
    }
    return possible;
  }

  /** A new board, with all that these outcomes agree on. @param {WalkOutcome[]} outcomes */
  filled(outcomes) {
    const [board, first] = [new Board(this.terms), outcomes[0]];
    const levels = commonTiers(outcomes.map(({ groups }) => groups));
    const possible = this.possibleSlots(outcomes);
    /** @param {string} name */
    const lowest = (name) => Math.min(...(possible.get(name) ?? []));
    board.slots = [...this.slots];
    board.predecessors = [...this.predecessors];
    for (const name of levels.flat().sort((a, b) => lowest(a) - lowest(b))) {
      const [round, replaces] = [first.rounds[first.seated.indexOf(name)], board.predecessors.shift() ?? null];
      board.slots[board.slots.indexOf(VACANT, lowest(name))] = { name, term: null, round, accepted: false, replaces };
    }
    board.levels = [...this.levels, ...levels];
    board.drawn = [...this.drawn, ...first.drawn];
    board.byLot = this.byLot || (levels.length > 0 && outcomes.some(({ byLot }) => byLot));
    board.untriedTies = this.untriedTies || outcomes.some(({ untriedTies }) => untriedTies);
    const passed = [...first.passedOver].filter(([name]) => outcomes.every(({ passedOver }) => passedOver.has(name)));
    board.passedOver = new Map([...this.passedOver, ...passed]);
    for (const name of [...possible.keys(), ...board.holders]) board.passedOver.delete(name);
    const shared = first.undrawn.filter((own) =>
      outcomes.every(({ undrawn }) => undrawn.map(keyOf).includes(keyOf(own))),
    );
    const recounts = [...this.recounts, ...(possible.size === levels.flat().length ? first.recounts : shared)];
    board.recounts = [...new Map(recounts.map((own) => [keyOf(own), own])).values()];
    return board;
  }

  /** The holders in a level take its slots in this order. @param {Tier} level @param {Tier[]} tiers */
  reorder(level, tiers) {
    const seats = tiers.flat().flatMap((name) => this.seats.filter((seat) => seat.name === name));
    for (const [rank, at] of this.places(level).entries()) this.slots[at] = seats[rank];
    this.levels = this.levels.flatMap((other) => (other.includes(level[0]) ? tiers : [other]));
  }

  /**
   * Unless the others move up, the successor gets this very slot.
   * @param {PassedOver} leaver @param {boolean} newVote @param {boolean} othersMoveUp
   */
  vacate({ name }, newVote, othersMoveUp) {
    const [staying, level] = [except(this.holders, [name]), this.levelOf(name)];
    if (new Set(this.terms).size > 1) this.reorder(level, [...among([level], staying), [name]]);
    this.levels = among(this.levels, staying);
    if (!newVote) this.predecessors.push(name);
    const [place] = this.places([name]);
    this.slots.splice(place, 1);
    this.slots.splice(othersMoveUp ? this.slots.length : place, 0, newVote ? AWAITING : VACANT);
  }
}
