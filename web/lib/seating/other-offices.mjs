// @ts-check
// One office each: who has an earlier office, or may yet get one, as the contests are filled in ballot order.

import { personOf } from "../definitions/one-office.mjs";
import { except, remembered, setKey, within } from "./ties.mjs";

/**
 * @import { OneOffice } from "../definitions/one-office.mjs"
 * @typedef {{holders: string[], runoff: string[], seats: number}} Prospect One way in which a contest can end: with
 *   these holders, and up to this many more seats for its runoff.
 * @typedef {Map<string, Prospect[]>} Prospects By the `setKey` of the candidates who have an earlier office.
 *
 * @typedef {object} OtherOffices As one contest sees them, by its own candidates' names.
 * @property {string[][]} scenarios Each is a set of candidates with an earlier office.
 * @property {string[]} earlier Those who are in all of them.
 * @property {Map<string, string>} held Earlier or later offices that are certain.
 * @property {Map<string, string>} pending
 * @property {string[]} untried The scenarios say nothing about them, because there were too many.
 */

const MOST_SCENARIOS = 256;
/** @type {OtherOffices} */
export const NO_OTHER_OFFICES = { scenarios: [[]], earlier: [], held: new Map(), pending: new Map(), untried: [] };

/** @param {string[][]} sets */
const distinctSets = (sets) => [...new Map(sets.map((set) => [setKey(set), set])).values()];

/** @param {string[]} items @param {number} size @returns {Generator<string[]>} */
function* combinations(items, size) {
  if (!size) yield [];
  else
    for (const [at, item] of items.entries())
      for (const rest of combinations(items.slice(at + 1), size - 1)) yield [item, ...rest];
}

export class Scenarios {
  #oneOffice;
  /** @type {string[][]} */
  #scenarios = [[]];
  /** @type {Map<string, string>} */
  #held = new Map();
  /** @type {Map<string, string>} */
  #pending = new Map();
  /** @type {string[]} */
  #untried = [];

  /** @param {OneOffice} oneOffice */
  constructor(oneOffice) {
    this.#oneOffice = oneOffice;
  }

  /** @param {string[]} names */
  people(names) {
    return names.flatMap((name) => personOf(this.#oneOffice, name) ?? []);
  }

  /** @param {string[]} names @param {Map<string, string>} later The later offices, by person. @returns {OtherOffices} */
  seenBy(names, later) {
    /** @param {Map<string, string>} offices */
    const byName = (offices) =>
      new Map(this.#named(names, [...offices.keys()]).map((name) => [name, offices.get(this.people([name])[0]) ?? ""]));
    const scenarios = distinctSets(this.#scenarios.map((scenario) => this.#named(names, scenario)));
    return {
      scenarios,
      earlier: scenarios.reduce(within),
      held: byName(new Map([...later, ...this.#held])),
      pending: byName(this.#pending),
      untried: this.#named(names, this.#untried),
    };
  }

  /**
   * Takes in a contest that was filled. All who are eligible stand in for its prospects, if it has none or too many.
   * @param {{title: string, names: string[], holders: string[], eligible: string[], prospects: Prospects}} contest
   * @param {string[]} standing The people who stand later. No others matter.
   */
  add({ title, names, holders, eligible, prospects }, standing) {
    const seated = this.people(holders);
    for (const person of seated) this.#held.set(person, title);
    /** @type {Map<string, string[]>} */
    const scenarios = new Map();
    let hopeful = [];
    for (const [before, winners] of this.#endings(names, prospects, standing)) {
      const scenario = [...within(before, standing), ...winners];
      scenarios.set(setKey(scenario), scenario);
      hopeful.push(...winners);
      if (scenarios.size > MOST_SCENARIOS) break;
    }
    if (scenarios.size && scenarios.size <= MOST_SCENARIOS) this.#scenarios = [...scenarios.values()];
    else {
      this.#scenarios = this.#scenarios.map((before) => [...before, ...seated]);
      hopeful = this.people(eligible);
      this.#untried.push(...hopeful);
    }
    for (const person of except(hopeful, seated)) remembered(this.#pending, person, () => title);
  }

  /** @param {string[]} names @param {string[]} people */
  #named(names, people) {
    return names.filter((name) => people.includes(this.people([name])[0]));
  }

  /** @param {string[]} names @param {Prospects} prospects @param {string[]} standing */
  *#endings(names, prospects, standing) {
    for (const scenario of this.#scenarios) {
      for (const { holders, runoff, seats } of prospects.get(setKey(this.#named(names, scenario))) ?? []) {
        const [seated, field] = [holders, runoff].map((own) => within(this.people(own), standing));
        for (let size = 0; size <= Math.min(seats, field.length); size++)
          for (const winners of combinations(field, size)) yield [scenario, [...seated, ...winners]];
      }
    }
  }
}
