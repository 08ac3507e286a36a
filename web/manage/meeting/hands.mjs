// @ts-check
// Raised hands and paper slips in the room. One tap ticks a member off and notes a hand's answer, and closing the vote
// records all of them. Slips are counted after the close.

import { CROWD } from "../../lib/anonymity.mjs";
import { sortedById } from "../../lists/mixing.mjs";
import { api, NoAnswer } from "../../ui/api.mjs";
import { asWritten, button, choice, notice, progress } from "../../ui/components.mjs";
import { linkButton, moreFields } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { fullText } from "../../ui/motion.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { PaperForm } from "../paper/form.mjs";
import { markName, memberName } from "../paper/summary.mjs";
import { isAnsweredByTicks, isSingleChoice, optionsOf } from "../paper/typing.mjs";
import { PaperVotes } from "../paper/votes.mjs";
import { forget, keep, kept } from "../parts/keep.mjs";
import { named, someOf } from "../parts/names.mjs";
import { inOrder } from "../parts/roll-pages.mjs";
import { MemberList, nameOf } from "../roll/member-list.mjs";
import { adoptHands, partOf, shareHand } from "./hand-notes.mjs";
import { comparisonView, readReports, sendingView } from "./teller-counts.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["PaperVoterView"]} Member
 * @typedef {Schemas["ExclusionView"]} Exclusion
 * @typedef {"hand" | "slip" | "none"} Tap
 */

/** @param {PaperForm} form */
const unsentName = (form) => `unsent:${form.votes.election.id}`;

/** Rankings, grades, numbers of votes and several questions are entered after the close. @param {PaperForm} form */
const isAnsweredAtOnce = ({ votes: { questions } }) => questions.length === 1 && isAnsweredByTicks(questions[0]);

/** The log has who raised a hand, but a restart of all servers can lose the answer. @param {PaperForm} form @param {Member} member */
const lacksAnswer = (form, member) =>
  isAnsweredAtOnce(form) && form.votes.tickOf(member) === "hand" && !form.hasAnswer(member);

/** @param {PaperForm} form */
const kindOf = (form) => (form.votes.state.voters.some(({ slip }) => slip) ? "slips" : "hands");

export class Hands {
  /** Those of the vote that is open, or waits for its hands. @type {PaperForm | null} */
  #form = null;
  /** That vote's roll. @type {Member[]} */
  #roll = [];
  /** Whether the code file, which may have the names, was open when the roll was read. */
  #hadFile = false;
  /** @type {Set<string>} */
  #withoutPhone = new Set();
  /** By represented member: the id of the holder. @type {Record<string, string>} */
  #holders = {};
  /** The tellers' counts after the close. @type {import("./teller-counts.mjs").Report[]} */
  #reports = [];
  /** Taps come faster than their answers. Each waits for the one before. @type {Promise<unknown>} */
  #ticking = Promise.resolve();
  /** So many of them are under way. */
  #taps = 0;
  #isClosing = false;
  /** By member: a tap that no node has yet. This browser keeps them. @type {Record<string, Tap>} */
  #unsent = {};
  /** By member: the answer that was last tapped on this device. @type {Map<string, string>} */
  #tapped = new Map();
  /** Whose answer was missing when this device closed the vote. @type {Member[]} */
  #lost = [];

  /** @param {import("./controls.mjs").Controls} controls @param {{isTeller?: boolean}} [who] */
  constructor(controls, { isTeller = false } = {}) {
    this.controls = controls;
    this.desk = controls.desk;
    this.isTeller = isTeller;
    this.list = new MemberList(this.desk, "find-hand");
  }

