// @ts-check
// The seats of an election by lists, through all its rulings. Whoever leaves is followed from the same list.

import { listNumbers, listsOf } from "../counting/list-rules.mjs";
import { seatsOf, sum } from "../counting/method.mjs";
import { rankedMembers } from "../counting/party-lists.mjs";
import { decisionWith } from "./decision-types.mjs";
import { setKey } from "./ties.mjs";

/**
 * @import { Result } from "../counting/list-outcome.mjs"
 * @import { Contest } from "./contest.mjs"
 * @import { Decision, PassedOver, Ruling } from "./decision-types.mjs"
 * @import { Prospects } from "./other-offices.mjs"
 * @typedef {{name: string, members: string[], seats: number, people: string[], predecessors: Map<string, string>}} List
 *   Of its `members`, the `people` still stand, in the order in which they take its seats.
 */

/** @param {List} list */
const holdersOf = ({ people, seats }) => people.slice(0, seats);
/** @param {List} list */
const nextInLine = ({ people, seats }) => people.slice(seats);
/** @param {List} list @param {string[]} names */
const hasAnyOf = ({ members }, names) => names.some((name) => members.includes(name));

/** It has the methods of an `ElectedOffice`. Lists have no further round, and know nothing of other offices. */
export class ListOffice {
  isAboutThings = false;
  /** @type {string[]} */
  accepted = [];
  /** @type {string[]} */
  eligible = [];
  /** @type {Prospects} */
  prospects = new Map();
  /** @type {PassedOver[]} */
  #passedOver = [];
  /** @type {List[]} */
  #lists;
  /** @type {List[]} */
  #tied;
  #result;
  #seats;
  #hasQuorum;
  #order;
  #byLot;

  /** @param {Contest} contest */
  constructor({ question, result, bindingResult }) {
    this.title = question.text;
    this.names = question.options;
    this.#result = /** @type {Result} */ (/** @type {unknown} */ (result));
    this.#seats = seatsOf(question);
    this.#hasQuorum = bindingResult.verdict !== "no_quorum";
    const { lists, rounds, withdrawn } = this.#result;
    const ranking = rankedMembers(question, rounds[0].votes, withdrawn?.options);
    this.#lists = listsOf(question).map(({ name, candidates }, at) => ({
      name,
      members: candidates,
      seats: this.#hasQuorum ? lists[at].seats : 0,
      people: ranking[at].map((person) => question.options[person]),
      predecessors: new Map(),
    }));
    this.#order = this.#lists.flatMap(({ people }) => people.map((name) => [name]));
    const tie = this.#hasQuorum ? rounds[0].tie : undefined;
    this.#byLot = tie?.broken_by === "lot";
    const numbers = listNumbers(question);
    this.#tied = this.#lists.filter((_, at) => tie?.broken_by === "open" && tie.options.includes(numbers[at]));
  }

  get holders() {
    return this.#lists.flatMap(holdersOf);
  }

  get standing() {
    return JSON.stringify(this.holders);
  }

  /** The number of seats that belong to no list. */
  get #unassigned() {
    return this.#seats - sum(this.#lists.map(({ seats }) => seats));
  }

  get #tie() {
    const candidates = this.#tied.map((list) => nextInLine(list)[0]);
    return candidates.length
      ? { candidates, seats: this.#unassigned, decidable: true, round: 1, about: "seats" }
      : null;
  }

  /** Does nothing: the holders follow from each list's seats and people. */
  fill() {}

  /** Does nothing: no round continues an election by lists. */
  addRound() {}

  /** Does nothing: lists have no terms. */
  concede() {}

  /** @param {PassedOver} leaver */
  depart(leaver) {
    const list = this.#lists.find(({ people }) => people.includes(leaver.name));
    if (!list) return;
    const [successor] = nextInLine(list);
    if (successor && holdersOf(list).includes(leaver.name)) list.predecessors.set(successor, leaver.name);
    list.people = list.people.filter((name) => name !== leaver.name);
    this.#passedOver.push(leaver);
    this.#narrowTie(this.#tied.filter((tied) => nextInLine(tied).length));
  }

  /**
   * Puts the chosen people's lists ahead. It has no effect unless the ruling is between exactly the tied lists. Each
   * person stands for their list, so the ruling still holds if an earlier departure is taken back.
   * @param {Ruling} ruling
   */
  decideTie({ candidates, chosen }) {
    const ahead = this.#tied.filter((list) => hasAnyOf(list, chosen));
    const behind = this.#tied.filter((list) => !ahead.includes(list));
    const namesTheTied = this.#lists.every((list) => hasAnyOf(list, candidates) === this.#tied.includes(list));
    if (!namesTheTied || !ahead.length || !behind.length) return;
    this.#narrowTie(ahead);
    if (!this.#tied.length && this.#unassigned) this.#narrowTie(behind);
  }

  /** Leaves only these lists in the tie, or gives each a seat if there are enough. @param {List[]} lists */
  #narrowTie(lists) {
    this.#tied = lists.length > this.#unassigned ? lists : [];
    if (!this.#tied.length) for (const list of lists) list.seats += 1;
  }

  #unfilled() {
    const unfilled = this.#lists
      .filter((list) => list.seats > list.people.length)
      .map((list) => vacancy(list.seats - list.people.length, "list_exhausted", list.name));
    return this.#unassigned ? [this.#whyUnassigned(), ...unfilled] : unfilled;
  }

  #whyUnassigned() {
    const counts = this.#result.lists;
    if (!this.#hasQuorum) return vacancy(this.#unassigned, "no_quorum");
    if (this.#tied.length) return { ...vacancy(this.#unassigned, "tied"), next_step: "ruling" };
    const admitted = this.#lists.filter((_, at) => counts[at].admitted).map(({ name }) => name);
    if (admitted.length) return vacancy(this.#unassigned, "list_exhausted", admitted.join(", "));
    return vacancy(this.#unassigned, counts.some(({ votes }) => votes) ? "below_threshold" : "no_votes");
  }

  #verdict() {
    if (!this.#hasQuorum) return "no_quorum";
    if (this.#tied.length) return "tied";
    return this.holders.length ? "elected" : "nobody";
  }

  /** @returns {Decision} */
  decision() {
    /** @type {number[]} */
    const winners = this.#result.winners;
    return decisionWith({
      verdict: this.#verdict(),
      seats: this.#lists.flatMap((list) =>
        holdersOf(list).map((name) => ({
          name,
          term: null,
          round: 1,
          accepted: this.accepted.includes(name),
          replaces: list.predecessors.get(name) ?? null,
        })),
      ),
      open_seats: this.#seats - this.holders.length,
      passed_over: [...this.#passedOver],
      order: this.#order,
      tie: this.#tie,
      by_lot: this.#byLot,
      differs: setKey(this.holders) !== setKey(winners.map((winner) => this.names[winner])),
      unfilled: this.#unfilled(),
      lists: this.#lists.map((list) => ({
        name: list.name,
        seats: list.seats,
        holders: holdersOf(list),
        reserves: list.seats ? nextInLine(list) : [],
      })),
    });
  }
}

/** @param {number} seats @param {string} reason */
const vacancy = (seats, reason, detail = "") => ({ seats, reason, next_step: "new_election", detail });
