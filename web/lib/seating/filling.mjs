// @ts-check
// One attempt to fill a contest's vacant seats: what its outcomes agree on, and why the other seats stay open.

import { sum } from "../counting/method.mjs";
import { VOID } from "./finishing-order.mjs";
import { nextPlan } from "./runoff.mjs";
import { decisiveDraw, distinct, except, setKey, within } from "./ties.mjs";
import { emptyOutcome, everyOutcome, TooManyWays, untilFirstTie, WalkStart } from "./walk.mjs";

/**
 * @import { Board } from "./board.mjs"
 * @import { VotingRound } from "./courses.mjs"
 * @import { OpenTie, Unfilled } from "./decision-types.mjs"
 * @import { SeatLimits } from "./look-ahead.mjs"
 * @import { OtherOffices, Prospects } from "./other-offices.mjs"
 * @import { WalkOutcome } from "./walk.mjs"
 */

export class Filling {
  /** @type {WalkOutcome[][]} */
  #byScenario = [];
  #outcomes;
  #waits;
  #possible;
  #seated;
  #fullest;
  /** @type {OpenTie | null} */
  #tie;

  /**
   * Throws BallotsNeeded.
   * @param {Board} confirmed It stays unchanged.
   * @param {{rounds: VotingRound[], limits: SeatLimits, out: string[]}} contest @param {OtherOffices} others
   */
  constructor(confirmed, contest, others) {
    /** @param {string[]} earlier */
    const vacancy = (earlier) => {
      const pending = [...others.pending].filter(([name]) => earlier.includes(name));
      return new WalkStart(contest, confirmed, earlier, new Map([...pending, ...others.held]));
    };
    this.others = others;
    this.vacancy = vacancy(others.earlier);
    const isUntried = confirmed.vacant > 0 && within(others.untried, this.vacancy.available).length > 0;
    try {
      if (!isUntried) this.#byScenario = everyOutcome(others.scenarios.map(vacancy));
    } catch (error) {
      if (!(error instanceof TooManyWays)) throw error;
    }
    if (this.#byScenario.length) {
      this.#waits = this.#scenariosDiffer(({ seated, runoff }) => [seated, runoff]);
      this.#outcomes = this.#byScenario.flat();
    } else {
      this.#waits = isUntried || others.scenarios.length > 1;
      this.#outcomes = [this.#waits ? emptyOutcome() : untilFirstTie(this.vacancy)];
    }
    this.board = confirmed.filled(this.#outcomes);
    this.#possible = confirmed.possibleSlots(this.#outcomes);
    this.#seated = except(this.board.holders, confirmed.holders);
    this.#fullest = this.#outcomes.reduce((best, way) => (way.seated.length > best.seated.length ? way : best));
    this.#tie = this.#waits ? null : this.#tieAboutSeats();
    this.isProvisional = this.#waits || Boolean(this.#tie) || this.#scenariosDiffer(({ groups }) => groups);
    this.eligible = this.vacancy.eligible(this.#seated);
  }

  /** @param {(outcome: WalkOutcome) => string[][]} end */
  #scenariosDiffer(end) {
    return new Set(this.#byScenario.map((ways) => setKey(ways.map((way) => end(way).map(setKey).join())))).size > 1;
  }

  /** @param {string[]} candidates @param {number} round @param {string} about @returns {OpenTie} */
  openTie(candidates, round, about, seats = 0) {
    return { candidates, seats, decidable: this.vacancy.rounds[round - 1].ties === "decide", round, about };
  }

  #tieAboutSeats() {
    const { stoppedAt, seated } = this.#fullest;
    if (stoppedAt) return this.openTie(stoppedAt.tied, stoppedAt.round, "seats", this.board.vacant);
    if (this.#possible.size === this.#seated.length) return null;
    const { tied, round } = decisiveDraw(this.#byScenario[0].map((way) => ({ ...way, end: setKey(way.seated) })));
    return this.openTie(tied, round, "seats", seated.length - this.#seated.length);
  }

  /** The one that keeps seats open, or that comes before the next round. */
  get tie() {
    if (this.#tie || this.#waits) return this.#tie;
    const way = this.#outcomes.find(({ level }) => level.length);
    return way?.end ? this.openTie(way.level, way.end.voting.number, "runoff") : null;
  }

  /** @param {string} name */
  termOf(name) {
    const { board } = this;
    const slots = (this.isProvisional && this.#possible.get(name)) || board.places(board.levelOf(name));
    const terms = distinct(slots.map((at) => board.terms[at]));
    return terms.length === 1 ? terms[0] : null;
  }

  /** None at all if the filling was cut short. @returns {Prospects} */
  get prospects() {
    const { holders, vacant, awaiting } = this.vacancy;
    /** @param {WalkOutcome} outcome */
    const prospect = ({ seated, runoff }) => ({
      holders: [...holders, ...seated],
      runoff,
      seats: vacant + awaiting - seated.length,
    });
    return new Map(this.#byScenario.map((ways, at) => [setKey(this.others.scenarios[at]), ways.map(prospect)]));
  }

  /** Who stands in the next round for the open seats. */
  get runoff() {
    if (this.#waits) return [];
    const going = [...this.#possible.keys(), ...this.#outcomes.flatMap(({ runoff }) => runoff)];
    const voting = this.#tie && this.vacancy.rounds[this.#tie.round - 1];
    if (voting && nextPlan(voting).field === "all") going.push(...voting.names);
    return within(this.eligible, going);
  }

  /** A void round explains no open seat once it was repeated, unless somebody has yet to be voted on. */
  get #shortfall() {
    const { end } = this.#fullest;
    const wasRepeated = end?.voting.isVoid && !this.vacancy.rounds.at(-1)?.isVoid;
    return wasRepeated && !this.eligible.length ? "" : (end?.course.shortfall ?? "");
  }

  get verdict() {
    if (this.#waits) return "waiting";
    if (this.vacancy.awaiting) return "new_vote";
    if (this.#tie) return "tied";
    if (this.board.vacant && this.#shortfall && this.#shortfall !== "nobody") return this.#shortfall;
    return this.board.holders.length ? "elected" : "nobody";
  }

  /** @returns {Unfilled[]} */
  get unfilled() {
    let left = this.board.vacant + this.board.awaiting;
    return [...this.#reasons()].flatMap(([most, reason, step, names = []]) => {
      const seats = Math.min(most, left);
      left -= seats;
      return seats ? [{ seats, reason, next_step: step, detail: distinct(names).join(", ") }] : [];
    });
  }

  /**
   * In the order in which they claim the open seats, each with the most seats that it can explain.
   * @returns {Generator<[number, string, string, Iterable<string>?]>}
   */
  *#reasons() {
    const { vacancy } = this;
    const [{ limits }, { seated }, shortfall] = [vacancy, this.#fullest, this.#shortfall];
    if (this.#waits) yield [limits.seats, "waiting", "earlier_office", this.others.pending.values()];
    const vote = this.runoff.length ? "further_round" : "nominate";
    const step = this.tie?.decidable ? "ruling" : vote;
    yield [vacancy.awaiting, "new_vote", vote];
    yield [this.#tie?.seats ?? 0, "tied", step];
    if (VOID.includes(shortfall)) yield [limits.seats, shortfall, vote];
    const [board, eligible] = [[...vacancy.holders, ...seated], vacancy.eligible(seated)];
    const hopeful = shortfall === "no_majority" ? eligible : [];
    const reserved = limits
      .unmet(board)
      .map((limit) => ({ ...limit, missing: limit.missing - within(hopeful, limit.candidates).length }))
      .filter(({ unfilled, missing }) => !unfilled && missing > 0);
    yield [sum(reserved.map(({ missing }) => missing)), "reserved", "nominate", reserved.map(({ name }) => name)];
    if (shortfall === "no_majority") yield [eligible.length, shortfall, step];
    else yield [eligible.length, shortfall === "none_of_these" ? shortfall : "no_votes", "nominate"];
    const full = except(vacancy.available, board).flatMap((name) => limits.fullLimit(name, board)?.name ?? []);
    yield [full.length, "limit", "nominate", full];
    const offices = [...vacancy.offices].flatMap(([name, office]) => (vacancy.out.includes(name) ? [] : [office]));
    yield [offices.length, "other_office", "nominate", offices];
    yield [limits.seats, "no_candidate", "nominate"];
  }
}
