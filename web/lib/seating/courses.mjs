// @ts-check
// The courses of a round's count: one if the lot breaks ties, or else one for each way in which they can fall.

import { hasSimpleMajority, isRecounted } from "../counting/conditions.mjs";
import { seatsOf } from "../counting/method.mjs";
import { candidatesOf } from "../counting/seat-rules.mjs";
import { traitsOf } from "../counting/traits.mjs";
import { finishingOrder, inTiers, VOID } from "./finishing-order.mjs";
import { among, except, remembered, split, within } from "./ties.mjs";

/**
 * @import { Contest } from "./contest.mjs"
 * @import { FinishingOrder, Result, Round, Tie } from "./finishing-order.mjs"
 * @import { Draw, Tier, TieRuling } from "./ties.mjs"
 * @typedef {{qualified: Tier[], unqualified: Tier[], tiers: Tier[], shortfall: string, isPartial?: boolean,
 *   dropped: [string, string][], evenSplit: Tier, result: Result, without: string[], draws: Draw[],
 *   untriedTies?: boolean}} Course
 * @typedef {{round: number, tied: number[], option: number, isLast: boolean}} Pick The lot puts one option last or first.
 */

/** The work of one count grows with the square of its options. @param {number} options */
const mostCourses = (options) => Math.min(128, Math.floor(400_000 / options ** 2));

/** One round of a contest, with the rulings on its ties. */
export class VotingRound {
  /** @type {TieRuling[]} */
  rulings = [];
  /** @type {Map<string, Course[]>} */
  #courses = new Map();

  /** @param {number} number @param {Contest} contest */
  constructor(number, contest) {
    const { question } = contest;
    this.number = number;
    this.contest = contest;
    this.question = question;
    this.names = except([...candidatesOf(question).values()], [question.rules.default_option]);
    this.withdrawn = this.named(contest.result.withdrawn?.options ?? []);
    this.ties = question.rules.ties ?? "lot";
    this.recounts = isRecounted(question);
    this.isVoid = VOID.includes(contest.bindingResult.verdict);
  }

  /** @param {number[]} options @returns {Tier} */
  named(options) {
    const listed = options.map((option) => this.question.candidates[option]);
    return within(listed, this.names);
  }

  /** @param {string[]} names */
  options(names) {
    return names.map((name) => this.question.candidates.indexOf(name));
  }

  /** @param {number[][]} tiers */
  tiers(tiers) {
    const named = tiers.map((tier) => this.named(tier)).filter((tier) => tier.length);
    return split(named, this.rulings);
  }

