// @ts-check
// The dashboard of an open vote: its figures, the next thing to do, reminders, corrections and the deadline.

import { api } from "../../ui/api.mjs";
import { turnoutView } from "../../ui/charts/turnout.mjs";
import { button } from "../../ui/components.mjs";
import { menuButton } from "../../ui/controls.mjs";
import { correctionList, replacementLabel, restoreNotice } from "../../ui/corrections.mjs";
import { parts, t } from "../../ui/i18n.mjs";
import { oneAtATime } from "../../ui/live.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { arePrinted, lettersNote, lettersStep } from "../codes/notes.mjs";
import { Component } from "../parts/component.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { eventsOf } from "../parts/events.mjs";
import { electionActions, screenTitle } from "../parts/frame.mjs";
import { Report } from "../parts/mail.mjs";
import { awaitsTicks, hasEverybodyVoted, isPaused, isRunning, phaseOf } from "../parts/next.mjs";
import { Readers } from "../parts/readers.mjs";
import { Sharing } from "../parts/sharing.mjs";
import { mayDraft } from "../parts/stages.mjs";
import { takesTurns } from "../parts/trustee-keys.mjs";
import { heldCount, isCountHeld } from "../result/count-wait.mjs";
import { lostKeys } from "../result/giving-up.mjs";
import { Quorums } from "../roll/quorum.mjs";
import { Corrections } from "./corrections.mjs";
import { Deadline } from "./deadline.mjs";
import { figures } from "./figures.mjs";
import { pausePanel } from "./pause.mjs";
import { Reminders } from "./reminders.mjs";
import { heldNotice } from "./withdrawals.mjs";

/** @typedef {import("#api").Schemas["ElectionView"]} Election */

/** No event tells what a colleague has corrected, or done toward the count. */
const CORRECTED = ["opens_at", "closes_at", "notice", "withdrawn", "statements", "corrections", "audience"];
const POLLED = [
  ...CORRECTED,
  "held_withdrawals",
  "awaits_paper",
  "count_waits_for",
  "after_restore",
  "pause",
  "backup_until",
];

/** @param {Election} election */
const waitsForTrustees = ({ status, trustees, count_waits_for: reason }) =>
  ["closed", "published"].includes(status) && !reason && trustees.some(({ node }) => !node);

export class Screen extends Component {
  /** @type {import("../../ui/charts/turnout.mjs").Point[]} */
  #points = [];
  /** The kind of mail that was just ordered. */
  #ordered = "";
  /** What the report of the mail and the quorums were read for. */
  #readFor = "";
  /** The status that a node has last told, while the screen is shown. */
  #heardStatus = "";
  end = () => {};
  mail = new Report(this.desk);
  quorums = new Quorums(this.desk);
  reminders = new Reminders(this.desk);
  corrections = new Corrections(this.desk);
  deadline = new Deadline(this.desk);
  sharing = new Sharing(this.desk);
  readers = new Readers(this.desk);

