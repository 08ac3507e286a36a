// @ts-check
// The seats of one contest, through all its rounds and rulings. A seat stays given until its holder leaves.

import { seatsOf } from "../counting/method.mjs";
import { termsOf } from "../counting/seat-rules.mjs";
import { AWAITING, Board, VACANT } from "./board.mjs";
import { BallotsNeeded } from "./contest.mjs";
import { VotingRound } from "./courses.mjs";
import { decides, decisionWith } from "./decision-types.mjs";
import { Filling } from "./filling.mjs";
import { tiersOf } from "./finishing-order.mjs";
import { SeatLimits } from "./look-ahead.mjs";
import { among, commonTiers, distinct, except, setKey, split, within } from "./ties.mjs";

/**
 * @import { Contest } from "./contest.mjs"
 * @import { PassedOver, Ruling } from "./decision-types.mjs"
 * @import { OtherOffices } from "./other-offices.mjs"
 * @import { Tier } from "./ties.mjs"
 */

/** Call `fill` first, and again after every change. */
export class ElectedOffice {
  /** @type {string[]} */
  accepted = [];
  /** @type {string[]} */
  #conceded = [];
  #board;
  #confirmed;
  #filledFor = "";
  #filling = /** @type {Filling} */ ({});

  /** @param {Contest} contest */
  constructor(contest) {
    const [{ question }, first] = [contest, new VotingRound(1, contest)];
    this.title = question.text;
    this.names = first.names;
    this.isAboutThings = Boolean(question.rules.things);
    /** @type {string[]} */
    this.seatNames = question.rules.seat_names ?? [];
    this.rounds = [first];
    this.out = [...first.withdrawn];
    this.limits = new SeatLimits(question.rules.limits ?? [], seatsOf(question));
    this.#board = new Board(termsOf(question) ?? Array(seatsOf(question)).fill(null));
    this.#confirmed = this.#board;
  }

  get holders() {
    return this.#board.holders;
  }