  /** Of the count as if these candidates had withdrawn. Throws BallotsNeeded. @param {string[]} leftOut */
  courses(leftOut = []) {
    const without = this.options(within(except(this.names, this.withdrawn), leftOut));
    return remembered(this.#courses, `${without} ${this.rulings.length}`, () => this.#count(without));
  }

  /** @param {number[]} without */
  #count(without) {
    const { contest, question } = this;
    const branches = this.ties !== "lot" && traitsOf(question.method).inRounds;
    if (
      this.isVoid ||
      (traitsOf(question.method).independentTotals && !this.recounts && this.withdrawn.length < this.names.length)
    )
      return [this.#course(contest.order(), contest.result, without)];
    if (without.length + this.withdrawn.length === this.names.length)
      return [this.#course({ qualified: [], unqualified: [] }, contest.result, without)];
    if (branches) return this.#everyCourse(without);
    if (!without.length) return [this.#course(contest.order(), contest.result, without)];
    const { result, continued } = contest.countByLot(without, contest.lot);
    return [this.#course(finishingOrder(question, result, contest.lot, continued), result, without)];
  }

  /** @param {FinishingOrder} order @param {Result} result @param {number[]} without @param {Pick[]} picks @returns {Course} */
  #course(order, result, without, picks = []) {
    const standing = except(this.names, this.named(without));
    const qualified = among(this.tiers(order.qualified), standing);
    const unqualified = among(this.tiers(order.unqualified), standing);
    const dropped = Object.entries(order.dropped ?? {});
    return {
      qualified,
      unqualified,
      tiers: [...qualified, ...unqualified],
      shortfall: order.shortfall ?? (dropped.length ? "none_of_these" : ""),
      isPartial: order.isPartial,
      dropped: dropped.map(([option, reason]) => [this.question.candidates[Number(option)], reason]),
      evenSplit: order.shortfall === "no_majority" ? this.#evenSplit(result) : [],
      result,
      without: this.named(without),
      draws: picks.map(({ tied, option }) => ({
        round: this.number,
        tied: this.named(tied),
        picked: this.named([option]),
      })),
    };
  }

  /** @param {Result} result */
  #evenSplit({ rounds, whole }) {
    const { question } = this;
    if (seatsOf(question) > 1 || !["lot", "decide"].includes(question.rules.ties) || !hasSimpleMajority(question))
      return [];
    const { votes, threshold } = rounds[rounds.length - 1];
    const halves = this.named(this.contest.lot.filter((option) => 2 * Number(votes[option]) === whole));
    return halves.length === 2 && Number(threshold) === whole / 2 + 1 ? halves : [];
  }

  /** Those that depart least from the published lot come first, in case there are too many. @param {number[]} without */
  #everyCourse(without) {
    /** @type {Pick[][]} */
    const queue = [[]];
    const courses = [];
    let untriedTies = false;
    const most = mostCourses(this.question.candidates.length);
    for (const given of queue) {
      const { course, picks } = this.#follow(without, given);
      courses.push(course);
      for (let at = picks.length - 1; at >= given.length; at--) {
        for (const option of except(picks[at].tied, [picks[at].option]))
          if (queue.length < most) queue.push([...picks.slice(0, at), { ...picks[at], option }]);
          else untriedTies = true;
      }
    }
    return courses.map((course) => ({ ...course, untriedTies }));
  }

  /**
   * The course that begins with these picks, and then follows the rulings and the lot.
   * @param {number[]} without @param {Pick[]} given @returns {{course: Course, picks: Pick[]}}
   */
  #follow(without, given) {
    const { contest, question } = this;
    const [first, last] = [false, true].map((side) =>
      given.filter(({ isLast }) => isLast === side).map(({ option }) => option),
    );
    const lot = [...first, ...except(contest.lot, [...first, ...last]), ...last.reverse()];
    const { result, continued } = contest.countByLot(without, lot);
    const find = traitsOf(question.method).hasFinalists ? starPicks : transferPicks;
    /** @type {Pick[]} */
    const picks = [];
    for (const pick of find(continued ?? result, within(lot, this.options(this.names)))) {
      const end = pick.isLast ? -1 : 0;
      const tied = this.options(this.tiers([within(contest.lot, pick.tied)]).slice(end)[0]);
      if (!tied.includes(pick.option))
        return this.#follow(without, [...picks, { ...pick, option: tied.slice(end)[0] }]);
      picks.push({ ...pick, tied });
    }
    const order = withoutLot(finishingOrder(question, result, contest.lot, continued), result);
    return { course: this.#course(order, withRulings(result, picks), without, picks), picks };
  }
}

/** @param {Round} round @returns {round is Round & {tie: Tie}} */
export const isDrawn = (round) => round.tie?.broken_by === "lot";

/** @param {Result} result @param {number[]} lot @returns {Generator<Pick>} */
function* transferPicks({ method, rounds, winners }, lot) {
  for (const { round, tie, eliminated } of rounds.filter(isDrawn)) {
    const [option] = tie.chosen;
    const history = traitsOf(method).quota === "falling" ? [] : rounds.slice(0, round);
    const tied = within(tie.options, lot).filter((other) =>
      history.every(({ votes }) => votes[other] === votes[option]),
    );
    const matters = tied.some(
      (other) => winners.includes(other) || rounds.some(({ votes }) => Number(votes[other]) > 0),
    );
    if (tied.length > 1 && matters) yield { round, tied, option, isLast: eliminated.includes(option) };
  }
}

/** The lot only ever parts candidates with equal points. @param {Result} result @param {number[]} lot @returns {Generator<Pick>} */
function* starPicks({ rounds }, lot) {
  const points = rounds[0].votes;
  let left = lot;
  for (const entry of rounds) {
    const tied = isDrawn(entry) ? left.filter((option) => points[option] === points[entry.tie.options[0]]) : [];
    yield* tied.slice(0, -1).map((option, at) => ({ round: entry.round, tied: tied.slice(at), option, isLast: false }));
    left = except(left, [...tied, ...entry.elected]);
  }
}

/**
 * The order whose tiers are the ties that no draw has broken. Meek orders equal winners without noting a draw.
 * @param {FinishingOrder} order @param {Result} result
 */
function withoutLot(order, { method, rounds, winners }) {
  if (traitsOf(method).hasFinalists) return { ...order, qualified: order.qualified.flat().map((option) => [option]) };
  if (traitsOf(method).quota !== "falling") return order;
  const tiers = rounds.flatMap(({ elected, votes }) => inTiers(elected, (a, b) => votes[a] === votes[b]));
  return { ...order, qualified: [...tiers, ...order.qualified.filter(([option]) => !winners.includes(option))] };
}

/** The result that says which of its ties a ruling broke. @param {Result} result @param {Pick[]} picks */
function withRulings(result, picks) {
  const ruled = picks.filter(({ tied }) => tied.length === 1).map(({ round }) => round);
  if (!ruled.length) return result;
  const rounds = result.rounds.map((entry) =>
    entry.tie && ruled.includes(entry.round) ? { ...entry, tie: { ...entry.tie, broken_by: "ruling" } } : entry,
  );
  return { ...result, rounds };
}
