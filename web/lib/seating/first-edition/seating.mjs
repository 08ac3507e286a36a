// @ts-check
// Fills the seats of one question: it walks down the finishing order, and seats each candidate who fits. A seat stays
// given until its holder leaves, so a vacancy is filled by a new walk in which those who remain are already seated.

import { isRecounted } from "../../counting/conditions.mjs";
import { rising, seatsOf, sum } from "../../counting/method.mjs";
import { candidatesOf, termsOf } from "../../counting/seat-rules.mjs";
import { BallotsNeeded } from "../contest.mjs";
import { tiersOf, VOID } from "../finishing-order.mjs";

/**
 * @import { Contest, Preference } from "../contest.mjs"
 * @import { FinishingOrder, Tiers } from "../finishing-order.mjs"
 * @import { SeatLimit } from "../../counting/seat-rules.mjs"
 * @import { FurtherCount, OpenTie, PassedOver, Seat } from "../decision-types.mjs"
 * @typedef {(name: string) => string | undefined} OtherOffice The office that keeps a candidate from taking this one.
 */

const [VACANT, AWAITS_VOTE] = /** @type {const} */ (["vacant", "awaits a new vote"]);

class Round {
  /** @type {Preference[]} */
  decided = [];

  /** @param {number} number @param {Contest} contest */
  constructor(number, contest) {
    this.number = number;
    this.contest = contest;
    this.names = candidatesOf(contest.question);
    this.ties = contest.question.rules.ties ?? "lot";
  }

  /** @param {string[]} names */
  options = (names) => [...this.names].filter(([, name]) => names.includes(name)).map(([option]) => option);

  /** @param {number[]} options */
  named = (options) => options.flatMap((option) => this.names.get(option) ?? []);

  /** By name, and parted where a tie was decided. @param {Tiers} tiers */
  tiers(tiers) {
    let parted = tiers;
    for (const { ahead, behind } of this.decided) {
      parted = parted.flatMap((tier) => {
        const [first, rest] = [true, false].map((side) => tier.filter((option) => ahead.includes(option) === side));
        return first.length && rest.some((option) => behind.includes(option)) ? [first, rest] : [tier];
      });
    }
    return parted.map(this.named);
  }
}

/** The seats of one question, through all its rounds and rulings. Call `fill` after every change. */
export class Seating {
  /** @type {Map<string, PassedOver>} */
  passedOver = new Map();
  /** @type {FurtherCount[]} */
  recounts = [];
  #isSeatedByLot = false;
  /** The latest first. @type {Round[]} */
  #rounds = [];
  /** @type {Map<string, SeatLimit>} */
  #limits = new Map();
  /** @type {(Seat | typeof VACANT | typeof AWAITS_VOTE)[]} */
  #slots;
  /** @type {string[]} */
  #departed = [];
  /** @type {string[]} */
  #predecessors = [];
  /** Tied candidates who all got a seat, where a ruling may order them. @type {string[][]} */
  #seatedLevel = [];
  /** The same, where the lot orders them. @type {string[][]} */
  #drawnLevel = [];
  /** @type {OpenTie | null} */
  #tie = null;
  /** @type {string | undefined} */
  #shortfall;

  /** @param {Contest} contest */
  constructor(contest) {
    this.question = contest.question;
    this.#slots = Array(seatsOf(this.question)).fill(VACANT);
    this.addRound(contest);
  }