  /** @param {Schemas["ElectionView"] | undefined} vote The one that was opened last. */
  async load(vote) {
    const { desk } = this;
    const isAtHand = vote && (vote.status === "open" || (vote.awaits_paper && vote.status !== "cancelled"));
    const known = vote?.id === this.#form?.votes.election.id ? this.#form : null;
    const form = isAtHand ? (known ?? new PaperForm(new PaperVotes(desk, vote))) : null;
    const [phoneless] = await Promise.all([api.get(`${desk.meetingPath}/without-phone`), form?.votes.load()]);
    if (form !== this.#form) this.#turnTo(form);
    if (form) await this.#follow(form);
    this.#reports = form && vote?.status !== "open" ? await readReports(form) : [];
    const hasFile = Boolean(desk.codes.file);
    if (form && (form !== this.#form || hasFile !== this.#hadFile)) this.#roll = await this.#rollOf(form);
    this.#hadFile = hasFile;
    [this.#form, this.#withoutPhone, this.#holders] = [form, new Set(phoneless.members), phoneless.holders ?? {}];
    if (!this.#taps) this.#sendUnsent();
  }

  /** Taps for a vote that is over can no longer be sent, and the teller must know. @param {PaperForm | null} form */
  #turnTo(form) {
    const names = this.#roll.filter(({ id }) => this.#unsent[id]).map(memberName);
    if (this.#form && names.length) {
      this.desk.refuse("", t("hands.too_late", { names: names.join(", ") }));
      forget(unsentName(this.#form));
    }
    this.#unsent = (form && kept(unsentName(form))) || {};
    this.#tapped.clear();
    this.#lost = [];
    this.list.query = "";
  }

  /** Shows what other devices did, but not while a tap on this one is under way. @param {PaperForm} form */
  async #follow(form) {
    if (this.#taps) return;
    for (const member of this.#roll) {
      const part = partOf(form, member);
      if (part.typed.noted && !form.votes.isTicked(member) && !this.#unsent[member.id])
        form.change(part, { cells: {}, noted: "" });
    }
    await adoptHands(form);
  }

  /** @param {PaperForm} form @returns {Promise<Member[]>} */
  async #rollOf({ votes: { election } }) {
    const { voters } = await api.get(`/api/elections/${election.id}/paper/roll`);
    return (election.way === "code" ? named(voters, this.desk.codes.file) : voters).sort(inOrder);
  }

  get #mayEnter() {
    return this.isTeller || !this.desk.isObserver;
  }

  /** Whether this vote's hands are loaded. @param {{id: string}} vote */
  isFor({ id }) {
    return this.#form?.votes.election.id === id;
  }

  /** How many are ticked off in the vote at hand. */
  get count() {
    return this.#form?.votes.state.voters.length ?? 0;
  }

  /** Whether this member is ticked off in the vote at hand. @param {{id: string}} member */
  isTicked(member) {
    return Boolean(this.#form?.votes.isTicked(member));
  }

  /** Lists the members who are entitled in a vote, and have no phone for it. @param {Exclusion[]} exclusions */
  #offline(exclusions) {
    const excluded = new Set(exclusions.map(({ member }) => member.id));
    return [...this.#withoutPhone].filter((id) => !excluded.has(id) && !excluded.has(this.#holders[id]));
  }

  /**
   * Warns before a secret vote opens if enough are entitled to keep it secret, but too few of them have a phone.
   * @param {number} entitled @param {Exclusion[]} exclusions
   */
  fewPhones(entitled, exclusions) {
    const online = entitled - this.#offline(exclusions).length;
    const isExposed = entitled >= CROWD && online > 0 && online < CROWD;
    return isExposed ? t("hands.few_phones") : "";
  }

  /**
   * Names those in the room who have a vote to cast and no phone, before a vote opens. A holder stands for the absent.
   * @param {Schemas["VoterView"][]} members All on the meeting's list. @param {boolean} hasSlips @param {Exclusion[]} exclusions
   */
  withoutPhone(members, hasSlips, exclusions) {
    const inRoom = new Set(this.#offline(exclusions).map((id) => this.#holders[id] ?? id));
    const phoneless = members.filter(({ id }) => inRoom.has(id));
    const advice = t(hasSlips ? "slips.without.text" : "hands.without.text");
    const text = html`${asWritten(someOf(phoneless, nameOf))} <span class="next-line">${advice}</span>`;
    return phoneless.length ? notice({ title: t("hands.without", { count: phoneless.length }), text }) : nothing;
  }

  /** While the vote is open. @param {unknown} showOfHands The chair's button for that. */
  view(showOfHands = nothing) {
    const form = this.#form;
    if (!form || !this.#mayEnter || this.desk.meeting?.code_file_lost_at) return nothing;
    const kind = form.votes.isNamed ? "hands" : "slips";
    const hint = t(kind === "slips" && form.votes.classes.length > 1 ? "slips.hint.classes" : `${kind}.hint`);
    return html`<section class="card" id="hands"><h2>${t(`${kind}.title`)}</h2>
      ${this.#members(form, true, showOfHands)} <p class="hint">${hint}</p></section>`;
  }

  /** Those without a phone and those who are ticked off. A search finds the others. @param {PaperForm} form @param {boolean} isOpen @param {unknown} beside */
  #members(form, isOpen, beside = nothing) {
    /** @param {Member} member */
    const isDue = ({ id }) =>
      this.#withoutPhone.has(id) || form.votes.isTicked({ id }) || this.#tapped.has(id) || id in this.#unsent;
    return html`<div class="two">${this.list.searchField(t("chair.find"))}<div class="field">${beside}</div></div>
      ${this.list.rows(this.#roll, (member) => this.#line(form, member, isOpen), isDue)}`;
  }

  /** Slips are sorted by group and weight, and the hand of an absent member is the holder's. @param {Member} member */
  #legend(member) {
    const { id, group, weight } = member;
    const holder = this.#roll.find((other) => other.id === this.#holders[id]);
    const proxy = holder ? t("chair.represented", { name: memberName(holder) }) : this.#holders[id] && t("hands.proxy");
    const details = [group, weight !== 1 && t("paper.weight", { weight }), proxy].filter(Boolean).join(" · ");
    return html`<legend>${asWritten(memberName(member))}${details ? html` <span class="soft">${details}</span>` : nothing}</legend>`;
  }

  /** @param {PaperForm} form @param {Member} member @param {boolean} isOpen */
  #line(form, member, isOpen) {
    const { votes } = form;
    const part = partOf(form, member);
    const ticked = this.#unsent[member.id] ?? votes.tickOf(member);
    /** @param {Tap} tap */
    const tick = (tap) => this.#tap(form, member, tap);
    const showsBallot = isOpen && isAnsweredAtOnce(form);
    const [label, checked] = [t(isOpen ? "hands.later" : "hands.raise"), ticked === "hand"];
    const onChange = (/** @type {boolean} */ isOn) => tick(isOn ? "hand" : "none");
    const answers = showsBallot
      ? form.choices(part, () => tick(form.hasAnswer(member) ? "hand" : "none"))
      : choice({ name: `hand-${member.id}`, value: "hand", type: "checkbox", label, checked, onChange });
    // One button for both, so that the keyboard's focus stays on it.
    const isTicked = ticked !== "none";
    const hasButton = isTicked ? showsBallot || ticked === "slip" : !votes.isNamed;
    const onClick = () => tick(isTicked ? "none" : "slip");
    return html`<fieldset class="hand">${this.#legend(member)}
      ${ticked === "slip" ? html`<span class="tag good">${t("slips.ticked")}</span>` : answers}
      ${hasButton ? linkButton(t(isTicked ? "paper.untick" : "slips.tick"), onClick) : nothing}
      <p role="status">${this.#doubt(form, member, isOpen)}</p></fieldset>`;
  }

  /** @param {PaperForm} form @param {Member} member @param {boolean} isOpen */
  #doubt(form, member, isOpen) {
    if (this.#taps) return nothing;
    if (this.#unsent[member.id]) return html`<span class="tag warn">${t("hands.unsent")}</span>`;
    if (isOpen && lacksAnswer(form, member)) return html`<span class="tag warn">${t("hands.lost")}</span>`;
    const shown = JSON.stringify(partOf(form, member).typed.cells);
    const isChanged = (this.#tapped.get(member.id) ?? shown) !== shown;
    return isChanged ? html`<span class="tag warn">${t("hands.changed")}</span>` : nothing;
  }

  /** Whether an unsent tap would change who is ticked off. An answer alone can be entered from this device. */
  get #hasUnticked() {
    return Object.entries(this.#unsent).some(([id, tap]) => this.#form?.votes.tickOf({ id }) !== tap);
  }

  /** @param {PaperForm} form @param {Member} member @param {Tap} tap */
  #tap(form, member, tap) {
    if (tap !== "hand") form.change(partOf(form, member), { cells: {}, noted: "" });
    this.#tapped.set(member.id, JSON.stringify(partOf(form, member).typed.cells));
    this.#unsent[member.id] = tap;
    keep(unsentName(form), this.#unsent);
    this.desk.problem = null;
    this.#sendUnsent();
  }

  #sendUnsent() {
    const form = this.#form;
    if (!form || !Object.keys(this.#unsent).length) return;
    const sendAll = async () => {
      // Taps pile up while the network is away, and the log must not show the order of names.
      for (const member of sortedById(this.#roll))
        if (form === this.#form && this.#unsent[member.id]) await this.#send(form, member);
    };
    this.#taps += 1;
    this.#ticking = this.#ticking.then(sendAll).finally(() => {
      this.#taps -= 1;
      this.desk.page.update();
    });
  }

  /** Without an answer the tap stays unsent. @param {PaperForm} form @param {Member} member */
  async #send(form, member) {
    const state = () => this.#unsent[member.id] + JSON.stringify(partOf(form, member).typed.cells);
    const [before, tap, ticked] = [state(), this.#unsent[member.id], form.votes.tickOf(member)];
    try {
      if (ticked !== tap && ticked !== "none") await form.votes.tick([member.id], true);
      if (ticked !== tap && tap !== "none")
        await form.votes.tick([member.id], false, tap === "slip" ? { slips: true } : {});
      if (tap === "hand" && form.hasAnswer(member) && !(await shareHand(form, member))) return;
      if (state() !== before) return; // Tapped again meanwhile.
    } catch (error) {
      if (error instanceof NoAnswer) return;
      this.desk.refuse("", `${memberName(member)}: ${this.desk.explain(error).text}`);
      if (!form.votes.isTicked(member)) form.change(partOf(form, member), { cells: {}, noted: "" });
      this.#tapped.delete(member.id);
    }
    delete this.#unsent[member.id];
    if (Object.keys(this.#unsent).length) keep(unsentName(form), this.#unsent);
    else forget(unsentName(form));
  }

  /** For work that closes the vote. It waits for all taps, and may record the hands. @param {() => Promise<unknown>} work */
  async whileClosing(work) {
    this.#sendUnsent();
    await this.#ticking;
    this.#isClosing = true;
    await this.controls.run(work);
    this.#isClosing = false;
    this.desk.page.update();
  }

  /**
   * Closes the vote, and records its hands if the chair has seen all their answers.
   * @param {Schemas["ElectionView"]} vote @param {{id: string}[]} raising These members raise their hands afterwards.
   */
  async close(vote, raising = []) {
    if (this.#hasUnticked) throw new NoAnswer("a raised hand is not saved yet");
    const form = this.#form?.votes.election.id === vote.id ? this.#form : null;
    this.#lost = form ? this.#roll.filter((member) => lacksAnswer(form, member)) : [];
    await form?.votes.tick(raising.map(({ id }) => id));
    const closed = await act(this.desk, "close", {}, vote);
    if (!closed.awaits_paper || !form) return;
    await form.votes.load();
    if (!(await adoptHands(form))) await this.#enter(form, form.batches({ quietly: true }));
  }

  /** @param {PaperForm} form @param {ReturnType<PaperForm["batches"]>} batches */
  async #enter(form, batches) {
    if (!batches) return;
    await form.votes.enter(batches, form.votes.state.version);
    form.forget();
  }

  /** After the close, while the count waits for the hands. @param {string[]} directed The absent members who gave answers. */
  entering(directed = []) {
    const { desk, controls, isTeller } = this;
    const form = this.#form;
    if (this.#isClosing) return progress({ label: t("next.counting") });
    if (!form || !this.#mayEnter) return notice({ text: t("hands.waits") });
    const kind = kindOf(form);
    // For a box that has more or fewer slips than were ticked off.
    const list = html`<p class="hint">${t("hands.correct.hint")}</p>${this.#members(form, false)}`;
    const corrections = moreFields({ id: "correct-hands", label: t("hands.correct"), content: list });
    const wording = form.votes.election.questions.map((question) => fullText(question.full_text));
    return html`${wording}<div id="hands"><p>${t(isTeller ? "teller.lead" : `${kind}.enter.lead`)}</p>
      ${this.#lost.length ? notice({ kind: "warn", title: this.#lost.map(memberName).join(", "), text: t("hands.lost") }) : nothing}
      ${isTeller ? nothing : [comparisonView(form, this.#reports), this.#forAllOthers(form, directed)]} ${form.view()}
      ${isTeller ? sendingView(form, this.#reports, controls) : nothing} ${desk.meeting?.code_file_lost_at ? nothing : corrections}</div>`;
  }

  /** Draws the chair's button that records what she has entered. */
  recordButton() {
    const form = this.#form;
    if (!form || this.#isClosing || this.desk.isObserver) return nothing;
    const onClick = () => {
      const batches = form.batches();
      if (batches) this.controls.run(() => this.#enter(form, batches));
    };
    return button(t(`${kindOf(form)}.enter`), { kind: "main", onClick });
  }

  /**
   * Where hands are entered by name, the chair taps the few, and then one button for all others. The `directed` members
   * do not follow the room, so it never fills in theirs.
   * @param {PaperForm} form @param {string[]} directed
   */
  #forAllOthers(form, directed) {
    const [question, ...more] = form.votes.questions;
    const isEmpty = (/** @type {import("../paper/form.mjs").Part} */ part) =>
      !Object.values(part.typed.cells).some(Boolean);
    const hands = form.piles.filter(({ voters }) => !voters[0].slip);
    const open = hands.map((pile) => form.partsOf(pile)[0]).filter(isEmpty);
    const others = open.filter(({ pile }) => !pile.voters.some(({ id }) => directed.includes(id)));
    if (more.length || !isSingleChoice(question) || hands.length < 2 || !others.length) return nothing;
    /** @param {number} option */
    const offer = (option) => {
      const onClick = () => {
        for (const part of others) form.change(part, { cells: { [option]: String(part.pile.voters.length) } });
      };
      return button(t("hands.rest", { name: markName(question, option) }), { onClick });
    };
    return html`<div class="actions">${optionsOf(question).map(offer)}</div>
      ${others.length < open.length ? html`<p class="small soft">${t("desk.totals.others")}</p>` : nothing}`;
  }
}
