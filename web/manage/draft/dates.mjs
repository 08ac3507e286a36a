// When the vote opens and closes.

import { button, choice, field, notice } from "../../ui/components.mjs";
import { currentLanguage, moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { fromField, inAWeek, isSkipped, toField, yearOf, zone, zoneNames } from "../clock.mjs";
import { Forecast } from "../dashboard/mail.mjs";
import { closesFarAway } from "../questions/doubts.mjs";
import { CountSetting } from "../result/count-wait.mjs";
import { pass } from "./keep.mjs";

export class Screen {
  /** What a field holds while that is a time that the clocks skip. The draft does not get it. @type {Map<string, string>} */
  #skipped = new Map();

  constructor(desk) {
    this.desk = desk;
    this.forecast = new Forecast(desk);
    this.count = new CountSetting(desk);
  }

  load() {
    return this.forecast.load();
  }

  view() {
    const { desk } = this;
    return html`
      <h1>${t("dates")}</h1>
      <form novalidate @submit=${(event) => this.#next(event)}>
        <p class="lead">${t("dates.zone", { zone: zone(currentLanguage()) })}</p>
        ${this.forecast.before(desk.draft)}
        ${this.#when("opens_at", new Date(Date.now() + 86_400_000).toISOString())} ${this.#when("closes_at", inAWeek())}
        ${closesFarAway(desk.draft) ? notice({ kind: "warn", text: t("dates.far", { year: yearOf(desk.draft.closes_at) }) }) : nothing}
        ${desk.mails ? html`<p class="soft">${t("dates.reminder")}</p>` : nothing}
        ${this.count.view()} ${this.#zone()} ${desk.problems()}
        <div class="actions">${button(t("next"), { kind: "main", type: "submit", busy: desk.busy })}</div>
      </form>
    `;
  }

  /** For an organiser who is not where the voters are. */
  #zone() {
    const chosen = this.desk.draft.time_zone || "UTC";
    const spelt = (name) => name.replaceAll("_", " ");
    const zones = field({
      ...{ name: "time_zone", label: t("mail.zone.choose"), value: chosen },
      options: zoneNames(chosen).map((name) => [name, spelt(name)]),
      onInput: (name) => this.desk.type({ time_zone: name }),
    });
    return html`<details><summary>${t("mail.zone", { zone: spelt(chosen) })}</summary><div class="under">${zones}</div></details>`;
  }

  /** At a time, or by hand. */
  #when(name, proposed) {
    const { draft } = this.desk;
    const line = (value, time) =>
      choice({
        ...{ name, value, label: t(`dates.${name}.${value}`), checked: Boolean(draft[name]) === Boolean(time) },
        onChange: () => this.#set(name, time),
      });
    const skipped = this.#skipped.get(name);
    const time = field({
      name,
      label: t(`dates.${name}`),
      type: "datetime-local",
      value: skipped ?? toField(draft[name]),
      error: skipped ? t("dates.skipped") : this.desk.errorAt(name),
      ...{ hint: draft[name] && !skipped ? moment(draft[name]) : "" },
      onInput: (value) => this.#typed(name, value),
    });
    return html`<fieldset><legend>${t(`dates.${name}.when`)}</legend>${line("hand", null)}${line("time", proposed)}
      ${draft[name] ? html`<div class="under">${time}</div>` : nothing}</fieldset>`;
  }

  /** @param {string} name @param {string} value */
  #typed(name, value) {
    if (isSkipped(value)) {
      this.#skipped.set(name, value);
      this.desk.page.update();
    } else if (fromField(value)) {
      this.#set(name, fromField(value));
    }
  }

  /** @param {string} name @param {string | null} time */
  #set(name, time) {
    this.#skipped.delete(name);
    if (this.desk.errorAt(name)) this.desk.problem = null;
    this.desk.type({ [name]: time });
  }

  async #next(event) {
    event.preventDefault();
    const skipped = [...this.#skipped.keys()].find((name) => this.desk.draft[name]);
    if (skipped) return this.desk.refuse(skipped, t("dates.skipped"));
    const { opens_at: opens, closes_at: closes } = this.desk.draft;
    const begins = Math.max(Date.now(), opens ? Date.parse(opens) : 0);
    if (closes && Date.parse(closes) <= begins) return this.desk.refuse("closes_at", t("dates.order"));
    if (this.count.problem) return this.desk.refuse("counts_at", this.count.problem);
    if (!(await this.desk.try(() => this.desk.save()))) return;
    pass("dates", this.desk.election.id);
    this.desk.go("try");
  }
}
