// @ts-check
// The result of an election that needs no vote, and the steps that make it final and known.

import { api } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { menuButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Minutes } from "../minutes/minutes.mjs";
import { Component } from "../parts/component.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { electionActions, screenTitle } from "../parts/frame.mjs";
import { Report } from "../parts/mail.mjs";
import { Announcement } from "./announcement.mjs";
import { nextStep } from "./next-step.mjs";
import { Rulings } from "./rulings.mjs";
import { Verdicts } from "./verdicts.mjs";

export class Screen extends Component {
  /** `load` sets it. */
  #results = /** @type {import("#api").Schemas["ResultsView"]} */ ({});
  #mail = new Report(this.desk);
  #verdicts = new Verdicts(this.desk);
  #minutes = new Minutes(this.desk);
  #announcement = new Announcement(this.desk, this.#mail, this.#minutes);
  #rulings = new Rulings(this.desk, () => this.#read().then(() => this.#minutes.refreshSoon()));

  async load() {
    await this.#readAll();
    this.end = await this.#mail.follow();
  }

  end = () => {};

  async #readAll() {
    await Promise.all([this.#read(), this.#minutes.load()]);
  }

  async #read() {
    this.#results = await api.get(`${this.desk.path}/results`);
  }

  get #canConclude() {
    return !this.desk.election.concluded && !this.desk.isObserver;
  }

  get #canTell() {
    const { election, mails, isObserver } = this.desk;
    return Boolean(election.concluded) && election.roll_size > 0 && mails && !isObserver;
  }

  get #isTold() {
    return this.#mail.count({ kind: "conclusion" }) > 0;
  }

  get #step() {
    if (this.#canConclude) return "conclude";
    return this.#canTell && !this.#isTold ? "tell" : "print";
  }

  view() {
    const { desk } = this;
    const results = this.#results;
    const ofMinutes = [
      this.#step !== "print" && { label: t("results.print"), onClick: this.#minutes.print },
      desk.election.concluded && this.#announcement.menuItem,
      ...this.#minutes.menuItems,
    ];
    const tellAgain = this.#canTell && this.#isTold && { label: t("results.members.again"), onClick: this.#tell };
    const hasLostMail = ["bounced", "unknown"].some((state) => this.#mail.count({ kind: "conclusion", state }));
    const groups = [[tellAgain, ...ofMinutes, this.#rulings.menuItem(results)], electionActions(desk)];
    return html`<div class="no-print">
        ${screenTitle(desk, t("stage.results"))} ${this.#rulings.status(results)}
        <div class="with-side">
          ${this.#verdicts.view(results)}
          <div class="side stack">
            ${this.#nextStep()} ${desk.election.concluded ? this.#announcement.panel(results, this.#isTold ? "conclusion" : "") : nothing} ${desk.problems()}
            ${menuButton({ id: "more", label: t("menu.more"), groups })}
          </div>
        </div>
        ${hasLostMail ? this.#mail.view() : nothing} ${this.#rulings.dialogView(results, desk.election)}
      </div>
      ${this.#announcement.paper(results)}`;
  }

  #nextStep() {
    if (this.#step === "conclude") {
      const conclude = button(t("conclude"), { kind: "main", onClick: () => this.#confirm() });
      return nextStep(t("results.next.conclude"), t("conclude.text"), conclude);
    }
    if (this.#step === "tell") {
      const tell = button(t("results.members"), { kind: "main", onClick: this.#tell });
      return nextStep(t("results.next.tell"), `${t("results.committee_only")} ${t("results.next.tell.text")}`, tell);
    }
    const print = button(t("results.print"), { kind: "main", onClick: this.#minutes.print });
    return nextStep(
      t("results.next.print"),
      t(this.#isTold ? "results.members.told" : "results.committee_only"),
      print,
    );
  }

  #tell = () => {
    const onYes = () => this.desk.try(() => this.#mail.order("conclusion"));
    return confirmStep(this.desk, { yes: t("results.members"), mail: { kind: "conclusion" }, onYes });
  };

  #confirm() {
    const { desk } = this;
    const { version } = desk.election;
    const reread = async () => {
      await desk.reload();
      await this.#readAll();
    };
    const conclude = () => api.post(`${desk.path}/conclude`, { version }).then(reread);
    const onYes = () => desk.tryOrReread(conclude, reread);
    return confirmStep(desk, { yes: t("conclude"), text: t("conclude.sure"), onYes });
  }
}