  async load() {
    const { status, cast } = this.desk.election;
    const { points } = /** @type {any} */ (await api.get(`${this.desk.path}/turnout`));
    this.#points = status === "open" || !points.length ? [...points, { at: new Date().toISOString(), cast }] : points;
    await Promise.all([this.#refresh(), this.reminders.load(), this.deadline.load()]);
    this.#listen();
  }

  onShown() {
    this.corrections.followAddress();
  }

  /** Reads the mail and the quorums again if votes, corrections or mail have moved. */
  async #refresh() {
    const { status, issued, cast, on_paper: onPaper, roll_size: roll, corrections } = this.desk.election;
    const state = [status, issued, cast, onPaper, roll, corrections.length, isPaused(this.desk.election)].join();
    if (state === this.#readFor && !this.mail.isStale) return;
    await Promise.all([this.mail.load(), this.quorums.load()]);
    this.#readFor = state;
  }

  /** Turnout and state, as they change. A browser connects again by itself. */
  #listen() {
    const { desk } = this;
    const { path, election } = desk;
    const isOver = ["tallied", "cancelled"].includes(election.status);
    const look = async () => {
      await this.#refresh().catch(() => {});
      return isOver ? election : api.get(path);
    };
    const stopWatching = desk.watch(look, (/** @type {Election} */ newer) => {
      if (isOver) return;
      this.#takeCorrections(newer);
      this.#takeStatus(newer);
    });
    this.end = stopWatching;
    if (isOver) return;
    const events = eventsOf(path);
    if (isRunning(election)) events.addEventListener("turnout", ({ data }) => this.#takeTurnout(JSON.parse(data)));
    events.addEventListener("status", ({ data }) => this.#takeStatus(JSON.parse(data)));
    this.end = () => {
      this.#heardStatus = "";
      stopWatching();
      events.close();
    };
  }

  /** @param {{status: string}} news */
  #takeStatus({ status }) {
    this.#heardStatus = status;
    this.#catchUp();
  }

  /**
   * Reads the vote again if its status has changed. It avoids `desk.try`, which would drop a click that comes meanwhile.
   * If a button is at work, or the reading fails, the next poll comes back here.
   */
  #catchUp = oneAtATime(async () => {
    const { desk } = this;
    if (!this.#heardStatus || this.#heardStatus === desk.election?.status || desk.busy) return;
    await desk.reload().catch(() => {});
    desk.page.update();
  });

  /** @param {Election} newer */
  #takeCorrections(newer) {
    const changing = Object.entries(newer).filter(([name]) => POLLED.includes(name));
    if (newer.id === this.desk.election?.id) Object.assign(this.desk.election, Object.fromEntries(changing));
  }

