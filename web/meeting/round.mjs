// One vote of a meeting on a member's phone: a ballot for each member whom the login votes for, one after the other.

import { CROWD } from "../lib/anonymity.mjs";
import { NoAnswer } from "../lib/client/nodes.mjs";
import { demand } from "../lib/client/reader.mjs";
import { readDefinition } from "../lib/definitions/definition.mjs";
import { hex, unbase64url } from "../lib/format/bytes.mjs";
import { frameHash } from "../lib/format/frame.mjs";
import { isNamed } from "../lib/scheme/name.mjs";
import { loadVoting } from "../lib/scheme/voter.mjs";
import { api, explain, isSignedOut, recoverFrom } from "../ui/api.mjs";
import { t } from "../ui/i18n.mjs";
import { oneAtATime, pauseMs } from "../ui/live.mjs";
import { mayPass, newestCorrection, online } from "../vote/paper.mjs";
import { loadForms } from "../vote/question.mjs";
import { Batch, inCastingOrder } from "./batch.mjs";
import { Slip } from "./slip.mjs";
import { isVoid } from "./state.mjs";

/** @import { SchemeVoting } from "../schemes/interface.mjs" */

/** The phones of a hall ask for their part in a vote one after the other, so many milliseconds apart. */
const APART_MS = 2;

export class Round {
  /** @type {Slip[]} */
  slips = [];
  /** @type {any} */
  definition = null;
  /** @type {SchemeVoting | null} */
  scheme = null;
  /** What a node shows this login of the vote, once it has. @type {any} */
  shown = null;
  problem = "";
  /** @type {Slip | null} The one that the member turned to. */
  chosen = null;
  /** @type {Batch | null} The ballots that are being cast together. */
  batch = null;
  /** @type {import("./holder.mjs").Holder | null} Only for a login that holds proxies. */
  holder = null;
  /** The own members who may not take part. @type {{member: any, reason: string}[]} */
  exclusions = [];
  /** The members whose ballots this page had by proxy, and who now have them again. */
  lostProxies = [];
  /** The newest correction that the stream or a node has told of. */
  correctedAt = 0;
  /** Who had voted when `shown` was asked for. */
  #voted = [];
  /** How many were ticked off in `shown`. */
  #ticks = 0;

  /**
   * @param {import("./seat.mjs").Seat} seat
   * @param {any} opening @param {any} vote Their events.
   * @param {boolean} isNews It opened while this page was there: whoever the page knows to be present is entitled.
   */
  constructor(seat, opening, vote, isNews) {
    this.seat = seat;
    this.id = vote.id;
    this.vote = vote;
    this.hearOfCorrection(vote.corrected_at);
    try {
      this.definition = readDefinition(unbase64url(opening.definition));
      /** Settled once the slips are those that a node knows of. */
      this.ready = this.#begin(opening, isNews).catch((error) => this.#fail(error));
    } catch (error) {
      this.#fail(error);
    }
  }

  get isOpen() {
    return this.vote.status === "open";
  }

  get isUndecided() {
    return !["tallied", "cancelled"].includes(this.vote.status);
  }

  /** Whether hands are being counted in a vote in which this login has no part. */
  get isOnlookerOfHands() {
    return Boolean(this.vote.show_of_hands) && this.isUndecided && !isVoid(this.vote) && !this.slips.length;
  }

  /** The ballot on the screen, if any. Directed ballots come first, and one of them stands for all. */
  get slip() {
    const isDue = (slip) => this.isOpen && slip?.isBlank;
    if (this.problem) return null;
    const sending = this.slips.find(({ screen }) => screen === "sending");
    return sending ?? [this.chosen, ...(this.holder?.waiting ?? []), ...this.slips].find(isDue) ?? null;
  }

  /** Whether the screen has all directed ballots together. */
  get showsDirected() {
    const { slip } = this;
    return Boolean(slip?.isBlank && slip !== this.chosen && this.holder?.isDirected(slip));
  }

