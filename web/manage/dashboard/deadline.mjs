// @ts-check
// "Deadline": ending the vote later or now, and whether the result is then mailed.

import { api } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { checkbox } from "../parts/choices.mjs";
import { fromField, isSkipped, toField, zone } from "../parts/clock.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { Form } from "../parts/form.mjs";
import { hasEverybodyVoted, isRunning, phaseOf } from "../parts/next.mjs";
import { readSecrecy, secrecyNotice } from "../parts/secrecy.mjs";
import { earliestClose } from "./pause.mjs";

const DAY_MS = 86_400_000;

/** @param {import("../desk.mjs").Election} election */
const hasEverybodyBegun = ({ issued, on_paper: onPaper, roll_size: roll }) => issued + onPaper >= roll;

/** The message that says what follows. @param {{paper?: boolean, on_paper?: number, count_waits?: boolean}} election */
function afterClosing({ paper, on_paper: onPaper, count_waits: countWaits }) {
  if (paper && countWaits) return "paper.close.waits";
  if (paper) return onPaper ? "paper.close" : "paper.close.nobody";
  return countWaits ? "live.close.waits" : "live.close.text";
}

export class Deadline {
  #mailsResult = false;

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    const { id, closes_at: closes } = desk.election;
    this.desk = desk;
    this.dialog = new Dialog(desk, "deadline-action");
    this.form = new Form(desk, "", `${id}:deadline`, { deadline: closes ? toField(Date.parse(closes) + DAY_MS) : "" });
  }

  /** Until the count, which may be long after the close. */
  get #offersResultMail() {
    const { election, mails, isObserver } = this.desk;
    return mails && !isObserver && !["draft", "tallied", "cancelled"].includes(election.status);
  }

  async load() {
    if (this.#offersResultMail) this.#mailsResult = (await api.get(`${this.desk.path}/result-mail`)).automatic;
  }

  view() {
    const { election, isObserver } = this.desk;
    const onChange = (/** @type {boolean} */ isOn) => this.#mailResult(isOn);
    const box = checkbox("result-mail", t("announce.automatic"), this.#mailsResult, onChange, t("announce.about"));
    const resultMail = this.#offersResultMail ? box : nothing;
    if (isObserver || !isRunning(election)) return resultMail;
    // Once everybody has voted, closing is the dashboard's main button.
    const mayClose = phaseOf(election) === "open" && (!earliestClose(election) || hasEverybodyBegun(election));
    const offersClosing = mayClose && !hasEverybodyVoted(election);
    const content = html`${election.closes_at ? this.#moving() : nothing}
      ${offersClosing ? html`<p>${this.closeButton("plain")}</p>` : nothing} ${resultMail}`;
    if (!election.closes_at && !offersClosing) return resultMail;
    const hint = t(election.closes_at ? "deadline.about" : "live.close");
    return html`<div>${this.dialog.button(t("deadline"))}<p class="hint">${hint}</p>${this.dialog.view(t("deadline"), content)}</div>`;
  }

  #moving() {
    const hint = t("correct.deadline.hint", { zone: zone() });
    const fields = html`${this.form.field("deadline", { label: t("correct.deadline.label"), hint, type: "datetime-local" })}
      <p>${button(t("correct.deadline"), { kind: "main", type: "submit" })}</p>`;
    return this.form.view(fields, ({ deadline }) => this.#move(deadline));
  }

  /** @param {string} typed */
  #move(typed) {
    const { desk, form } = this;
    const [time, closes] = [fromField(typed), desk.election.closes_at ?? ""];
    if (isSkipped(typed)) return form.refuse("deadline", t("dates.skipped"));
    if (!time || Date.parse(time) <= Date.parse(closes))
      return form.refuse("deadline", t("correct.deadline.early", { time: moment(closes) }));
    return confirmStep(desk, {
      title: t("correct.deadline.title", { time: moment(time) }),
      text: t("correct.deadline.text"),
      yes: t("correct.deadline"),
      mail: { kind: "dates", closes_at: time },
      isMailOptional: true,
      onYes: (mail) =>
        desk.tryAt("deadline", async () => {
          desk.take(await act(desk, "deadline", { closes_at: time, mail }));
          form.initial.deadline = typed;
          form.clear();
        }),
    });
  }

  /** @param {"main" | "plain"} kind */
  closeButton(kind) {
    return button(t("live.close"), { kind, onClick: () => this.#close() });
  }

  #close() {
    const { desk } = this;
    const text = async () => {
      const { election } = desk;
      const exposed = hasEverybodyVoted(election) ? [] : await readSecrecy(election, { after: "close" });
      const count = election.issued - election.cast;
      const begun = notice({ kind: "warn", title: t("chair.begun", { count }), text: t("live.close.unfinished") });
      return html`<p>${t(afterClosing(election))}</p>${count > 0 ? begun : nothing}${secrecyNotice(exposed)}`;
    };
    const onYes = () => desk.try(async () => desk.take(await act(desk, "close")));
    return confirmStep(desk, { title: t("live.close.title"), text, yes: t("live.close"), onYes });
  }

  /** @param {boolean} automatic */
  async #mailResult(automatic) {
    this.#mailsResult = automatic;
    if (await this.desk.try(() => api.put(`${this.desk.path}/result-mail`, { automatic }))) return;
    this.desk.page.update(); // A template unticks a box only if it knows that it is ticked.
    this.#mailsResult = !automatic;
    this.desk.page.update();
  }
}
