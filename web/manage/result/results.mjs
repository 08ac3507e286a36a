// @ts-check
// The result: the verdicts, one next step, and a menu with everything else.

import { api } from "../../ui/api.mjs";
import { earlierRulesNotice, uncertaintyNotice } from "../../ui/charts.mjs";
import { button, notice } from "../../ui/components.mjs";
import { linkButton, menuButton } from "../../ui/controls.mjs";
import { correctionList } from "../../ui/corrections.mjs";
import { t } from "../../ui/i18n.mjs";
import { oneAtATime } from "../../ui/live.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { destroyNote } from "../codes/notes.mjs";
import { Minutes } from "../minutes/minutes.mjs";
import { Component } from "../parts/component.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { eventsOf } from "../parts/events.mjs";
import { electionActions } from "../parts/frame.mjs";
import { Report } from "../parts/mail.mjs";
import { Readers } from "../parts/readers.mjs";
import { namedVotesOf, whoVotedHow } from "../questions/naming.mjs";
import { Announcement } from "./announcement.mjs";
import { leavesSeatOpen } from "./copy.mjs";
import { Downloads } from "./downloads.mjs";
import { GivingUp, lostKeys } from "./giving-up.mjs";
import { furtherRoundStep, nextStep } from "./next-step.mjs";
import { awaitsRuling, Rulings } from "./rulings.mjs";
import { Verdicts } from "./verdicts.mjs";
import { waitingView } from "./waiting.mjs";

/** @typedef {import("#api").Schemas["ResultsView"]} Results */

/** A result seldom changes, and takes longer to read than most things that the console watches. */
const FRESH_MS = 10_000;

export class Screen extends Component {
  /** `load` sets it. */
  #results = /** @type {Results} */ ({});
  /** @type {Awaited<ReturnType<typeof namedVotesOf>>} */
  #namedVotes = null;
  #isMailOutdated = false;
  #comparedAt = Date.now();
  #stopWatching = () => {};
  #stopListening = () => {};
  #mail = new Report(this.desk);
  #delivery = new Dialog(this.desk, "delivery");
  #verdicts = new Verdicts(this.desk);
  #minutes = new Minutes(this.desk);
  #announcement = new Announcement(this.desk, this.#mail, this.#minutes, () => this.#followDecision());
  #readers = new Readers(this.desk);
  #downloads = new Downloads(this.desk);
  #givingUp = new GivingUp(this.desk);
  #rulings = new Rulings(this.desk, () => this.#read().then(() => this.#minutes.refreshSoon()));

  /** The frame reads from them whether the count is final. */
  get results() {
    return this.#results;
  }

  async load() {
    await this.#read();
    this.#stopWatching = this.desk.watch(() => this.#lookForNews());
    if (!this.#results.tally && this.desk.election.status !== "cancelled") this.#listen();
  }

  async #read() {
    const results = await api.get(`${this.desk.path}/results`);
    if (results.tally && this.desk.election.status !== "tallied") await this.desk.reload();
    this.#namedVotes = await namedVotesOf({ ...this.desk.election, status: results.status });
    if (results.tally) await Promise.all([this.#minutes.load(), this.#mail.load(), this.#checkMail()]);
    this.#results = results;
  }

  /** Tells whether anything was read. An open dialog for rulings is left alone, since the nodes refuse an outdated one. */
  async #lookForNews() {
    const isDue = this.#results.tally && !this.#rulings.dialog.isOpen && Date.now() - this.#comparedAt > FRESH_MS;
    if (isDue && ((await this.#followDecision()) || (await this.#followAudience()))) return true;
    return this.#mail.isStale && this.#mail.load().then(() => true);
  }

  /** Reads everything again if a ruling or a round has changed the decision, and tells whether it has. */
  async #followDecision() {
    this.#comparedAt = Date.now();
    const { decision_version: version } = await api.get(`${this.desk.path}/results`);
    if (version === this.#results.decision_version) return false;
    await this.desk.reload();
    await this.#read();
    return true;
  }

  /** Tells whether somebody has published the vote elsewhere, or has taken that back. */
  async #followAudience() {
    const { election, path } = this.desk;
    const { audience } = await api.get(path);
    if (audience === election.audience) return false;
    await this.desk.reload();
    return true;
  }

  async #checkMail() {
    this.#isMailOutdated = Boolean((await api.get(`${this.desk.path}/result-mail`)).outdated);
  }

  /** Follows the count. It avoids `desk.try`, which would drop any click or event that comes during a reading. */
  #listen() {
    const { desk } = this;
    const events = eventsOf(desk.path);
    let isListening = true;
    let failure = "";
    this.#stopListening = () => {
      isListening = false;
      events.close();
    };
    const look = oneAtATime(async () => {
      try {
        if (isListening) await desk.reload();
        if (isListening) await this.#read();
        if (this.#results.tally) this.#stopListening();
        desk.dismiss(failure);
      } catch (error) {
        if (isListening) failure = desk.report(error).text;
      }
      desk.page.update();
    });
    for (const name of ["status", "keys", "counting"]) events.addEventListener(name, look);
  }

  end() {
    this.#stopListening();
    this.#stopWatching();
  }

  view() {
    const { desk } = this;
    const results = this.#results;
    if (!results.tally) return this.#beforeCount();
    return html`
      <div class="no-print">
        ${uncertaintyNotice(results)} ${earlierRulesNotice(results)} ${this.#rulings.status(results)}
        ${this.#isMailOutdated ? notice({ kind: "warn", text: t("results.outdated") }) : nothing}
        <div class="with-side">
          <div class="stack">${this.#verdicts.view(results)} ${whoVotedHow(desk, results, this.#namedVotes)}</div>
          <div class="side stack">
            ${this.#nextStep()} ${this.#announcement.panel(results, this.#toldBy)} ${desk.problems()} ${this.#menu()}
          </div>
        </div>
        <div class="result-notes">
          ${this.#undelivered()} ${destroyNote(desk, leavesSeatOpen(results) || Boolean(results.in_open_round?.length))}
          ${correctionList(desk.election.corrections)}
        </div>
        ${this.#rulings.dialogView(results, desk.election)} ${this.#downloads.view(results)}
        ${desk.election.meeting ? nothing : this.#minutes.remarks.dialogView([{ id: desk.election.id, results }])}
        ${this.#delivery.view(t("results.delivery"), this.#mail.view())}
      </div>
      ${this.#announcement.paper(results)}
    `;
  }

  #beforeCount() {
    const { desk } = this;
    return html`<div class="with-side">
      <div>
        ${lostKeys(desk.election)} ${waitingView(desk)} ${correctionList(desk.election.corrections)}
        ${this.#givingUp.view()} ${desk.problems()}
      </div>
      <div class="side stack">
        ${this.#readers.panel()} ${menuButton({ id: "more", label: t("menu.more"), groups: [electionActions(desk)] })}
      </div>
    </div>${this.#readers.dialogView()}`;
  }

