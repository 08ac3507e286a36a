// The result: the picture that everybody sees, minutes to print, files to take along, and a mail to the voters.

import { api } from "../../ui/api.mjs";
import { BallotFiles } from "../../ui/ballot-files.mjs";
import { earlierRulesNotice, resultView } from "../../ui/charts.mjs";
import { button, notice, progress } from "../../ui/components.mjs";
import { annulment, correctionList } from "../../ui/corrections.mjs";
import { saveFile } from "../../ui/files.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { destroyNote } from "../codes/notes.mjs";
import { Component } from "../component.mjs";
import { confirmStep } from "../dashboard/confirmation.mjs";
import { Report } from "../dashboard/mail.mjs";
import { leavesSeatOpen, secondRound } from "../draft/copy.mjs";
import { eventsOf } from "../events.mjs";
import { Minutes } from "../minutes/minutes.mjs";
import { namedVotesOf, whoVotedHow } from "../questions/naming.mjs";
import { address } from "../route.mjs";
import { takesTurns } from "../trustee-keys.mjs";
import { heldCount, isCountHeld } from "./count-wait.mjs";
import { resultSheet } from "./files.mjs";
import { GivingUp, lostKeys } from "./giving-up.mjs";
import { Rulings } from "./rulings.mjs";

export class Screen extends Component {
  #results = null;
  #named = null;
  #isMailOutdated = false;
  mail = new Report(this.desk);
  minutes = new Minutes(this.desk);
  ballotFiles = new BallotFiles(this.desk.page);
  givingUp = new GivingUp(this.desk);
  rulings = new Rulings(this.desk, () => this.#read().then(() => this.minutes.refreshSoon()));

  async load() {
    await this.#read();
    if (!this.#results.tally && this.desk.election.status !== "cancelled") this.#listen();
  }

  async #read() {
    const results = await api.get(`${this.desk.path}/results`);
    this.#named = await namedVotesOf({ ...this.desk.election, status: results.status });
    if (results.tally) await Promise.all([this.minutes.load(), this.mail.load(), this.#checkMail()]);
    this.#results = results;
  }

  async #checkMail() {
    this.#isMailOutdated = (await api.get(`${this.desk.path}/result-mail`)).outdated;
  }

  /** The count comes by itself. */
  #listen() {
    const events = eventsOf(this.desk.path);
    const look = () =>
      this.desk.try(async () => {
        await this.desk.reload();
        await this.#read();
        if (this.#results.tally) events.close();
      });
    for (const name of ["status", "keys", "counting"]) events.addEventListener(name, look);
    this.end = () => events.close();
  }

  end() {}

  view() {
    const { desk } = this;
    if (!this.#results.tally)
      return html`<h1>${t("results")}</h1>${lostKeys(desk.election)} ${this.#waiting()}
      ${correctionList(desk.election.corrections)} ${this.givingUp.view()} ${desk.problems()}`;
    const results = this.#results;
    return html`
      <div class="no-print">
        <h1>${t("results")}</h1>${earlierRulesNotice(results)}
        ${resultView(results, { actions: this.#actions() })} ${whoVotedHow(desk, results, this.#named)}
        ${correctionList(desk.election.corrections)}
      </div>
      ${this.minutes.view()}
      ${destroyNote(desk, leavesSeatOpen(results) || results.in_open_round.length > 0)} ${this.#files()} ${this.mail.count({ kind: "result" }) ? html`<section class="no-print">${this.mail.view()}</section>` : nothing}
    `;
  }

  get #isTold() {
    return this.mail.count({ kind: "result" }) > 0 && !this.#isMailOutdated;
  }

  #actions() {
    const { desk, minutes } = this;
    const { id, meeting } = desk.election;
    return html`
      ${this.#isMailOutdated ? notice({ kind: "warn", text: t("results.outdated") }) : nothing}
      ${this.#isTold ? notice({ kind: "good", text: t(this.mail.isMoving ? "results.told" : "results.mailed") }) : nothing} ${desk.problems()}
      <div class="actions">
        ${desk.mails && !desk.isObserver && !this.#isTold ? button(t("results.tell"), { kind: "main", busy: desk.busy, onClick: () => this.#tell() }) : nothing}
        ${minutes.buttons("plain")}
      </div>
      ${this.rulings.view(this.#results, desk.election)} ${secondRound(desk, this.#results)}
      ${meeting ? nothing : minutes.remarks.view([{ id, results: this.#results }])}
    `;
  }

  #waiting() {
    const { status, keys_missing: count, opened, published } = this.desk.election;
    if (annulment(this.desk.election)) return notice({ text: t("charts.annulled") });
    const { replaced_by: corrected } = this.desk.election;
    const link = corrected ? html`<a href="#${corrected}/next">${t("replacement")}</a>` : nothing;
    if (status === "cancelled") return notice({ text: html`${t("next.cancelled")} ${link}` });
    if (isCountHeld(this.desk.election)) return heldCount(this.desk);
    if (this.desk.election.awaits_paper) {
      const { id, meeting } = this.desk.election;
      const text = html`<a href=${meeting ? address(meeting, "room") : address(id, "paper")}>${t(meeting ? "chair.return" : "paper.go")}</a>`;
      return notice({ kind: "warn", title: t("paper.waits"), text });
    }
    if (count) {
      const text = html`<a href=${address(this.desk.election.id, "trustees")}>${t("results.keys")}</a>`;
      if (takesTurns(this.desk.election)) return this.desk.trusteeKeys.waiting(this.desk.election, text);
      return notice({ kind: "warn", title: t("next.keys", { count }), text });
    }
    if (status === "open" || status === "scheduled") return notice({ text: t("results.early") });
    return progress({ label: t("results.counting"), value: opened ? opened / published : undefined });
  }

  #files() {
    const { id, title } = this.desk.election;
    return html`
      <section class="files no-print"><h2>${t("results.files")}</h2>
        <ul>
          <li>${button(t("results.csv"), { kind: "quiet", onClick: () => saveFile(`${title}.csv`, resultSheet(this.#results), "text/csv") })}</li>
          <li>${button(t("results.again"), { kind: "quiet", onClick: () => this.desk.try(() => saveElection(this.desk)) })}</li>
          <li><a class="button quiet" href="/e/#${id}">${t("results.page")}</a></li>
          <li><a class="button quiet" href="/check/#${id}">${t("results.check")}</a></li>
        </ul>
        ${this.ballotFiles.view(id, this.#results.questions)}
      </section>
    `;
  }

  #tell() {
    const onYes = () => this.desk.try(() => this.mail.order("result").then(() => this.#checkMail()));
    const title = t("results.tell.title");
    return confirmStep(this.desk, { title, yes: t("results.tell"), mail: { kind: "result" }, onYes });
  }
}

/** The file opens as the same draft that a copy would be. @param {import("../desk.mjs").Desk} desk */
async function saveElection({ path, election }) {
  const copy = await api.get(`${path}/file`);
  saveFile(`${election.title}.json`, `${JSON.stringify(copy, null, 2)}\n`, "application/json");
}
