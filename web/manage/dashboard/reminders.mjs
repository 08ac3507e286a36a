// Reminders that go out by themselves, at times that the organiser chooses.

import { api } from "../../ui/api.mjs";
import { button, field } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { fromField, isSkipped, toField } from "../clock.mjs";
import { action, isRunning } from "./action.mjs";

const DAY_MS = 86_400_000;

export class Reminders {
  #times = [];
  #typed = "";

  constructor(desk) {
    const { opens_at: opens, closes_at: closes } = desk.election;
    const begins = Math.max(Date.now(), opens ? Date.parse(opens) : 0);
    const ends = closes ? Date.parse(closes) : begins + 4 * DAY_MS;
    this.desk = desk;
    this.#typed = toField(Math.max(ends - DAY_MS, (begins + ends) / 2));
  }

  async load() {
    this.#times = (await api.get(`${this.desk.path}/reminders`)).times;
  }

  /** Those that have not gone out yet. */
  get #planned() {
    return this.#times.filter((time) => Date.parse(time) > Date.now());
  }

  view() {
    const { desk } = this;
    if (desk.isObserver || !desk.mails || !isRunning(desk.election)) return nothing;
    const remove = (time) => () => this.#plan((planned) => planned.filter((one) => one !== time));
    const line = (time) =>
      html`<li><div>${moment(time)}</div>${button(t("remove"), { kind: "quiet", onClick: remove(time) })}</li>`;
    const typed = field({
      ...{ name: "remind", label: t("remind.label"), hint: t("remind.hint"), type: "datetime-local" },
      ...{ value: this.#typed, error: desk.errorAt("remind"), onInput: (value) => (this.#typed = value) },
    });
    const count = this.#planned.length;
    return action(
      "reminders",
      count ? t("remind.planned", { count }) : t("remind"),
      html`${count ? html`<ul class="people">${this.#planned.map(line)}</ul>` : nothing}
        <form novalidate @submit=${(event) => this.#add(event)}>
          ${typed} ${button(t("remind.add"), { type: "submit", busy: desk.busy })}
        </form>`,
    );
  }

  #add(event) {
    event.preventDefault();
    if (isSkipped(this.#typed)) return this.desk.refuse("remind", t("dates.skipped"));
    const time = fromField(this.#typed);
    return time ? this.#plan((planned) => [...planned, time]) : this.desk.refuse("remind", t("refused.BadReminder"));
  }

  /** Changes the plan as it is now, since a colleague may have added to it. @param {(planned: string[]) => string[]} change */
  #plan(change) {
    return this.desk.tryAt("remind", async () => {
      await this.load();
      const times = change(this.#planned);
      this.#times = (await api.post(`${this.desk.path}/reminders`, { times })).times;
    });
  }
}
