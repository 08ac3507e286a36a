// @ts-check
// A vote on the agenda, new or amended, in the editor that elections have. Until it is saved it stays in this browser.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { api } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { newMotion, usualAnswers } from "../contests/contest.mjs";
import { Screen as ContestList } from "../contests/list.mjs";
import { titleOf } from "../contests/starting-points.mjs";
import { tidyContest } from "../contests/tidy.mjs";
import { Edit } from "../draft/edit.mjs";
import { checkbox } from "../parts/choices.mjs";
import { forget, keep, kept } from "../parts/keep.mjs";
import { namingField } from "../questions/naming.mjs";
import { isAboutMotions, ownNaming } from "./votes.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Contest } from "../contests/contest.mjs"
 * @import { Desk } from "../desk.mjs"
 * @import { Vacancy } from "./business.mjs"
 * @typedef {{id?: string, draft?: any, base?: any, isFromDesk?: boolean, vacancies?: Vacancy[], fills?: Vacancy}} TypedVote
 *   A new vote has no `id`. A by-election `fills` one of the meeting's `vacancies`.
 */

/** @param {{id: string}} meeting */
const keyOf = ({ id }) => `vote-draft:${id}`;

/** It has the answers that most of the meeting's motions have, in whatever language. @param {Schemas["MeetingView"]} meeting */
export function blankMotion({ votes }) {
  const answers = votes
    .filter(({ status, question_ids: ids }) => status !== "cancelled" && !ids?.some(({ nominee }) => nominee))
    .flatMap(({ questions }) => questions)
    .flatMap(({ method, options }) => (traitsOf(method).isMotion ? [options] : []));
  const uses = (/** @type {string[]} */ options) => answers.filter((other) => String(other) === String(options)).length;
  return newMotion("", [...answers].sort((first, second) => uses(second) - uses(first))[0] ?? usualAnswers());
}

/** @param {Schemas["MeetingView"]} meeting @returns {TypedVote} */
export const newVote = (meeting, contests = [blankMotion(meeting)]) => ({
  draft: { contests, named: meeting.list.named, one_office: false },
});

/** What was being typed when this meeting's agenda was left. @param {Desk} desk @returns {TypedVote | null} */
export const unsavedVote = (desk) => kept(keyOf(desk.election));

/** Makes the agenda of a new meeting open with these contests in its editor. @param {Schemas["MeetingView"]} meeting @param {Contest[]} contests */
export const beginVote = (meeting, contests) => keep(keyOf(meeting), newVote(meeting, contests));

export class Editor extends ContestList {
  /** Only a vote that is on the agenda can be changed by others meanwhile. @type {Edit | undefined} */
  #edit;

  /** @param {Desk} desk @param {TypedVote} vote @param {(added?: {id: string}) => void} onDone It gets the vote if that is new. */
  constructor(desk, vote, onDone) {
    super(desk);
    this.vote = vote;
    this.onDone = onDone;
  }

  /** @override */
  async load() {
    const { id, draft, base } = this.vote;
    const [saved] = await Promise.all([id && api.get(`/api/elections/${id}?consistency=linearizable`), super.load()]);
    if (saved) this.#edit = new Edit(saved, draft, base);
    const [first, ...others] = this.draft.contests;
    if (first && !others.length && !first.nominations && !first.unopposed) this.begin(first);
  }

  /** @override */
  get draft() {
    return this.#edit?.draft ?? this.vote.draft;
  }

  /** @override */
  get election() {
    return this.#edit?.election ?? this.desk.election;
  }

  /** @override */
  typed() {
    this.#edit?.typed();
    keep(keyOf(this.desk.election), { ...this.vote, draft: this.draft, base: this.#edit?.base });
    this.desk.page.update();
  }

  /** @override */
  form() {
    return html`${this.#vacancyChoice()}${super.form()}${this.#edit?.view(() => this.save()) ?? nothing}`;
  }

  #vacancyChoice() {
    const { vacancies = [], fills } = this.vote;
    return vacancies.map((vacancy) => {
      const { vote, question, title, seats: count } = vacancy;
      /** @param {boolean} isTicked */
      const onChange = (isTicked) => {
        this.vote.fills = isTicked ? vacancy : undefined;
        this.typed();
      };
      const isChosen = fills?.vote === vote && fills.question === question;
      return checkbox(`fills-${vote}-${question}`, t("desk.vacant.fills", { title, count }), isChosen, onChange);
    });
  }

  /** @override */
  settings() {
    return namingField(this.draft.named, (named) => {
      this.draft.named = named;
      this.typed();
    });
  }

  /** @override */
  actions() {
    const isCorrection = this.vote.isFromDesk && this.#edit && isAboutMotions(this.#edit.election);
    const change = isCorrection ? "desk.correct.save" : "chair.amend.save";
    const label = t(this.vote.id ? change : "chair.add.save");
    return html`${button(label, { kind: "main", type: "submit" })}
      ${button(t("cancel"), { onClick: () => this.#leave() })}`;
  }

  /** A room is waiting, so a vote can be saved straight from its words. @override @param {() => void} done */
  questionActions(done) {
    return html`${this.actions()} ${button(t("part.summary"), { onClick: done })}`;
  }

  /** @override */
  async save() {
    const { desk, draft } = this;
    const edit = this.#edit;
    const saved = edit?.election.contests;
    if (saved?.length && edit?.election.title === titleOf(saved[0])) draft.title = titleOf(draft.contests[0]);
    let added;
    const add = async () => {
      const { fills } = this.vote;
      const fields = {
        fills: fills && { vote: fills.vote, question: fills.question },
        contests: draft.contests.map(tidyContest),
        one_office: draft.one_office,
        ...ownNaming(desk, draft),
      };
      added = await api.post(`${desk.meetingPath}/votes`, fields);
    };
    if (await desk.try(edit ? () => edit.save() : add)) this.#leave(added);
    else this.typed();
  }

  /** @param {{id: string}} [added] */
  #leave(added) {
    forget(keyOf(this.desk.election));
    this.onDone(added);
  }
}
