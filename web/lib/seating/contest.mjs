// @ts-check
// One counted question, which can be counted again without some candidates, or with ties that were decided.

import { countBallots } from "../counting/index.mjs";
import { rising } from "../counting/method.mjs";
import { traitsOf } from "../counting/traits.mjs";
import { judgeElection } from "../counting/verdict.mjs";
import { canWithdraw } from "../counting/withdrawal.mjs";
import { finishingOrder } from "./finishing-order.mjs";

/**
 * @import { FinishingOrder, Result, Round } from "./finishing-order.mjs"
 * @import { Ruled } from "../counting/seat-rules.mjs"
 * @typedef {Ruled & {text: string, fullText: string, candidates: string[], maxChoices: number, grades: string[],
 *   writeIns: number, groups: string[]}} Question As `readQuestion` returns it.
 * @typedef {[(number | string)[], number][]} Ballots The answers to one question, each with its votes.
 * @typedef {{ahead: number[], behind: number[]}} Preference A tie that was decided.
 */

/** The decision takes a recount, and the ballots were not given. */
export class BallotsNeeded extends Error {}

export class Contest {
  /** @type {Map<string, FinishingOrder>} */
  #orders = new Map();

  /**
   * @param {Question} question @param {Result} result The signed count.
   * @param {number[]} lot The one that it was made with. @param {Ballots | null} [ballots] For recounts.
   * @param {boolean} [lacksQuorum] Its meeting had no quorum, and needs one to decide.
   * @param {string} [nominee] The person whom a motion elects.
   */
  constructor(question, result, lot, ballots = null, lacksQuorum = false, nominee = "") {
    this.question = question;
    this.result = result;
    /** @type {Result} */
    this.bindingResult = lacksQuorum ? { ...result, verdict: "no_quorum" } : result;
    this.lot = lot;
    this.ballots = ballots;
    this.nominee = nominee;
  }

  /**
   * The finishing order as if these options had withdrawn. Each is counted once. Throws BallotsNeeded.
   * @param {number[]} without @param {Preference[]} decided
   */
  order(without = [], decided = []) {
    const key = JSON.stringify([rising(without), decided]);
    const known = this.#orders.get(key);
    if (known) return known;
    const { question } = this;
    const lot = decided.reduce(rearranged, this.lot);
    const result = without.length || decided.length ? this.#recount(without, lot, decided) : this.bindingResult;
    const order = finishingOrder(question, result, lot, this.#continued(without, lot));
    if (without.length && traitsOf(question.method).transfers)
      Object.assign(order, { recounted: result.rounds.at(-1)?.votes, recount: result });
    this.#orders.set(key, order);
    return order;
  }

  /**
   * The count in which this lot breaks every tie, and its continuation for STAR. Throws BallotsNeeded.
   * @param {number[]} without @param {number[]} lot
   */
  countByLot(without, lot) {
    const { question } = this;
    const isSigned = !without.length && String(lot) === String(this.lot) && this.result.verdict !== "tied";
    const drawn = { ...question, rules: { ...question.rules, ties: "lot" } };
    const result = isSigned ? this.result : this.#judged(drawn, this.#count(question, without, lot));
    return { result, continued: this.#continued(without, lot) };
  }

  /** @param {number[]} without @param {number[]} lot */
  #continued(without, lot) {
    const { question } = this;
    const everybody = { ...question, rules: { ...question.rules, seats: question.options.length } };
    return traitsOf(question.method).hasFinalists && this.ballots ? this.#count(everybody, without, lot) : undefined;
  }

  /** @param {number[]} without @param {number[]} lot @param {Preference[]} decided @returns {Result} */
  #recount(without, lot, decided) {
    const counted = this.#count(this.question, without, lot);
    const rounds = counted.rounds.map((round) => settled(round, decided));
    return this.#judged(this.question, { ...counted, rounds });
  }

  /** @param {Question} question @param {Result} counted @returns {Result} */
  #judged(question, counted) {
    const { decimals } = this.result;
    const { of = "counted" } = this.question.rules;
    const whole = of === "counted" ? counted.ballots - counted.blank : this.result.whole;
    return judgeElection(question, decimals ? { ...counted, decimals } : counted, whole);
  }

  /** @param {Question} question @param {number[]} without @param {number[]} lot @returns {Result} */
  #count(question, without, lot) {
    if (!this.ballots) throw new BallotsNeeded();
    const leaving = without.filter((option) => canWithdraw(question, option));
    const withdrawn = [...new Set([...leaving, ...(this.result.withdrawn?.options ?? [])])];
    return countBallots(question, this.ballots, lot, withdrawn, this.result.decimals, this.result.conditions);
  }
}

/** The lot in which the tied options have changed places as it was decided. @param {number[]} lot @param {Preference} preference */
function rearranged(lot, { ahead, behind }) {
  const tied = [ahead, behind].flatMap((side) => lot.filter((option) => side.includes(option)));
  let next = 0;
  return lot.map((option) => (tied.includes(option) ? tied[next++] : option));
}

/**
 * The round whose tie by lot is only between those whom no decision has parted.
 * @param {Round} round @param {Preference[]} decided @returns {Round}
 */
function settled(round, decided) {
  const { tie } = round;
  if (tie?.broken_by !== "lot") return round;
  const others = tie.options.filter((option) => !tie.chosen.includes(option));
  const leaves = tie.chosen.every((option) => round.eliminated.includes(option));
  const [first, second] = leaves ? [others, tie.chosen] : [tie.chosen, others];
  /** @param {number} a @param {number} b */
  const isParted = (a, b) => decided.some(({ ahead, behind }) => ahead.includes(a) && behind.includes(b));
  const options = rising(new Set(first.flatMap((a) => second.flatMap((b) => (isParted(a, b) ? [] : [a, b])))));
  if (!options.length) return { ...round, tie: { ...tie, broken_by: "ruling" } };
  return { ...round, tie: { ...tie, options, chosen: tie.chosen.filter((option) => options.includes(option)) } };
}
