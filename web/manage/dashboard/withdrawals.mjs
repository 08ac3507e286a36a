// @ts-check
// A candidate withdraws while the vote is scheduled or open, and stands again if that was a mistake.

import { canWithdraw } from "../../lib/counting/withdrawal.mjs";
import { ask, asWritten, button, choice, dialog, field } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { readSecrecy, secrecyNotice } from "../secrecy.mjs";
import { action, isRunning } from "./action.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {{id: string, question: number, option: number, name: string, label: string, isWithdrawn: boolean}} Candidate
 */

export class Withdrawals {
  #chosen = "";
  /** The one whom the open dialog is about. @type {Candidate | null} */
  #asked = null;
  #mails = true;
  /** Whose votes the change would give away. @type {Schemas["SecrecyWarning"][]} */
  #exposed = [];

  /**
   * @param {import("../desk.mjs").Desk} desk
   * @param {() => unknown} onChange Voters were mailed, or the vote of a meeting has to be read again.
   * @param {() => Schemas["ElectionView"]} [vote] In a meeting, its open vote. Nobody is mailed there.
   */
  constructor(desk, onChange, vote) {
    this.desk = desk;
    this.onChange = onChange;
    this.vote = vote;
  }

  get #election() {
    return this.vote?.() ?? this.desk.election;
  }

  get #mayMail() {
    return this.desk.mails && !this.vote;
  }

  /** @returns {Candidate[]} */
  get #candidates() {
    /** @type {Schemas["ElectionView"]} */
    const { questions, withdrawn } = this.#election;
    return questions.flatMap((asked, question) =>
      [...asked.options, ...(asked.declared ?? [])].flatMap((name, option) => {
        if (!canWithdraw({ rules: {}, ...asked }, option)) return [];
        const label = questions.length > 1 ? `${name} (${asked.text})` : name;
        const isWithdrawn = withdrawn[question].includes(option);
        return [{ id: `${question}-${option}`, question, option, name, label, isWithdrawn }];
      }),
    );
  }

  view() {
    const { desk } = this;
    const candidates = this.#candidates;
    if (desk.isObserver || !isRunning(this.#election) || !candidates.length) return nothing;
    const standing = candidates.filter(({ isWithdrawn }) => !isWithdrawn);
    /** @param {Candidate} candidate */
    const gone = (candidate) => html`<div class="way under"><p>${t("withdraw.done")} ${asWritten(candidate.label)}</p>
      ${button(t("withdraw.undo"), { kind: "quiet", onClick: () => this.#ask(candidate) })}</div>`;
    const content = html`${this.#form(standing)} ${candidates.filter(({ isWithdrawn }) => isWithdrawn).map(gone)}`;
    const folded = this.vote
      ? html`<details class="rare" id="withdrawals"><summary>${t("withdraw")}</summary>${content}</details>`
      : action("withdrawals", t("withdraw"), content);
    return html`${folded} ${this.#confirmation(standing)}`;
  }

  /** @param {Candidate[]} standing */
  #form(standing) {
    const { desk } = this;
    /** @type {[string, string][]} */
    const options = [["", t("withdraw.choose")]];
    for (const { id, label } of standing) options.push([id, label]);
    const who = field({
      ...{ name: "candidate", label: t("withdraw.who"), hint: t("withdraw.hint"), options, value: this.#chosen },
      ...{ error: desk.errorAt("candidate"), onInput: (/** @type {string} */ id) => (this.#chosen = id) },
    });
    const mail = choice({
      ...{ name: "mail-withdrawal", value: "yes", label: t("correct.mail"), checked: this.#mails },
      type: "checkbox",
      onChange: (checked) => (this.#mails = checked),
    });
    /** @param {Event} event */
    const submit = (event) => {
      event.preventDefault();
      const candidate = standing.find(({ id }) => id === this.#chosen);
      if (candidate) this.#ask(candidate);
      else desk.refuse("candidate", t("withdraw.nobody"));
    };
    return html`<form novalidate @submit=${submit}>${who} ${this.#mayMail ? mail : nothing}
      <div class="actions">${button(t("withdraw.go"), { type: "submit", busy: desk.busy })}</div></form>`;
  }

  /** @param {Candidate} candidate */
  async #ask(candidate) {
    const { question, option } = candidate;
    const isRead = await this.desk.try(async () => {
      const warnings = await readSecrecy(this.#election, { after: "withdraw", question, option });
      [this.#asked, this.#exposed] = [candidate, warnings.filter(({ cause }) => cause === "withdrawal")];
    });
    if (!isRead || !document.getElementById("ask-withdrawal")) return;
    ask("ask-withdrawal");
  }

  /** @param {Candidate[]} standing */
  #confirmation(standing) {
    const { label = "", question, isWithdrawn = false } = this.#asked ?? {};
    const key = isWithdrawn ? "withdraw.undo" : "withdraw.go";
    const isLast = !isWithdrawn && standing.filter((other) => other.question === question).length === 1;
    return dialog({
      ...{ id: "ask-withdrawal", title: t(`${key}.title`, { name: label }), yes: t(key), no: t("live.keep") },
      text: html`<p>${t(`${key}.text`)} ${isLast ? t("withdraw.last") : ""}</p>${secrecyNotice(this.#exposed)}`,
      onYes: () => this.#asked && this.#send(this.#asked),
    });
  }

  /** @param {Candidate} candidate */
  #send({ question, name, isWithdrawn: undo }) {
    const { desk } = this;
    const mail = this.#mayMail && this.#mails;
    return desk.tryAt("candidate", async () => {
      const changed = await act(desk, "withdraw", { question, name, undo, mail }, this.#election);
      if (!this.vote) desk.take(changed);
      this.#chosen = "";
      if (mail || this.vote) await this.onChange();
    });
  }
}
