// @ts-check
// Paper beside online: the ballot paper to print, the members to tick off, and after the close their ballots.

import { smallSets } from "../../lib/anonymity.mjs";
import { ask, asWritten, button, dialog, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { lacksNames, openFirst } from "../codes/names.mjs";
import { nameOf } from "../meeting/members.mjs";
import { isCountHeld } from "../result/count-wait.mjs";
import { rollPage } from "../roll/roll-pages.mjs";
import { PaperForm } from "./form.mjs";
import { ballotPaper, sheetWords } from "./sheet.mjs";
import { summary } from "./summary.mjs";
import { pilesOf } from "./typing.mjs";
import { PaperVotes } from "./votes.mjs";

/** @import { Schemas } from "#api" */

const FOUND = 50;

/** They are the most likely to hand in a paper. @param {Schemas["VoterView"]} first @param {Schemas["VoterView"]} second */
const withoutEmailFirst = (first, second) => Number(Boolean(first.email)) - Number(Boolean(second.email));

export class Screen {
  /** @type {Pick<Schemas["VoterList"], "voters" | "next">} */
  #found = { voters: [], next: null };
  #find = "";
  #isCorrecting = false;
  /** @type {import("./sheet.mjs").Words} */
  #words = () => "";
  /**
   * What the dialog asks about.
   * @type {{batches: import("../../lib/format/paper.mjs").Batch[], voters: Schemas["PaperVoterView"][], version: number} | null}
   */
  #review = null;

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.votes = new PaperVotes(desk, desk.election);
    this.form = new PaperForm(this.votes);
  }

  async load() {
    const { desk, votes } = this;
    [this.#words] = await Promise.all([sheetWords(desk.election.language), votes.load(), this.#search()]);
    const look = () => desk.reload().then(votes.read);
    this.end = desk.watch(look, (/** @type {PaperVotes["state"]} */ state) => votes.take(state));
  }

  async #search() {
    const find = this.#find;
    // The nodes do not sort by name, so the first few of a short page would have gaps between them.
    const found = await rollPage(this.desk, find.trim() ? { find } : {});
    if (found.next && !find.trim() && this.desk.mails) {
      const { voters } = await rollPage(this.desk, { has_email: "no" });
      found.voters = [...voters, ...found.voters.filter((/** @type {Schemas["VoterView"]} */ { email }) => email)];
    }
    found.voters.sort(withoutEmailFirst);
    if (find === this.#find) this.#found = found;
    this.desk.page.update();
  }

  view() {
    const { desk } = this;
    const { status } = desk.election;
    const isRunning = ["scheduled", "open"].includes(status);
    const content = () =>
      html`${isRunning ? this.#printing() : this.#afterTheClose()} ${desk.problems()} ${status === "scheduled" ? nothing : this.#ticking()}`;
    return html`<div class="no-print paper"><h1>${t("stage.paper")}</h1>
        ${lacksNames(desk) ? html`${openFirst(desk, () => this.#search())}${desk.problems()}` : content()}</div>
      ${ballotPaper(desk.election, this.#words, this.votes.hasClasses)}`;
  }

  #printing() {
    const isOpen = this.desk.election.status === "open";
    return html`<p class="lead">${t("paper.lead")}</p>
      ${this.votes.hasClasses && !this.votes.isNamed ? html`<p>${t("paper.classes")}</p>` : nothing}
      ${isOpen && !this.votes.state.voters.length ? notice({ text: t("paper.before") }) : nothing}
      <div class="actions">${button(t("paper.print"), { onClick: () => print() })}</div>`;
  }

  // -- ticking off

  #ticking() {
    const { voters, state } = this.votes;
    const mayChange = state.changeable && !this.desk.isObserver;
    /** @param {string} value */
    const onInput = (value) => {
      this.#find = value;
      this.#search().catch(() => {});
    };
    const others = this.#found.voters.filter((member) => this.#find.trim() || !this.votes.isTicked(member));
    const finder = html`<h2>${t("paper.tick.title")}</h2>
      ${field({ name: "find", label: t("chair.find"), type: "search", value: this.#find, onInput })}
      ${others.length ? html`<ul class="people" id="others">${others.slice(0, FOUND).map((member) => this.#line(member, true))}</ul>` : html`<p>${t("roll.nobody")}</p>`}
      ${this.#found.next || others.length > FOUND ? html`<p class="hint">${t("paper.more")}</p>` : nothing}`;
    const isOpen = this.desk.election.status === "open";
    const late = html`<details class="rare"><summary>${t("paper.tick.late")}</summary>${finder}</details>`;
    return html`${mayChange && isOpen ? finder : nothing}
      <h2>${t("paper.ticked", { count: voters.length })}</h2> ${isOpen ? this.#secrecy() : nothing}
      <ul class="people" id="ticked">${voters.map((member) => this.#line(member, mayChange))}</ul>
      ${mayChange && !isOpen ? late : nothing}`;
  }

  /** @param {Schemas["MemberView"] & Partial<Schemas["VoterView"]>} member @param {boolean} mayChange */
  #line(member, mayChange) {
    const { desk, votes } = this;
    const [isTicked, name] = [votes.isTicked(member), nameOf(member)];
    const isOnline = !isTicked && member.status === "began" && !member.on_paper;
    const label = t(isTicked ? "paper.untick" : "paper.tick");
    const onClick = async () => {
      await desk.tryAt(`tick-${member.id}`, () => votes.tick([member.id], isTicked));
      await this.#search().catch(() => {});
    };
    const tool = html`<button type="button" class="button ${isTicked ? "quiet" : "plain"}" id=${isTicked ? nothing : `tick-${member.id}`}
      aria-label="${label}: ${name}" @click=${onClick}>${label}</button>`;
    const tag = html`<span class="tag ${isTicked ? "good" : ""}">${t(isTicked ? "paper.tag" : "paper.tag.online")}</span>`;
    const error = isTicked || isOnline ? "" : desk.errorAt(`tick-${member.id}`);
    return html`<li><div>${asWritten(name)}${error ? html`<p class="error" role="alert">${error}</p>` : nothing}</div>
      ${isTicked || isOnline ? tag : nothing}${mayChange && !isOnline ? tool : nothing}</li>`;
  }

  #secrecy() {
    const piles = this.votes.isNamed ? [] : pilesOf(this.votes.voters, () => false);
    const sets = piles.flatMap(({ voters }) =>
      smallSets([{ weight: 1, group: "", size: voters.length, offline: true }]),
    );
    const count = sets.reduce((sum, { ballots }) => sum + ballots, 0);
    return count ? notice({ kind: "warn", title: t("paper.few", { count }), text: t("paper.few.text") }) : nothing;
  }

  // -- their ballots

  #afterTheClose() {
    const { desk, votes } = this;
    const { entered, changeable } = votes.state;
    if (entered?.current && !(this.#isCorrecting && changeable)) return this.#entered(entered);
    if (!changeable || desk.isObserver) return html`<p>${t(changeable ? "paper.waits" : "paper.over")}</p>`;
    if (!votes.voters.length && !desk.election.awaits_paper) return html`<p>${t("paper.none")}</p>`;
    if (isCountHeld(desk.election)) return html`${notice({ text: t("paper.held") })} ${this.form.view()}`;
    return html`<p class="lead">${t("paper.enter.lead")}</p>
      ${entered && !entered.current ? notice({ kind: "warn", text: t("paper.outdated") }) : nothing}
      ${votes.voters.length ? this.form.view() : html`<p>${t("paper.none")}</p>`}
      <div class="actions">${button(t("paper.review"), { kind: "main", busy: desk.busy, onClick: () => this.#look() })}</div>
      ${this.#reviewing()}`;
  }

  #look() {
    const { desk, votes } = this;
    desk.problem = null;
    const batches = this.form.batches();
    if (!batches) return;
    this.#review = { batches, voters: votes.voters, version: votes.state.version };
    desk.page.update();
    ask("review");
  }

  #reviewing() {
    const { desk, votes } = this;
    if (!this.#review) return nothing;
    const { batches, voters, version } = this.#review;
    const onYes = () =>
      desk.try(async () => {
        await votes.enter(batches, version);
        this.form.forget();
        this.#isCorrecting = false;
        await desk.reload();
      });
    const then = t(votes.state.needs_confirming ? "paper.review.second" : "paper.review.final");
    const text = html`${summary(votes.questions, batches, voters)} ${this.#secrecy()} <p>${then}</p>`;
    return dialog({
      id: "review",
      title: t("paper.review.title"),
      text,
      yes: t("paper.enter"),
      no: t("paper.back"),
      onYes,
    });
  }

  /** @param {Schemas["EnteredView"]} entered */
  #entered({ batches, final, may_confirm: mayConfirm }) {
    const { desk, votes } = this;
    const correct = () => {
      this.form.fill(batches);
      this.#isCorrecting = true;
      desk.page.turn();
    };
    const onClick = () => desk.try(() => votes.confirm(batches).then(() => desk.reload()));
    const state = final ? "final" : mayConfirm ? "check" : "waiting";
    return html`${notice({ kind: final ? "good" : "warn", title: t(`paper.${state}`), text: t(`paper.${state}.text`) })}
      ${summary(votes.questions, batches, votes.voters)}
      <div class="actions">
        ${mayConfirm ? button(t("paper.confirm"), { kind: "main", busy: desk.busy, onClick }) : nothing}
        ${final ? button(t("live.results"), { kind: "main", onClick: () => desk.go("results") }) : nothing}
        ${votes.state.changeable && !desk.isObserver ? button(t("paper.correct"), { onClick: correct }) : nothing}
      </div>`;
  }
}
