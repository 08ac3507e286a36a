// @ts-check
// The seating rules of version 0.4, for elections that were opened under them. Never change what they decide.

import { favoured, seatsOf } from "../../counting/method.mjs";
import { traitsOf } from "../../counting/traits.mjs";
import { personOf } from "../../definitions/one-office.mjs";
import { decisionWith } from "../decision-types.mjs";
import { isChoiceAmong, Seating } from "./seating.mjs";

/**
 * @import { OneOffice } from "../../definitions/one-office.mjs"
 * @import { Contest } from "../contest.mjs"
 * @import { Decision, LaterRound, Ruling, Step } from "../decision-types.mjs"
 * @import { OtherOffice } from "./seating.mjs"
 */

/**
 * One for each question. Throws BallotsNeeded.
 * @param {Contest[]} contests @param {Step[]} steps Those in force, in the order of the log.
 * @param {OneOffice} oneOffice @returns {Decision[]}
 */
export function decideElection(contests, steps = [], oneOffice = false) {
  const election = new Election(contests, oneOffice);
  for (const step of steps) if ("question" in step && !("name" in step)) election.apply(step);
  return contests.map((contest, number) => election.decision(contest, number));
}

/** A motion stands as its latest count says, or as its tie was decided. */
class Motion {
  #number = 0;
  /** @type {string[]} */
  #answers = [];
  verdict = "";

  /** @param {Contest} contest */
  constructor(contest) {
    this.addRound(contest);
  }

  get tie() {
    return this.verdict === "tied"
      ? { candidates: this.#answers, seats: 1, decidable: true, round: this.#number, about: "seats" }
      : null;
  }

  /** @param {Contest} contest */
  addRound({ question, bindingResult }) {
    this.#number += 1;
    if (["carried", "not_carried"].includes(this.verdict)) return;
    this.#answers = question.options.slice(0, 2);
    this.verdict = bindingResult.verdict;
  }

  /** @param {string[]} tied @param {string[]} chosen */
  decideTie(tied, chosen) {
    if (this.tie && isChoiceAmong(this.#answers, tied, chosen))
      this.verdict = chosen[0] === this.#answers[0] ? "carried" : "not_carried";
  }
}

class Election {
  #matters;
  #oneOffice;
  #hasTakenOffice = false;
  /** @type {Set<number>} */
  #ruled = new Set();

  /** @param {Contest[]} contests @param {OneOffice} oneOffice */
  constructor(contests, oneOffice) {
    this.#matters = contests.map(
      (contest) => new (traitsOf(contest.question.method).isMotion ? Motion : Seating)(contest),
    );
    this.#oneOffice = oneOffice;
    this.#settle();
  }

  /** @param {Ruling | LaterRound} step */
  apply(step) {
    const [matter, before] = [this.#matters[step.question], this.#standing()];
    if ("contest" in step) matter.addRound(step.contest);
    else if (step.kind === "tie") matter.decideTie(step.candidates, step.chosen);
    else if (matter instanceof Seating && step.kind === "accepted") matter.accept(step.candidates[0]);
    else if (matter instanceof Seating && step.kind !== "conceded") {
      this.#hasTakenOffice ||= step.kind === "resigned";
      matter.depart(step.candidates[0], step.kind, step.new_vote);
    }
    if (matter instanceof Seating) this.#settle();
    if ("contest" in step) return;
    for (const [number, now] of this.#standing().entries()) if (now !== before[number]) this.#ruled.add(number);
  }

  #standing() {
    return this.#matters.map((matter) => (matter instanceof Seating ? JSON.stringify(matter.holders) : matter.verdict));
  }

  /** In ballot order. Somebody who has just won an earlier office gives up the later one. */
  #settle() {
    for (const [number, office] of this.#matters.entries()) {
      if (!(office instanceof Seating)) continue;
      for (const name of office.holders) {
        const earlier = this.#otherOffice(number, true)(name);
        if (earlier) office.vacate({ name, reason: "other_office", detail: earlier });
      }
      office.fill(this.#otherOffice(number));
    }
  }

  /**
   * A later office counts once its holder has accepted it, or once anybody has resigned.
   * @param {number} number @returns {OtherOffice}
   */
  #otherOffice(number, onlyEarlier = false) {
    return (name) => {
      const person = personOf(this.#oneOffice, name);
      if (person === undefined) return undefined;
      for (const [other, office] of this.#matters.entries()) {
        if (other === number || !(office instanceof Seating)) continue;
        const seat = office.seats.find((held) => personOf(this.#oneOffice, held.name) === person);
        if (seat && (other < number || (!onlyEarlier && (seat.accepted || this.#hasTakenOffice))))
          return office.question.text;
      }
      return undefined;
    };
  }

  /** @param {Contest} contest @param {number} number @returns {Decision} */
  decision({ question, result }, number) {
    const matter = this.#matters[number];
    const common = { verdict: matter.verdict, tie: matter.tie, by_ruling: this.#ruled.has(number) };
    if (matter instanceof Motion) {
      const differs = matter.verdict !== result.verdict;
      return decisionWith({ ...common, differs });
    }
    const { holders } = matter;
    const { winners, rounds } = result;
    const differs =
      holders.length !== winners.length || winners.some((winner) => !holders.includes(question.candidates[winner]));
    const wasDrawn = rounds.some(
      ({ tie, eliminated }) => tie?.broken_by === "lot" && favoured({ tie, eliminated }, winners).length > 0,
    );
    return decisionWith({
      ...common,
      seats: matter.seats,
      open_seats: seatsOf(question) - holders.length,
      passed_over: [...matter.passedOver.values()],
      recounts: matter.recounts,
      reserves: matter.reserves(this.#otherOffice(number)),
      order: matter.order,
      by_lot: matter.byLot || (wasDrawn && !differs),
      differs,
    });
  }
}