  /** @returns {Seat[]} */
  get seats() {
    const terms = termsOf(this.question);
    return this.#slots.flatMap((slot, at) =>
      typeof slot === "string" ? [] : [{ ...slot, term: terms?.[at] ?? null }],
    );
  }

  get holders() {
    return this.#slots.flatMap((slot) => (typeof slot === "string" ? [] : [slot.name]));
  }

  get #vacancies() {
    return this.#slots.filter((slot) => slot === VACANT).length;
  }

  get verdict() {
    if (this.#slots.includes(AWAITS_VOTE)) return "new_vote";
    if (this.#tie) return "tied";
    if (this.#vacancies && this.#shortfall && this.#shortfall !== "nobody") return this.#shortfall;
    return this.holders.length ? "elected" : "nobody";
  }

  /** The tie that keeps seats open, or else one that a ruling may decide for the sake of the terms. @returns {OpenTie | null} */
  get tie() {
    for (const tied of this.#tie ? [] : this.#seatedLevel) {
      const seats = tied.flatMap((name) => this.seats.filter((seat) => seat.name === name));
      if (new Set(seats.map(({ term }) => term)).size > 1)
        return {
          candidates: seats.map(({ name }) => name),
          seats: 0,
          decidable: true,
          round: seats[0].round,
          about: "terms",
        };
    }
    return this.#tie;
  }

  /** Whether the lot gave somebody a seat, or another term than a candidate with whom they were tied. */
  get byLot() {
    const termsAmong = (/** @type {string[]} */ tied) =>
      new Set(this.seats.filter(({ name }) => tied.includes(name)).map(({ term }) => term));
    return this.#isSeatedByLot || this.#drawnLevel.some((tied) => tied.length > 1 && termsAmong(tied).size > 1);
  }

  /** The finishing order of the first round. */
  get order() {
    const first = this.#rounds[this.#rounds.length - 1];
    return first.tiers(tiersOf(first.contest.order()));
  }

  /** Those next in line. After a recount somebody else may come first. @param {OtherOffice} otherOffice */
  reserves(otherOffice) {
    const names = [];
    for (const round of this.#rounds) {
      const order = round.contest.order();
      const mayGain = isRecounted(round.contest.question) && !VOID.includes(order.shortfall);
      names.push(...round.tiers(mayGain ? tiersOf(order) : order.qualified).flat());
      if (order.shortfall && !mayGain) break;
    }
    return this.#waiting([...new Set(names)]).filter((name) => !otherOffice(name));
  }

  /** A further round fills the open seats. Its limits may add candidates to those of the same name. @param {Contest} contest */
  addRound(contest) {
    this.#rounds.unshift(new Round(this.#rounds.length + 1, contest));
    this.#slots = this.#slots.map((slot) => (slot === AWAITS_VOTE ? VACANT : slot));
    for (const limit of contest.question.rules.limits ?? []) {
      const known = this.#limits.get(limit.name) ?? limit;
      this.#limits.set(limit.name, { ...known, candidates: [...new Set([...known.candidates, ...limit.candidates])] });
    }
  }

  /** @param {string} name */
  accept(name) {
    const seat = this.#slots[this.#placeOf(name)];
    if (typeof seat === "object") seat.accepted = true;
  }

  /** @param {string} name @param {string} reason @param {boolean} newVote */
  depart(name, reason, newVote) {
    this.#departed.push(name);
    this.vacate({ name, reason, detail: "" }, newVote);
  }

  /** The successor of somebody who resigns serves the rest of that term. Otherwise the others move up. @param {PassedOver} leaver */
  vacate(leaver, newVote = false) {
    this.passedOver.set(leaver.name, leaver);
    const place = this.#placeOf(leaver.name);
    if (place < 0) return;
    if (!newVote) this.#predecessors.push(leaver.name);
    this.#slots.splice(place, 1);
    this.#slots.splice(leaver.reason === "resigned" ? place : this.#slots.length, 0, newVote ? AWAITS_VOTE : VACANT);
  }

  /** It has no effect unless exactly these are tied, and a ruling may decide that. @param {string[]} tied @param {string[]} chosen */
  decideTie(tied, chosen) {
    const { tie } = this;
    if (!tie?.decidable || !isChoiceAmong(tie.candidates, tied, chosen)) return;
    const [first, rest] = [true, false].map((side) => tie.candidates.filter((name) => chosen.includes(name) === side));
    if (tie.seats) {
      const round = this.#rounds[this.#rounds.length - tie.round];
      round.decided = [...round.decided, { ahead: round.options(first), behind: round.options(rest) }];
      return;
    }
    const moved = [...first, ...rest].map((name) => this.#slots[this.#placeOf(name)]);
    let next = 0;
    this.#slots = this.#slots.map((slot) => (moved.includes(slot) ? moved[next++] : slot));
    this.#seatedLevel = [first, rest, ...this.#seatedLevel.filter((level) => !level.includes(first[0]))];
  }

  /** The latest round comes first. An earlier one counts only if its successor has run out of candidates. @param {OtherOffice} otherOffice */
  fill(otherOffice) {
    this.#tie = null;
    this.#shortfall = undefined;
    const standing = new Set(this.#rounds[0].names.values());
    for (const name of this.#rounds[this.#rounds.length - 1].names.values()) {
      // This explains who is missing from a further round.
      const office = standing.has(name) || this.passedOver.has(name) ? undefined : otherOffice(name);
      if (office) this.passedOver.set(name, { name, reason: "other_office", detail: office });
    }
    for (const round of this.#rounds) {
      if (this.#vacancies && !this.#tie && !this.#shortfall) this.#fillFrom(round, otherOffice);
    }
  }

  /** @param {string} name */
  #placeOf(name) {
    return this.#slots.findIndex((slot) => typeof slot === "object" && slot.name === name);
  }

  /** @param {string[]} names */
  #waiting(names) {
    return names.filter((name) => !this.#departed.includes(name) && this.#placeOf(name) < 0);
  }

  /** @param {Round} round @param {OtherOffice} otherOffice */
  #fillFrom(round, otherOffice) {
    const { question } = round.contest;
    const recounts = isRecounted(question);
    let leftOut = recounts ? round.options(this.#departed) : [];
    for (;;) {
      const order = orderWithout(round, leftOut);
      this.#noteDropped(round, order);
      const skipped = [];
      for (const tier of leading(round.tiers(order.qualified), recounts ? seatsOf(question) : Infinity)) {
        const vacancies = this.#vacancies;
        skipped.push(...this.#seatTier(round, tier, otherOffice));
        if (order.recounted && this.#vacancies < vacancies) this.#noteRecount(round, order, leftOut);
        if (this.#tie || !this.#vacancies) return;
      }
      const tied = round.named(order.openTie ?? []);
      const unfit = tied.filter((name) => this.#departed.includes(name) || this.#isPassedOver(name, otherOffice));
      const more = round
        .options(recounts ? [...unfit, ...skipped] : unfit)
        .filter((option) => !leftOut.includes(option));
      if (!more.length) return this.#endWalk(round, order, this.#waiting(tied));
      leftOut = [...leftOut, ...more];
    }
  }

  /** @param {Round} round @param {FinishingOrder} order @param {string[]} contenders */
  #endWalk(round, order, contenders) {
    if (order.isPartial) throw new BallotsNeeded();
    this.#shortfall = order.shortfall;
    if (contenders.length) this.#stopAtTie(round, contenders);
  }

  /** @param {Round} round @param {string[]} candidates */
  #stopAtTie(round, candidates) {
    this.#tie = {
      candidates,
      seats: this.#vacancies,
      decidable: round.ties === "decide",
      round: round.number,
      about: "seats",
    };
  }

  /** @param {Round} round @param {FinishingOrder} order */
  #noteDropped(round, { dropped = {} }) {
    for (const [option, reason] of Object.entries(dropped)) {
      const name = round.names.get(Number(option));
      if (name && this.#placeOf(name) < 0 && !this.passedOver.has(name))
        this.passedOver.set(name, { name, reason, detail: "" });
    }
  }

  /** @param {Round} round @param {FinishingOrder} order @param {number[]} leftOut */
  #noteRecount(round, { recounted: votes = {}, recount: result }, leftOut) {
    const final = [...round.names.keys()].filter((option) => option in votes);
    const recount = {
      without: round.named(rising(leftOut)),
      candidates: round.named(final),
      votes: final.map((option) => votes[option]),
      decimals: round.contest.result.decimals ?? 0,
      round: round.number,
      result: result ?? null,
    };
    if (!this.recounts.some((known) => JSON.stringify(known) === JSON.stringify(recount))) this.recounts.push(recount);
  }

  /**
   * Seats tied candidates, unless it matters who comes first and no lot may say. Returns those passed over.
   * @param {Round} round @param {string[]} tier @param {OtherOffice} otherOffice
   */
  #seatTier(round, tier, otherOffice) {
    const fitting = this.#waiting(tier).filter((name) => !this.#isPassedOver(name, otherOffice));
    const isContested =
      fitting.length > this.#vacancies ||
      fitting.some((name, place) => this.#obstacle(name, [...this.holders, ...fitting.slice(0, place)]));
    if (isContested && round.ties !== "lot") {
      this.#stopAtTie(round, fitting);
      return [];
    }
    this.#isSeatedByLot ||= isContested;
    (round.ties === "decide" ? this.#seatedLevel : this.#drawnLevel).push(fitting);
    for (const name of fitting) {
      if (!this.#vacancies || this.#isPassedOver(name, otherOffice)) continue;
      this.passedOver.delete(name);
      const replaces = this.#predecessors.shift() ?? null;
      this.#slots[this.#slots.indexOf(VACANT)] = { name, term: null, round: round.number, accepted: false, replaces };
    }
    return this.#waiting(tier);
  }

  /** It also records why. @param {string} name @param {OtherOffice} otherOffice */
  #isPassedOver(name, otherOffice) {
    if (this.#placeOf(name) >= 0) return false;
    const office = otherOffice(name);
    const obstacle = office ? { name, reason: "other_office", detail: office } : this.#obstacle(name, this.holders);
    if (obstacle) this.passedOver.set(name, obstacle);
    return Boolean(obstacle);
  }

  /** The limit that keeps a candidate from joining those seated. @param {string} name @param {string[]} seated */
  #obstacle(name, seated) {
    const limits = [...this.#limits.values()];
    /** @param {SeatLimit} limit */
    const held = ({ candidates }) => [...seated, name].filter((holder) => candidates.includes(holder)).length;
    const full = limits.find((limit) => limit.candidates.includes(name) && held(limit) > (limit.at_most ?? Infinity));
    if (full) return { name, reason: "limit", detail: full.name };
    /** @param {SeatLimit} limit */
    const missing = (limit) => (limit.at_least ?? 0) - held(limit);
    const unmet = limits.filter((limit) => missing(limit) > 0);
    if (sum(unmet.map(missing)) < this.#slots.length - seated.length) return null;
    return { name, reason: "reserved", detail: unmet.map((limit) => limit.name).join(", ") };
  }
}

/** Whether a ruling names exactly the candidates, and chooses some of them. @param {string[]} candidates @param {string[]} tied @param {string[]} chosen */
export function isChoiceAmong(candidates, tied, chosen) {
  const [named, picked] = [new Set(tied), new Set(chosen)];
  const isSame = named.size === candidates.length && candidates.every((name) => named.has(name));
  return isSame && picked.size > 0 && picked.size < named.size && chosen.every((name) => named.has(name));
}

/** @param {Round} round @param {number[]} leftOut @returns {FinishingOrder} */
function orderWithout({ contest, decided }, leftOut) {
  const whole = contest.order();
  if (VOID.includes(whole.shortfall)) return whole;
  const isNobodyLeft = tiersOf(whole).every((tier) => tier.every((option) => leftOut.includes(option)));
  if (isNobodyLeft && !whole.isPartial) return { qualified: [], unqualified: [] };
  const order = contest.order(leftOut);
  return order.openTie?.length ? contest.order(leftOut, decided) : order;
}

/** The tiers that begin within the first places. @param {string[][]} tiers @param {number} places */
const leading = (tiers, places) => tiers.filter((_, at) => tiers.slice(0, at).flat().length < places);
