// @ts-check
// The ballots that a login holds by proxy in one vote: what their members have answered, and what the holder decides.
// Only a holder's phone loads this module, its views and its messages.

import { answersIn } from "../lib/answer-state.mjs";
import { departures, fillIn, groupsOf, isDirected, planOf, proxyBallots } from "../lib/directed-ballots.mjs";
import { api } from "../ui/api.mjs";
import { answerOf, emptyMarks, hasValidPoints, isAnswered, marksOf, withoutCandidates } from "../vote/answers.mjs";
import { loadChoices, removeChoices, saveChoices } from "../vote/choices.mjs";
import { newestCorrection } from "../vote/paper.mjs";
import { normalForm } from "../vote/protocol.mjs";
import { directedView, directionsView } from "./directed-views.mjs";
import { handsView } from "./hand-totals.mjs";

/**
 * @import { Decision, Decisions, Group, Handling, Member, ProxyBallot } from "../lib/directed-ballots.mjs"
 * @import { Schemas } from "#api"
 * @import { Marks } from "../vote/answers.mjs"
 * @import { Round } from "./round.mjs"
 * @import { Slip } from "./slip.mjs"
 */

/** @param {any} definition @param {Schemas["ElectionView"]} shown */
const withdrawnNames = ({ questions }, { withdrawn }) =>
  withdrawn.map((options, number) => options.map((option) => questions[number].candidates[option]));

export class Holder {
  /** By member. @type {Map<string, ProxyBallot>} */
  #ballots = new Map();
  /** Those of the members for whom the holder raises her hand. @type {ProxyBallot[]} */
  hands = [];
  /** @type {{byPhone: Member[], byHand: Member[]}} */
  #members = { byPhone: [], byHand: [] };
  /** The meeting's, once a member has answered any. @type {{motions: Schemas["MotionView"][], contests?: Schemas["ContestView"][]} | null} */
  #agenda = null;
  /** The names of those who have withdrawn, by question. @type {Record<number, string[]>} */
  withdrawn = {};
  /** Those who were shown as withdrawn and stand again, by question. @type {Record<number, string[]>} */
  reinstated = {};
  /** The correction that `withdrawn` is from. */
  #correctedAt = 0;
  /** By question. @type {Map<number, Handling>} */
  #handlings = new Map();
  /** What the holder has marked for a decision, by its key. @type {Map<string, Marks>} */
  #marks = new Map();
  /** By a decision's key: why its ballots cannot be cast yet. @type {Record<string, string>} */
  errors = {};

  /** @param {Round} round */
  constructor(round) {
    this.round = round;
  }

  /** Loads the messages too. @param {Round} round */
  static async open(round) {
    await /** @type {any} */ (round.seat.page).learn("holder");
    return new Holder(round);
  }

  /**
   * Takes the members' newest answers. Throws NoAnswer, Refused.
   * @param {Schemas["ElectionView"]} shown What a node shows this login of the vote.
   */
  async read(shown) {
    const { voters, on_paper: ticks } = shown;
    const { round } = this;
    const { seat } = round;
    const mayRaiseHands = ticks > 0 && round.isUndecided;
    const byHand = mayRaiseHands ? (await api.get(`/api/elections/${round.id}/proxy/hands`)).members : [];
    const byPhone = (voters ?? []).filter((voter) => voter.as_proxy);
    if ([...byPhone, ...byHand].some(({ id }) => answersIn(seat.proxies?.givenBy(id)?.directions).length))
      this.#agenda ??= await api.get(`/api/meetings/${seat.id}/motions`);
    this.#members = { byPhone, byHand };
    // A slip proves the withdrawals for itself, but hands have none.
    if (byHand.length) this.takeWithdrawals(withdrawnNames(round.definition, shown), newestCorrection(shown));
    this.#derive();
  }

