// @ts-check
// Raised hands in the room. One tap ticks a member off and notes the answer, and closing the vote records all of them.

import { searchFor } from "../../lists/members.mjs";
import { api } from "../../ui/api.mjs";
import { ask, asWritten, button, choice, dialog, field, notice, progress } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { PaperForm } from "../paper/form.mjs";
import { memberName } from "../paper/summary.mjs";
import { isSingleChoice } from "../paper/typing.mjs";
import { PaperVotes } from "../paper/votes.mjs";
import { wholeRoll } from "../roll-pages.mjs";
import { adoptHands, shareHand } from "./hand-notes.mjs";

/** @import { Schemas } from "#api" */

/** So many members are listed at a time. */
const SHOWN = 30;

export class Hands {
  /** Those of the vote that is open, or waits for its hands. @type {PaperForm | null} */
  #form = null;
  /** That vote's roll. @type {Schemas["VoterView"][]} */
  #roll = [];
  /** Whether the code file, which may have the names, was open when the roll was read. */
  #hadFile = false;
  /** @type {Set<string>} */
  #withoutPhone = new Set();
  #find = "";
  /** Taps come faster than their answers. Each waits for the one before. @type {Promise<unknown>} */
  #ticking = Promise.resolve();
  /** So many of them are under way. */
  #taps = 0;
  #isClosing = false;

  /**
   * @param {import("../desk.mjs").Desk} desk
   * @param {(work: () => Promise<unknown>) => Promise<unknown>} run Does the work, and reads the meeting again.
   */
  constructor(desk, run) {
    this.desk = desk;
    this.run = run;
  }

