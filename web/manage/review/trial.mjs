// @ts-check
// Trying the ballot out from the review: in a dialog, and by colleagues in a vote of their own.

import { DEFAULT_SCHEME, isNamed, NAMED_SCHEME } from "../../lib/scheme/name.mjs";
import { checkList } from "../../lists/checking/check.mjs";
import { api } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { formDialog, linkButton, openDialog } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Work } from "../../ui/work.mjs";
import { bodyOf } from "../contests/draft.mjs";
import { Component } from "../parts/component.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { mailCount } from "../parts/mail.mjs";
import { address } from "../parts/route.mjs";
import { WholeBallot } from "../questions/whole-ballot.mjs";

/** @typedef {import("#api").Schemas["Question"]} Question */

const DIALOG = "trial";
const MOST_COLLEAGUES = 10;
const LASTS_MS = 3 * 86_400_000;

/**
 * No election opens with a quorum above its roll, or with a question for nobody. Colleagues are few, and in no group.
 * @param {Question} question @param {number} voters
 */
const forFew = (question, voters) => ({
  ...question,
  groups: [],
  rules: Number(question.rules?.quorum) > voters ? { ...question.rules, quorum: voters } : question.rules,
});

export class Trial extends Component {
  #copy = "";
  #invitations = 0;
  #cast = false;
  #isMissing = false;
  ballot = new WholeBallot(this.desk);
  work = new Work(this.desk.page);
  form = new Form(this.work, "", `trial:${this.desk.election.id}`, { colleagues: "" }, IN_TAB);
  #isTrying = false;

  button() {
    return button(t("review.try"), { onClick: () => this.#begin() });
  }

  /** @param {Question[]} questions */
  dialog(questions) {
    const onClose = this.desk.updating(() => (this.#isTrying = false));
    const content = () => html`<p>${t("try.text")}</p>
      ${this.#cast ? this.#recorded() : this.#booth(questions)} ${this.#colleagues(questions)}`;
    return this.#isTrying ? formDialog({ id: DIALOG, title: t("review.try"), content: content(), onClose }) : nothing;
  }

  #begin() {
    this.#isTrying = true;
    this.#cast = false;
    this.ballot = new WholeBallot(this.desk);
    this.desk.page.update();
    openDialog(DIALOG);
  }

  /** @param {Question[]} questions */
  #booth(questions) {
    const cast = html`<div class="actions">${button(t("try.cast"), { kind: "main", onClick: () => this.#finish() })}</div>`;
    return this.ballot.view(questions, t("try.mark"), cast, this.#isMissing ? t("vote.unanswered") : "");
  }

  #finish() {
    this.#isMissing = !this.ballot.isAnswered;
    this.#cast = !this.#isMissing;
    this.desk.page.update();
    document.querySelector(".trial [role=alert], .trial-done")?.scrollIntoView({ block: "center" });
  }

  #recorded() {
    return html`<div class="trial-done">${notice({ kind: "good", title: t("try.done"), text: t("try.done.text") })}
      ${linkButton(t("try.again"), () => this.#begin())}</div>`;
  }

  /** @param {Question[]} questions */
  #colleagues(questions) {
    const done = html`${t("try.copy.done", { count: this.#invitations })} <a href=${address(this.#copy, "live")}>${t("try.copy.see")}</a>`;
    const emails = this.form.field("colleagues", {
      label: t("try.copy.emails"),
      hint: t("try.copy.hint"),
      lines: true,
    });
    return html`
      <section class="trial-colleagues"><h3>${t("try.copy")}</h3>
        <p>${t("try.copy.text")}</p>
        ${this.#copy ? notice({ kind: "good", text: done }) : nothing} ${emails} ${this.work.problems()}
        ${button(t("try.copy.send"), { busy: this.work.busy, onClick: () => this.#send(questions) })}
      </section>
    `;
  }

  /** @param {Question[]} questions */
  #send(questions) {
    const setting = { groups: [], needsAddresses: true };
    const { outcomes } = checkList(this.form.values.colleagues, { isEveryAddress: true }, setting);
    // No table is shown here, so every entry needs an address, and each address gets one vote.
    const emails = [...new Set(outcomes.map(({ entry }) => (entry.lack ? "" : entry.email)))];
    if (!emails.length || emails.includes("")) return this.form.refuse("colleagues", t("try.copy.bad"));
    if (emails.length > MOST_COLLEAGUES) return this.form.refuse("colleagues", t("try.copy.many"));
    return this.work.try(() => this.#open(questions, emails));
  }

  /** A vote of its own, whose title says what it is. @param {Question[]} questions @param {string[]} emails */
  async #open(questions, emails) {
    const { contests: _, ...draft } = bodyOf(this.desk.draft);
    const title = t("try.copy.title", { title: draft.title }).slice(0, 200);
    const closes_at = new Date(Date.now() + LASTS_MS).toISOString();
    const { id } = await api.post("/api/elections", {
      ...draft,
      questions: questions.map((question) => forFew(question, emails.length)),
      title,
      closes_at,
      opens_at: null,
      k: 0,
      scheme: isNamed(draft) ? NAMED_SCHEME : DEFAULT_SCHEME,
    });
    await api.post(`/api/elections/${id}/roll`, { voters: emails.map((email) => ({ email })) });
    await api.post(`/api/elections/${id}/open`, {});
    const { counts } = await api.post(`/api/elections/${id}/mail`, { kind: "invitation" });
    this.#invitations = mailCount(counts, { kind: "invitation" });
    this.#copy = id;
    this.form.clear();
  }
}
