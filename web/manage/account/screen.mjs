// @ts-check
// "Your account": its password, second step and logins, and the way to the keys for other programs.

import { api, logins } from "../../ui/api.mjs";
import { asWritten, notice } from "../../ui/components.mjs";
import { backLink } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { API_KEYS } from "../parts/route.mjs";
import { mayDraft } from "../parts/stages.mjs";
import { loginsSection } from "./logins.mjs";
import { PasswordSection } from "./password.mjs";
import { SecondStepSection } from "./second-step.mjs";
import { staySignedIn } from "./staying.mjs";

/** @import { Schemas } from "#api" */

export class Screen extends Component {
  /** @type {Schemas["AccountSecurity"]} */
  security = {
    has_password: false,
    has_second_step: false,
    recovery_codes_left: 0,
    is_login_fresh: false,
    pending: null,
  };
  /** @type {Schemas["SessionView"][]} */
  otherLogins = [];
  /** @type {Schemas["ApiKeyView"][]} Those that have not expired. */
  keys = [];
  /** What was done last, and in which section. */
  #outcome = { section: "", text: "" };
  #password = new PasswordSection(this);
  #secondStep = new SecondStepSection(this);

  async load() {
    const [security, { sessions }, { keys }] = await Promise.all([
      api.get("/api/auth/security"),
      api.get("/api/auth/sessions"),
      mayDraft() ? api.get("/api/api-keys") : { keys: [] },
    ]);
    this.security = security;
    this.otherLogins = sessions.filter((login) => !login.is_current);
    this.keys = keys.filter((key) => Date.parse(key.expires_at ?? "") > Date.now());
  }

  view() {
    const recoveryCodes = this.#secondStep.recoveryCodes();
    if (recoveryCodes) return html`<div class="list">${recoveryCodes}</div>`;
    return html`<div class="list">
      ${backLink("#", t("manage.elections"))}
      <h1>${t("account")}</h1>
      <div class="panel">
        <section><h2>${asWritten(api.user?.email)}</h2>${staySignedIn()}</section>
        ${this.#secondStep.view()} ${this.#password.view()} ${loginsSection(this)}
        ${mayDraft() ? this.#keysSection() : nothing}
      </div>
      ${this.desk.problems()}
    </div>`;
  }

  #keysSection() {
    return html`<section>
      <div class="split"><h2>${t("apikeys.title")}</h2><a href=${API_KEYS}>${t("account.keys")}</a></div>
      ${this.keys.length ? this.keysNote() : html`<p class="soft">${t("account.keys.text")}</p>`}
    </section>`;
  }

  /** Names the keys, which neither a password nor the second step stops. */
  keysNote() {
    const names = this.keys.map(({ name }) => name).join(", ");
    return names ? html`<p class="soft">${t("account.keys.kept", { names })}</p>` : nothing;
  }

  /** Draws what was done last, if that was in this section. @param {string} section */
  outcomeIn(section) {
    return this.#outcome.section === section ? notice({ kind: "good", text: this.#outcome.text }) : nothing;
  }

  /** Says what was done, and reads the account anew. @param {string} section @param {string} text */
  async finish(section, text) {
    this.#outcome = { section, text };
    await this.load();
  }

  /** Goes on with the login that a change has begun. @param {Schemas["TokenSet"]} tokens */
  takeLogin(tokens) {
    const { isLasting } = logins;
    api.replaceLogin(tokens);
    if (isLasting) logins.isLasting = true;
  }

  /** Does the work at once if the login is new, and otherwise offers a new sign-in. @param {() => unknown} work */
  async whenFresh(work) {
    if (!(await this.desk.try(() => this.load()))) return;
    await (this.security.is_login_fresh ? work() : this.offerSignIn());
  }

  offerSignIn() {
    const onYes = () => api.leave(true).finally(this.desk.onSignedOut);
    const words = { title: t("account.fresh"), text: t("account.fresh.text"), no: t("account.not_now") };
    return confirmStep(this.desk, { ...words, yes: t("account.fresh.go"), onYes });
  }
}
