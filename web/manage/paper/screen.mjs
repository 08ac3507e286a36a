// @ts-check
// Paper beside online: the ballot paper to print, the members to tick off, and after the close their ballots.

import { smallSets } from "../../lib/anonymity.mjs";
import { paperDigest } from "../../lib/format/paper-digest.mjs";
import { button, notice } from "../../ui/components.mjs";
import { linkButton, moreFields } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { Component } from "../parts/component.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { screenTitle } from "../parts/frame.mjs";
import { lacksNames, openFirst } from "../parts/names.mjs";
import { awaitsTicks, isRunning } from "../parts/next.mjs";
import { isCountHeld } from "../result/count-wait.mjs";
import { RollList } from "../roll/roll-list.mjs";
import { PaperForm } from "./form.mjs";
import { ballotPaper, needsClassNoted, sheetWords } from "./sheet.mjs";
import { summary } from "./summary.mjs";
import { pilesOf } from "./typing.mjs";
import { PaperVotes } from "./votes.mjs";

/** @import { Schemas } from "#api" */

/** They are the most likely to hand in a paper. @param {Schemas["VoterView"]} first @param {Schemas["VoterView"]} second */
const withoutEmailFirst = (first, second) => Number(Boolean(first.email)) - Number(Boolean(second.email));

export class Screen extends Component {
  #isCorrecting = false;
  /** @type {import("./sheet.mjs").Words} */
  #words = () => "";
  votes = new PaperVotes(this.desk, this.desk.election);
  form = new PaperForm(this.votes);
  roll = new RollList(this.desk, withoutEmailFirst);

  async load() {
    const { desk, votes } = this;
    [this.#words] = await Promise.all([sheetWords(desk.election.language), votes.load(), this.roll.load()]);
    const look = async () => {
      await desk.reload();
      const state = await votes.read();
      if (state.version > votes.state.version) await this.roll.load();
      return state;
    };
    this.end = desk.watch(look, (/** @type {PaperVotes["state"]} */ state) => votes.take(state));
  }

  view() {
    const { desk } = this;
    const content = () =>
      html`${isRunning(desk.election) ? this.#printing() : this.#afterTheClose()} ${desk.problems()} ${this.#ticking()} ${this.#endOfTicking()}`;
    return html`<div class="no-print paper">${screenTitle(this.desk, t("stage.paper"))}
        ${lacksNames(desk) ? html`${openFirst(desk, () => this.roll.load())}${desk.problems()}` : content()}</div>
      ${ballotPaper(desk.election, this.#words, this.votes.classes)}`;
  }

  #printing() {
    const { status, count_waits: waits } = this.desk.election;
    const mayMissPapers = status === "open" && !waits && !this.votes.state.voters.length;
    return html`<p class="lead">${t("paper.lead")}</p>
      ${needsClassNoted(this.desk.election, this.votes.classes) ? html`<p>${t("paper.classes")}</p>` : nothing}
      ${mayMissPapers ? notice({ text: t("paper.before") }) : nothing}
      <div class="actions">${button(t("paper.print"), { onClick: () => print() })}</div>`;
  }

  // -- ticking off

  /** Once the choices are on the screen, the names are put away. */
  #ticking() {
    const { status } = this.desk.election;
    const { voters, changeable } = this.votes.state;
    const isDue = status === "open" || awaitsTicks(this.desk.election);
    const list = html`<section class="card"><h2>${t("paper.tick.title")}</h2>
      <p role="status">${t("paper.ticked", { count: voters.length })}</p>
      ${this.desk.isObserver ? nothing : html`<p class="soft">${t("paper.tick.order")}</p>`}
      ${isDue ? this.#secrecy() : nothing} ${this.roll.view(this.#tick)}</section>`;
    if (status === "scheduled" || !changeable) return nothing;
    return isDue ? list : moreFields({ id: "correct-ticks", label: t("hands.correct"), content: list });
  }

  /** Draws the button that ends the wait. With nobody ticked off, it says that the count goes on without paper. */
  #endOfTicking() {
    const { desk, votes } = this;
    if (desk.isObserver || !awaitsTicks(desk.election)) return nothing;
    const hasPapers = votes.state.voters.length > 0;
    const key = hasPapers ? "paper.ticks.done" : "paper.ticks.none";
    const onYes = () =>
      desk.try(async () => {
        desk.take(await act(desk, "count"));
        if (desk.election.awaits_paper) desk.page.turn();
        else desk.go("results");
      });
    const text = t(hasPapers ? "paper.count.next" : "paper.ticks.none.text");
    const onClick = () => confirmStep(desk, { title: t(`${key}.title`), text, yes: t(key), onYes });
    return html`<div class="actions">${button(t(key), { kind: hasPapers ? "main" : "plain", onClick })}</div>`;
  }

  /** @param {Schemas["VoterView"]} voter @param {string} name */
  #tick = ({ id, status, on_paper: isTicked }, name) => {
    const { desk, votes } = this;
    if (desk.isObserver || (status === "began" && !isTicked)) return nothing;
    const label = t(isTicked ? "paper.untick" : "paper.tick");
    const onClick = () => desk.try(() => votes.tick([id], isTicked).finally(() => this.roll.load()));
    return linkButton(label, onClick, { name: `${label}: ${name}` });
  };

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
    if (awaitsTicks(desk.election)) return html`<p class="lead">${t("paper.ticks.lead")}</p>`;
    if (!votes.voters.length && !desk.election.awaits_paper) return html`<p>${t("paper.none")}</p>`;
    if (isCountHeld(desk.election)) return html`${notice({ text: t("paper.held") })} ${this.form.view()}`;
    return html`<p class="lead">${t("paper.enter.lead")}</p>
      ${entered && !entered.current ? notice({ kind: "warn", text: t("paper.outdated") }) : nothing}
      ${votes.voters.length ? this.form.view() : html`<p>${t("paper.none")}</p>`}
      <div class="actions">${button(t("paper.review"), { kind: "main", onClick: () => this.#review() })}</div>`;
  }

  #review() {
    const { desk, votes } = this;
    const [batches, { version }] = [this.form.batches(), votes.state];
    if (!batches) return;
    const onYes = () =>
      desk.try(async () => {
        await votes.enter(batches, version);
        this.form.forget();
        this.#isCorrecting = false;
        await desk.reload();
      });
    const then = t(votes.state.needs_confirming ? "paper.review.second" : "paper.review.final");
    const text = html`${summary(votes, batches)} ${this.#secrecy()} <p>${then}</p>`;
    return confirmStep(desk, { title: t("paper.review.title"), text, yes: t("paper.enter"), onYes });
  }

  /** @param {Schemas["EnteredView"]} entered */
  #entered({ batches, salt, final, may_confirm: mayConfirm }) {
    const { desk, votes } = this;
    const correct = () => {
      this.form.fill(batches);
      this.#isCorrecting = true;
      desk.page.turn();
    };
    const onClick = () => desk.try(() => votes.confirm(paperDigest(batches, salt)).then(() => desk.reload()));
    const state = final ? "final" : mayConfirm ? "check" : "waiting";
    return html`${notice({ kind: final ? "good" : "warn", title: t(`paper.${state}`), text: t(`paper.${state}.text`) })}
      ${summary(votes, batches)}
      <div class="actions">
        ${mayConfirm ? button(t("paper.confirm"), { kind: "main", onClick }) : nothing}
        ${final ? button(t("live.results"), { kind: "main", onClick: () => desk.go("results") }) : nothing}
        ${votes.state.changeable && !desk.isObserver ? button(t("paper.correct"), { onClick: correct }) : nothing}
      </div>`;
  }
}
