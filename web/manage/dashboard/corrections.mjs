// @ts-check
// "Correct": asks what is wrong with a vote that was sent, and offers the one remedy that fits.

import { button, notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { keyed } from "../../ui/keyed.mjs";
import { html, nothing, replaceHash } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { menu, radioButtons } from "../parts/choices.mjs";
import { Component } from "../parts/component.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { Form } from "../parts/form.mjs";
import { isRunning } from "../parts/next.mjs";
import { address, readRoute } from "../parts/route.mjs";
import { mayDraft } from "../parts/stages.mjs";
import { discardedVotesNotice } from "./discarded-votes.mjs";
import { candidateOptions, candidatesOf, electsPeople, Withdrawals } from "./withdrawals.mjs";

const MAX_NOTICE = 1000;
const MAX_STATEMENT = 10_000;

export class Corrections extends Component {
  #isDone = false;
  withdrawals = new Withdrawals(this.desk);
  /** A field that she has not typed in shows what is saved. @type {Form<Record<string, string | undefined>>} */
  form = new Form(this.desk, "", `${this.desk.election.id}:correct`, {});
  dialog = new Dialog(this.desk, "correct");

  view() {
    const { election, isObserver } = this.desk;
    if (isObserver || !isRunning(election)) return nothing;
    const hasCandidates = candidatesOf(election).length > 0;
    /** @type {Record<string, false | (() => unknown)>} */
    const remedies = {
      ballot: mayDraft() && (() => this.#reissue()),
      notice: () => this.#notice(),
      withdrawal: electsPeople(election) && (() => this.withdrawals.form()),
      statement: hasCandidates && (() => this.#statement()),
      cancel: () => this.#cancellation(),
    };
    const { remedy = "" } = this.form.values;
    const choose = (/** @type {string} */ value) => {
      this.#isDone = false;
      this.form.set({ remedy: value });
    };
    const offered = Object.keys(remedies).filter((name) => remedies[name]);
    const content = html`<fieldset><legend>${t("correct.what")}</legend>${radioButtons("remedy", menu("correct.what", offered), remedy, choose)}</fieldset>
      ${remedies[remedy] ? remedies[remedy]() : nothing}`;
    return html`<div>${this.dialog.button(t("correct"))}<p class="hint">${t("correct.about")}</p>${this.dialog.view(t("correct"), content)}</div>`;
  }

  /** Opens the form for a notice if the address asks for it, but not again after a reload. */
  followAddress() {
    if (readRoute(location.hash).part !== "notice") return;
    replaceHash(this.desk.addressOf("live"));
    this.form.set({ remedy: "notice" });
    this.dialog.open();
  }

  /** Says that the last correction is made. */
  outcome() {
    return this.#isDone && isRunning(this.desk.election) ? notice({ kind: "good", text: t("correct.done") }) : nothing;
  }

  #reissue() {
    const { election } = this.desk;
    const alternative = linkButton(t("correct.notice"), () => this.form.set({ remedy: "notice" }));
    return html`${discardedVotesNotice(election, alternative)}
      <a class="button main" href=${address(election.id, "reissue")}>${t("live.again")}</a>`;
  }

  #notice() {
    const { desk, form } = this;
    const value = form.values.notice ?? desk.election.notice;
    /** @param {string} text @param {boolean} [mail] */
    const show = (text, mail) => this.#send("notice", "notice", { text, mail });
    const fields = html`${form.field("notice", { label: t("correct.notice.label"), hint: t("correct.notice.hint"), lines: true, maxlength: MAX_NOTICE, value })}
      <div class="actions">${button(t("correct.notice"), { kind: "main", type: "submit" })}
        ${desk.election.notice ? linkButton(t("correct.notice.off"), () => show("")) : nothing}</div>`;
    const text = value.trim();
    return form.view(fields, () => {
      if (!text) return form.refuse("notice", t("correct.empty"));
      return confirmStep(desk, {
        yes: t("correct.notice"),
        text: t("correct.notice.text"),
        mail: { kind: "notice", notice: text },
        isMailOptional: true,
        onYes: (mail) => show(text, mail),
      });
    });
  }

  /** Each candidate's text has a field of its own, so that it cannot end up under another name. */
  #statement() {
    const { desk, form } = this;
    const { questions, statements = [] } = desk.election;
    const onBallot = candidatesOf(desk.election).filter(
      ({ question, option, isWithdrawn }) => !isWithdrawn && option < questions[question].options.length,
    );
    const whose = form.field("statement-of", { label: t("statement.whose"), options: candidateOptions(onBallot) });
    const chosen = onBallot.find(({ id }) => id === form.values["statement-of"]);
    const saved = statements.find(({ question, option }) => question === chosen?.question && option === chosen.option);
    const name = `statement-${chosen?.id}`;
    const value = form.values[name] ?? saved?.text ?? "";
    const rest = html`${form.field(name, { label: t("statement.text"), hint: t("statement.hint"), lines: true, maxlength: MAX_STATEMENT, value })}
      ${button(t("statement.go"), { kind: "main", type: "submit" })}`;
    return form.view(html`${whose} ${chosen ? keyed(name, rest) : nothing}`, () => {
      if (!chosen || !(value.trim() || saved?.text)) return form.refuse(name, t("correct.empty"));
      return this.#send("statement", name, { question: chosen.question, name: chosen.name, text: value.trim() });
    });
  }

  #cancellation() {
    const { desk, form } = this;
    const mails = desk.mails && !desk.election.meeting;
    const why = { label: t("live.cancel.reason"), hint: t("live.cancel.reason.hint"), maxlength: MAX_NOTICE };
    const fields = html`${mails ? form.field("cancel-reason", why) : nothing}
      ${button(t("live.cancel"), { kind: "main", type: "submit" })}`;
    return form.view(fields, ({ "cancel-reason": reason = "" }) =>
      confirmStep(desk, {
        title: t("live.cancel.title"),
        text: t("live.cancel.text"),
        yes: t("live.cancel"),
        mail: mails ? { kind: "cancellation", reason } : undefined,
        onYes: () => this.#send("cancel", "cancel-reason", { reason }),
      }),
    );
  }

  /** @param {string} route @param {string} field Where a refusal is shown. @param {object} body */
  #send(route, field, body) {
    const { desk } = this;
    this.#isDone = false;
    return desk.tryAt(field, async () => {
      desk.take(await act(desk, route, body));
      this.#isDone = true;
      this.dialog.close();
      this.form.set({ [field]: undefined });
    });
  }
}
