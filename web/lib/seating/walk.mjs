// @ts-check
// Walks down the finishing order and seats each candidate who fits, once for every way in which the ties can fall.

import { seatsOf, sum, swayed } from "../counting/method.mjs";
import { traitsOf } from "../counting/traits.mjs";
import { withoutLots } from "../counting/verdict.mjs";
import { BallotsNeeded } from "./contest.mjs";
import { isDrawn } from "./courses.mjs";
import { VOID } from "./finishing-order.mjs";
import { LookAhead } from "./look-ahead.mjs";
import { runoffField } from "./runoff.mjs";
import { decisiveDraw, distinct, except, leading, remembered, setKey, split, within } from "./ties.mjs";

/**
 * @import { Course, VotingRound } from "./courses.mjs"
 * @import { FurtherCount, PassedOver } from "./decision-types.mjs"
 * @import { Result } from "./finishing-order.mjs"
 * @import { SeatLimits } from "./look-ahead.mjs"
 * @import { Draw, Tier } from "./ties.mjs"
 *
 * @typedef {object} WalkOutcome The end of one walk.
 * @property {string[]} seated
 * @property {number[]} rounds The round that elected each of them.
 * @property {Tier[]} groups Those seated, by tier.
 * @property {Tier[]} drawn The tiers that the lot put in order.
 * @property {boolean} byLot
 * @property {boolean} untriedTies
 * @property {Map<string, PassedOver>} passedOver
 * @property {FurtherCount[]} recounts
 * @property {FurtherCount[]} undrawn The same, with their ties left open.
 * @property {Draw[]} draws
 * @property {{voting: VotingRound, course: Course}} [end] The last round and course that the walk took.
 * @property {string[]} runoff The field of the next round.
 * @property {Tier} level Those in it who are tied for its last place.
 * @property {Draw} [stoppedAt] The tie at which the walk was cut short.
 */

const [MOST_WAYS, MOST_COUNTING] = [1000, 40_000];

/** The ties can fall in more ways than the rules try. */
export class TooManyWays extends Error {}

/** @param {Draw[]} draws @returns {WalkOutcome} */
export const emptyOutcome = (draws = []) => ({
  seated: [],
  rounds: [],
  groups: [],
  drawn: [],
  byLot: false,
  untriedTies: false,
  passedOver: new Map(),
  recounts: [],
  undrawn: [],
  draws,
  runoff: [],
  level: [],
});

/** What a walk starts from. It may fill the vacant seats, but not those awaiting a new vote. */
export class WalkStart {
  /** @type {Map<string, LookAhead>} */
  #lookAheads = new Map();
  /** @type {Map<string, Tier[]>} */
  #selections = new Map();
  /** @type {Map<string, {course: Course, draw: Required<Draw>}[]>} */
  #courses = new Map();

  /**
   * @param {{rounds: VotingRound[], limits: SeatLimits, out: string[]}} contest
   * @param {{holders: string[], vacant: number, awaiting: number}} board
   * @param {string[]} earlier Those whom the counts leave out. @param {Map<string, string>} offices All other offices.
   */
  constructor({ rounds, limits, out }, { holders, vacant, awaiting }, earlier, offices) {
    this.rounds = rounds;
    this.limits = limits;
    this.out = out;
    this.holders = holders;
    this.vacant = vacant;
    this.awaiting = awaiting;
    this.earlier = earlier;
    this.offices = offices;
    this.available = except(distinct(rounds.flatMap(({ names }) => names)), [...holders, ...out, ...offices.keys()]);
  }

  /** Those who might be reached. Leaving out the others from the start saves a second walk. */
  get pool() {
    if (!this.limits.least.some(Boolean)) return [];
    const hopeful = this.rounds.flatMap((voting) => {
      if (voting.recounts) return voting.names;
      const hopeless = voting
        .courses(this.earlier)
        .map((course) => except(course.unqualified.flat(), course.evenSplit));
      return except(voting.names, hopeless.reduce(within));
    });
    return within(this.available, hopeful);
  }

