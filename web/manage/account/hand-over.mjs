// @ts-check
// An organiser hands all her votes and her role to a successor.

import { api } from "../../ui/api.mjs";
import { asWritten, button, notice } from "../../ui/components.mjs";
import { backLink } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB } from "../parts/keep.mjs";

export class Screen extends Component {
  /** The address of the successor, once all is handed over. */
  #successor = "";
  form = new Form(this.desk, "", "successor", { email: "" }, IN_TAB);

  view() {
    const title = t("handover.done", { email: this.#successor });
    return html`<div class="list">
      ${backLink("#", t("manage.elections"))}
      <h1>${t("handover")}</h1>
      ${this.#successor ? notice({ kind: "good", title, text: t("handover.done.text") }) : this.#form()}
    </div>`;
  }

  #form() {
    const { desk, form } = this;
    const content = html`<div class="card">
      ${form.field("email", { label: t("handover.email"), type: "email", inputmode: "email" })}
      <p class="small soft">${t("handover.stays")}</p> ${desk.problems()}
      <div class="actions">${button(t("handover.go"), { kind: "main", type: "submit" })}</div></div>`;
    return html`<p class="lead">${t("handover.text")}</p>${form.view(content, ({ email }) => this.#confirm(email.trim()))}`;
  }

  /** @param {string} email */
  #confirm(email) {
    if (!/^\S+@\S+$/.test(email)) return this.form.refuse("email", t("refused.BadAddress"));
    const text = html`<p><strong>${asWritten(email)}</strong></p><p>${t("handover.sure.text")}</p>`;
    const onYes = () => this.desk.tryAt("email", () => this.#handOver(email));
    return confirmStep(this.desk, { title: t("handover.sure"), text, yes: t("handover.go"), onYes });
  }

  /** @param {string} email */
  async #handOver(email) {
    await api.post("/api/hand-over", { email });
    this.#successor = email;
    this.form.clear();
    const login = api.keep.load();
    const roles = login?.user.roles.filter((role) => role !== "organiser") ?? [];
    if (login) api.keep.save({ ...login, user: { ...login.user, roles } });
  }
}
