// Who runs the election with its organiser, who did what, and how long the records are kept.

import { api } from "../ui/api.mjs";
import { asWritten, button, choice, field, notice, table } from "../ui/components.mjs";
import { moment, parts, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { fromField, toField } from "./clock.mjs";

const SEATS = ["organiser", "observer"];
const named = ({ email }) => (email ? asWritten(email) : t("committee.erased"));

export class Screen {
  /** As GET …/committee shows it. */
  #committee;
  #acts = [];
  #email = "";
  #seat = SEATS[0];
  #day = "";
  #said = { where: "", text: "" };

  constructor(desk) {
    this.desk = desk;
  }

  async load() {
    await this.#take(await api.get(`${this.desk.path}/committee`));
    this.#day = toField(this.#committee.kept_until).slice(0, 10);
  }

  async #take(committee) {
    this.#committee = committee;
    this.#acts = (await api.get(`${this.desk.path}/acts`)).acts;
  }

  /** `request` answers with the committee. */
  #change(where, text, request) {
    this.#said = { where: "", text: "" };
    return this.desk.try(async () => {
      await this.#take(await request());
      this.#said = { where, text };
    });
  }

  #told(where) {
    return this.#said.where === where ? notice({ kind: "good", text: this.#said.text }) : nothing;
  }

  view() {
    const { desk } = this;
    const { organiser, organisers, observers } = this.#committee;
    return html`
      <h1>${t("stage.committee")}</h1>
      <p class="lead">${t("committee.why")}</p>
      <ul class="people">
        ${this.#line(organiser, "own")} ${organisers.map((one) => this.#line(one, "organiser"))}
        ${observers.map((one) => this.#line(one, "observer"))}
      </ul>
      ${this.#told("seats")} ${desk.isObserver ? nothing : this.#form()} ${desk.problems()}
      <h2>${t("retention")}</h2>
      ${this.#retention()}
      <div class="under">${this.#history()}</div>
    `;
  }

  #line(person, seat) {
    const { desk } = this;
    const leave = () => api.delete(`${desk.path}/committee/${person.user}`);
    const dismiss = () => this.#change("seats", t("committee.dismissed"), leave);
    const resign = async () => (await desk.try(leave)) && location.assign("/manage/");
    const tool = button(t("remove"), { kind: "quiet", onClick: person.user === api.user.id ? resign : dismiss });
    return html`<li>
      <div><strong>${named(person)}</strong></div>
      <span class="tag">${t(`committee.${seat}`)}</span>
      ${seat === "own" || desk.isObserver ? nothing : html`<span class="tools">${tool}</span>`}
    </li>`;
  }

  #form() {
    const email = field({
      ...{ name: "email", label: t("committee.email"), value: this.#email, type: "email", inputmode: "email" },
      ...{ error: this.desk.errorAt("email"), onInput: (value) => (this.#email = value) },
    });
    const seat = (value) =>
      choice({
        ...{ name: "seat", value, label: t(`committee.${value}`), about: t(`committee.${value}.about`) },
        ...{ checked: value === this.#seat, onChange: () => (this.#seat = value) },
      });
    return html`
      <form class="card" novalidate @submit=${(event) => this.#appoint(event)}>
        <h2>${t("committee.add.title")}</h2>
        ${email}
        <fieldset><legend>${t("committee.seat")}</legend>${SEATS.map(seat)}</fieldset>
        ${button(t("committee.add"), { kind: "main", type: "submit", busy: this.desk.busy })}
      </form>
    `;
  }

  async #appoint(event) {
    event.preventDefault();
    const [email, seat] = [this.#email.trim(), this.#seat];
    const request = () => api.post(`${this.desk.path}/committee`, { email, seat });
    if (await this.#change("seats", t("committee.added", { email }), request)) this.#email = "";
    this.desk.page.update();
  }

  #retention() {
    const { desk } = this;
    const until = this.#committee.kept_until;
    const now = html`<p>${until ? t("retention.until", { time: moment(until) }) : t("retention.none")}</p>`;
    if (desk.isObserver) return now;
    const day = field({
      ...{ name: "until", label: t("retention.day"), hint: t("retention.hint"), type: "date", value: this.#day },
      ...{ error: desk.errorAt("until"), onInput: (value) => (this.#day = value) },
    });
    return html`${now}
      <form novalidate @submit=${(event) => this.#keep(event)}>
        ${day} ${this.#told("records")}
        <div class="actions">${button(t("retention.save"), { type: "submit", busy: desk.busy })}</div>
      </form>`;
  }

  #keep(event) {
    event.preventDefault();
    const until = this.#day ? fromField(`${this.#day}T23:59:59`) : null;
    if (!event.target.checkValidity() || (this.#day && !until)) return this.desk.refuse("until", t("retention.whole"));
    return this.#change("records", t("retention.saved"), () => api.put(`${this.desk.path}/retention`, { until }));
  }

  #history() {
    const columns = ["when", "who", "what"].map((name) => ({ label: t(`acts.${name}`) }));
    const who = ({ by, api_key: key }) =>
      key ? parts("acts.by.key", { person: named(by), name: asWritten(key) }) : named(by);
    const rows = this.#acts.map((act) => [moment(act.at), who(act), t(`act.${act.kind}`)]);
    return table({ caption: t("acts"), columns, rows: rows.reverse() });
  }
}