  /** The names that the screen shows as withdrawn, by question. @returns {Record<number, string[]>} */
  get #withdrawnOnScreen() {
    return (this.showsDirected ? this.holder : this.slip?.corrected)?.withdrawn ?? {};
  }

  /** Shows one ballot by itself, or with null those that come first. @param {Slip | null} slip */
  turnTo(slip) {
    this.chosen = slip;
    if (slip) this.holder?.prefill(slip);
    this.prepare();
    this.seat.page.turn();
  }

  /** Makes what the waiting ballots need while their voter reads, beginning with the one on the screen. */
  prepare() {
    if (this.batch) return;
    this.slip?.prepare();
    this.#prepareInTurn();
  }

  /** Gives way to a cast, which needs the same lock. */
  #prepareInTurn = oneAtATime(async () => {
    for (const slip of inCastingOrder(this.slips)) {
      if (this.batch || !this.slip?.isBlank || this.seat.round !== this) return;
      await slip.prepare();
    }
  });

  /** The other ballots that wait and ask the same as the one on the screen. */
  get alike() {
    const { slip } = this;
    return this.slips.filter((other) => other !== slip && other.isBlank && `${other.asked}` === `${slip.asked}`);
  }

  /** Casts what is marked on the screen on that ballot, and on all alike whose members have given no instructions. */
  castAlike() {
    const { slip: shown } = this;
    const marks = [...shown.marks];
    const isFree = (slip) => !(slip === shown ? this.holder?.isDirected(slip) : this.holder?.isInstructed(slip));
    return this.castTogether([shown, ...this.alike].filter(isFree), (slip) => (isFree(slip) ? marks : null));
  }

  /** @param {Slip[]} slips @param {Parameters<Batch["cast"]>[0]} marksFor */
  async castTogether(slips, marksFor) {
    if (this.batch) return;
    const noticeSeen = this.slip.notice;
    const withdrawnSeen = this.#withdrawnOnScreen;
    this.batch = new Batch(this, slips);
    this.seat.page.turn();
    try {
      await this.batch.cast(marksFor, noticeSeen, withdrawnSeen);
    } finally {
      this.batch = null;
      this.prepare();
      this.seat.page.turn();
    }
    if (this.slip && slips.includes(this.slip)) this.#scrollToCorrection(withdrawnSeen);
  }

  /** Scrolls to the question whose changed withdrawals have stopped a cast. @param {Record<number, string[]>} withdrawnSeen */
  #scrollToCorrection(withdrawnSeen) {
    const withdrawn = this.#withdrawnOnScreen;
    const numbers = [...this.definition.questions.keys()];
    const changed = numbers.filter((number) => `${withdrawn[number] ?? []}` !== `${withdrawnSeen[number] ?? []}`);
    if (!changed.length) return;
    const slipsOnScreen = this.showsDirected ? this.slips : [this.slip];
    const cause = changed.find((number) => slipsOnScreen.some((slip) => slip.errors[number])) ?? changed[0];
    document.getElementById(`question-${cause}`)?.scrollIntoView();
  }

  #isExcluded({ id }) {
    return Boolean(this.definition.meeting.excluded?.some((person) => person.id === hex(unbase64url(id))));
  }

  /** Whether this own member should have a ballot, as far as the page knows. */
  #isExpected(member) {
    return Boolean(this.seat.present[member.id]) && !member.guest && !this.#isExcluded(member);
  }

  /** Whether a node's answer is unlikely to add a warning or a name above this member's choices, which would move them. */
  #isOrdinary = (member) =>
    this.vote.entitled >= CROWD && member.weight === 1 && !member.group && !this.seat.proxies?.isHolder(member);

  hear(vote) {
    const wasOpen = this.isOpen;
    this.vote = vote;
    this.hearOfCorrection(vote.corrected_at);
    if (wasOpen && !this.isOpen) this.seat.page.turn();
  }

  /** Lets every waiting ballot read a new correction. @param {number} index Its entry in the log. */
  hearOfCorrection(index = 0) {
    if (index <= this.correctedAt) return;
    this.correctedAt = index;
    for (const slip of this.slips) slip.prepare();
  }

  /** Shows an ordinary ballot as soon as most nodes have signed for it. All else is asked for while the member reads. */
  async #begin({ definition, opening }, isNews) {
    const { seat } = this;
    demand(this.definition.meeting?.id === hex(unbase64url(seat.id)), "the vote is not of this meeting");
    this.eid = frameHash("election", unbase64url(definition));
    await this.#persist(() => loadForms(this.definition.questions));
    this.scheme = await this.#persist(() => loadVoting({ scheme: this.definition.scheme }));
    if (this.isOpen) await this.#persist(() => seat.log.confirmOpening(unbase64url(this.id), this.eid, opening));
    if (isNews && this.isOpen) {
      const expected = seat.members.filter((member) => this.#isExpected(member));
      if (expected.every(this.#isOrdinary)) await this.#persist(() => this.#deal(expected));
      await new Promise((go) => setTimeout(go, Math.random() * APART_MS * this.vote.entitled));
    }
    await this.#persist(this.#read);
  }

  /** After something has happened to the login's members. Throws NoAnswer, Refused. */
  async readAgain() {
    await this.ready;
    if (!this.problem && this.seat.round === this) await this.#read();
  }

  /** Whether a vote was cast or taken back elsewhere since this was read. @param {string[]} voted As the stream tells it. */
  isOutdatedBy(voted) {
    const isCastHere = (id) =>
      this.slips.some((slip) => slip.member === id && ["sending", "recorded"].includes(slip.screen));
    const hasChanged = (id) => voted.includes(id) !== this.#voted.includes(id) && !isCastHere(id);
    return Boolean(this.shown) && [...voted, ...this.#voted].some(hasChanged);
  }

  /** Whether hands and slips may have changed a waiting ballot's warning. In a large hall, they hardly ever do. */
  hasOutdatedWarning({ id, on_paper: ticks = 0 }) {
    if (id !== this.id || !this.shown || isNamed(this.definition) || ticks === this.#ticks) return false;
    const mayBeFew = ({ alike }) => alike - Math.max(ticks, this.#ticks) < CROWD;
    return this.isOpen && this.slips.some((slip) => slip.isBlank && mayBeFew(slip.own));
  }

  #read = oneAtATime(async () => {
    const { seat } = this;
    const [voted, turnoutBefore] = [seat.known.own?.voted ?? [], seat.known.turnout];
    const shown = await api.get(`/api/elections/${this.id}`).catch((error) => {
      if (error.refusal !== "UnknownElection") throw error;
    });
    if (!shown?.eid) throw new NoAnswer("the node has not heard of the opening yet");
    const voters = seat.own(shown.voters);
    const isHolder =
      voters.some((voter) => voter.as_proxy) || seat.members.some((member) => seat.proxies?.isHolder(member));
    if (isHolder && !this.holder) {
      const [{ Holder }] = await Promise.all([import("./holder.mjs"), seat.readProxies()]);
      this.holder = await Holder.open(this);
    }
    await this.holder?.read({ ...shown, voters });
    if (seat.members.some((member) => this.#isExcluded(member))) {
      const { exclusions } = await api.get(`/api/meetings/${seat.id}/exclusions/own`);
      this.exclusions = exclusions.filter(({ vote }) => vote === this.id);
    }
    [this.shown, this.#voted, this.#ticks] = [shown, voted, shown.on_paper];
    await this.#deal(voters);
    this.hearOfCorrection(newestCorrection(shown));
    this.prepare();
    // The stream may have told of more while this answer was on its way.
    const { own, turnout = {} } = seat.known;
    const hasMissedTicks = turnout !== turnoutBefore && this.hasOutdatedWarning(turnout);
    if (seat.round === this && (this.isOutdatedBy(own?.voted ?? []) || hasMissedTicks)) seat.catchUp();
  });

  /** The own members whose ballot is with their holder, or was cast by the holder. */
  get represented() {
    const isOwn = (voter) => this.seat.members.some(({ id }) => id === voter.id);
    return (this.shown?.voters ?? []).filter((voter) => voter.represented && isOwn(voter));
  }

  /** Why this member's ballot has left the page, in words. */
  lostProxy({ id, name, number, email }) {
    const key = this.seat.proxies?.givenBy(id) ? "proxy.lost.present" : "proxy.lost.back";
    return t(key, { name: name || number || email || id });
  }

  /** A slip for each of these members. What was marked on one stays. */
  async #deal(members) {
    const before = this.slip;
    const slipOf = (member) => this.slips.find((slip) => slip.member === member.id) ?? new Slip(this, member, members);
    const slips = members.map(slipOf);
    for (const slip of slips) await slip.take(members);
    const gone = this.slips.filter((slip) => !slips.includes(slip));
    for (const slip of gone) slip.withdraw();
    const lost = [...this.lostProxies, ...gone.map(({ own }) => own).filter((member) => member.as_proxy)];
    this.lostProxies = lost.filter((member) => !members.some(({ id }) => id === member.id));
    this.slips = slips;
    if (!slips.includes(this.chosen)) this.chosen = null;
    if (this.slip === before) this.seat.page.update();
    else this.seat.page.turn();
  }

  async #persist(work) {
    for (let failures = 0; ; failures++) {
      try {
        return await work();
      } catch (error) {
        if (!mayPass(error) || this.seat.round !== this) throw error;
        recoverFrom(error);
        await online(Math.max(error.waitS ?? 0, pauseMs(failures) / 1000));
      }
    }
  }

  #fail(error) {
    this.problem = explain(error).text;
    if (isSignedOut(error)) this.seat.startOver(this.problem);
    this.seat.page.update();
  }
}
