// @ts-check
// An organiser hands all her votes and her role to a successor.

import { api } from "../../ui/api.mjs";
import { ask, asWritten, button, dialog, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";

export class Screen {
  #email = "";
  #isDone = false;

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
  }

  view() {
    const title = t("handover.done", { email: this.#email.trim() });
    return html`<div class="narrow">
      <h1>${t("handover")}</h1>
      ${this.#isDone ? notice({ kind: "good", title, text: t("handover.done.text") }) : this.#form()}
    </div>`;
  }

  #form() {
    const { desk } = this;
    const email = field({
      name: "email",
      label: t("handover.email"),
      type: "email",
      inputmode: "email",
      value: this.#email,
      error: desk.errorAt("email"),
      onInput: (value) => (this.#email = value),
    });
    const confirmation = dialog({
      id: "hand-over",
      title: t("handover.sure"),
      text: html`<p><strong>${asWritten(this.#email.trim())}</strong></p><p>${t("handover.sure.text")}</p>`,
      yes: t("handover.go"),
      no: t("cancel"),
      onYes: () => desk.tryAt("email", () => this.#handOver()),
    });
    return html`<p class="lead">${t("handover.text")}</p>
      <form class="card" novalidate @submit=${(/** @type {Event} */ event) => this.#confirm(event)}>
        ${email} <p class="small soft">${t("handover.stays")}</p> ${desk.problems()}
        <div class="actions">${button(t("handover.go"), { kind: "main", type: "submit", busy: desk.busy })}</div>
      </form>
      ${confirmation}`;
  }

  /** @param {Event} event */
  #confirm(event) {
    event.preventDefault();
    if (!/^\S+@\S+$/.test(this.#email.trim())) return this.desk.refuse("email", t("refused.BadAddress"));
    this.desk.page.update();
    ask("hand-over");
  }

  async #handOver() {
    await api.post("/api/hand-over", { email: this.#email.trim() });
    this.#isDone = true;
    const login = api.keep.load();
    const roles = login?.user.roles.filter((role) => role !== "organiser") ?? [];
    if (login) api.keep.save({ ...login, user: { ...login.user, roles } });
  }
}