  /** @param {string[]} pool */
  lookAhead(pool) {
    return remembered(this.#lookAheads, JSON.stringify(pool), () => new LookAhead(this.limits, pool));
  }

  /** Who could take a seat that is still open once these are seated too. @param {string[]} seated */
  eligible(seated, available = this.available) {
    if (seated.length === this.vacant + this.awaiting) return [];
    const ahead = this.lookAhead(available);
    return except(available, seated).filter((name) => ahead.isEligible(name, [...this.holders, ...seated]));
  }

  /** A further round may have to fill more seats than it was held for. @param {VotingRound} voting */
  #places({ question, names }) {
    return Math.max(seatsOf(question), this.vacant + within(this.holders, names).length);
  }

  /** @param {VotingRound} voting @param {Course} course */
  walked(voting, { qualified }) {
    return voting.recounts ? leading(qualified, this.#places(voting)) : qualified;
  }

  /**
   * All that a walk can see of a course. Where a majority is missing, each course may give another field.
   * @param {VotingRound} voting @param {Course} course
   */
  #kind(voting, course) {
    const tiers = this.walked(voting, course);
    const shortfall = !voting.recounts || tiers.flat().length < this.#places(voting) ? course.shortfall : "";
    return JSON.stringify([tiers.map(setKey), shortfall === "no_majority" ? course.draws : shortfall]);
  }

  /** The first of each kind that a walk can tell apart. @param {VotingRound} voting @param {string[]} without */
  distinctCourses(voting, without) {
    return remembered(this.#courses, voting.number + setKey(without), () => {
      const all = voting.courses(without);
      const ends = all.map((course) => this.#kind(voting, course));
      const courses = all.map(({ draws }, at) => ({ draws, end: ends[at] }));
      return distinct(ends).map((end) => ({
        course: all[ends.indexOf(end)],
        draw: { round: voting.number, tied: [], picked: [end], courses },
      }));
    });
  }

  /**
   * The parts of a tier that some order of it would seat: those that fit, and cannot grow. Throws TooManyWays.
   * @param {Tier} tier @param {string[]} seated @param {string[]} pool
   */
  selections(tier, seated, pool) {
    return remembered(this.#selections, JSON.stringify([tier, seated, pool]), () => {
      const ahead = this.lookAhead(pool);
      /** @type {Tier[]} */
      const parts = [[]];
      for (const name of tier) {
        for (const part of parts.filter(({ length }) => seated.length + length < this.vacant))
          if (!ahead.obstacle(name, [...this.holders, ...seated, ...part])) parts.push([...part, name]);
        if (parts.length > MOST_WAYS) throw new TooManyWays();
      }
      const smaller = new Set(parts.flatMap((part) => part.map((name) => setKey(except(part, [name])))));
      return parts.filter((part) => !smaller.has(setKey(part)));
    });
  }
}

/** For each vacancy. Throws TooManyWays and BallotsNeeded. @param {WalkStart[]} vacancies */
export function everyOutcome(vacancies) {
  /** @type {Map<Course[], number>} */
  const counts = new Map();
  let ways = 0;
  return vacancies.map((vacancy) =>
    Array.from(walks(vacancy), ({ outcome, courses }) => {
      for (const [count, { voting }] of courses) counts.set(count, count.length * voting.names.length);
      const tried = sum([...counts.values()]);
      ways += 1;
      if (ways > MOST_WAYS || (ways > 1 && tried > MOST_COUNTING)) throw new TooManyWays();
      return outcome;
    }),
  );
}

/** @param {WalkStart} vacancy */
export const untilFirstTie = (vacancy) => new Walk(vacancy, null).outcome;

/** Like an odometer: each walk repeats the one before, up to the last choice that has another option. @param {WalkStart} vacancy */
function* walks(vacancy) {
  /** @type {number[]} */
  let given = [];
  for (;;) {
    const walk = new Walk(vacancy, given);
    yield walk;
    const last = walk.choices.map(({ choice, options }) => choice + 1 < options).lastIndexOf(true);
    if (last < 0) return;
    given = walk.choices.slice(0, last + 1).map(({ choice }, at) => choice + Number(at === last));
  }
}

