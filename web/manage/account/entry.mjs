// @ts-check
// Who somebody is: the first organiser by a one-time link, everybody else by a mailed code.

import { api, logins } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, replaceHash } from "../../ui/page.mjs";
import { SignIn } from "../../ui/signin.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { stayChoice } from "./staying.mjs";

export class Entry {
  #stays = false;
  #hasEnded;
  isAlone = true;

  /**
   * @param {import("../desk.mjs").Desk} desk
   * @param {string} token Of the one-time link, or "".
   * @param {() => Promise<void>} onDone
   */
  constructor(desk, token, onDone) {
    this.desk = desk;
    this.token = token;
    this.onDone = onDone;
    this.#hasEnded = !token && logins.hasExpired;
    this.form = new Form(desk, "", "first-organiser", { email: "" }, IN_TAB);
    this.signIn = new SignIn(desk.page, () => this.#signedIn(), "");
  }

  #signedIn() {
    logins.isLasting = this.#stays;
    return this.onDone();
  }

  view() {
    return html`<div class="narrow">${this.token ? this.#first() : this.#known()}</div>`;
  }

  #known() {
    const about = this.signIn.asksAddress ? html`<p class="lead">${t("manage.entry.text")}</p>` : "";
    const stay = stayChoice(this.#stays, (checked) => (this.#stays = checked));
    const why = this.#hasEnded ? notice({ kind: "warn", text: t("login.ended") }) : this.desk.problems();
    return html`<h1>${t("manage.entry")}</h1>${why}${about}${this.signIn.view(stay)}`;
  }

  #first() {
    const { desk, form } = this;
    const words = { label: t("manage.first.email"), hint: t("manage.first.hint") };
    const content = html`${form.field("email", { ...words, type: "email", autocomplete: "email", inputmode: "email" })}
      ${desk.problems()}
      <div class="actions">${button(t("manage.first.go"), { kind: "main", type: "submit" })}</div>`;
    return html`<h1>${t("manage.first")}</h1><p class="lead">${t("manage.first.text")}</p>
      ${form.view(content, async ({ email }) => (await desk.try(() => this.#enter(email.trim()))) && this.onDone())}`;
  }

  /** A link that was used already leaves the ordinary way in. @param {string} email */
  async #enter(email) {
    try {
      await api.enterByLink(this.token, email);
    } catch (/** @type {any} */ error) {
      if (["LinkUsed", "NotLocal"].includes(error.refusal)) this.token = "";
      throw error;
    }
    this.form.clear();
    replaceHash(""); // The token is of no use any more, and stays out of the browser's history.
  }
}