  /** Takes the withdrawals up to a correction, unless it knows a later one. @param {Holder["withdrawn"]} withdrawn @param {number} correctedAt */
  takeWithdrawals(withdrawn, correctedAt) {
    if (correctedAt <= this.#correctedAt) return;
    for (const number of this.round.definition.questions.keys()) {
      const everWithdrawn = [...(this.reinstated[number] ?? []), ...(this.withdrawn[number] ?? [])];
      this.reinstated[number] = everWithdrawn.filter((name) => !withdrawn[number]?.includes(name));
    }
    this.withdrawn = withdrawn;
    this.#correctedAt = correctedAt;
    this.#derive();
  }

  #derive() {
    const { id, definition, seat } = this.round;
    const { motions = [], contests = [] } = this.#agenda ?? {};
    const vote = { id, definition, withdrawn: this.withdrawn };
    /** @param {Member[]} members */
    const ballotsFor = (members) =>
      proxyBallots(vote, motions, members, (member) => seat.proxies?.givenBy(member), contests);
    this.#ballots = new Map(ballotsFor(this.#members.byPhone).map((ballot) => [ballot.member.id, ballot]));
    this.hands = ballotsFor(this.#members.byHand);
  }

  /** Returns those of these slips that are held by proxy, with their directions. @param {Slip[]} slips */
  ballotsOf(slips) {
    return slips.flatMap(({ member }) => this.#ballots.get(member) ?? []);
  }

  /** Tells whether the slip's member has answered this vote. @param {Slip} slip */
  isDirected(slip) {
    return this.ballotsOf([slip]).some(isDirected);
  }

  /** Tells whether she has answered it, or has written anything to the holder. @param {Slip} slip */
  isInstructed(slip) {
    return this.ballotsOf([slip]).some((ballot) => isDirected(ballot) || ballot.text);
  }

  /** The directed ballots that are not cast yet. */
  get waiting() {
    return this.round.slips.filter((slip) => slip.isBlank && this.isDirected(slip));
  }

  /** Returns the member's answers that the slip's marks go against. @param {Slip} slip */
  departures(slip) {
    return this.ballotsOf([slip]).flatMap((ballot) => departures(this.round.definition, ballot, slip.answers));
  }

  /** Puts the member's answers onto a slip that the holder marks separately. @param {Slip} slip */
  prefill(slip) {
    const { definition } = this.round;
    for (const ballot of this.ballotsOf([slip])) {
      for (const [number, answer] of fillIn(definition, ballot).entries())
        if (answer) slip.marks[number] = marksOf(definition.questions[number], answer);
    }
  }

  /** @param {number} question @returns {Handling} */
  handlingOf(question) {
    return this.#handlings.get(question) ?? { follows: false, separates: false };
  }

  /** @param {number} question @param {Handling} handling */
  handle(question, handling) {
    this.#handlings.set(question, handling);
    this.round.seat.page.update();
  }

  /** Works out what is left to decide on one question. @param {number} number @param {Group[]} groups */
  planFor(number, groups) {
    return planOf(
      groups.filter(({ question }) => question === number),
      this.handlingOf(number),
    );
  }

  /** The name under which the tab keeps a decision's marks through a reload. @param {string} key */
  #choiceName(key) {
    return `${this.round.id} ${key}`;
  }

  /** Returns what the holder has marked, without candidates who have withdrawn. @param {Decision} decision @returns {Marks} */
  marksFor({ key, question }) {
    const marks = this.#marks.get(key) ?? loadChoices(this.#choiceName(key), api.user?.id ?? "")?.[0] ?? emptyMarks();
    const withdrawn = this.withdrawn[question] ?? [];
    return withoutCandidates(this.round.definition.questions[question], marks, withdrawn, normalForm) ?? marks;
  }

  /** @param {Decision} decision @param {Marks} marks */
  mark({ key }, marks) {
    this.#marks.set(key, marks);
    delete this.errors[key];
    saveChoices(this.#choiceName(key), api.user?.id ?? "", [marks]);
    this.round.seat.page.update();
  }

  /** Casts the waiting ballots, or leads to the first group that the holder has yet to decide for. */
  async cast() {
    const { round, waiting } = this;
    const { questions } = round.definition;
    const groups = groupsOf(this.ballotsOf(waiting));
    const due = [...questions.keys()].flatMap((number) => this.planFor(number, groups).decisions);
    /** @type {Decisions} */
    const decisions = {};
    for (const { key, question, onBallot } of groups)
      if (onBallot && this.handlingOf(question).follows) decisions[key] = onBallot;
    this.errors = {};
    for (const decision of due) {
      const marks = this.marksFor(decision);
      if (!isAnswered(marks)) this.errors[decision.key] = "vote.unanswered";
      else if (!hasValidPoints(marks)) this.errors[decision.key] = "vote.points.wrong";
      else
        for (const { key } of decision.groups)
          decisions[key] = answerOf(questions[decision.question], marks, normalForm);
    }
    if (Object.keys(this.errors).length) return this.#showError();
    await round.castTogether(waiting, (slip) => this.#filledIn(slip, decisions));
    if (!this.waiting.length) for (const { key } of due) removeChoices(this.#choiceName(key));
  }

  #showError() {
    this.round.seat.page.update();
    /** @type {HTMLElement | null | undefined} */
    const group = document.querySelector("main .error")?.closest("[tabindex]");
    group?.focus();
    group?.scrollIntoView({ block: "center" });
  }

  /** Returns a slip's marks, or null if its member has meanwhile left more to the holder. @param {Slip} slip @param {Decisions} decisions */
  #filledIn(slip, decisions) {
    const { definition } = this.round;
    const [ballot] = this.ballotsOf([slip]).filter(isDirected);
    const answers = ballot && fillIn(definition, ballot, decisions);
    if (!answers?.every((answer) => answer !== null)) return null;
    return answers.map((answer, number) => marksOf(definition.questions[number], answer));
  }

  /** Shows all waiting ballots on one screen. */
  view() {
    return directedView(this);
  }

  /** Shows a member's answers beside her ballot. @param {Slip} slip */
  directionsView(slip) {
    return directionsView(this, slip);
  }

  /** Shows what to announce at a show of hands. */
  handsView() {
    return handsView(this.round, this.hands);
  }
}
