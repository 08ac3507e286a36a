// @ts-check
// The one review before a vote is sent: its ballot, its invitation, what its rules will do, and one button.

import { trustSentence } from "../../e/trust.mjs";
import { api } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing, replaceHash } from "../../ui/page.mjs";
import { checkbox } from "../choices.mjs";
import { closesFarAway, yearOf } from "../clock.mjs";
import { Component } from "../component.mjs";
import { firstFault } from "../contests/checks.mjs";
import { unelectableNotice } from "../contests/unelectable.mjs";
import { confirmStep } from "../dashboard/confirmation.mjs";
import { readersRow, readReaders } from "../draft/readers.mjs";
import { datesRow } from "../draft/summary-rows.mjs";
import { submitting } from "../form.mjs";
import { holdsTheOnlyKey } from "../next.mjs";
import { ListField } from "../roll/list-field.mjs";
import { NEW } from "../route.mjs";
import { obstacleIn } from "../simple/obstacle.mjs";
import { Correcting } from "./correcting.mjs";
import { Invitation } from "./invitation.mjs";
import { Opening } from "./opening.mjs";
import { nearMatchQuestion, openNearMatch, ruleEffects } from "./rule-effects.mjs";
import { Trial } from "./trial.mjs";
import { Warnings } from "./warnings.mjs";

/** @import { Review } from "./rule-effects.mjs" */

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
  #stopWatching = () => {};
  warnings = this.desk.isStored ? new Warnings(this.desk) : null;
  sending = this.desk.isCorrecting ? new Correcting(this.desk) : new Opening(this.desk, this.warnings?.codeless);
  invitation = new Invitation(this.desk, this.sending);
  trial = new Trial(this.desk);

  async load() {
    const { desk } = this;
    if (desk.isCorrecting && firstFault(desk.draft.contests)) return desk.redirect("summary");
    if (desk.election.id === NEW) {
      const { voters } = new ListField(desk);
      if (!voters.length || !desk.draft.contests.length || firstFault(desk.draft.contests))
        return desk.redirect("start");
      if (obstacleIn(voters)) {
        const saved = await desk.save();
        return desk.election?.id === saved.id && desk.redirect("voters");
      }
    }
    await Promise.all([this.sending.load(), this.warnings?.load(), readReaders()]);
    await this.#read();
    if (desk.isStored) this.#watch(); // Last, because nothing ends a screen that failed to load.
  }

  end() {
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
      desk.take(election);
      this.#isChanged ||= isChanged;
      if (isChanged) desk.try(() => this.#read());
    });
  }

  view() {
    const { desk, sending } = this;
    const review = this.#review;
    return html`<div class="simple review">
      <h1>${t("simple.check")}</h1>
      <div class="halves">
        <div>${review ? this.trial.view(review) : nothing} ${this.invitation.view()}</div>
        <form class="card" novalidate @submit=${submitting(() => this.#send())} @input=${() => this.invitation.follow()}>
          ${sending.voters()} <p>${datesRow(desk).text}</p> <p class="small soft">${readersRow(desk.draft).text}</p> ${this.#trust()}
          ${review ? ruleEffects(review) : nothing} ${this.warnings?.view() ?? nothing}
          ${review && !desk.election.first_round ? unelectableNotice(review.questions) : nothing}
          ${this.#obstacle() ?? this.#lastStep()}
        </form>
      </div>
    </div>`;
  }

  /** What must be settled before the vote can be sent, or null. */
  #obstacle() {
    const { desk, warnings } = this;
    const [fault] = [...this.sending.faults, ...(warnings?.classes.faults ?? [])];
    if (fault) {
      const link = html`<a class="button main" href=${desk.addressOf(fault.screen)}>${t(`open.to.${fault.screen}`)}</a>`;
      return [
        notice({ kind: "warn", title: t("open.missing"), text: t(fault.key, fault.values) }),
        this.#actions(link),
      ];
    }
    if (desk.hasConflicts) return [notice({ kind: "warn", text: t("conflict.unsaved") }), this.#actions()];
    if (!this.#review) return [notice({ kind: "warn", text: this.#refusal }), this.#actions()];
    if (this.#isChanged) {
      const again = button(t("open.again"), { kind: "main", onClick: () => desk.redirect("review") });
      return [desk.problem ? nothing : notice({ kind: "warn", text: t("open.changed") }), this.#actions(again)];
    }
    const match = openNearMatch(desk.election, this.#review);
    if (match) return [nearMatchQuestion(desk.election, desk.draft.contests, match, this.#answer), this.#actions()];
    return warnings?.classes.isWaiting ? warnings.classes.progress() : null;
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

  #lastStep() {
    const { desk, sending } = this;
    const label = t("open.far", { year: yearOf(desk.draft.closes_at) });
    const far = checkbox("far", label, this.#isFarMeant, (isChecked) => (this.#isFarMeant = isChecked));
    return html`${sending.fields()} ${closesFarAway(desk.draft) ? far : nothing} <div id="final">${sending.consequences()}</div>
      ${this.#actions(button(sending.label, { kind: "main", type: "submit", busy: desk.busy, describedBy: "final" }))}`;
  }

  /** @param {unknown} main */
  #actions(main = nothing) {
    const { desk } = this;
    const back = this.#isOpened
      ? html`<a class="button" href=${desk.addressOf("live")}>${t("dashboard.actions")}</a>`
      : html`<a class="button quiet" href=${desk.addressOf(desk.election.id === NEW ? "start" : "summary")}>${t("simple.back")}</a>`;
    return html`${desk.problems()}
      <div class="actions">${main} ${desk.busy ? nothing : back}</div>`;
  }

  #trust() {
    const { election } = this.desk;
    const { ownKey, scheme } = this.sending;
    const link =
      election.id === NEW
        ? html`<button type="button" class="text-link" @click=${() => this.#offerMoreSecrecy()}>${t("e.way.more")}</button>`
        : html`<a href="/help/guide/limits" target="_blank" hreflang="en">${t("vote.secrecy.more")}</a>`;
    return html`<p class="small soft">${trustSentence({ ...election, scheme }, ownKey.isChosen || holdsTheOnlyKey(election))} ${link}</p>`;
  }

  /** It leads to the voters, because codes must be chosen before the servers get any address. */
  #offerMoreSecrecy() {
    const { desk } = this;
    const text = ["server", "keys", "codes"].map((part) => html`<p>${t(`simple.trust.${part}`)}</p>`);
    const onYes = async () => (await desk.try(() => desk.save())) && desk.go("voters");
    return confirmStep(desk, { title: t("simple.trust.title"), text, yes: t("simple.more"), onYes });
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
