// @ts-check
// The form for paper ballots or hands: totals, or one ballot after the other. This browser keeps what is typed.

import { blankMeansAbstain, isFor } from "../../lib/counting/conditions.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { normalForm, textsFit } from "../../lib/definitions/names.mjs";
import { asWritten, button, choice, field } from "../../ui/components.mjs";
import { linkButton, moreFields } from "../../ui/controls.mjs";
import { plainDigits, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { submitting } from "../parts/form.mjs";
import { forget, keep, kept } from "../parts/keep.mjs";
import { ballotLine, markName, memberName, pileName, unmarkedName } from "./summary.mjs";
import * as typing from "./typing.mjs";

/**
 * @import { Answer, Batch } from "../../lib/format/paper.mjs"
 * @import { Pile, Typed } from "./typing.mjs"
 * @typedef {{id: string, question: any, typed: Typed, pile: {key: string, voters: (typing.Member & {slip?: boolean})[]}}} Part One question of one pile.
 */

export class PaperForm {
  /** By the id of a part. @type {Record<string, Typed>} */
  #typed;
  /** The keys of all piles that were shown. Each keeps its elements, or radio buttons would uncheck each other. */
  #shown = new Set();

  /** @param {import("./votes.mjs").PaperVotes} votes */
  constructor(votes) {
    this.votes = votes;
    this.desk = votes.desk;
    this.name = `paper:${votes.election.id}`;
    this.#typed = kept(this.name) ?? {};
  }

  /** A member whose own answer is known has a pile of their own. */
  get piles() {
    return typing.pilesOf(this.votes.voters, (voter) => this.votes.isNamed || this.hasAnswer(voter));
  }

  /** @param {{id: string}} member */
  hasAnswer = ({ id }) => Object.keys(this.#typed[`${id}-0`]?.cells ?? {}).length > 0;

  /** @param {Part["pile"]} pile @returns {Part[]} */
  partsOf(pile) {
    return this.votes.questions.map((question, at) => {
      const id = `${pile.key}-${at}`;
      return { id, question, pile, typed: this.#typed[id] ?? typing.nothingTyped() };
    });
  }

  /** @param {Part} part @param {Partial<Typed>} changes */
  change({ id }, changes) {
    this.#typed[id] = { ...typing.nothingTyped(), ...this.#typed[id], ...changes };
    keep(this.name, this.#typed);
    this.desk.page.update();
  }

  /** Begins with ballots that were entered before. @param {Batch[]} batches */
  fill(batches) {
    for (const { voters, weight, group, questions } of batches) {
      const keys = this.votes.isNamed ? voters : [typing.classOf({ units: weight, group })];
      for (const [at, count] of questions.entries())
        for (const key of keys) this.#typed[`${key}-${at}`] = typing.typedFor(this.votes.questions[at], count);
    }
  }

  forget() {
    this.#typed = {};
    forget(this.name);
  }

  /** Null if something is wrong, which is then said at its field. @param {{quietly?: boolean}} [options] */
  batches({ quietly = false } = {}) {
    const piles = [];
    for (const pile of this.piles) {
      const ballots = [];
      for (const part of this.partsOf(pile)) {
        const found = this.#checked(part, () => typing.ballotsOf(part.question, part.typed, pile), quietly);
        if (!found) return null;
        ballots.push(found);
      }
      piles.push({ ...pile, ballots });
    }
    return typing.batchesOf(piles, this.votes.isNamed);
  }

  /** @template T @param {Part} part @param {() => T} read @returns {T | null} */
  #checked({ id, pile }, read, quietly = false) {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof typing.Fault)) throw error;
      // For a show of hands, nobody is ticked off by the chair.
      const isHandSum = error.key === "paper.fault.sum" && this.desk.meeting && !pile.voters[0].slip;
      const text = t(isHandSum ? "hands.fault.sum" : error.key, error.values);
      if (!quietly) this.desk.refuse(`${id}-${error.cell}`, text);
      return null;
    }
  }

  view() {
    /** @param {Part} part */
    const partView = (part) =>
      isFor(part.question, part.pile.voters[0].group)
        ? html`<fieldset><legend>${asWritten(part.question.text)}</legend>${this.#fields(part)}${this.#writeIn(part)}</fieldset>`
        : nothing;
    const isPublic = this.votes.isNamed || Boolean(this.votes.election.meeting);
    const piles = new Map(this.piles.map((pile) => [pile.key, pile]));
    for (const key of piles.keys()) this.#shown.add(key);
    return [...this.#shown].map((key) => {
      const pile = piles.get(key);
      return pile
        ? html`<section class="card pile"><h2>${asWritten(pileName(pile.voters, isPublic))}</h2>${this.#whoseHands(pile)}${this.partsOf(pile).map(partView)}</section>`
        : nothing;
    });
  }

  /** Hands are counted by weight and group, so the chair must know whom to look at. @param {Pile} pile */
  #whoseHands({ voters }) {
    const isHands = this.votes.election.meeting && !voters[0].slip;
    const isNeeded = isHands && voters.length > 1 && voters.length < this.votes.voters.length;
    return isNeeded ? html`<p class="hint">${asWritten(voters.map(memberName).sort().join(", "))}</p>` : nothing;
  }

  /** @param {Part} part */
  #fields(part) {
    if (!typing.takesTotals(part.question)) return this.#oneByOne(part);
    const [first, ...others] = part.pile.voters;
    const { question } = part;
    if (!others.length && !first.slip && typing.isAnsweredByTicks(question)) return this.choices(part);
    const several = typing.isAnsweredByTicks(question) ? "paper.totals.several" : "paper.totals.votes";
    const hint = typing.isSingleChoice(question) ? "paper.totals" : several;
    return html`<p class="hint">${t(hint)}</p>${this.#totals(part)}`;
  }

  /** Draws a field for each total. The people of an open list stand under its name. @param {Part} part */
  #totals(part) {
    /** @param {string[][]} cells */
    const grid = (cells) =>
      html`<div class="totals">${cells.map(([cell, label]) => this.#cell(part, cell, label))}</div>`;
    const { hasLists, repeatsMarks } = traitsOf(part.question.method);
    if (!(hasLists && repeatsMarks)) return grid([...this.#marks(part), ...this.#noMarks(part)]);
    const lists = typing
      .marksByList(part.question)
      .map(
        ({ name, marks }) =>
          html`<div class="list-totals"><h3>${asWritten(name)}</h3>${grid(this.#marks(part, marks))}</div>`,
      );
    return html`${lists}${grid(this.#noMarks(part))}`;
  }

  /** The cell of each mark, with its label. @param {Part} part @param {Answer} [marks] */
  #marks = ({ question, typed }, marks = typing.marksOf(question, typed)) =>
    marks.map((mark) => [typing.cellOf(mark), markName(question, mark)]);

  /** Returns the cells beside the marks, with their labels. Nobody raises a spoilt hand. @param {Part} part */
  #noMarks({ pile, question }) {
    const isHands = this.votes.election.meeting && !pile.voters[0].slip;
    if (isHands) return [["blank", t(blankMeansAbstain(question) ? "answer.Abstain" : "paper.blank")]];
    return ["blank", "spoilt"].map((cell) => [cell, unmarkedName(question, cell)]);
  }

  /** One member's answer to a question that is answered by ticking. @param {Part} part @param {() => void} [onChosen] */
  choices(part, onChosen) {
    const { id, question, typed } = part;
    const offersAbstention =
      this.votes.election.meeting && traitsOf(question.method).isMotion && question.options.length > 2;
    const type = typing.isSingleChoice(question) ? "radio" : "checkbox";
    const marks = this.#marks(part).map(([cell]) => cell);
    const ticked = type === "radio" ? [] : marks.filter((cell) => typed.cells[cell] === "1");
    /** @param {string[]} line */
    const offer = ([cell, label]) => {
      const checked = typed.cells[cell] === "1";
      // "Blank" and "Spoilt" go with no other tick.
      const others = marks.includes(cell) ? ticked.filter((other) => other !== cell) : [];
      const onChange = (/** @type {boolean} */ isOn) => {
        const cells = isOn ? [...others, cell] : others;
        this.change(part, { cells: Object.fromEntries(cells.map((chosen) => [chosen, "1"])) });
        onChosen?.();
      };
      const disabled = !checked && others.length >= question.maxChoices;
      return choice({ name: id, value: cell, label: asWritten(label), type, checked, disabled, onChange });
    };
    const error = [...marks, "blank"].map((cell) => this.desk.errorAt(`${id}-${cell}`)).find(Boolean);
    return html`<div class="answers" id="${id}-${marks[0]}" tabindex="-1">
        ${[...this.#marks(part), ...(offersAbstention ? [] : this.#noMarks(part))].map(offer)}</div>
      ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}`;
  }

  /** @param {Part} part @param {string} cell @param {string} label @param {[string, string][]} [options] */
  #cell(part, cell, label, options) {
    const name = `${part.id}-${cell}`;
    const onInput = (/** @type {string} */ typed) =>
      this.change(part, { cells: { ...this.#typed[part.id]?.cells, [cell]: plainDigits(typed) } });
    const value = part.typed.cells[cell] ?? "";
    return field({ name, label, options, inputmode: "numeric", value, error: this.desk.errorAt(name), onInput });
  }

  /** @param {Part} part */
  #oneByOne(part) {
    const { id, question, typed, pile } = part;
    /** @param {Answer | null} answer */
    const add = (answer) => {
      this.desk.problem = null;
      this.change(part, { cells: {}, ballots: [...typed.ballots, answer] });
      document.getElementById(`${id}-0`)?.focus();
    };
    const addTyped = submitting(() => {
      const answer = this.#checked(part, () => typing.typedBallot(question, typed));
      if (answer) add(answer);
    });
    /** @param {Answer | null} answer @param {number} at */
    const line = (answer, at) => {
      const onClick = () => this.change(part, { ballots: typed.ballots.filter((_, place) => place !== at) });
      return html`<li>${asWritten(ballotLine(question, answer))} ${linkButton(t("paper.remove"), onClick)}</li>`;
    };
    /** @type {[string, string][] | undefined} */
    const grades = question.grades.length ? [["", "–"], ...Object.entries(question.grades)] : undefined;
    const next = html`<form novalidate @submit=${addTyped}>
      <p class="hint">${t(`paper.single.${typing.formOf(question)}`)}</p>
      <div class="totals">${this.#marks(part).map(([cell, label]) => this.#cell(part, cell, label, grades))}</div>
      <div class="actions">
        ${button(t("paper.add"), { type: "submit" })}
        ${button(t("paper.add.blank"), { onClick: () => add([]) })}
        ${button(t("paper.add.spoilt"), { onClick: () => add(null) })}
      </div></form>`;
    const figures = { found: typed.ballots.length, count: pile.voters.length };
    return html`<p role="status"><strong>${t("paper.entered.of", figures)}</strong></p>
      <ol class="single-ballots">${typed.ballots.map(line)}</ol> ${figures.found < figures.count ? next : nothing}`;
  }

  /** @param {Part} part */
  #writeIn(part) {
    if (!part.question.writeIns) return nothing;
    const name = `${part.id}-written`;
    const add = submitting((form) => {
      const written = normalForm(String(new FormData(form).get(name)));
      const isOption = part.question.options.map(normalForm).includes(written);
      if (isOption || !textsFit(part.question, [written])) return this.desk.refuse(name, t("paper.fault.name"));
      form.reset();
      this.change(part, { names: [...part.typed.names, written] });
    });
    const content = html`<form novalidate @submit=${add}>
      ${field({ name, label: t("paper.written.name"), error: this.desk.errorAt(name) })}
      ${button(t("paper.written.add"), { type: "submit" })}</form>`;
    return moreFields({ id: `${name}-form`, label: t("paper.written"), content });
  }
}