  /** What a ruling can change. */
  get standing() {
    return JSON.stringify(this.holders.map((name) => [name, this.#filling.termOf(name)]));
  }

  get eligible() {
    return this.#filling.eligible;
  }

  get prospects() {
    return this.#filling.prospects;
  }

  /**
   * Filling again after the same step keeps the reasons that held at the time. Throws BallotsNeeded.
   * @param {OtherOffices} others @param {boolean} again
   */
  fill(others, again) {
    const key = JSON.stringify({ ...others, held: [...others.held], pending: [...others.pending] });
    if (key === this.#filledFor) return;
    this.#filledFor = key;
    this.#filling = new Filling(this.#confirmed, this, others);
    if (except(this.holders, this.#filling.board.holders).length) {
      this.#confirmed = this.#board;
      this.#filling = new Filling(this.#confirmed, this, others);
    }
    const { passedOver } = this.#filling.board;
    for (const [name, why] of again ? this.#board.passedOver : []) if (passedOver.has(name)) passedOver.set(name, why);
    this.#board = this.#filling.board;
    if (this.#filling.vacancy.vacant) this.#noteOffices(others);
    if (this.#filling.isProvisional) return;
    if (again || this.#confirmed.vacant !== this.#board.vacant) this.#filledFor = "";
    this.#confirmed = this.#board;
  }

  /** Who was left out of this filling for another office, and who no longer was. @param {OtherOffices} others */
  #noteOffices({ held, earlier }) {
    const { passedOver } = this.#board;
    const reason = "other_office";
    for (const name of this.#filling.vacancy.available)
      if (passedOver.get(name)?.reason === reason) passedOver.delete(name);
    for (const [name, detail] of held)
      if (earlier.includes(name) && !this.out.includes(name)) passedOver.set(name, { name, reason, detail });
  }

  /** Somebody who has conceded withdraws only from the runoff, and keeps her seat. @param {PassedOver} leaver */
  depart(leaver, newVote = false) {
    if (leaver.reason === "withdrawn" && this.#conceded.includes(leaver.name)) return;
    this.#filledFor = "";
    this.out.push(leaver.name);
    for (const board of [this.#board, this.#confirmed]) board.passedOver.set(leaver.name, leaver);
    if (!this.holders.includes(leaver.name)) return;
    this.#confirmed = this.#board;
    const leavesRestOfTerm = leaver.reason === "resigned" && !this.seatNames.length;
    this.#board.vacate(leaver, newVote, !leavesRestOfTerm);
  }

  /** Its limits may add candidates to those of the same name. @param {Contest} contest */
  addRound(contest) {
    const [voting, board] = [new VotingRound(this.rounds.length + 1, contest), this.#board];
    this.rounds.push(voting);
    this.names = distinct([...this.names, ...voting.names]);
    this.#confirmed = board;
    this.#filledFor = "";
    for (const name of voting.withdrawn) this.depart({ name, reason: "withdrawn", detail: "" });
    board.slots = board.slots.map((slot) => (slot === AWAITING ? VACANT : slot));
    const limits = new Map(this.limits.all.map((limit) => [limit.name, limit]));
    for (const limit of contest.question.rules.limits ?? []) {
      const known = limits.get(limit.name) ?? limit;
      limits.set(limit.name, { ...known, candidates: distinct([...known.candidates, ...limit.candidates]) });
    }
    this.limits = new SeatLimits([...limits.values()], this.limits.seats);
    for (const level of board.levels)
      if (level.length > 1 && !except(level, voting.names).length && !voting.isVoid) this.#orderLevel(level, voting);
  }

  /** @param {Tier} level @param {VotingRound} voting */
  #orderLevel(level, voting) {
    if (voting.courses().some(({ isPartial }) => isPartial)) throw new BallotsNeeded();
    this.#board.untriedTies ||= Boolean(voting.courses()[0].untriedTies);
    const tiers = commonTiers(voting.courses().map((course) => among(course.tiers, level)));
    if (voting.ties === "lot") this.#board.drawn.push(...tiers);
    this.#board.reorder(level, voting.ties === "lot" ? tiers.flat().map((name) => [name]) : tiers);
  }

  /** It has no effect unless exactly these are tied, and a ruling may decide that. @param {Ruling} ruling */
  decideTie(ruling) {
    const tie = [...this.#ties()].find((open) => decides(ruling, open));
    if (!tie) return;
    this.#filledFor = "";
    const parted = { chosen: ruling.chosen, others: except(tie.candidates, ruling.chosen) };
    if (tie.about === "terms") this.#board.reorder(tie.candidates, split([tie.candidates], [parted]));
    else this.rounds[tie.round - 1].rulings.push(parted);
  }

  /** She comes last in her tie about terms. It has no effect unless she is in one. @param {string} name */
  concede(name) {
    const tie = [...this.#ties()].find(({ about, candidates }) => about === "terms" && candidates.includes(name));
    if (!tie) return;
    this.#board.reorder(tie.candidates, [except(tie.candidates, [name]), [name]]);
    this.#conceded.push(name);
    this.#filledFor = "";
  }

  *#ties() {
    const [filling, board] = [this.#filling, this.#board];
    if (filling.tie) yield filling.tie;
    if (filling.isProvisional) return;
    for (const level of board.levels) {
      if (board.differInTerms(level))
        yield filling.openTie(level, board.seats[board.holders.indexOf(level[0])].round, "terms");
    }
    for (const { voting, tier } of this.#reserves())
      if (tier.length > 1 && voting.ties !== "lot" && !board.vacant)
        yield filling.openTie(tier, voting.number, "reserves");
  }

  /** Those next in line. After a recount somebody else may come first, and may meet a threshold only then. */
  *#reserves() {
    const { available, earlier } = this.#filling.vacancy;
    let left = except(available, this.holders);
    for (const voting of [...this.rounds].reverse()) {
      const mayGain = voting.recounts && !voting.isVoid;
      const orders = voting.courses(earlier).map((course) => among(mayGain ? course.tiers : course.qualified, left));
      const tiers = split(commonTiers(orders), voting.rulings);
      yield* tiers.map((tier) => ({ voting, tier }));
      left = except(left, tiers.flat());
      if (within(left, voting.names).length) return;
    }
  }

  decision() {
    const [board, filling, first, ties] = [this.#board, this.#filling, this.rounds[0], [...this.#ties()]];
    const [{ holders, limits }, { result, question }] = [this, first.contest];
    const differs = setKey(holders) !== setKey(result.winners.map((winner) => question.candidates[winner]));
    const room = limits.seats - limits.load(holders);
    return decisionWith({
      verdict: filling.verdict,
      seats: board.seats.map((seat) => ({
        ...seat,
        term: filling.termOf(seat.name),
        accepted: this.accepted.includes(seat.name),
      })),
      open_seats: limits.seats - holders.length,
      passed_over: [...board.passedOver.values()],
      recounts: board.recounts,
      reserves: [...this.#reserves()].flatMap(({ tier }) => tier),
      order: first.tiers(tiersOf(first.contest.order())),
      tie: ties.find(({ about }) => about !== "reserves") ?? null,
      by_lot: board.byLot || board.drawn.some((tier) => board.differInTerms(tier)),
      differs,
      ties,
      unfilled: filling.unfilled,
      eligible: filling.eligible,
      runoff: filling.runoff.length ? filling.runoff : (ties.find(({ about }) => about === "terms")?.candidates ?? []),
      released: limits
        .unmet(holders)
        .flatMap(({ name, unfilled, missing }) => (unfilled && missing > room ? [name] : [])),
      seat_names: this.seatNames,
      untried_ties: board.untriedTies,
    });
  }
}
