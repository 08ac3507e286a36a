// @ts-check
// Who runs the election with its organiser, who did what, and how long the records are kept.

import { api } from "../ui/api.mjs";
import { asWritten, button, notice, table } from "../ui/components.mjs";
import { linkButton } from "../ui/controls.mjs";
import { moment, parts, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { radios } from "./parts/choices.mjs";
import { fromField, toField } from "./parts/clock.mjs";
import { Component } from "./parts/component.mjs";
import { Form } from "./parts/form.mjs";
import { screenTitle } from "./parts/frame.mjs";
import { IN_TAB } from "./parts/keep.mjs";

/** @import { Schemas } from "#api" */

const SEATS = ["organiser", "observer"];
const named = (/** @type {Schemas["PersonView"]} */ { email }) => (email ? asWritten(email) : t("committee.erased"));

export class Screen extends Component {
  #committee = /** @type {Schemas["CommitteeView"]} */ ({});
  /** @type {Schemas["ActView"][]} */
  #acts = [];
  /** The confirmation of the last change, by the part of the page that shows it. @type {Record<string, unknown>} */
  #done = {};
  form = new Form(this.desk, "", `committee:${this.desk.election.id}`, { email: "", seat: SEATS[0] }, IN_TAB);
  retentionForm = new Form(this.desk, "", `retention:${this.desk.election.id}`, { until: "" });

  async load() {
    await this.#take(await api.get(`${this.desk.path}/committee`));
  }

  /** @param {Schemas["CommitteeView"]} committee */
  async #take(committee) {
    this.#committee = committee;
    this.retentionForm.initial = { until: toField(committee.kept_until).slice(0, 10) };
    this.#acts = (await api.get(`${this.desk.path}/acts`)).acts;
  }

  /** @param {"seats" | "records"} part @param {string} text @param {() => Promise<Schemas["CommitteeView"]>} request */
  #change(part, text, request) {
    this.#done = {};
    return this.desk.try(async () => {
      await this.#take(await request());
      this.#done = { [part]: notice({ kind: "good", text }) };
    });
  }

  view() {
    const { desk } = this;
    const { organiser, organisers, observers } = this.#committee;
    return html`
      ${screenTitle(this.desk, t("stage.committee"))}
      <p class="lead">${t("committee.why")}</p>
      <ul class="people card">
        ${this.#line(organiser, "own")} ${organisers.map((person) => this.#line(person, "organiser"))}
        ${observers.map((person) => this.#line(person, "observer"))}
      </ul>
      ${this.#done.seats} ${desk.isObserver ? nothing : this.#form()} ${desk.problems()}
      <section class="card"><h2>${t("retention")}</h2>${this.#retention()}</section>
      <div class="card">${this.#history()}</div>
    `;
  }

  /** @param {Schemas["PersonView"]} person @param {string} seat */
  #line(person, seat) {
    const { desk } = this;
    const leave = () => api.delete(`${desk.path}/committee/${person.user}`);
    const dismiss = () => this.#change("seats", t("committee.dismissed"), leave);
    const resign = async () => (await desk.try(leave)) && location.assign("/manage/");
    const tool = linkButton(t("remove"), person.user === api.user?.id ? resign : dismiss);
    return html`<li>
      <div><strong>${named(person)}</strong></div>
      <span class="tag">${t(`committee.seat.${seat}`)}</span>
      ${seat === "own" || desk.isObserver ? nothing : html`<span class="tools">${tool}</span>`}
    </li>`;
  }

  #form() {
    const { desk, form } = this;
    const content = html`<div class="card"><h2>${t("committee.add.title")}</h2>
      ${form.field("email", { label: t("committee.email"), type: "email", inputmode: "email" })}
      ${radios(form, "seat", "committee.seat", SEATS)}
      ${button(t("committee.add"), { kind: "main", type: "submit" })}</div>`;
    return form.view(content, async ({ email: typed, seat }) => {
      const email = typed.trim();
      const request = () => api.post(`${desk.path}/committee`, { email, seat });
      if (await this.#change("seats", t("committee.added", { email }), request)) form.clear();
      desk.page.update();
    });
  }

  #retention() {
    const { desk } = this;
    const until = this.#committee.kept_until;
    const now = html`<p>${until ? t("retention.until", { time: moment(until) }) : t("retention.none")}</p>`;
    if (desk.isObserver) return now;
    const { retentionForm: form } = this;
    // Drawing the field again would wipe a date that is half typed.
    const onInput = (/** @type {string} */ day) => document.querySelector("#until:invalid") || form.set({ until: day });
    const options = { label: t("retention.day"), hint: t("retention.hint"), type: "date", onInput };
    const content = html`${form.field("until", options)}
      ${this.#done.records} <div class="actions">${button(t("retention.save"), { type: "submit" })}</div>`;
    return html`${now}${form.view(content, (_, element) => this.#keep(element.until.value))}`;
  }

  /** @param {string} day */
  #keep(day) {
    const { desk, retentionForm: form } = this;
    const until = day ? fromField(`${day}T23:59:59`) : null;
    if (document.querySelector("#until:invalid") || (day && !until)) return form.refuse("until", t("retention.whole"));
    const save = () => api.put(`${desk.path}/retention`, { until });
    return this.#change("records", t("retention.saved"), save).then((isSaved) => isSaved && form.clear());
  }

  #history() {
    const columns = ["when", "who", "what"].map((name) => ({ label: t(`acts.${name}`) }));
    const who = (/** @type {Schemas["ActView"]} */ { by, api_key: key }) =>
      key ? parts("acts.by.key", { person: named(by), name: asWritten(key) }) : named(by);
    const rows = this.#acts.map((act) => [moment(act.at), who(act), t(`act.${act.kind}`)]);
    return html`<div class="stacked">${table({ caption: t("acts"), columns, rows: rows.reverse() })}</div>`;
  }
}
