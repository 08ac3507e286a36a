// @ts-check
// The result of an election that needs no vote, and the step that makes it final.

import { api } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { menuButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { Component } from "../component.mjs";
import { confirmStep } from "../dashboard/confirmation.mjs";
import { electionActions, screenTitle } from "../frame.mjs";
import { Minutes } from "../minutes/minutes.mjs";
import { nextStep } from "./next-step.mjs";
import { Rulings } from "./rulings.mjs";
import { Verdicts } from "./verdicts.mjs";

export class Screen extends Component {
  /** `load` sets it. */
  #results = /** @type {import("#api").Schemas["ResultsView"]} */ ({});
  #verdicts = new Verdicts(this.desk);
  #minutes = new Minutes(this.desk);
  #rulings = new Rulings(this.desk, () => this.#read().then(() => this.#minutes.refreshSoon()));

  async load() {
    await Promise.all([this.#read(), this.#minutes.load()]);
  }

  async #read() {
    this.#results = await api.get(`${this.desk.path}/results`);
  }

  get #canConclude() {
    return !this.desk.election.concluded && !this.desk.isObserver;
  }

  view() {
    const { desk } = this;
    const results = this.#results;
    const ofMinutes = [
      this.#canConclude && { label: t("results.print"), onClick: this.#minutes.print },
      ...this.#minutes.menuItems,
    ];
    const groups = [[...ofMinutes, this.#rulings.menuItem(results)], electionActions(desk)];
    return html`<div class="no-print">
        ${screenTitle(desk, t("stage.results"))} ${this.#rulings.status(results)}
        <div class="with-side">
          ${this.#verdicts.view(results)}
          <div class="side stack">
            ${this.#nextStep()} ${desk.problems()}
            ${menuButton({ id: "more", label: t("menu.more"), groups })}
          </div>
        </div>
        ${this.#rulings.dialogView(results, desk.election)}
      </div>
      ${this.#minutes.view()}`;
  }

  #nextStep() {
    const { busy } = this.desk;
    if (this.#canConclude) {
      const conclude = button(t("conclude"), { kind: "main", busy, onClick: () => this.#confirm() });
      return nextStep(t("results.next.conclude"), t("conclude.text"), conclude);
    }
    const print = button(t("results.print"), { kind: "main", busy, onClick: this.#minutes.print });
    return nextStep(t("results.next.print"), t("results.committee_only"), print);
  }

  #confirm() {
    const { desk } = this;
    const { version } = desk.election;
    const reread = async () => {
      await desk.reload();
      await this.load();
    };
    const conclude = () => api.post(`${desk.path}/conclude`, { version }).then(reread);
    const onYes = () => desk.tryOrReread(conclude, reread);
    return confirmStep(desk, { yes: t("conclude"), text: t("conclude.sure"), onYes });
  }
}
