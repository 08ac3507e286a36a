// @ts-check
// The result of an election that needs no vote, and the step that makes it final.

import { api } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../component.mjs";
import { confirmStep } from "../dashboard/confirmation.mjs";
import { Minutes } from "../minutes/minutes.mjs";
import { WithoutVote } from "./without-vote.mjs";

export class Screen extends Component {
  minutes = new Minutes(this.desk);
  withoutVote = new WithoutVote(this.desk, () => this.minutes.refreshSoon());

  async load() {
    await Promise.all([this.withoutVote.load([this.desk.election]), this.minutes.load()]);
  }

  view() {
    const { election, isObserver, busy } = this.desk;
    const conclude = button(t("conclude"), { kind: "main", busy, onClick: () => this.#confirm() });
    return html`<div class="no-print">
        <h1>${t("stage.results")}</h1>
        ${election.concluded ? notice({ kind: "good", text: t("conclude.done") }) : html`<p>${t("conclude.text")}</p>`}
        ${this.withoutVote.view(election)} ${this.desk.problems()}
        <div class="actions">${election.concluded || isObserver ? nothing : conclude} ${this.minutes.buttons("plain")}</div>
      </div>
      ${this.minutes.view()}`;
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
