// @ts-check
// Reminders that go out at chosen times.

import { api } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { fromField, isSkipped, toField } from "../parts/clock.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { Form } from "../parts/form.mjs";
import { isRunning } from "../parts/next.mjs";

const DAY_MS = 86_400_000;

export class Reminders {
  /** @type {string[]} */
  #times = [];

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    const { id, opens_at: opens, closes_at: closes } = desk.election;
    const begins = Math.max(Date.now(), opens ? Date.parse(opens) : 0);
    const ends = closes ? Date.parse(closes) : begins + 4 * DAY_MS;
    this.desk = desk;
    this.dialog = new Dialog(desk, "reminders");
    this.form = new Form(desk, "", `${id}:remind`, { remind: toField(Math.max(ends - DAY_MS, (begins + ends) / 2)) });
  }

  async load() {
    this.#times = (await api.get(`${this.desk.path}/reminders`)).times;
  }

  /** Those that have not gone out yet. */
  get #planned() {
    return this.#times.filter((time) => Date.parse(time) > Date.now());
  }

  view() {
    const { election, isObserver, mails } = this.desk;
    if (!isRunning(election) || !mails) return nothing;
    const count = this.#planned.length;
    const hint = count ? html`<p class="hint">${t("remind.planned", { count })}</p>` : nothing;
    if (isObserver) return hint;
    return html`<div>${this.dialog.button(t("remind"))}${hint}${this.dialog.view(t("remind"), this.#planning())}</div>`;
  }

  #planning() {
    /** @param {string} time */
    const line = (time) => {
      const onClick = () => this.#plan((planned) => planned.filter((other) => other !== time));
      return html`<li><div>${moment(time)}</div>${linkButton(t("remove"), onClick)}</li>`;
    };
    const fields = html`${this.form.field("remind", { label: t("remind.label"), type: "datetime-local" })}
      ${button(t("remind.add"), { kind: "main", type: "submit" })}`;
    return html`${this.#planned.length ? html`<ul class="people">${this.#planned.map(line)}</ul>` : nothing}
      ${this.form.view(fields, ({ remind }) => this.#add(remind))}`;
  }

  /** @param {string} typed */
  #add(typed) {
    const time = fromField(typed);
    if (isSkipped(typed)) return this.form.refuse("remind", t("dates.skipped"));
    if (!time) return this.form.refuse("remind", t("refused.BadReminder"));
    const onYes = async () => (await this.#plan((planned) => [...planned, time])) && this.form.clear();
    const text = t("remind.text", { time: moment(time) });
    return confirmStep(this.desk, { yes: t("remind.add"), text, mail: { kind: "reminder" }, onYes });
  }

  /** Changes the plan as it is now, since a colleague may have added to it. @param {(planned: string[]) => string[]} change */
  #plan(change) {
    return this.desk.tryAt("remind", async () => {
      await this.load();
      this.#times = (await api.post(`${this.desk.path}/reminders`, { times: change(this.#planned) })).times;
    });
  }
}
