// @ts-check
// Elections that are never opened, because all their positions are unopposed or vacant. They take rulings too.

import { api } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { unopposedView } from "../../ui/unopposed.mjs";
import { isAllUnopposed } from "../parts/next.mjs";
import { Rulings } from "./rulings.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["ElectionView"]} Election
 */

/** @param {string} id */
const resultsOf = (id) => api.get(`/api/elections/${id}/results`);

export class WithoutVote {
  /** By the id of the election. @type {Map<string, Schemas["ResultsView"]>} */
  results = new Map();
  /** The election whose dialog is shown. */
  #chosen = "";

  /** @param {import("../desk.mjs").Desk} desk @param {() => unknown} [onRuling] */
  constructor(desk, onRuling) {
    this.desk = desk;
    this.rulings = new Rulings(desk, () => this.#read(this.#chosen).then(onRuling));
  }

  /** Those that need a vote are left out. @param {Election[]} elections */
  async load(elections) {
    const ids = elections.filter(isAllUnopposed).map(({ id }) => id);
    const results = await Promise.all(ids.map(resultsOf));
    this.results = new Map(ids.map((id, index) => [id, results[index]]));
  }

  /** @param {string} id */
  async #read(id) {
    const results = await resultsOf(id);
    this.results.set(id, results);
  }

  /** @param {Election} election */
  view(election) {
    const results = this.results.get(election.id);
    return results ? html`${unopposedView(results)} ${this.form(election)}` : nothing;
  }

  /** Draws the button for a ruling. Only the election that was chosen last has the dialog. @param {Election} election */
  form(election) {
    const results = this.results.get(election.id);
    if (!results || this.desk.isObserver || !election.unopposed?.length) return nothing;
    const onClick = () => {
      this.#chosen = election.id;
      this.rulings.open();
    };
    const isChosen = this.#chosen === election.id;
    return html`${isChosen ? [this.rulings.dialogView(results, election), this.rulings.status(results)] : nothing}
      ${this.rulings.menuItem(results) ? html`<div class="actions">${button(t("rulings"), { onClick })}</div>` : nothing}`;
  }
}
