// @ts-check
// The one review before a vote is sent: its ballot, its invitation, what its rules will do, and one button.

import { api } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { actionBar } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing, replaceHash } from "../../ui/page.mjs";
import { unopposedView } from "../../ui/unopposed.mjs";
import { firstFault } from "../contests/checks.mjs";
import { unelectableNotice } from "../contests/unelectable.mjs";
import { readersRow } from "../draft/readers.mjs";
import { changeLink, datesRow } from "../draft/summary-rows.mjs";
import { checkbox } from "../parts/choices.mjs";
import { closesFarAway, yearOf } from "../parts/clock.mjs";
import { Component } from "../parts/component.mjs";
import { submitting } from "../parts/form.mjs";
import { Readers } from "../parts/readers.mjs";
import { NEW } from "../parts/route.mjs";
import { UnsentList } from "../roll/unsent-list.mjs";
import { obstacleIn } from "../simple/obstacle.mjs";
import { ballotPanel } from "./ballot.mjs";
import { Correcting } from "./correcting.mjs";
import { electorateSentences } from "./electorate.mjs";
import { Invitation } from "./invitation.mjs";
import { Opening } from "./opening.mjs";
import { idleRuleNotices, nearMatchQuestion, nomineeNotices, openNearMatch, ruleEffects } from "./rule-effects.mjs";
import { Secrecy } from "./secrecy.mjs";
import { Trial } from "./trial.mjs";
import { Warnings } from "./warnings.mjs";

/**
 * @import { Review } from "./rule-effects.mjs"
 * @typedef {{message: unknown, action?: unknown}} Obstacle `action` takes the place of the button that sends.
 */

export class Screen extends Component {
  isAlone = true;
  #isLeft = false;
  #isFarMeant = false;
  /** Nobody sends what they have not read, so a change by somebody else takes the button away. */
  #isChanged = false;
  /** Null if the nodes refuse to make a ballot of the draft. @type {Review | null} */
  #review = null;
  #refusal = "";
  /** Whether the vote has opened although sending it ended with a problem. */
  #isOpened = false;
  /** That of the election which is corrected. @type {import("./electorate.mjs").Electorate} */
  #originalElectorate = { groups: [] };
  #stopWatching = () => {};
  warnings = this.desk.isStored ? new Warnings(this.desk) : null;
  sending = this.desk.isCorrecting ? new Correcting(this.desk) : new Opening(this.desk, this.warnings?.codeless);
  invitation = new Invitation(this.desk, this.sending);
  secrecy = new Secrecy(this.desk, this.sending);
  trial = new Trial(this.desk);
  readers = new Readers(this.desk, () => /** @type {Opening} */ (this.sending).record());

  async load() {
    const { desk } = this;
    if (desk.isCorrecting && firstFault(desk.draft.contests)) return desk.redirect("summary");
    if (desk.election.id === NEW) {
      const { voters, needsLook } = new UnsentList(desk);
      if (needsLook || !voters.length || !desk.draft.contests.length || firstFault(desk.draft.contests))
        return desk.redirect("start");
      if (obstacleIn(voters)) {
        const saved = await desk.save();
        return desk.election?.id === saved.id && desk.redirect("voters");
      }
    }
    await desk.settle(); // A reload may have left the organisation's name unsaved.
    await Promise.all([this.sending.load(), this.warnings?.load(), this.readers.load()]);
    if (desk.isCorrecting) this.#originalElectorate = await api.get(`${desk.path}/registrars`);
    await this.#read();
    if (desk.isStored) this.#watch(); // Last, because nothing ends a screen that failed to load.
  }

  onShown() {
    this.desk.isReviewing = true;
    /** @type {HTMLElement | null} */ (document.querySelector(".sender input"))?.focus({ preventScroll: true });
  }

  end() {
    this.desk.isReviewing = false;
    this.#isLeft = true;
    this.#stopWatching();
    this.invitation.end();
  }

