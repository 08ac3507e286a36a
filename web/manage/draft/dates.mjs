// @ts-check
// When the vote opens and closes, and when its result is published.

import { button, field, notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { menu, radioButtons } from "../parts/choices.mjs";
import { closesFarAway, fromField, inAWeek, isSkipped, toField, yearOf, zone, zoneNames } from "../parts/clock.mjs";
import { Component } from "../parts/component.mjs";
import { submitting } from "../parts/form.mjs";
import { Forecast } from "../parts/mail.mjs";
import { textField } from "./about.mjs";

/** @typedef {"opens_at" | "closes_at" | "counts_at"} TimeName */

const DAY_MS = 86_400_000;

/** @param {number} time */
const dayAfter = (time) => new Date(time + DAY_MS).toISOString();

export class Screen extends Component {
  /** What a field holds while that is no time, or one that the clocks skip. The draft does not get it. @type {Map<TimeName, string>} */
  #invalid = new Map();
  #choosesZone = false;
  forecast = new Forecast(this.desk);

  async load() {
    await this.forecast.load();
  }

  view() {
    const { desk } = this;
    return html`
      <h1>${t("dates")}</h1>
      <p class="lead">${t("dates.zone", { zone: zone() })}</p>
      <form class="card" novalidate @submit=${submitting(() => this.#next())}>
        ${this.forecast.before(desk.draft)}
        ${this.#when("opens_at", dayAfter(Date.now()))} ${this.#when("closes_at", inAWeek())}
        ${closesFarAway(desk.draft) ? notice({ kind: "warn", text: t("dates.far", { year: yearOf(desk.draft.closes_at) }) }) : nothing}
        ${this.#publishing()} ${this.#zone()} ${desk.problems()}
        <div class="actions">${button(t("save"), { kind: "main", type: "submit" })}</div>
      </form>
    `;
  }

  /** For an organiser who is not where the voters are. */
  #zone() {
    const chosen = this.desk.draft.time_zone || "UTC";
    const spelt = (/** @type {string} */ name) => name.replaceAll("_", " ");
    const options = zoneNames(chosen).map((name) => [name, spelt(name)]);
    const zones = textField(this.desk, "time_zone", { label: t("mail.zone.choose"), hint: "", value: chosen, options });
    if (this.#choosesZone) return zones;
    const show = () => {
      this.#choosesZone = true;
      this.desk.page.update();
      document.getElementById("time_zone")?.focus();
    };
    const name = t("open.change.of", { name: t("mail.zone.choose") });
    return html`<p>${t("mail.zone", { zone: spelt(chosen) })} ${linkButton(t("open.change"), show, { id: "change-zone", name })}</p>`;
  }

  /** At a time, or by hand. @param {TimeName} name @param {string} proposed */
  #when(name, proposed) {
    const choose = (/** @type {string} */ value) => this.#set(name, value === "time" ? proposed : null);
    const chosen = this.desk.draft[name] ? "time" : "hand";
    return html`<fieldset><legend>${t(`dates.${name}.when`)}</legend>
      ${radioButtons(name, menu(`dates.${name}`, ["hand", "time"]), chosen, choose)} ${this.#time(name)}</fieldset>`;
  }

  /** One answer says when, and whether the result is mailed. */
  #publishing() {
    const { draft, mails } = this.desk;
    const byHand = draft.paper ? "paper" : "organiser";
    const chosen = draft.counts_at ? "time" : draft.count_waits || draft.paper ? byHand : "close";
    const times = [...(draft.paper ? [] : ["close"]), byHand, "time"];
    const hint = [
      t(`publish.${chosen}.hint`),
      draft.paper && chosen === "time" ? t("publish.paper.hint") : "",
      mails ? t(chosen === "organiser" ? "publish.unmailed" : "publish.mailed") : "",
    ].join(" ");
    const onInput = (/** @type {string} */ when) => {
      const time = draft.counts_at ?? dayAfter(Date.parse(draft.closes_at ?? inAWeek()));
      this.#set("counts_at", when === "time" ? time : null, { count_waits: when !== "close" });
    };
    const select = { label: t("publish"), hint, value: chosen, options: menu("publish", times), onInput };
    return [field({ name: "publish", ...select }), this.#time("counts_at", t("count.at.hint"))];
  }

  /** @param {TimeName} name */
  #time(name, hint = "") {
    const [time, invalid] = [this.desk.draft[name], this.#invalid.get(name)];
    if (!time) return nothing;
    const input = field({
      name,
      label: t(`dates.${name}`),
      type: "datetime-local",
      value: invalid || toField(time),
      error: invalid ? t("dates.skipped") : this.desk.errorAt(name),
      hint: hint || (invalid ? "" : moment(time)),
      onInput: (value) => {
        if (fromField(value) && !isSkipped(value)) return this.#set(name, fromField(value));
        this.#invalid.set(name, value);
        if (value) this.desk.page.update();
      },
    });
    return html`<div class="under">${input}</div>`;
  }

  /** @param {TimeName} name @param {string | null} time */
  #set(name, time, more = {}) {
    this.#invalid.delete(name);
    if (this.desk.errorAt(name)) this.desk.problem = null;
    this.desk.type({ [name]: time, ...more });
  }

  async #next() {
    const { desk } = this;
    const invalid = [...this.#invalid].find(([name]) => desk.draft[name]);
    if (invalid) return desk.refuse(invalid[0], t(invalid[1] ? "dates.skipped" : "dates.missing"));
    const { opens_at: opens, closes_at: closes, counts_at: counts } = desk.draft;
    const begins = Math.max(Date.now(), opens ? Date.parse(opens) : 0);
    if (closes && Date.parse(closes) <= begins) return desk.refuse("closes_at", t("dates.order"));
    if (counts && Date.parse(counts) < (closes ? Date.parse(closes) : begins))
      return desk.refuse("counts_at", t("count.at.early"));
    if (await desk.try(() => desk.save())) desk.go("summary");
  }
}
