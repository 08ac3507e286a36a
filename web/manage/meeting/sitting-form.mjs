// @ts-check
// Calls a meeting's next sitting: on another day, or at once as a second call.

import { api } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { amount } from "../../ui/rules.mjs";
import { isCount, typedAmount, typedShare } from "../contests/amounts.mjs";
import { menu, radioButtons } from "../parts/choices.mjs";
import { fromField, isSkipped, toField } from "../parts/clock.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { Form } from "../parts/form.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { comingSitting, newestSitting } from "./sittings.mjs";

/**
 * @import { Meeting } from "./sittings.mjs"
 * @typedef {{quorum: number | string | null, opens_at: string | null, place: string}} Details
 */

/** `rule` says how the quorum is chosen. `number` is the sitting that the typing is for, and `isSent` that it was sent. */
const BLANK = { number: 0, date: "", place: "", rule: "", quorum: "", isSent: false };

/** @param {Meeting} meeting */
const numberToCall = (meeting) => comingSitting(meeting)?.number ?? newestSitting(meeting).number + 1;

/** Tells whether the newest sitting has this number, quorum and date. @param {Meeting} meeting @param {number} number @param {Details} details */
function isCalled(meeting, number, { quorum, opens_at: opens }) {
  const sitting = newestSitting(meeting);
  const key = (/** @type {Details["quorum"]} */ value) => String(value).replace(">=", "");
  return (
    sitting.number === number && key(sitting.quorum) === key(quorum) && toField(sitting.opens_at) === toField(opens)
  );
}

export class SittingForm {
  /** The meeting as the chair saw it when she opened the form. @type {Meeting} */
  #seen;

  /** @param {import("./focus/steps.mjs").Steps} steps @param {"next-sitting" | "second-call"} id */
  constructor(steps, id) {
    const { desk } = steps;
    this.steps = steps;
    this.#seen = steps.business.meeting;
    this.isSecondCall = id === "second-call";
    this.dialog = new Dialog(desk, id);
    this.form = new Form(desk, `${id}-`, desk.election.id, BLANK);
  }

  /** Whether the meeting was adjourned with this form, and its details have not arrived. */
  get isUnfinished() {
    const { meeting } = this.steps.business;
    const { isSent, number, place } = this.form.values;
    if (!isSent || !meeting.adjourned_at || number !== numberToCall(meeting)) return false;
    const hasPlace = !place.trim() || newestSitting(meeting).place === place.trim();
    return !(hasPlace && isCalled(meeting, number, this.#details));
  }

  open = () => {
    const { form } = this;
    const { meeting } = this.steps.business;
    const isTyping = form.values.number === numberToCall(meeting) && (this.isUnfinished || !comingSitting(meeting));
    this.#seen = meeting;
    if (!isTyping) form.set(this.#proposal(meeting));
    this.dialog.open();
  };

  /** @param {Meeting} meeting */
  #proposal(meeting) {
    const { quorum, place } = newestSitting(meeting);
    const date = toField(comingSitting(meeting)?.opens_at);
    const rule = quorum && !this.isSecondCall ? "same" : "present";
    return { ...BLANK, number: numberToCall(meeting), date, place: place ?? "", rule };
  }

  /** @returns {Details} */
  get #details() {
    const { date, place, rule, quorum } = this.form.values;
    const quorums = { same: newestSitting(this.#seen).quorum, other: typedAmount(quorum), present: null };
    return {
      quorum: quorums[/** @type {keyof typeof quorums} */ (rule)],
      opens_at: fromField(date),
      place: place.trim(),
    };
  }

  view() {
    const isAdjourned = Boolean(this.#seen.adjourned_at);
    const title = t(this.isSecondCall ? "sitting.second" : isAdjourned ? "sitting.next" : "sitting.adjourn");
    const content = () => {
      const fields = this.isSecondCall
        ? html`<p>${t("sitting.second.text")}</p>${this.#quorumFields()}`
        : html`${this.#dateAndPlace()} ${this.#quorumFields()}
          ${isAdjourned ? nothing : html`<p>${t("chair.adjourn.text")}</p>`}`;
      const label = this.isSecondCall ? t("sitting.second.save") : isAdjourned ? t("save") : title;
      const submit = button(label, { kind: "main", type: "submit" });
      return this.form.view(html`${fields}${submit}`, (_, element) => this.#submit(element));
    };
    return this.dialog.view(title, content);
  }

  #dateAndPlace() {
    const { form } = this;
    // Half a date has no value, and drawing that would empty the field.
    const onInput = (/** @type {string} */ date) =>
      document.querySelector("#next-sitting-date:valid") && form.set({ date });
    return [
      form.field("date", { label: t("sitting.date"), hint: t("sitting.date.hint"), type: "datetime-local", onInput }),
      form.field("place", { label: t("agenda.place"), maxlength: 200 }),
    ];
  }

  #quorumFields() {
    const { form } = this;
    const { quorum } = newestSitting(this.#seen);
    if (!quorum && !this.#seen.quorum) return nothing;
    const options = menu("sitting.quorum", ["present", "other"]);
    if (quorum && !this.isSecondCall) options.unshift(["same", t("sitting.quorum.same", { needs: amount(quorum) })]);
    const label = t(this.#seen.quorum_by === "weight" ? "sitting.quorum.weight" : "chair.quorum");
    return html`<fieldset><legend>${t("sitting.quorum")}</legend>
      ${radioButtons("sitting-rule", options, form.values.rule, (rule) => form.set({ rule }))}</fieldset>
      ${form.values.rule === "other" ? form.field("quorum", { label, hint: t("sitting.quorum.hint") }) : nothing}`;
  }

  /** @param {HTMLFormElement} element */
  #submit(element) {
    const { form } = this;
    const { date, rule, quorum } = form.values;
    if (element.querySelector("[type=datetime-local]:invalid")) return form.refuse("date", t("chair.date.wrong"));
    if (isSkipped(date)) return form.refuse("date", t("dates.skipped"));
    const isNewDate = date !== toField(comingSitting(this.#seen)?.opens_at);
    if (isNewDate && Date.parse(date) < Date.now()) return form.refuse("date", t("sitting.date.past"));
    if (rule === "other" && !isCount(quorum) && !typedShare(quorum))
      return form.refuse("quorum", t("motion.quorum.wrong"));
    return this.steps.controls.run(async () => {
      await this.#save();
      form.clear();
      this.dialog.close();
    });
  }

  /** Takes up where an earlier attempt broke off. Throws Stopped, Refused, NoAnswer. */
  async #save() {
    const { form, steps } = this;
    const { meetingPath } = steps.desk;
    const { number } = form.values;
    const details = this.#details;
    const meeting = await api.get(`${meetingPath}?consistency=linearizable`);
    if (!isCalled(meeting, number, details)) {
      this.#requireUnchanged(meeting);
      form.set({ isSent: true });
      if (!this.isSecondCall && !meeting.adjourned_at) await steps.adjourn();
    }
    await api.put(`${meetingPath}/sittings/${number}`, details);
  }

  /** Stops a form that would undo what somebody else did meanwhile. Throws Stopped. @param {Meeting} meeting */
  #requireUnchanged(meeting) {
    const seen = this.#seen;
    const isResumed = seen.adjourned_at && seen.adjourned_at !== meeting.adjourned_at;
    if (!isResumed && newestSitting(seen).called_at === newestSitting(meeting).called_at) return;
    this.form.set({ number: numberToCall(meeting) });
    this.dialog.close();
    throw new Stopped(t("sitting.changed"));
  }
}