  async #read() {
    const noteRefusal = (/** @type {{refusal?: string}} */ error) => {
      if (error.refusal !== "BadDefinition") throw error;
      this.#refusal = this.desk.explain(error).text;
      return null;
    };
    [this.#review] = await Promise.all([this.desk.review().catch(noteRefusal), this.invitation.load()]);
  }

  #watch() {
    const { desk } = this;
    const { path } = desk;
    const ask = () => this.warnings?.classes.load().then(() => api.get(path));
    this.#stopWatching = desk.watch(ask, (election) => {
      this.#isOpened = election.status !== "draft";
      // Leaving the screen would hide what went wrong with the opening.
      if (this.#isOpened) return desk.problem || desk.redirect("live");
      const isChanged = election.version > desk.election.version;
      if (election.roll_size !== desk.election.roll_size && this.sending instanceof Opening)
        this.sending.forecast.load().then(() => desk.page.update());
      desk.take(election);
      this.#isChanged ||= isChanged;
      if (isChanged) desk.try(() => this.#read());
    });
  }

  get #electorate() {
    if (!(this.sending instanceof Opening)) return this.#originalElectorate;
    return this.sending.unsentElectorate ?? this.warnings?.classes.electorate ?? { groups: [] };
  }

  view() {
    const { desk, sending } = this;
    const review = this.#review;
    const obstacle = this.#obstacle();
    const back = html`<a href=${desk.addressOf(desk.election.id === NEW ? "start" : "summary")}>${t("simple.back")}</a>`;
    const changeQuestion = (/** @type {string} */ name) => this.#changeLink("questions", name);
    // A short ballot leaves room for the invitation below it.
    const isShort = review?.questions.length === 1;
    return html`<div class="review">
      <div class="headline"><h1>${t("simple.check")}</h1>${desk.busy || this.#isOpened ? nothing : back}</div>
      <form novalidate @submit=${submitting(() => this.#send())} @input=${() => this.invitation.follow()}>
        ${obstacle?.message ?? nothing} ${this.warnings?.view() ?? nothing} ${nomineeNotices(desk.draft.contests)}
        ${review && !desk.election.first_round ? [unelectableNotice(review.questions), idleRuleNotices(review)] : nothing}
        ${sending instanceof Opening && !obstacle ? sending.senderQuestion() : nothing}
        <div class="with-side">
          <div class="stack">
            ${review ? [ballotPanel(desk, review, changeQuestion, this.#electorate), unopposedView(review), ruleEffects(review)] : nothing}
            ${isShort ? this.#invitationPanel() : nothing}
          </div>
          <div class="stack">
            ${this.#facts()} ${obstacle ? nothing : this.secrecy.choices()} ${isShort ? nothing : this.#invitationPanel()}
            ${obstacle ? nothing : [sending.fields(), this.#farDateBox()]} ${desk.problems()}
          </div>
        </div>
        ${this.#lastStep(obstacle)}
      </form>
      ${review ? this.trial.dialog(review.questions) : nothing} ${this.readers.dialogView()}
    </div>`;
  }

  /** Links to the screen that changes a part of the vote. A correction changes its questions on the summary, and keeps its voters. @param {string} screen @param {string} name */
  #changeLink(screen, name) {
    const { desk } = this;
    if (this.#isOpened || (desk.isCorrecting && screen === "voters")) return nothing;
    if (desk.election.id === NEW) return changeLink(desk, "start", name);
    return changeLink(desk, desk.isCorrecting && screen === "questions" ? "summary" : screen, name);
  }

  #facts() {
    const { desk, secrecy } = this;
    const dates = datesRow(desk);
    const readers = readersRow(this.readers, desk.draft.contests);
    const voters = html`${this.sending.voters()}<div>${electorateSentences(desk.draft, this.#electorate)}</div>`;
    const rows = [
      [t("stage.voters"), voters, this.#changeLink("voters", t("stage.voters"))],
      [dates.label, dates.text, this.#changeLink("dates", dates.label)],
      [t("summary.secrecy"), secrecy.text(), secrecy.link()],
      [readers.label, readers.text, readers.control ?? nothing],
    ];
    const lines = rows.map(
      ([term, text, link]) =>
        html`<div><dt>${term}</dt><dd>${text}</dd>${link === nothing ? nothing : html`<dd>${link}</dd>`}</div>`,
    );
    return html`<div class="panel"><dl class="review-facts">${lines}</dl></div>`;
  }

  #invitationPanel() {
    const parts = [this.sending.mailFields(), this.invitation.view()];
    if (parts.every((part) => part === nothing)) return nothing;
    const title = t(this.sending.mail.kind === "invitation" ? "review.invitation" : "review.mail");
    return html`<section class="panel invitation"><h2>${title}</h2><div>${parts}</div></section>`;
  }

  /** Returns what must be settled before the vote can be sent, or null. @returns {Obstacle | null} */
  #obstacle() {
    const { desk, warnings } = this;
    const [fault] = [...this.sending.faults, ...(warnings?.classes.faults ?? [])];
    if (fault) {
      return {
        message: notice({ kind: "warn", title: t("open.missing"), text: t(fault.key, fault.values) }),
        action: html`<a class="button main" href=${desk.addressOf(fault.screen)}>${t(`open.to.${fault.screen}`)}</a>`,
      };
    }
    if (desk.hasConflicts) return { message: notice({ kind: "warn", text: t("conflict.unsaved") }) };
    if (!this.#review) return { message: notice({ kind: "warn", text: this.#refusal }) };
    if (this.#isChanged) {
      return {
        message: desk.problem ? nothing : notice({ kind: "warn", text: t("open.changed") }),
        action: button(t("open.again"), { kind: "main", onClick: () => desk.redirect("review") }),
      };
    }
    const match = openNearMatch(desk.election, this.#review);
    if (match) return { message: nearMatchQuestion(desk.election, desk.draft.contests, match, this.#answer) };
    if (warnings?.classes.needsChoice)
      return { message: warnings.classes.choiceCard(async () => desk.redirect("review")) };
    return warnings?.classes.isWaiting ? { message: warnings.classes.progress() } : null;
  }

  /** @param {() => unknown} apply */
  #answer = async (apply) => {
    const { desk } = this;
    await desk.try(async () => {
      apply();
      desk.typed();
      if (desk.isStored) await desk.save();
      desk.redirect("review");
    });
  };

  #farDateBox() {
    const { draft } = this.desk;
    if (!closesFarAway(draft)) return nothing;
    const label = t("open.far", { year: yearOf(draft.closes_at) });
    return checkbox("far", label, this.#isFarMeant, (isChecked) => (this.#isFarMeant = isChecked));
  }

  /** @param {Obstacle | null} obstacle */
  #lastStep(obstacle) {
    const { desk, sending } = this;
    const trial = this.#review?.questions.length ? this.trial.button() : nothing;
    const live = html`<a class="button" href=${desk.addressOf("live")}>${t("simple.follow")}</a>`;
    const secondary = this.#isOpened ? live : trial;
    if (obstacle) return actionBar({ title: t("review.not_ready"), actions: [secondary, obstacle.action ?? nothing] });
    const { title, text } = sending.consequences();
    const send = button(sending.label, { kind: "main", type: "submit", describedBy: "final" });
    return actionBar({ title: html`<span id="final">${title}</span>`, text, actions: [secondary, send] });
  }

  async #send() {
    const { desk, sending } = this;
    if (this.#obstacle() || !sending.ownKey.isReady()) return;
    if (closesFarAway(desk.draft) && !this.#isFarMeant) return desk.refuse("", t("open.far.missing"));
    const send = async () => {
      const next = await sending.send();
      if (this.#isLeft) return;
      replaceHash(next);
      dispatchEvent(new HashChangeEvent("hashchange"));
    };
    const showChanges = async () => {
      this.#isChanged = true;
      await desk.reload();
      await this.#read();
    };
    await desk.tryOrReread(send, showChanges);
  }
}