class Walk {
  #vacancy;
  #given;
  #pool;
  /** @type {string[]} */
  #reached = [];
  /** @type {{choice: number, options: number}[]} */
  choices = [];
  /** Which of its courses each count took. @type {Map<Course[], {course: Course, voting: VotingRound}>} */
  courses = new Map();
  outcome = emptyOutcome();

  /** @param {WalkStart} vacancy @param {number[] | null} given Its first choices. With null, it stops where it would have to choose. */
  constructor(vacancy, given) {
    this.#vacancy = vacancy;
    this.#given = given;
    this.#pool = vacancy.vacant ? vacancy.pool : [];
    while (!this.#isOver) {
      for (const voting of [...vacancy.rounds].reverse()) if (!this.#takeRound(voting)) break;
      if (this.#isOver || !except(this.#pool, this.#reached).length) break;
      this.#pool = within(this.#pool, this.#reached);
      this.outcome = emptyOutcome(this.outcome.draws);
      this.#reached = [];
    }
    this.#nameField();
  }

  #nameField() {
    const [vacancy, { seated, end }] = [this.#vacancy, this.outcome];
    if (vacancy.awaiting) this.outcome.runoff = vacancy.eligible(seated);
    else if (!this.#isOver && end && [...VOID, "no_majority"].includes(end.course.shortfall)) {
      // The field must not change because somebody who missed it has won a later office.
      const later = except([...vacancy.offices.keys()], [...vacancy.earlier, ...vacancy.out]);
      for (const available of [[...vacancy.available, ...later], vacancy.available]) {
        Object.assign(this.outcome, runoffField(end, vacancy.eligible(seated, available), this.#room));
        if (!within(later, this.outcome.runoff).length) break;
      }
    }
  }

  get #room() {
    return this.#vacancy.vacant - this.outcome.seated.length;
  }

  get #isOver() {
    return !this.#room || Boolean(this.outcome.stoppedAt);
  }

  get #board() {
    return [...this.#vacancy.holders, ...this.outcome.seated];
  }

  /** @template T @param {T[]} options */
  #choose(options) {
    const choice = this.#given?.[this.choices.length] ?? 0;
    this.choices.push({ choice, options: options.length });
    return options[choice];
  }

  /** Returns whether the walk goes on to the round before. @param {VotingRound} voting */
  #takeRound(voting) {
    const { earlier, out, available } = this.#vacancy;
    const without = [...earlier, ...(voting.recounts ? out : [])];
    for (;;) {
      const course = this.#course(voting, without);
      if (!course) return false;
      const [room, tiers] = [this.#room, this.#vacancy.walked(voting, course)];
      this.#seatTiers(voting, tiers);
      const skipped = voting.recounts ? except(tiers.flat(), this.#board) : [];
      const isLastSeat = !skipped.length && this.#room === 1;
      if (isLastSeat && course.evenSplit.every((name) => available.includes(name) && !this.#obstacle(name)))
        this.#seatTiers(voting, split([course.evenSplit], voting.rulings));
      if (this.#room < room || (earlier.length && !skipped.length)) this.#noteCount(voting, course);
      if (this.#isOver) return false;
      if (!skipped.length) {
        if (course.isPartial) throw new BallotsNeeded();
        return !except(within(voting.names, available), this.#reached).length;
      }
      without.push(...skipped);
    }
  }

  /** @param {VotingRound} voting @param {string[]} without */
  #course(voting, without) {
    const { outcome } = this;
    const courses = voting.courses(without);
    outcome.untriedTies ||= Boolean(courses[0].untriedTies);
    let course = this.courses.get(courses)?.course;
    if (!course) {
      const options = this.#vacancy.distinctCourses(voting, without);
      if (options.length > 1 && !this.#given) {
        this.#stopInCount(voting, options);
        return null;
      }
      const chosen = this.#choose(options);
      course = chosen.course;
      this.courses.set(courses, { course, voting });
      outcome.draws.push(chosen.draw);
    }
    outcome.end = { voting, course };
    for (const [name, reason] of course.dropped)
      if (!this.#vacancy.out.includes(name)) remembered(outcome.passedOver, name, () => ({ name, reason, detail: "" }));
    return course;
  }

  /**
   * It still takes the tiers with which all courses begin.
   * @param {VotingRound} voting @param {{course: Course, draw: Required<Draw>}[]} options
   */
  #stopInCount(voting, options) {
    const orders = options.map(({ course }) => this.#vacancy.walked(voting, course));
    const end = orders[0].findIndex((tier, at) => orders.some((order) => setKey(order[at] ?? []) !== setKey(tier)));
    this.#seatTiers(voting, end < 0 ? orders[0] : orders[0].slice(0, end));
    if (this.#isOver) return;
    this.outcome.stoppedAt = decisiveDraw(options[0].draw.courses);
    this.outcome.runoff = this.#vacancy.eligible(this.outcome.seated);
  }

  /** @param {VotingRound} voting @param {Tier[]} tiers */
  #seatTiers(voting, tiers) {
    for (const tier of tiers) {
      if (this.#isOver) return;
      this.#reached.push(...tier);
      const fitting = except(tier, [...this.#vacancy.out, ...this.#board]).filter((name) => !this.#passesOver(name));
      if (fitting.length) this.#seatTier(voting, fitting);
    }
  }

  /** @param {VotingRound} voting @param {Tier} tied */
  #seatTier({ number: round, ties }, tied) {
    const { outcome } = this;
    const isContested = tied.length > this.#room || tied.some((name, at) => this.#obstacle(name, tied.slice(0, at)));
    /** @type {Tier} */
    let picked = [];
    if (isContested && ties !== "lot") {
      if (!this.#given) {
        outcome.stoppedAt = { round, tied, picked };
        outcome.runoff = tied;
        return;
      }
      picked = this.#choose(this.#vacancy.selections(tied, outcome.seated, this.#pool));
      outcome.draws.push({ round, tied, picked });
    }
    for (const name of distinct([...picked, ...tied])) {
      if (!this.#room || this.#passesOver(name)) continue;
      outcome.seated.push(name);
      outcome.rounds.push(round);
    }
    const group = within(tied, outcome.seated);
    if (ties === "lot") {
      outcome.byLot ||= isContested;
      outcome.drawn.push(group);
      outcome.groups.push(...group.map((name) => [name]));
    } else outcome.groups.push(group);
  }

  /** @param {string} name @param {Tier} beside */
  #obstacle(name, beside = []) {
    const office = this.#vacancy.offices.get(name);
    if (office) return { name, reason: "other_office", detail: office };
    return this.#vacancy.lookAhead(this.#pool).obstacle(name, [...this.#board, ...beside]);
  }

  /** It also records why. @param {string} name */
  #passesOver(name) {
    const obstacle = this.#obstacle(name);
    if (obstacle) this.outcome.passedOver.set(name, obstacle);
    return Boolean(obstacle);
  }

  /** @param {VotingRound} voting @param {Course} course */
  #noteCount(voting, { result, without }) {
    const { outcome } = this;
    // Independent totals keep their ties in the tiers, where `#seatTier` sees whether the lot decides anything.
    if (voting.ties === "lot" && !traitsOf(voting.question.method).independentTotals)
      outcome.byLot ||= lucky(voting, result).some(
        (name) => outcome.rounds[outcome.seated.indexOf(name)] === voting.number,
      );
    if (result === voting.contest.result) return;
    outcome.recounts.push(furtherCount(voting, without, result));
    if (voting.ties !== "lot" && without.length)
      outcome.undrawn.push(furtherCount(voting, without, withoutLots(result)));
  }
}

/** @param {VotingRound} voting @param {string[]} without @param {Result} result @returns {FurtherCount} */
function furtherCount(voting, without, result) {
  const last = result.rounds[result.rounds.length - 1].votes;
  const candidates = voting.named(Object.keys(last).map(Number));
  const votes = voting.options(candidates).map((option) => last[option]);
  return { without, candidates, votes, decimals: result.decimals ?? 0, round: voting.number, result };
}

/** The winners who may owe their seat to the lot. @param {VotingRound} voting @param {Result} result */
const lucky = (voting, { rounds, winners }) =>
  voting.named(rounds.filter(isDrawn).flatMap((round) => swayed(round, winners)));
