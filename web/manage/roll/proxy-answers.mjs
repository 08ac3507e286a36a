// @ts-check
// The answers on a paper proxy form, which the organiser enters for a member.

import { DirectionsForm, loadItems } from "../../meeting/directions-form.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { instructHolder } from "./proxy-instructions.mjs";

/** @import { Schemas } from "#api" */

export class ProxyAnswers {
  /** @type {import("../../lib/answer-state.mjs").Item[]} */
  #items = [];

  /** @param {import("../desk.mjs").Desk} desk @param {string} name The names of its fields begin with this. */
  constructor(desk, name) {
    this.desk = desk;
    this.form = new DirectionsForm(desk.page, name);
  }

  /** Throws Refused, NoAnswer. */
  async load() {
    const page = /** @type {{learn: (area: string) => Promise<unknown>}} */ (/** @type {unknown} */ (this.desk.page));
    const [items] = await Promise.all([loadItems(this.desk.election.id), page.learn("proxy")]);
    this.#items = items;
    this.form.forgetOutdated(items);
  }

  get isEmpty() {
    return this.form.isEmpty;
  }

  clear() {
    this.form.reset();
  }

  /** @param {{id: string, group: string}} member @param {{id: string, name: string}} holder */
  view(member, holder) {
    return html`${this.form.view(this.#items, { member, holder, onPaper: true })}
      <p class="small soft">${t("proxies.answers.hint")}</p>`;
  }

  /** Replaces whatever the member has told this holder. Throws Stopped, Refused, NoAnswer. @param {Schemas["ProxyView"]} proxy */
  async save(proxy) {
    if (!this.form.isReadable) throw new Stopped(t("vote.points.wrong"));
    try {
      await instructHolder(this.desk, proxy, this.form.directions());
    } catch (error) {
      const { refusal = "" } = /** @type {{refusal?: string}} */ (error);
      if (!["WordingChanged", "UnknownMotion"].includes(refusal)) throw error;
      await this.load();
      throw new Stopped(t("proxies.answers.outdated"));
    }
  }
}
