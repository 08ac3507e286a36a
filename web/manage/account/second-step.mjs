// @ts-check
// Turns the account's second step on and off, moves it to another app, and shows new recovery codes.
// A new app and new codes wait at the server until she has kept the codes, so a reload or a lost answer changes nothing.

import { api } from "../../ui/api.mjs";
import { button, field, notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { saveFile } from "../../ui/files.mjs";
import { plainDigits, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { qrCode } from "../../ui/qr.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { submitting } from "../parts/form.mjs";
import { Stopped } from "../parts/prompt.mjs";

/** @import { Schemas } from "#api" */

const SECTION = "second-step";
const PATH = "/api/auth/second-step";
const FEW_CODES = 3;

export class SecondStepSection {
  #screen;
  #dialog;
  /** @type {Schemas["AppSetup"]} */
  #setup = { secret: "", uri: "" };
  #firstCode = "";
  /** @type {Schemas["UnconfirmedCodes"] | null} */
  #newCodes = null;

  /** @param {import("./screen.mjs").Screen} screen */
  constructor(screen) {
    this.#screen = screen;
    this.#dialog = new Dialog(screen.desk, "app-setup");
  }

  view() {
    return html`<section>
      <h2>${t("account.app")}</h2>
      ${this.#screen.outcomeIn(SECTION)} ${this.#screen.security.has_second_step ? this.#whileOn() : this.#whileOff()}
      ${this.#screen.security.pending ? this.#whilePending() : nothing}
      ${this.#dialog.view(t("account.app.setup"), () => this.#setupForm())}
    </section>`;
  }

  #whileOff() {
    const onClick = () => this.#screen.whenFresh(() => this.#beginSetup());
    return html`<p class="soft">${t("account.app.off")}</p>
      ${this.#actions(button(t("account.app.enable"), { kind: "main", onClick }))}`;
  }

  #whileOn() {
    const count = this.#screen.security.recovery_codes_left;
    const codesLeft = t("account.app.left", { count });
    const actions = html`${button(t("account.app.replace"), { onClick: () => this.#beginSetup() })}
      ${linkButton(t("account.app.renew"), () => this.#confirm("account.app.renew", () => this.#fetchCodes()))}
      ${linkButton(t("account.app.disable"), () => this.#confirm("account.app.disable", () => this.#disable()))}`;
    return html`<p class="soft">${t("account.app.on")} ${count > FEW_CODES ? codesLeft : nothing}</p>
      ${count > FEW_CODES ? nothing : notice({ kind: "warn", text: codesLeft })} ${this.#actions(actions)}`;
  }

  /** Offers no other change while one is unfinished. @param {unknown} buttons */
  #actions(buttons) {
    return this.#screen.security.pending ? nothing : html`<div class="actions">${buttons}</div>`;
  }

  #whilePending() {
    const { desk, security } = this.#screen;
    const onClick = () => desk.try(() => this.#resume());
    return html`${notice({ kind: "warn", text: t(security.pending === "app" ? "account.pending.app" : "account.pending.codes") })}
      <div class="actions">${button(t("account.pending.resume"), { kind: "main", onClick })} ${this.#discardButton()}</div>`;
  }

  /** Whoever has used her last recovery code may be unable to begin again. @returns {boolean} */
  get #mayDiscard() {
    const { security } = this.#screen;
    return !security.has_second_step || security.recovery_codes_left > 0;
  }

  #discardButton() {
    if (!this.#mayDiscard) return nothing;
    return linkButton(t("account.pending.discard"), () => this.#screen.desk.try(() => this.#discard()));
  }

  /** Asks first whether the change still waits, so that a stale tab does not begin another in its name. */
  async #resume() {
    await this.#screen.load();
    const { pending } = this.#screen.security;
    if (!pending) throw new Stopped(t("account.codes.outdated"));
    await (pending === "app" ? this.#showSetup() : this.#fetchCodes());
  }

  async #discard() {
    await this.#screen.load();
    const { pending } = this.#screen.security;
    if (pending && !this.#mayDiscard) return; // Another tab has used the last code.
    await api.ask("DELETE", `${PATH}/pending`);
    await this.#leaveCodes(pending ? t("account.pending.discarded") : "");
    if (!pending) throw new Stopped(t("account.codes.outdated"));
  }

  /** @param {string} key The message with the step's name. @param {() => Promise<void>} work */
  #confirm(key, work) {
    const { desk } = this.#screen;
    const onYes = () => desk.try(work);
    return confirmStep(desk, { yes: t(key), no: t("account.not_now"), text: t(`${key}.text`), onYes });
  }

  #beginSetup() {
    return this.#screen.desk.try(() => this.#showSetup());
  }

  async #showSetup() {
    await api.accessToken(); // A renewal would replace the refresh token.
    this.#setup = await api.post(`${PATH}/setup`, { refresh_token: api.refreshToken });
    this.#firstCode = "";
    await this.#screen.finish("", ""); // A recovery code may have been used.
    this.#dialog.open();
  }

  #setupForm() {
    const { desk } = this.#screen;
    const { secret, uri } = this.#setup;
    const code = field({
      name: "first-code",
      label: t("account.app.code"),
      inputmode: "numeric",
      autocomplete: "one-time-code",
      value: this.#firstCode,
      error: desk.errorAt("first-code"),
      onInput: (value) => (this.#firstCode = value),
    });
    return html`<form class="app-setup" novalidate @submit=${submitting(() => desk.try(() => this.#testApp()))}>
      <p>${t("account.app.scan")}</p>
      ${qrCode(uri, t("account.app.qr"))}
      <p><a href=${uri}>${t("account.app.open")}</a></p>
      <p>${t("account.app.key")}<br><code id="app-secret" translate="no">${secret.replace(/.{4}\B/g, "$& ")}</code></p>
      ${code}
      <p class="soft">${t("account.ends_logins")}</p>${this.#screen.keysNote()}
      <div class="actions">${button(t("account.app.confirm"), { kind: "main", type: "submit" })}</div>
    </form>`;
  }

  async #testApp() {
    const code = plainDigits(this.#firstCode).trim();
    const wrongCode = new Stopped(t("account.app.wrong"), "first-code");
    if (!code) throw wrongCode;
    await withOldApp(() => this.#fetchCodes(code)).catch((error) => {
      if (error.refusal === "WrongCode") throw wrongCode;
      throw error.refusal === "CodeExpired" ? new Stopped(t("account.app.expired")) : error;
    });
  }

  /** @param {string} [code] The first code of a new app. */
  async #fetchCodes(code = "") {
    this.#newCodes = await api.post(`${PATH}/pending/recovery-codes`, { code });
    this.#dialog.close();
    this.#screen.desk.page.turn();
    await this.#screen.finish("", "");
  }

  /** @param {Schemas["UnconfirmedCodes"]} codes */
  async #confirmCodes({ id, with_new_app: hasNewApp }) {
    const confirm = () => api.post(`${PATH}/pending/confirm`, { id });
    try {
      this.#screen.takeLogin(await (hasNewApp ? withOldApp(confirm) : confirm()));
    } catch (error) {
      if (/** @type {{refusal?: string}} */ (error).refusal !== "CodeExpired") throw error;
      await this.#leaveCodes("");
      throw new Stopped(t("account.codes.outdated"));
    }
    await this.#leaveCodes(t("account.codes.confirmed"));
  }

  /** @param {string} outcome */
  async #leaveCodes(outcome) {
    await this.#screen.finish(outcome && SECTION, outcome);
    this.#newCodes = null;
    this.#screen.desk.page.turn();
  }

  async #disable() {
    this.#screen.takeLogin(await api.delete(PATH));
    await this.#screen.finish(SECTION, t("account.app.disabled"));
  }

  /** Draws the new recovery codes, which take the whole screen. Returns null if there are none to show. */
  recoveryCodes() {
    const newCodes = this.#newCodes;
    if (!newCodes) return null;
    const { desk, security } = this.#screen;
    const codes = newCodes.recovery_codes;
    const heading = t("account.codes.file", { email: api.user?.email ?? "", site: location.host });
    const save = () => saveFile("recovery-codes.txt", [heading, "", ...codes, ""].join("\n"), "text/plain");
    const replacement = newCodes.with_new_app ? "account.codes.move" : "account.codes.renewal";
    return html`<h1>${t("account.codes")}</h1>
      <p class="lead">${t("account.codes.text")}</p>
      <ul class="card recovery-codes" translate="no">${codes.map((code) => html`<li><code>${code}</code></li>`)}</ul>
      ${notice({ text: t(security.has_second_step ? replacement : "account.codes.first") })}
      <div class="actions">${button(t("account.codes.save"), { kind: "main", onClick: save })}
        ${button(t("account.codes.done"), { onClick: () => desk.try(() => this.#confirmCodes(newCodes)) })}
        ${this.#discardButton()}</div>
      ${desk.problems()}`;
  }
}

/**
 * Sends a request during a move. If it needs a code, the question says that the old app is meant.
 * @template T @param {() => Promise<T>} request
 */
async function withOldApp(request) {
  const { askSecondStep } = api;
  api.askSecondStep = (refusal) => askSecondStep(refusal, t("account.app.old_code"));
  try {
    return await request();
  } finally {
    api.askSecondStep = askSecondStep;
  }
}