  /** @param {{roll: number, issued: number, cast: number, on_paper: number}} turnout */
  #takeTurnout({ roll, issued, cast, on_paper }) {
    Object.assign(this.desk.election, { roll_size: roll, issued, cast, on_paper });
    this.#points = [...this.#points, { at: new Date().toISOString(), cast }];
    this.desk.page.update();
  }

  view() {
    const { desk } = this;
    const { election } = desk;
    const report = this.mail.view();
    return html`<div class="dashboard">
      ${screenTitle(desk, t(`live.${phaseOf(election)}`))} ${restoreNotice(election)}
      ${lostKeys(election)} ${waitsForTrustees(election) ? this.#trustees() : nothing} ${this.corrections.outcome()}
      ${heldNotice(election)}
      ${this.#ordered && isRunning(election) ? this.mail.outcomeNotice(this.#ordered) : nothing} ${desk.problems()}
      ${pausePanel(desk, this.mail, () => this.deadline.dialog.open())}
      <div class="with-side">
        <div class="stack">${this.#turnout()} ${this.#unprinted ? nothing : lettersNote(desk)}</div>
        <div class="side stack">${this.#actions()}</div>
        ${report === nothing ? nothing : html`<section class="panel"><div>${report}</div></section>`}
      </div>
      ${correctionList(election.corrections)} ${this.readers.dialogView()}
      ${election.replaces ? html`<p class="under"><a href="#${election.replaces}/live">${t("reissue.original")}</a></p>` : nothing}
    </div>`;
  }

  #actions() {
    /** @param {unknown[]} views */
    const panel = (views) =>
      views.some((view) => view !== nothing) ? html`<div class="panel next">${views}</div>` : nothing;
    return html`${panel([this.#unprinted ? lettersStep(this.desk, this.#unprinted) : nothing, this.#nextStep(), this.#beforeTheStart()])}
      ${panel([this.reminders.view(), this.corrections.view(), this.deadline.view()])}
      ${panel([this.#link()])} ${this.readers.panel()}
      ${menuButton({ id: "more", label: t("menu.more"), groups: [electionActions(this.desk)] })}`;
  }

  /** How many letters wait to be printed. If a member has used a code, they were printed in another browser. */
  get #unprinted() {
    const { election, isObserver } = this.desk;
    if (!election.organiser_key || isObserver || !isRunning(election) || isPaused(election)) return 0;
    if (arePrinted(election) || hasEverybodyVoted(election)) return 0;
    if (election.way !== "mail") return election.issued ? 0 : election.roll_size;
    const holders = this.mail.unaddressed.filter(({ key }) => key);
    return holders.some(({ status }) => status === "began") ? 0 : holders.length;
  }

  /** Draws the vote's link, for a newsletter or a chat. */
  #link() {
    const { election } = this.desk;
    if (!isRunning(election)) return nothing;
    const url = new URL(`/vote/#${election.id}`, document.baseURI).href;
    return html`<p class="vote-link soft">${parts("live.link", { link: html`<a href=${url}>${url}</a><br />` })}</p>
      ${this.sharing.view(() => url, { share: t("results.share"), copy: t("dashboard.copy") })}`;
  }

  #trustees() {
    const { election, trusteeKeys } = this.desk;
    return takesTurns(election) ? trusteeKeys.waiting(election) : html`<p>${t("live.keys")}</p>`;
  }

  #turnout() {
    const { id, status, cast, roll_size: roll, on_paper: onPaper } = this.desk.election;
    // The stream can miss the last votes before the close.
    const points = this.#points.map((point, at, all) => (at === all.length - 1 ? { ...point, cast } : point));
    const waiting = html`<p><a href="#${id}/voters/waiting">${t("roll.waiting")}</a></p>`;
    return html`<section class="panel">
      ${figures(this.desk, this.mail)}
      <div>${turnoutView({ points: cast ? points : points.slice(-1), roll, onPaper })} ${status === "open" ? waiting : nothing}</div>
      ${status === "open" ? this.quorums.view() : nothing}
    </section>`;
  }

  #nextStep() {
    const { desk } = this;
    const { election, isObserver } = desk;
    /** @param {string} label @param {string} screen */
    const go = (label, screen) => button(t(label), { kind: "main", onClick: () => desk.go(screen) });
    if (isCountHeld(election) && !awaitsTicks(election)) return heldCount(desk);
    if (election.awaits_paper || awaitsTicks(election)) return go("paper.go", "paper");
    if (election.replaced_by)
      return html`<a class="button main" href="#${election.replaced_by}/next">${replacementLabel(election)}</a>`;
    if (election.status === "cancelled")
      return mayDraft() && !isObserver ? go("live.again", election.eid ? "reissue" : "copy") : nothing;
    if (!isRunning(election)) return go("live.results", "results");
    if (isObserver) return html`<p class="soft">${t("committee.observing")}</p>`;
    if (isPaused(election)) return nothing;
    if (hasEverybodyVoted(election)) return html`<p>${t("live.everybody")}</p> ${this.deadline.closeButton("main")}`;
    if (!desk.mails || this.mail.unaddressed.length === election.roll_size) return nothing;
    if (!this.mail.count({ kind: "invitation" })) return this.#mailButton("invitation");
    return election.status === "open" && !this.#unprinted ? this.#mailButton("reminder") : nothing;
  }

  /** @param {"invitation" | "reminder"} kind */
  #mailButton(kind) {
    const { desk } = this;
    const onYes = () =>
      desk.try(async () => {
        await this.mail.order(kind);
        if (kind === "invitation") await this.deadline.load(); // The result will be mailed now too.
        this.#ordered = kind;
      });
    const step = { yes: t(`live.${kind}`), text: t(`live.${kind}.text`), mail: { kind }, onYes };
    const onClick = () => confirmStep(desk, step);
    if (this.#unprinted) return button(step.yes, { onClick });
    return html`<h2>${t(`dashboard.next.${kind}`)}</h2> ${button(step.yes, { kind: "main", onClick })}`;
  }

  #beforeTheStart() {
    const { desk } = this;
    if (desk.isObserver || desk.election.status !== "scheduled") return nothing;
    /** @param {string} key @param {Omit<import("../parts/confirmation.mjs").Step, "yes">} step */
    const offer = (key, step) =>
      button(t(key), {
        onClick: () => confirmStep(desk, { yes: t(key), title: t(`${key}.title`), text: t(`${key}.text`), ...step }),
      });
    /** @param {string} route @param {object} [body] */
    const send = (route, body) => desk.try(async () => desk.take(await act(desk, route, body)));
    return html`${offer("correct.start", { mail: { kind: "dates", start: true }, isMailOptional: true, onYes: (mail) => send("start", { mail }) })}
      ${offer("correct.back", { onYes: async () => (await send("back-to-draft")) && desk.go("summary") })}`;
  }
}
