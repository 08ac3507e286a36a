// @ts-check
// Turns the account's second step on and off, moves it to another app, and shows new recovery codes.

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
/** After a lost phone, one code signs in and another moves to a new one. */
const FEW_CODES = 3;

export class SecondStepSection {
  #screen;
  #dialog;
  /** @type {Schemas["AppSetup"]} */
  #setup = { secret: "", uri: "" };
  #firstCode = "";
  /** @type {string[]} They are shown until the reader has kept them, or leaves the screen. */
  #recoveryCodes = [];

  /** @param {import("./screen.mjs").Screen} screen */
  constructor(screen) {
    this.#screen = screen;
    this.#dialog = new Dialog(screen.desk, "app-setup");
  }

  view() {
    return html`<section>
      <h2>${t("account.app")}</h2>
      ${this.#screen.outcomeIn(SECTION)} ${this.#screen.security.has_second_step ? this.#whileOn() : this.#whileOff()}
      ${this.#dialog.view(t("account.app.setup"), () => this.#setupForm())}
    </section>`;
  }

  #whileOff() {
    const onClick = () => this.#screen.whenFresh(() => this.#beginSetup());
    return html`<p class="soft">${t("account.app.off")}</p>
      <div class="actions">${button(t("account.app.enable"), { kind: "main", onClick })}</div>`;
  }

  #whileOn() {
    const count = this.#screen.security.recovery_codes_left;
    const codesLeft = t("account.app.left", { count });
    return html`<p class="soft">${t("account.app.on")} ${count > FEW_CODES ? codesLeft : nothing}</p>
      ${count > FEW_CODES ? nothing : notice({ kind: "warn", text: codesLeft })}
      <div class="actions">
        ${button(t("account.app.replace"), { onClick: () => this.#beginSetup() })}
        ${linkButton(t("account.app.renew"), () => this.#confirm("account.app.renew", () => this.#renew()))}
        ${linkButton(t("account.app.disable"), () => this.#confirm("account.app.disable", () => this.#disable()))}
      </div>`;
  }

  /** @param {string} key The message with the step's name. @param {() => Promise<void>} work */
  #confirm(key, work) {
    const { desk } = this.#screen;
    const onYes = () => desk.try(work);
    return confirmStep(desk, { yes: t(key), no: t("account.not_now"), text: t(`${key}.text`), onYes });
  }

  async #beginSetup() {
    const isBegun = await this.#screen.desk.try(async () => {
      await api.accessToken(); // A renewal would replace the refresh token.
      this.#setup = await api.post(`${PATH}/setup`, { refresh_token: api.refreshToken });
      this.#firstCode = "";
      await this.#screen.load(); // A recovery code may have been used.
    });
    if (isBegun) this.#dialog.open();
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
    return html`<form class="app-setup" novalidate @submit=${submitting(() => desk.try(() => this.#enable()))}>
      <p>${t("account.app.scan")}</p>
      ${qrCode(uri, t("account.app.qr"))}
      <p><a href=${uri}>${t("account.app.open")}</a></p>
      <p>${t("account.app.key")}<br><code id="app-secret" translate="no">${secret.replace(/.{4}\B/g, "$& ")}</code></p>
      ${code}
      <p class="soft">${t("account.ends_logins")}</p>${this.#screen.keysNote()}
      <div class="actions">${button(t("account.app.confirm"), { kind: "main", type: "submit" })}</div>
    </form>`;
  }

  async #enable() {
    const answer = await api.post(PATH, { code: plainDigits(this.#firstCode) }).catch((error) => {
      if (error.refusal === "WrongCode") throw new Stopped(t("account.app.wrong"), "first-code");
      throw error.refusal === "CodeExpired" ? new Stopped(t("account.app.expired")) : error;
    });
    this.#dialog.close();
    await this.#showCodes(answer);
  }

  async #renew() {
    await this.#showCodes(await api.post(`${PATH}/recovery-codes`));
  }

  async #disable() {
    this.#screen.takeLogin(await api.delete(PATH));
    await this.#screen.finish(SECTION, t("account.app.disabled"));
  }

  /** @param {Schemas["RecoveryCodes"]} answer */
  async #showCodes({ recovery_codes: codes, login }) {
    this.#screen.takeLogin(login);
    this.#recoveryCodes = codes;
    this.#screen.desk.page.turn();
    await this.#screen.finish("", "");
  }

  /** Draws the new recovery codes, which take the whole screen. Returns null if there are none to show. */
  recoveryCodes() {
    if (!this.#recoveryCodes.length) return null;
    const { page } = this.#screen.desk;
    const heading = t("account.codes.file", { email: api.user?.email ?? "", site: location.host });
    const save = () =>
      saveFile("recovery-codes.txt", [heading, "", ...this.#recoveryCodes, ""].join("\n"), "text/plain");
    const done = () => {
      this.#recoveryCodes = [];
      page.turn();
    };
    return html`<h1>${t("account.codes")}</h1>
      <p class="lead">${t("account.codes.text")}</p>
      <ul class="card recovery-codes" translate="no">${this.#recoveryCodes.map((code) => html`<li><code>${code}</code></li>`)}</ul>
      <div class="actions">${button(t("account.codes.save"), { kind: "main", onClick: save })}
        ${button(t("account.codes.done"), { onClick: done })}</div>`;
  }
}
