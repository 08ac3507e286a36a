// @ts-check
// A simple vote on one screen: what is decided, who votes, and until when. It edits the same draft as the summary does.

import { api } from "../../ui/api.mjs";
import { button, field, notice } from "../../ui/components.mjs";
import { icon, linkButton, menuButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { keyed } from "../../ui/keyed.mjs";
import { html, nothing, svg } from "../../ui/page.mjs";
import { facesYesOrNo, firstFault } from "../contests/checks.mjs";
import { hasLists, isBegun, MOST_CONTESTS, newMotion, seatsOf, subjectOf } from "../contests/contest.mjs";
import { ContestForm } from "../contests/form.mjs";
import { textField } from "../contests/parts.mjs";
import { annualVote, newQuestion, proposedTitle, withSubject } from "../contests/starting-points.mjs";
import { deleting } from "../draft/deleting.mjs";
import { submitting } from "../parts/form.mjs";
import { MEETING_FROM_START } from "../parts/route.mjs";
import { LastList } from "../roll/last-list.mjs";
import { ListField } from "../roll/list-field.mjs";
import { Deadline } from "./deadline.mjs";
import { majorityField, optionFields } from "./fields.mjs";
import { obstacleIn } from "./obstacle.mjs";

/** @import { Contest, Subject } from "../contests/contest.mjs" */

/** @type {Subject[]} */
const SUBJECTS = ["motion", "people", "things", "lists"];

const ICONS = {
  motion: "M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18zM8 12.500l2.800 2.800L16 9.500",
  people: "M12 11.500a4 4 0 1 0 0-8 4 4 0 0 0 0 8zM4.500 20.500c.600-4 3.500-6 7.500-6s6.900 2 7.500 6",
  things: "M12 3v3M12 13v8M9 21h6M5 6h12l3.500 3.500L17 13H5z",
  lists: "M3 4h7.500v16H3zM13.500 4H21v16h-7.500zM6 9h1.500M6 13h1.500M16.500 9H18M16.500 13H18",
  annual: "M4 5.500h16v15H4zM4 10h16M8.500 3v4M15.500 3v4M8 14h8M8 17h5",
  meeting: "M3 4h18v12H3zM12 16v4.500M8 20.500h8M8 12.500v-2M12 12.500v-5M16 12.500V9",
};

/** @param {keyof typeof ICONS} name */
const pictogram = (name) => html`<svg viewBox="0 0 24 24" aria-hidden="true">${svg`<path d=${ICONS[name]} />`}</svg>`;

/** @param {keyof typeof ICONS} name */
const tileFace = (name) =>
  html`${pictogram(name)}<span><strong>${t(`simple.start.${name}`)}</strong> <small>${t(`simple.start.${name}.about`)}</small></span>`;

export class Screen {
  isAlone = true;
  /** What is asked below each kind of question. @type {Record<string, (form: ContestForm) => unknown>} */
  #fields = { motion: majorityField, people: optionFields, things: optionFields, lists: () => nothing };

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.list = new ListField(desk);
    this.lastList = new LastList(desk);
    this.deadline = new Deadline(desk);
    if (!desk.draft.contests.length) desk.draft.contests = [newMotion()];
  }

  async load() {
    if (api.user) this.lastList.load();
    await this.#loadListFields();
  }

  async #loadListFields() {
    if (this.desk.draft.contests.some(hasLists))
      this.#fields.lists = (await import("./party-lists.mjs")).partyListFields;
  }

  /** Puts a question in at this place, instead of `count` others. @param {Contest} contest @param {number} number @param {number} count */
  async #put(contest, number, count) {
    const { desk } = this;
    this.#change(() => desk.draft.contests.splice(number, count, contest));
    if (!count) document.getElementById(`text-${number}`)?.focus();
    await this.#loadListFields().catch(desk.report);
    desk.page.update();
  }

  /** @param {number} number @param {Subject} subject */
  #setSubject(number, subject) {
    return this.#put(withSubject(this.desk.draft.contests[number], subject), number, 1);
  }

  #proposeAnnualVote() {
    const { desk } = this;
    const { title, contests } = annualVote();
    desk.problem = null;
    desk.type({ title: desk.draft.title || title, contests });
    document.getElementById("title")?.focus();
  }

  get #takesNominations() {
    return this.desk.draft.contests.some(({ nominations }) => nominations);
  }

  /** "The same people as last time" for an empty list, and "Add me" for one that lacks the organiser. */
  #shortcut() {
    const { desk, list } = this;
    const own = api.user?.email;
    const offer = this.lastList.offer(list);
    if (offer) return offer;
    if (!own || !list.isAppendable || list.voters.some(({ email }) => email === own)) return nothing;
    return linkButton(
      t("simple.voters.me"),
      desk.updating(() => list.append(own)),
    );
  }

  get #isEmpty() {
    return !this.desk.draft.contests.some(isBegun);
  }

  view() {
    const { desk } = this;
    if (this.list.isTableOpen) return this.list.table();
    const obstacle = this.#takesNominations ? "nominations" : obstacleIn(this.list.voters);
    const isSingle = desk.draft.contests.length === 1;
    const voters = { label: t("simple.voters"), hint: t("simple.voters.hint"), error: desk.errorAt("roll") };
    return html`<div class="simple">
      <h1>${t("simple")}</h1>
      <form novalidate @submit=${submitting(() => this.#review())}>
        ${isSingle ? this.#startingPoints() : nothing}
        <div class="card ${isSingle ? "" : "several"}">
          ${this.#questions()}
          <div class="halves">${this.list.view({ ...voters, shortcut: this.#shortcut() })}${this.deadline.view()}</div>
          ${obstacle ? notice({ text: t(`simple.obstacle.${obstacle}`) }) : nothing} ${desk.problems()}
          <div class="actions">
            ${button(t(obstacle ? "onward" : "simple.review"), { kind: "main", type: "submit" })}
            ${button(t("simple.more"), { onClick: () => this.#openSummary() })}
          </div>
        </div>
      </form>
      ${isSingle ? nothing : html`<p class="under"><a href=${MEETING_FROM_START}>${t("simple.meeting")}</a></p>`}
      ${deleting(desk)}
    </div>`;
  }

  /** Asks what the only question decides. Several questions each ask that themselves. */
  #startingPoints() {
    const [contest] = this.desk.draft.contests;
    /** @param {Subject} subject */
    const tile = (subject) => html`<label class="tile">
      <input type="radio" name="start" value=${subject} .checked=${subjectOf(contest) === subject}
        @change=${() => this.#setSubject(0, subject)} />
      ${tileFace(subject)}
    </label>`;
    const hasTyping = isBegun(contest) || Boolean(contest.aside && isBegun({ ...contest.aside, text: "" }));
    return html`<fieldset class="starting-points"><legend>${t("kind")}</legend>
      ${SUBJECTS.map(tile)}
      <a class="tile" href=${MEETING_FROM_START}>${tileFace("meeting")}</a>
      <button class="tile" type="button" ?disabled=${hasTyping} @click=${() => this.#proposeAnnualVote()}>${tileFace("annual")}</button>
    </fieldset>`;
  }

  #questions() {
    const { desk } = this;
    const { contests, title } = desk.draft;
    const titleField = field({
      ...{ name: "title", label: t("about.title"), value: title, maxlength: 200, error: desk.errorAt("title") },
      onInput: (value) => desk.type({ title: value }),
    });
    return html`${contests.length === 1 && title === proposedTitle(contests) ? nothing : titleField}
      ${contests.map((contest, number) => keyed(contest.id, this.#question(contest, number)))}`;
  }

  /** @param {Contest} contest @param {number} number */
  #question(contest, number) {
    const { contests } = this.desk.draft;
    const form = new ContestForm(this.desk, contest, number, (apply) => this.#change(apply));
    const subject = subjectOf(contest);
    const hint = subject === "motion" ? "" : t(`simple.question.${subject}`);
    return html`${contests.length === 1 ? textField(form, t("simple.question"), hint) : this.#oneOfSeveral(form)}
      ${this.#fields[subject](form)} ${contests.length < MOST_CONTESTS ? this.#adding(number + 1) : nothing}`;
  }

  /** Draws a question's text, its kind and the cross that removes it. @param {ContestForm} form */
  #oneOfSeveral(form) {
    const { contest, number } = form;
    const remove = () => {
      this.#change(() => this.desk.draft.contests.splice(number, 1));
      document.getElementById(`add-question-${Math.max(number, 1)}`)?.focus();
    };
    /** @type {[string, string][]} */
    const subjects = SUBJECTS.map((name) => [
      name,
      `${t(`simple.start.${name}`)} · ${t(`simple.start.${name}.about`)}`,
    ]);
    const choose = (/** @type {string} */ subject) => this.#setSubject(number, /** @type {Subject} */ (subject));
    return html`<div class="asked">${textField(form, t("questions.number", { number: number + 1 }))}
        ${linkButton(icon("close"), remove, { name: t("simple.remove", { number: number + 1 }) })}</div>
      <div class="halves">${form.select("kind", t("kind"), subjectOf(contest), subjects, choose)}</div>`;
  }

  /** Offers every kind of question for this place. @param {number} number */
  #adding(number) {
    const items = SUBJECTS.map((subject) => ({
      label: t(`simple.start.${subject}`),
      value: t(`simple.start.${subject}.about`),
      onClick: () => this.#put(newQuestion(subject), number, 0),
    }));
    return html`<div class="adding">${menuButton({ id: `add-question-${number}`, label: t("questions.more"), groups: [items] })}</div>`;
  }

  /** The title follows the questions, unless somebody has typed one. @param {() => unknown} apply */
  #change(apply) {
    const { desk } = this;
    const isProposed = !desk.draft.title || desk.draft.title === proposedTitle(desk.draft.contests);
    apply();
    desk.problem = null;
    desk.type(isProposed ? { title: proposedTitle(desk.draft.contests) } : {});
  }

  #openSummary() {
    const isEmpty = this.#isEmpty;
    if (isEmpty) this.desk.draft.contests = [];
    this.desk.go(isEmpty ? "about" : "summary");
  }

  #review() {
    const { desk, list } = this;
    const { contests, title } = desk.draft;
    const withoutSeats = contests.findIndex((contest) => hasLists(contest) && seatsOf(contest) === 1);
    const fault = [
      firstFault(contests),
      withoutSeats >= 0 && { field: `seats-${withoutSeats}`, text: t("simple.seats.missing") },
      !title.trim() && { field: "title", text: t("about.title.missing") },
      list.isEmpty && { field: "roll", text: t("simple.voters.missing") },
      this.deadline.fault,
    ].find(Boolean);
    if (fault) desk.refuse(fault.field, fault.text);
    else list.afterLook(() => this.#openReview());
  }

  /** A Yes/No vote puts a colon and its own question after the text, so the text loses its question marks. */
  #openReview() {
    const { desk } = this;
    for (const contest of desk.draft.contests.filter(facesYesOrNo)) {
      contest.text = contest.text.replace(/^\s*¿?(.*\S)\s*[?？؟]\s*$/, "$1");
      desk.typed();
    }
    desk.go(this.#takesNominations ? "summary" : "review");
  }
}