  /** @param {Schemas["ElectionView"]} vote The one that was opened last. */
  async load(vote) {
    const { desk } = this;
    const isAtHand = vote?.status === "open" || vote?.awaits_paper;
    const known = vote?.id === this.#form?.votes.election.id ? this.#form : null;
    const form = isAtHand ? (known ?? new PaperForm(new PaperVotes(desk, vote))) : null;
    const [{ members }] = await Promise.all([api.get(`${desk.meetingPath}/without-phone`), form?.votes.load()]);
    if (form) await this.#follow(form);
    const hasFile = Boolean(desk.codes.file);
    if (form && (form !== this.#form || hasFile !== this.#hadFile)) this.#roll = await this.#rollOf(vote);
    this.#hadFile = hasFile;
    [this.#form, this.#withoutPhone] = [form, new Set(members)];
  }

  /** Shows what other devices did, but not while a tap on this one is under way. @param {PaperForm} form */
  async #follow(form) {
    if (this.#taps) return;
    for (const member of this.#roll) {
      const [part] = form.partsOf({ key: member.id, voters: [member] });
      if (part.typed.noted && !form.votes.isTicked(member)) form.change(part, { cells: {}, noted: "" });
    }
    await adoptHands(form);
  }

  /** @param {{id: string}} vote @param {object} [wanted] @returns {Promise<Schemas["VoterView"][]>} */
  #rollOf({ id }, wanted = {}) {
    const { election, codes } = this.desk;
    return wholeRoll({ election, codes, path: `/api/elections/${id}` }, wanted);
  }

  /** How many are ticked off in the vote at hand. */
  get count() {
    return this.#form?.votes.state.voters.length ?? 0;
  }

  /** Before a vote opens. @param {Schemas["VoterView"][]} members All on the meeting's list. */
  withoutPhone(members) {
    const names = members.filter(({ id }) => this.#withoutPhone.has(id)).map(memberName);
    if (!names.length) return nothing;
    const listed = [...names.slice(0, SHOWN), ...(names.length > SHOWN ? ["…"] : [])].join(", ");
    return notice({
      title: t("hands.without", { count: names.length }),
      text: html`${asWritten(listed)}<br />${t("hands.without.text")}`,
    });
  }

  /** While the vote is open. */
  view() {
    const { desk } = this;
    const form = this.#form;
    if (!form || desk.isObserver || desk.meeting?.code_file_lost_at) return nothing;
    const isDue = (/** @type {Schemas["VoterView"]} */ member) =>
      this.#withoutPhone.has(member.id) || form.votes.isTicked(member);
    const due = this.#roll.filter(isDue).slice(0, SHOWN);
    const others = this.#roll.filter((member) => !due.includes(member));
    /** @param {string} value */
    const onInput = (value) => {
      this.#find = value;
      desk.page.update();
    };
    const search = field({ name: "find-hand", label: t("chair.find"), type: "search", value: this.#find, onInput });
    const more = html`<details class="rare"><summary>${t(due.length ? "hands.others" : "hands.some")}</summary>
      ${others.length > SHOWN ? search : nothing}
      ${others
        .filter(searchFor(this.#find))
        .slice(0, SHOWN)
        .map((member) => this.#line(form, member))}</details>`;
    const onYes = () => this.#takeAll(form);
    return html`<section class="card" id="hands">
      ${due.length ? html`<h2>${t("hands.title")}</h2><p class="hint">${t("hands.hint")}</p>` : nothing}
      ${due.map((member) => this.#line(form, member))} ${others.length ? more : nothing}
      <p>${button(t("hands.all"), { kind: "quiet", onClick: () => ask("all-hands") })}</p>
      ${dialog({ id: "all-hands", title: t("hands.all"), text: t("hands.all.text"), yes: t("hands.all.yes"), no: t("chair.back"), onYes })}
    </section>`;
  }

  /**
   * Answers that take more than one tap are entered after the close.
   * @param {PaperForm} form @param {Schemas["VoterView"]} member
   */
  #line(form, member) {
    const { votes } = form;
    const [part, ...more] = form.partsOf({ key: member.id, voters: [member] });
    const isTicked = votes.isTicked(member);
    /** @param {boolean} undo */
    const tick = (undo) => {
      const send = async () => {
        // A refusal is not shown in the row, which is folded away once its member has voted online.
        if (votes.isTicked(member) === undo) await this.desk.try(() => votes.tick([member.id], undo));
        if (!votes.isTicked(member)) form.change(part, { cells: {}, noted: "" });
        else if (form.hasAnswer(member)) await shareHand(form, member);
      };
      this.#taps += 1;
      this.#ticking = this.#ticking.then(send).finally(() => (this.#taps -= 1));
    };
    const isOneTap = !more.length && isSingleChoice(part.question);
    const label = t("hands.later");
    const answers = isOneTap
      ? form.choices(part, () => tick(false))
      : choice({
          name: part.id,
          value: "hand",
          type: "checkbox",
          label,
          checked: isTicked,
          onChange: (isOn) => tick(!isOn),
        });
    return html`<fieldset class="hand"><legend>${asWritten(memberName(member))}</legend>${answers}
      ${isOneTap && isTicked ? button(t("paper.untick"), { kind: "quiet", onClick: () => tick(true) }) : nothing}</fieldset>`;
  }

  /** Everybody who has not voted yet does so by hand. @param {PaperForm} form */
  async #takeAll({ votes }) {
    await this.settled();
    await this.whileClosing(async () => {
      const waiting = await this.#rollOf(votes.election, { took_part: "no" });
      await votes.tick(waiting.map(({ id }) => id));
      await this.close(votes.election);
    });
  }

  settled = () => this.#ticking;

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
    if (!form || desk.isObserver) return notice({ text: t("paper.waits") });
    const onClick = () => {
      const batches = form.batches();
      if (batches) this.run(() => this.#enter(form, batches));
    };
    return html`<div id="hands"><p>${t("hands.enter.lead")}</p> ${this.#forAllOthers(form)} ${form.view()}
      <div class="actions">${button(t("hands.enter"), { kind: "main", busy: desk.busy, onClick })}</div></div>`;
  }

  /** Where hands are entered by name, the chair taps the few, and then one button for all others. @param {PaperForm} form */
  #forAllOthers(form) {
    const [question, ...more] = form.votes.questions;
    const isEmpty = (/** @type {import("../paper/form.mjs").Part} */ part) =>
      !Object.values(part.typed.cells).some(Boolean);
    const open = form.piles.map((pile) => form.partsOf(pile)[0]).filter(isEmpty);
    if (more.length || !isSingleChoice(question) || form.piles.length < 2 || !open.length) return nothing;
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
