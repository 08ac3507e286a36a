// @ts-check
// Raised hands and paper slips in the room. One tap ticks a member off and notes a hand's answer, and closing the vote
// records all of them. Slips are counted after the close.

import { searchFor } from "../../lists/members.mjs";
import { api, NoAnswer } from "../../ui/api.mjs";
import { ask, asWritten, button, choice, dialog, field, notice, progress } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { named } from "../codes/names.mjs";
import { forget, keep, kept } from "../draft/keep.mjs";
import { PaperForm } from "../paper/form.mjs";
import { memberName } from "../paper/summary.mjs";
import { isSingleChoice } from "../paper/typing.mjs";
import { PaperVotes } from "../paper/votes.mjs";
import { inOrder, wholeRoll } from "../roll/roll-pages.mjs";
import { readSecrecy, secrecyNotice } from "../secrecy.mjs";
import { adoptHands, partOf, shareHand } from "./hand-notes.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["PaperVoterView"]} Member
 * @typedef {"hand" | "slip" | "none"} Tap
 */

/** So many members are listed at a time. */
const SHOWN = 30;

/** @param {PaperForm} form */
const unsentName = (form) => `unsent:${form.votes.election.id}`;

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
  #find = "";
  #isCorrecting = false;
  /** Taps come faster than their answers. Each waits for the one before. @type {Promise<unknown>} */
  #ticking = Promise.resolve();
  /** So many of them are under way. */
  #taps = 0;
  #isClosing = false;
  /** By member: a tap that no node has yet. This browser keeps them. @type {Record<string, Tap>} */
  #unsent = {};
  /** By member: the answer that was last tapped on this device. @type {Map<string, string>} */
  #tapped = new Map();
  /** The votes on phones that would stand out if all others were by hand. @type {Schemas["SecrecyWarning"][]} */
  #exposed = [];

  /**
   * @param {import("../desk.mjs").Desk} desk
   * @param {(work: () => Promise<unknown>) => Promise<unknown>} run Does the work, and reads the meeting again.
   * @param {{isTeller?: boolean}} [who] A teller cannot close the vote.
   */
  constructor(desk, run, { isTeller = false } = {}) {
    this.isTeller = isTeller;
    this.desk = desk;
    this.run = run;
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
    [this.#find, this.#isCorrecting] = ["", false];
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

  /** How many are ticked off in the vote at hand. */
  get count() {
    return this.#form?.votes.state.voters.length ?? 0;
  }

  /** Before a vote opens. @param {Schemas["VoterView"][]} members All on the meeting's list. @param {unknown} printSlips */
  withoutPhone(members, printSlips) {
    const names = members.filter(({ id }) => this.#withoutPhone.has(id)).map(memberName);
    if (!names.length) return nothing;
    const listed = [...names.slice(0, SHOWN), ...(names.length > SHOWN ? ["…"] : [])].join(", ");
    return notice({
      title: t("hands.without", { count: names.length }),
      text: html`${asWritten(listed)}<br />${t(printSlips === nothing ? "hands.without.text" : "slips.without.text")} ${printSlips}`,
    });
  }

  /** While the vote is open. */
  view() {
    const { desk } = this;
    const form = this.#form;
    if (!form || !this.#mayEnter || desk.meeting?.code_file_lost_at) return nothing;
    const isDue = (/** @type {Member} */ member) =>
      this.#withoutPhone.has(member.id) ||
      form.votes.isTicked(member) ||
      this.#tapped.has(member.id) ||
      member.id in this.#unsent;
    const due = this.#roll.filter(isDue).slice(0, SHOWN);
    const others = this.#roll.filter((member) => !due.includes(member));
    const more = html`<details class="rare" ?open=${this.isTeller && !due.length}><summary>${t(due.length ? "hands.others" : "hands.some")}</summary>
      ${this.#searchable(others, (member) => this.#line(form, member))}</details>`;
    const onYes = () => this.#takeAll(form);
    const text = html`<p>${t("hands.all.text")}</p>${secrecyNotice(this.#exposed)}`;
    const all = html`<p>${button(t("hands.all"), { kind: "quiet", onClick: () => this.#askAll(form) })}</p>
      ${dialog({ id: "all-hands", title: t("hands.all"), text, yes: t("hands.all.yes"), no: t("chair.back"), onYes })}`;
    const kind = form.votes.isNamed ? "hands" : "slips";
    return html`<section class="card" id="hands">
      ${due.length ? html`<h2>${t(`${kind}.title`)}</h2><p class="hint">${t(kind === "slips" && form.votes.hasClasses ? "slips.hint.classes" : `${kind}.hint`)}</p>` : nothing}
      ${this.#rows(due, (member) => this.#line(form, member))} ${others.length ? more : nothing} ${this.isTeller ? nothing : all}
    </section>`;
  }

  /** @param {Member[]} members @param {(member: Member) => unknown} line */
  #searchable(members, line) {
    /** @param {string} value */
    const onInput = (value) => {
      this.#find = value;
      this.desk.page.update();
    };
    const search = field({ name: "find-hand", label: t("chair.find"), type: "search", value: this.#find, onInput });
    return html`${members.length > SHOWN || this.#find ? search : nothing}
      ${this.#rows(members.filter(searchFor(this.#find)).slice(0, SHOWN), line)}`;
  }

  /**
   * Each member keeps their own elements. Radio buttons that passed to another member would uncheck each other.
   * @param {Member[]} members @param {(member: Member) => unknown} line
   */
  #rows(members, line) {
    const shown = new Set(members);
    return this.#roll.map((member) => (shown.has(member) ? line(member) : nothing));
  }

  /** Slips are sorted by group and weight, and the hand of an absent member is the holder's. @param {Member} member */
  #legend(member) {
    const { id, group, weight } = member;
    const holder = this.#roll.find((other) => other.id === this.#holders[id]);
    const proxy = holder ? t("chair.represented", { name: memberName(holder) }) : this.#holders[id] && t("hands.proxy");
    const details = [group, weight !== 1 && t("paper.weight", { weight }), proxy].filter(Boolean).join(" · ");
    return html`<legend>${asWritten(memberName(member))}${details ? html` <span class="soft">${details}</span>` : nothing}</legend>`;
  }

  /**
   * Answers that take more than one tap are entered after the close.
   * @param {PaperForm} form @param {Member} member
   */
  #line(form, member) {
    const { votes } = form;
    const [part, ...more] = form.partsOf({ key: member.id, voters: [member] });
    const ticked = this.#unsent[member.id] ?? votes.tickOf(member);
    /** @param {Tap} tap */
    const tick = (tap) => this.#tap(form, member, tap);
    const isOneTap = !more.length && isSingleChoice(part.question);
    const label = t("hands.later");
    const answers = isOneTap
      ? form.choices(part, () => tick("hand"))
      : choice({
          name: part.id,
          value: "hand",
          type: "checkbox",
          label,
          checked: ticked === "hand",
          onChange: (isOn) => tick(isOn ? "hand" : "none"),
        });
    // One button for both, so that the keyboard's focus stays on it.
    const isTicked = ticked !== "none";
    const hasButton = isTicked ? isOneTap || ticked === "slip" : !votes.isNamed;
    const onClick = () => tick(isTicked ? "none" : "slip");
    return html`<fieldset class="hand">${this.#legend(member)}
      ${ticked === "slip" ? html`<span class="tag good">${t("slips.ticked")}</span>` : answers}
      ${hasButton ? button(t(isTicked ? "paper.untick" : "slips.tick"), { kind: "quiet", onClick }) : nothing}
      <p role="status">${this.#doubt(form, member)}</p></fieldset>`;
  }

  /** @param {PaperForm} form @param {Member} member */
  #doubt(form, member) {
    if (this.#taps) return nothing;
    if (this.#unsent[member.id]) return html`<span class="tag warn">${t("hands.unsent")}</span>`;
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
      for (const member of this.#roll)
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

  /** @param {PaperForm} form */
  async #askAll({ votes }) {
    await this.settled();
    const read = async () => (this.#exposed = await readSecrecy(votes.election, { after: "hands" }));
    if ((await this.desk.try(read)) && document.getElementById("all-hands")) ask("all-hands");
  }

  /** Everybody who has not voted yet does so by hand. @param {PaperForm} form */
  async #takeAll({ votes }) {
    await this.settled();
    await this.whileClosing(async () => {
      const { election, codes } = this.desk;
      const path = `/api/elections/${votes.election.id}`;
      const waiting = await wholeRoll({ election, codes, path }, { took_part: "no" });
      await votes.tick(waiting.map(({ id }) => id));
      await this.close(votes.election);
    });
  }

  /** Resolves when every tap has been sent, or has failed once more. */
  settled() {
    this.#sendUnsent();
    return this.#ticking;
  }

  /** As `run`, for work that closes the vote. It may record the hands, so their form waits. @param {() => Promise<unknown>} work */
  async whileClosing(work) {
    this.#isClosing = true;
    await this.run(work);
    this.#isClosing = false;
    this.desk.page.update();
  }

  /**
   * Closes the vote, and records its hands if the chair has seen all their answers.
   * @param {Schemas["ElectionView"]} vote
   */
  async close(vote) {
    if (this.#hasUnticked) throw new NoAnswer("a raised hand is not saved yet");
    const closed = await act(this.desk, "close", {}, vote);
    const form = this.#form;
    if (!closed.awaits_paper || !form || form.votes.election.id !== vote.id) return;
    await form.votes.load();
    if (!(await adoptHands(form))) await this.#enter(form, form.batches({ quietly: true }));
  }

  /** @param {PaperForm} form @param {ReturnType<PaperForm["batches"]>} batches */
  async #enter(form, batches) {
    if (!batches) return;
    await form.votes.enter(batches, form.votes.state.version);
    form.forget();
  }

  /** After the close, while the count waits for the hands. */
  entering() {
    const { desk } = this;
    const form = this.#form;
    if (this.#isClosing) return progress({ label: t("next.counting") });
    if (!form || !this.#mayEnter) return notice({ text: t("paper.waits") });
    const onClick = () => {
      const batches = form.batches();
      if (batches) this.run(() => this.#enter(form, batches));
    };
    const kind = form.votes.state.voters.some(({ slip }) => slip) ? "slips" : "hands";
    return html`<div id="hands"><p>${t(`${kind}.enter.lead`)}</p> ${this.#forAllOthers(form)} ${form.view()} ${this.#corrections(form)}
      <div class="actions next-action">${button(t(`${kind}.enter`), { kind: "main", busy: desk.busy, onClick })}</div></div>`;
  }

  /** For a box that has more or fewer slips than were ticked off. @param {PaperForm} form */
  #corrections(form) {
    if (this.desk.meeting?.code_file_lost_at) return nothing;
    /** @param {{target: HTMLDetailsElement}} event */
    const toggle = ({ target }) => {
      this.#isCorrecting = target.open;
      this.desk.page.update();
    };
    /** @param {Member} member */
    const line = (member) => {
      const ticked = this.#unsent[member.id] ?? form.votes.tickOf(member);
      /** @param {string} key @param {Tap} tap */
      const offer = (key, tap) => button(t(key), { kind: "quiet", onClick: () => this.#tap(form, member, tap) });
      const isTicked = ticked !== "none";
      return html`<fieldset class="hand">${this.#legend(member)}
        ${isTicked ? html`<span class="tag good">${t(ticked === "slip" ? "slips.ticked" : "hands.raised")}</span>` : nothing}
        ${isTicked ? offer("paper.untick", "none") : offer("hands.raise", "hand")}
        ${isTicked || form.votes.isNamed ? nothing : offer("slips.tick", "slip")}
        <p role="status">${this.#doubt(form, member)}</p></fieldset>`;
    };
    const list = () => html`<p class="hint">${t("hands.correct.hint")}</p>${this.#searchable(this.#roll, line)}`;
    return html`<details class="rare" id="correct-hands" @toggle=${toggle}><summary>${t("hands.correct")}</summary>
      ${this.#isCorrecting ? list() : nothing}</details>`;
  }

  /** Where hands are entered by name, the chair taps the few, and then one button for all others. @param {PaperForm} form */
  #forAllOthers(form) {
    const [question, ...more] = form.votes.questions;
    const isEmpty = (/** @type {import("../paper/form.mjs").Part} */ part) =>
      !Object.values(part.typed.cells).some(Boolean);
    const hands = form.piles.filter(({ voters }) => !voters[0].slip);
    const open = hands.map((pile) => form.partsOf(pile)[0]).filter(isEmpty);
    if (more.length || !isSingleChoice(question) || hands.length < 2 || !open.length) return nothing;
    /** @param {string} name @param {number} option */
    const offer = (name, option) => {
      const onClick = () => {
        for (const part of open) form.change(part, { cells: { [option]: String(part.pile.voters.length) } });
      };
      return button(t("hands.rest", { name }), { onClick });
    };
    return html`<div class="actions">${question.options.map(offer)}</div>`;
  }
}
