// @ts-check
// Sets or changes the account's password. What is typed here is never stored in the browser.

import { api } from "../../ui/api.mjs";
import { button, field } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { submitting } from "../parts/form.mjs";
import { Stopped } from "../parts/prompt.mjs";

const SECTION = "password";

export class PasswordSection {
  #screen;
  #dialog;
  #oldPassword = "";
  #newPassword = "";

  /** @param {import("./screen.mjs").Screen} screen */
  constructor(screen) {
    this.#screen = screen;
    this.#dialog = new Dialog(screen.desk, "password-form");
  }

  view() {
    const hasPassword = this.#screen.security.has_password;
    const title = t(hasPassword ? "account.password.change" : "account.password.set");
    const onClick = () => (hasPassword ? this.#open() : this.#screen.whenFresh(() => this.#open()));
    return html`<section>
      <h2>${t("account.password")}</h2>
      ${this.#screen.outcomeIn(SECTION)}
      <p class="soft">${t(hasPassword ? "account.password.has" : "account.password.none")}</p>
      <div class="actions">${button(title, { onClick })}</div>
      ${this.#dialog.view(title, () => this.#form())}
    </section>`;
  }

  #open() {
    this.#forget();
    this.#dialog.open();
  }

  #forget() {
    this.#oldPassword = "";
    this.#newPassword = "";
  }

  #form() {
    const { desk, security } = this.#screen;
    const oldPassword = field({
      name: "old-password",
      label: t("account.password.old"),
      hint: t("account.password.old.hint"),
      type: "password",
      autocomplete: "current-password",
      value: this.#oldPassword,
      error: desk.errorAt("old-password"),
      onInput: (value) => (this.#oldPassword = value),
    });
    const newPassword = field({
      name: "password",
      label: t("signin.new"),
      hint: t("signin.new.hint"),
      type: "password",
      autocomplete: "new-password",
      value: this.#newPassword,
      error: desk.errorAt("password"),
      onInput: (value) => (this.#newPassword = value),
    });
    // Password managers take the account's name from the hidden field.
    return html`<form novalidate @submit=${submitting(() => this.#submit())}>
      <input hidden type="email" autocomplete="username" .value=${api.user?.email} />
      ${security.has_password ? oldPassword : nothing} ${newPassword}
      <p class="soft">${t("account.ends_logins")}</p>${this.#screen.keysNote()}
      <div class="actions">${button(t("account.password.save"), { kind: "main", type: "submit" })}</div>
    </form>`;
  }

  async #submit() {
    let isTooLate = false;
    await this.#screen.desk.try(async () => {
      try {
        await this.#save();
      } catch (/** @type {any} */ error) {
        if (error.refusal === "WrongCredentials") throw new Stopped(t("account.password.wrong"), "old-password");
        if (error.refusal !== "LoginNotFresh") throw error;
        isTooLate = true;
      }
    });
    if (isTooLate) await this.#screen.offerSignIn();
  }

  async #save() {
    await api.accessToken(); // A renewal would replace the refresh token.
    const body = { old_password: this.#oldPassword, new_password: this.#newPassword, refresh_token: api.refreshToken };
    this.#screen.takeLogin(await api.post("/api/auth/password/change", body));
    this.#forget();
    this.#dialog.close();
    await this.#screen.finish(SECTION, t("account.password.saved"));
  }
}
