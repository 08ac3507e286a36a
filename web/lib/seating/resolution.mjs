// @ts-check
// A motion through all its rounds and rulings. One that is a Yes/No vote on a nominee also gives her a seat.

import { decides, decisionWith } from "./decision-types.mjs";
import { except, setKey } from "./ties.mjs";

/**
 * @import { Contest } from "./contest.mjs"
 * @import { Decision, PassedOver, Ruling } from "./decision-types.mjs"
 * @import { OtherOffices, Prospects } from "./other-offices.mjs"
 */

/** It has the methods of an `ElectedOffice`. */
export class Resolution {
  isAboutThings = false;
  /** @type {string[]} */
  holders = [];
  /** @type {string[]} */
  accepted = [];
  #first;
  #latest;
  #verdict;
  #rounds = 1;
  /** @type {PassedOver | null} */
  #departure = null;
  #others = /** @type {OtherOffices} */ ({});

  /** @param {Contest} contest */
  constructor(contest) {
    this.title = contest.question.text;
    this.names = contest.nominee ? [contest.nominee] : [];
    this.#first = contest;
    this.#latest = contest;
    this.#verdict = contest.bindingResult.verdict;
  }

  get standing() {
    return JSON.stringify([this.#verdict, this.holders]);
  }

  get eligible() {
    return this.#departure || this.#verdict === "not_carried" ? [] : except(this.names, [...this.#others.held.keys()]);
  }

  /** @returns {Prospects} */
  get prospects() {
    /** @param {string[]} names */
    const prospect = (names) =>
      this.#verdict === "carried" ? { holders: names, runoff: [], seats: 0 } : { holders: [], runoff: names, seats: 1 };
    return new Map(this.#others.scenarios.map((own) => [setKey(own), [prospect(except(this.eligible, own))]]));
  }

  /** @param {OtherOffices} others */
  fill(others) {
    this.#others = others;
    if (this.#verdict === "carried" && !others.pending.size) this.holders = this.eligible;
  }

  /** @param {PassedOver} leaver */
  depart(leaver) {
    if (!this.names.includes(leaver.name)) return;
    this.#departure = leaver;
    this.holders = [];
  }

  /** A motion has no tie about terms. */
  concede() {}

  /** @param {Contest} contest */
  addRound(contest) {
    this.#rounds += 1;
    if (this.#verdict === "carried") return;
    this.#latest = contest;
    this.#verdict = contest.bindingResult.verdict;
  }

  get #tie() {
    const candidates = this.#latest.question.options.slice(0, 2);
    return this.#verdict === "tied"
      ? { candidates, seats: 1, decidable: true, round: this.#rounds, about: "seats" }
      : null;
  }

  /** @param {Ruling} ruling */
  decideTie(ruling) {
    const tie = this.#tie;
    if (tie && decides(ruling, tie))
      this.#verdict = ruling.chosen.includes(tie.candidates[0]) ? "carried" : "not_carried";
  }

  /** @returns {Decision} */
  decision() {
    const [name] = this.names;
    const seat = { name, term: null, round: this.#rounds, accepted: this.accepted.includes(name), replaces: null };
    const decision = decisionWith({
      verdict: this.#verdict,
      seats: this.holders.length ? [seat] : [],
      passed_over: this.#departure ? [this.#departure] : [],
      order: name ? [this.names] : [],
      tie: this.#tie,
      differs: this.#verdict !== this.#first.result.verdict,
    });
    if (this.#verdict !== "carried" || this.holders.length === this.names.length) return decision;
    /** @param {string} reason @param {string} step */
    const vacant = (reason, step, detail = "") => {
      const unfilled = [{ seats: 1, reason, next_step: step, detail }];
      return { ...decision, verdict: "nobody", open_seats: 1, differs: true, unfilled };
    };
    if (this.#departure) return vacant("no_candidate", "new_election");
    const detail = this.#others.held.get(name);
    if (!detail) return { ...vacant("waiting", "earlier_office", this.#others.pending.get(name)), verdict: "waiting" };
    return {
      ...vacant("other_office", "new_election", detail),
      passed_over: [{ name, reason: "other_office", detail }],
    };
  }
}
