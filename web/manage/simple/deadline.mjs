// @ts-check
// Until when a simple vote is open: one tap for a day of the coming week, or any date and time.

import { field, notice } from "../../ui/components.mjs";
import { locale, moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { closesFarAway, fromField, inAWeek, isSkipped, toField, yearOf } from "../parts/clock.mjs";
import { Component } from "../parts/component.mjs";

/** The next seven days, at the hour that a new election proposes. */
function comingWeek() {
  return [6, 5, 4, 3, 2, 1, 0].map((earlier) => {
    const date = new Date(inAWeek());
    date.setDate(date.getDate() - earlier);
    return date;
  });
}

export class Deadline extends Component {
  #days = comingWeek();
  #isOneOfTheDays = this.#days.some((day) => day.toISOString() === this.desk.draft.closes_at);
  /** What the field for any other time holds; null while one of the days is chosen. @type {string | null} */
  #typed = this.#isOneOfTheDays ? null : toField(this.desk.draft.closes_at);

  /** What is wrong with it, or null. */
  get fault() {
    if (this.#typed !== null && isSkipped(this.#typed)) return { field: "closes_at", text: t("dates.skipped") };
    const time = this.#typed === null ? this.desk.draft.closes_at : fromField(this.#typed);
    return Date.parse(time ?? "") > Date.now() ? null : { field: "closes_at", text: t("simple.until.past") };
  }

  view() {
    const { draft } = this.desk;
    const isOther = this.#typed !== null;
    const time = field({
      ...{ name: "closes_at", label: t("dates.closes_at"), type: "datetime-local", value: this.#typed ?? "" },
      ...{ error: this.desk.errorAt("closes_at"), onInput: (value) => this.#choose(value, fromField(value)) },
    });
    return html`<fieldset class="deadline"><legend>${t("simple.until")}</legend>
      <p class="hint">${this.fault ? html`&nbsp;` : moment(draft.closes_at)}</p>
      <div class="days">
        ${this.#days.map((day) => this.#day(day))}
        <label class="tile"><input type="radio" name="until" .checked=${isOther}
          @change=${() => this.#choose(toField(draft.closes_at), null)} /><small>${t("simple.until.other")}</small></label>
      </div>
      ${isOther ? time : nothing}
      ${closesFarAway(draft) ? notice({ kind: "warn", text: t("dates.far", { year: yearOf(draft.closes_at) }) }) : nothing}
    </fieldset>`;
  }

  /** @param {Date} day */
  #day(day) {
    const time = day.toISOString();
    const name = day.toLocaleDateString(locale(), { weekday: "long", day: "numeric", month: "long" });
    return html`<label class="tile">
      <input type="radio" name="until" aria-label=${name} .checked=${this.#typed === null && time === this.desk.draft.closes_at}
        @change=${() => this.#choose(null, time)} />
      <small>${day.toLocaleDateString(locale(), { weekday: "short" })}</small><strong>${day.getDate()}</strong>
    </label>`;
  }

  /** @param {string | null} typed @param {string | null} time Null while the field is not complete. */
  #choose(typed, time) {
    this.#typed = typed;
    this.desk.problem = null;
    this.desk.type(time ? { closes_at: time } : {});
  }
}