  get #isTold() {
    return this.#mail.count({ kind: "result" }) > 0 && !this.#isMailOutdated;
  }

  /** The kind of mail that has told the voters the present result; "" if none has. */
  get #toldBy() {
    if (!this.#isTold) return "";
    return this.#mail.count({ kind: "decision" }) ? "decision" : "result";
  }

  get #canTell() {
    const { mails, isObserver, election } = this.desk;
    return mails && !isObserver && !this.#isTold && this.#mail.unaddressed.length < election.roll_size;
  }

  /** What is most urgent. */
  get #step() {
    const results = this.#results;
    const canSettle = !this.desk.isObserver && !results.annulled;
    if (canSettle && leavesSeatOpen(results)) return "round";
    if (canSettle && awaitsRuling(results)) return "ruling";
    return this.#canTell ? "tell" : "print";
  }

  #nextStep() {
    const { desk } = this;
    /** @param {string} label @param {() => unknown} onClick */
    const main = (label, onClick) => button(t(label), { kind: "main", onClick });
    switch (this.#step) {
      case "ruling":
        return nextStep(t("results.next.tie"), t("results.next.tie.text"), main("rulings.tie", this.#rulings.open));
      case "round":
        return furtherRoundStep(desk, this.#results, this.#rulings.open, () => this.#read());
      case "tell":
        return nextStep(t("results.next.tell"), t("results.next.tell.text"), main("results.tell", this.#tell));
      default:
        return nextStep(t("results.next.print"), "", main("results.print", this.#minutes.print));
    }
  }

  /** Warns of result mails that did not arrive. */
  #undelivered() {
    const count = ["bounced", "unknown"].reduce((sum, state) => sum + this.#mail.count({ kind: "result", state }), 0);
    const text = linkButton(t("results.delivery"), this.#delivery.open);
    return count ? notice({ kind: "warn", title: t("live.lost", { count }), text }) : nothing;
  }

  #menu() {
    const { id, meeting, first_round: earlier, second_round: later } = this.desk.election;
    const step = this.#step;
    const groups = [
      [
        step !== "tell" && this.#canTell && { label: t("results.tell"), onClick: this.#tell },
        step !== "print" && { label: t("results.print"), onClick: this.#minutes.print },
        this.#announcement.menuItem,
        !meeting && this.#minutes.remarks.menuItem,
        ...this.#minutes.menuItems,
        step !== "ruling" && this.#rulings.menuItem(this.#results),
      ],
      [
        earlier && { label: t("second.first"), href: `#${earlier}` },
        later && { label: t("second.open"), href: `#${later}` },
        { label: t("results.page"), href: `/e/#${id}` },
        { label: t("results.check"), href: `/check/#${id}` },
        { label: t("results.files"), onClick: this.#downloads.dialog.open },
        this.#mail.count({ kind: "result" }) > 0 && { label: t("results.delivery"), onClick: this.#delivery.open },
      ],
      electionActions(this.desk),
    ];
    return menuButton({ id: "more", label: t("menu.more"), groups });
  }

  #tell = () => {
    const onYes = () => this.desk.try(() => this.#mail.order("result").then(() => this.#checkMail()));
    const title = t("results.tell.title");
    return confirmStep(this.desk, { title, yes: t("results.tell"), mail: { kind: "result" }, onYes });
  };
}
