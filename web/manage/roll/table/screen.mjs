// @ts-check
// "Check your list": the one table in which every list of voters is read, wherever it was pasted or opened.

import { CAUSES } from "../../../lists/checking/outcomes.mjs";
import { searchFor } from "../../../lists/members.mjs";
import { MOST_WEIGHTS } from "../../../lists/weights.mjs";
import { button, notice } from "../../../ui/components.mjs";
import { actionBar, linkButton } from "../../../ui/controls.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { decimalBand, doubtBand, problemBand, unusedBand, valuesBand } from "./bands.mjs";
import { tableHead } from "./choosers.mjs";
import { layoutFields, layoutSentence } from "./layout.mjs";
import { Rows } from "./rows.mjs";
import { countSentence, leftOutSentences, openSentence, sentences, votersSentences } from "./words.mjs";

/**
 * @import { CheckedList } from "../../../lists/checking/check.mjs"
 * @import { Cause, Outcome } from "../../../lists/checking/outcomes.mjs"
 * @typedef {{label?: string, onContinue: () => unknown, onLeave: () => void, note?: unknown}} Ways `label` is that of the
 *   main button, and `note` stands above the table.
 */

const FIRST_ROWS = 3;
const FIRST_PROBLEM_ROWS = 8;
const SEARCHED_FROM = 30;

/** A mere repeat needs no band, unless its weight may count. @param {CheckedList} result */
const shownProblems = ({ problems, hasWeights }) => problems.filter(({ cause }) => cause !== "repeated" || hasWeights);

export class ListTable {
  #showsLayout = false;
  #query = "";
  /** @type {{query: string, among: Outcome[], matches: Outcome[]} | undefined} */
  #search;

  /** @param {import("../unsent-list.mjs").UnsentList} list */
  constructor(list) {
    this.list = list;
    this.desk = list.desk;
    this.rows = new Rows(list);
    const { doubts, values } = list.result;
    if (!shownProblems(list.result).length && !doubts.length && !values) this.rows.turnTo("all");
  }

  /** @param {Ways} ways */
  view(ways) {
    const { desk, list } = this;
    const { grid, counts, hasTooManyWeights } = list.result;
    const toggle = desk.updating(() => (this.#showsLayout = !this.#showsLayout));
    const change = linkButton(t("list.layout"), toggle, { name: t("list.layout.name") });
    const tooMany = t("voters.weights.many", { count: counts.classes, most: MOST_WEIGHTS });
    return html`<div class="list-check wide">
      <div class="list-title">
        <h1>${t("list.title")}</h1>
        ${(grid.topRows.length || grid.sheet) && !list.isReading ? html`<p class="soft">${layoutSentence(list)} ${change}</p>` : nothing}
      </div>
      ${list.kept.refusal ? notice({ kind: "bad", title: t("list.refused"), text: list.kept.refusal }) : nothing}
      ${desk.problems()} ${ways.note} ${layoutFields(list, this.#showsLayout)}
      ${hasTooManyWeights && !list.isChecking ? notice({ kind: "bad", text: tooMany }) : nothing}
      ${grid.rows.length && !list.isReading ? this.#table() : nothing} ${this.#bar(ways)}
    </div>`;
  }

  #table() {
    const { list, rows } = this;
    const { doubts } = list.result;
    const problems = shownProblems(list.result);
    // Each cause keeps its place, so that a band that comes or goes takes nobody's focus.
    const bands = /** @type {Cause[]} */ (Object.keys(CAUSES)).map((cause) => {
      const problem = cause !== "values" && problems.find((candidate) => candidate.cause === cause);
      return problem ? problemBand(list, problem, rows.view(cause, problem.outcomes, FIRST_PROBLEM_ROWS)) : nothing;
    });
    return html`<div class="list-table" role="region" aria-label=${t("list.table")} tabindex="0"
      aria-busy=${list.isChecking ? "true" : nothing}><table>
      ${tableHead(list)} ${unusedBand(list.result)}
      <tbody id="list-all">${this.#searchField()}${rows.view("all", this.#matches(), FIRST_ROWS)}</tbody>
      ${doubts.map((doubt, place) => doubtBand(list, doubt, place))} ${decimalBand(list)} ${valuesBand(list)} ${bands}
    </table></div>`;
  }

  #searchField() {
    if (!this.rows.isUnfolded("all") || this.list.result.outcomes.length < SEARCHED_FROM) return nothing;
    const onInput = this.desk.updating(({ target }) => {
      this.#query = target.value;
      this.rows.turnTo("all");
    });
    return this.rows.across(html`<input class="input" type="search" id="list-find" aria-label=${t("roll.find")}
      placeholder=${t("roll.find")} .value=${this.#query} @input=${onInput} />`);
  }

  #matches() {
    const { outcomes } = this.list.result;
    const query = this.#query.trim();
    if (!query) return outcomes;
    const earlier = this.#search?.among === outcomes && query.startsWith(this.#search.query) ? this.#search : undefined;
    if (earlier?.query === query) return earlier.matches;
    const isMatch = searchFor(query);
    const matches = (earlier?.matches ?? outcomes).filter(({ entry }) => isMatch(entry));
    this.#search = { query, among: outcomes, matches };
    return matches;
  }

  /** @param {Ways} ways */
  #bar({ label, onContinue, onLeave }) {
    const { desk, list } = this;
    const { result, isChecking } = list;
    const facts = !isChecking && sentences([votersSentences(result, desk.mails), leftOutSentences(result)]);
    const open = !isChecking && openSentence(result);
    const goOn = () => {
      if (isChecking) return;
      if (!result.isSettled) return this.#showOpenQuestion();
      if (!result.voters.length) return desk.refuse("", t("list.nobody"));
      desk.problem = null;
      list.confirm();
      return onContinue();
    };
    return actionBar({
      title: isChecking ? t("list.checking") : countSentence(result),
      text:
        facts || open
          ? html`<span class="facts">${facts}</span> ${open ? linkButton(open, () => this.#showOpenQuestion()) : nothing}`
          : "",
      actions: [
        button(t(list.isEditable ? "list.edit" : "voters.other"), { onClick: onLeave }),
        button((list.voters.length && label) || t("list.continue"), {
          kind: "main",
          busy: isChecking,
          onClick: goOn,
        }),
      ],
    });
  }

  #showOpenQuestion() {
    /** @type {HTMLElement | null} */
    const control = document.querySelector(".list-check .asks :is(input, select)");
    (control ?? document.querySelector(".list-check [role=alert]"))?.scrollIntoView({ block: "center" });
    control?.focus({ preventScroll: true });
  }
}
