// @ts-check
// A simple vote on one screen: what is decided, who votes, and until when. It edits the same draft as the summary does.

import { api } from "../../ui/api.mjs";
import { button, field, notice } from "../../ui/components.mjs";
import { icon, linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing, svg } from "../../ui/page.mjs";
import { facesYesOrNo, firstFault } from "../contests/checks.mjs";
import { hasLists, isBegun, MOST_CONTESTS, newElection, newMotion, seatsOf, subjectOf } from "../contests/contest.mjs";
import { ContestForm } from "../contests/form.mjs";
import { textField } from "../contests/parts.mjs";
import { proposedTitle, startFrom, startingPointOf } from "../contests/starting-points.mjs";
import { deleting } from "../draft/deleting.mjs";
import { submitting } from "../parts/form.mjs";
import { MEETING_FROM_START } from "../parts/route.mjs";
import { LastList } from "../roll/last-list.mjs";
import { ListField } from "../roll/list-field.mjs";
import { Deadline } from "./deadline.mjs";
import { majorityField, optionFields } from "./fields.mjs";
import { obstacleIn } from "./obstacle.mjs";

/** @import { Contest } from "../contests/contest.mjs" */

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
    if (this.#isEmpty) desk.draft.contests = [newMotion()];
  }

  async load() {
    if (api.user) this.lastList.load();
    await this.#loadListFields();
  }

  async #loadListFields() {
    if (this.desk.draft.contests.some(hasLists))
      this.#fields.lists = (await import("./party-lists.mjs")).partyListFields;
  }

  /** @param {import("../contests/starting-points.mjs").StartingPoint} point */
  async #startFrom(point) {
    const { desk } = this;
    this.#change(() => Object.assign(desk.draft, startFrom(desk.draft, point)));
    await this.#loadListFields().catch(desk.report);
    desk.page.update();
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
    const voters = { label: t("simple.voters"), hint: t("simple.voters.hint"), error: desk.errorAt("roll") };
    return html`<div class="simple">
      <h1>${t("simple")}</h1>
      <form novalidate @submit=${submitting(() => this.#review())}>
        ${this.#startingPoints()}
        <div class="card ${startingPointOf(desk.draft) === "annual" ? "several" : ""}">
          ${this.#questions()}
          <div class="halves">${this.list.view({ ...voters, shortcut: this.#shortcut() })}${this.deadline.view()}</div>
          ${obstacle ? notice({ text: t(`simple.obstacle.${obstacle}`) }) : nothing} ${desk.problems()}
          <div class="actions">
            ${button(t(obstacle ? "onward" : "simple.review"), { kind: "main", type: "submit" })}
            ${button(t("simple.more"), { onClick: () => this.#openSummary() })}
          </div>
        </div>
      </form>
      ${deleting(desk)}
    </div>`;
  }

  #startingPoints() {
    const { draft } = this.desk;
    /** @param {import("../contests/starting-points.mjs").StartingPoint} point */
    const tile = (point) => html`<label class="tile">
      <input type="radio" name="start" value=${point} .checked=${startingPointOf(draft) === point}
        @change=${() => this.#startFrom(point)} />
      ${tileFace(point)}
    </label>`;
    return html`<fieldset class="starting-points"><legend>${t("kind")}</legend>
      ${tile("motion")} ${tile("people")} ${tile("things")} ${tile("lists")} ${tile("annual")}
      <a class="tile" href=${MEETING_FROM_START}>${tileFace("meeting")}</a>
    </fieldset>`;
  }

  #questions() {
    const { desk } = this;
    const { contests, title } = desk.draft;
    const isSingle = contests.length === 1;
    const titleField = field({
      ...{ name: "title", label: t("about.title"), value: title, maxlength: 200, error: desk.errorAt("title") },
      onInput: (value) => desk.type({ title: value }),
    });
    /** @param {string} key @param {() => Contest} make */
    const adding = (key, make) => {
      const add = () => {
        this.#change(() => contests.push(make()));
        document.getElementById(`text-${contests.length - 1}`)?.focus();
      };
      return button(t(key), { onClick: add });
    };
    const more = html`<div class="actions adding">${adding("simple.add.motion", newMotion)}${adding("simple.add.people", newElection)}</div>`;
    return html`${isSingle && title === proposedTitle(desk.draft.contests) ? nothing : titleField}
      ${contests.map((contest, number) => this.#question(contest, number))}
      ${startingPointOf(desk.draft) === "annual" && contests.length < MOST_CONTESTS ? more : nothing}`;
  }

  /** @param {Contest} contest @param {number} number */
  #question(contest, number) {
    const { contests } = this.desk.draft;
    const isSingle = contests.length === 1;
    const form = new ContestForm(this.desk, contest, number, (apply) => this.#change(apply));
    const kind = subjectOf(contest);
    const text = isSingle
      ? textField(form, t("simple.question"), kind === "motion" ? "" : t(`simple.question.${kind}`))
      : textField(form, t("questions.number", { number: number + 1 }));
    const removeQuestion = () => {
      Object.assign(this.desk.draft, { isAnnual: true });
      this.#change(() => contests.splice(number, 1));
    };
    const remove = linkButton(icon("close"), removeQuestion, { name: t("simple.remove", { number: number + 1 }) });
    return html`<div class="asked">${text}${isSingle ? nothing : remove}</div>
      ${this.#fields[kind](form)}`;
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
