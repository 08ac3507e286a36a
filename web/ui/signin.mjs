// Signing in with a mailed code: an address, the code, and for whoever has a role their password.

import { api, NoAnswer } from "./api.mjs";
import { button, field } from "./components.mjs";
import { locale, parts, t } from "./i18n.mjs";
import { html, nothing } from "./page.mjs";
import { Work } from "./work.mjs";

const AGAIN_MS = 30_000;
/** Where `ballot up` runs, which sends no mail but shows it. */
const isThisComputer = ["127.0.0.1", "localhost", "[::1]"].includes(location.hostname);

/** Put `signIn.view()` where your page asks who somebody is; it gives two screens, one after the other. */
export class SignIn extends Work {
  email = "";
  #challenge = "";
  #code = "";
  #password = "";
  #asksPassword = false;
  #maySendAgain = false;
  #said = "";
  #sentAt = "";
  /** Who gave the right code. A code works once, also when the network is lost just after it. */
  #user = null;

  /**
   * @param {{update: () => void, turn: () => void}} page
   * @param {(user: import("../protocol/account.mjs").User) => Promise<void> | void} onDone
   * @param {string} [hint] The message that says which address; by default that of the invitation.
   */
  constructor(page, onDone, hint = "signin.email.hint") {
    super(page);
    this.onDone = onDone;
    this.hint = hint;
  }

  /** Whether the code is being asked for: then the screen has a heading of its own. */
  get isWaiting() {
    return this.#challenge !== "";
  }

  view() {
    const isAtField = ["email", "code", "password"].includes(this.problem?.field);
    return html`
      <form novalidate @submit=${(event) => this.#submit(event)}>
        ${this.isWaiting ? this.#codeFields() : this.#addressField()} ${isAtField ? nothing : this.problems()}
        <div class="actions">
          ${button(t(this.isWaiting ? "signin.continue" : "signin.send"), { kind: "main", type: "submit", busy: this.busy })}
          ${this.isWaiting ? this.#otherWays() : nothing}
        </div>
      </form>
    `;
  }

  #addressField() {
    return field({
      ...{ name: "email", label: t("signin.email"), hint: this.hint && t(this.hint), value: this.email, type: "email" },
      ...{ autocomplete: "email", inputmode: "email", error: this.errorAt("email") },
      onInput: (value) => (this.email = value),
    });
  }

  #codeFields() {
    const code = field({
      ...{ name: "code", label: t("signin.code"), value: this.#code, autocomplete: "one-time-code" },
      ...{ inputmode: "numeric", error: this.errorAt("code") },
      onInput: (value) => (this.#code = value),
    });
    const password = field({
      ...{ name: "password", label: t("signin.password"), hint: t("signin.password.hint"), type: "password" },
      ...{ value: this.#password, autocomplete: "current-password", error: this.errorAt("password") },
      onInput: (value) => (this.#password = value),
    });
    return html`
      <p>${parts("signin.sent", { email: html`<strong>${this.email.trim()}</strong>` })}</p>
      <p class="soft">${parts("signin.from", { time: this.#sentAt, sender: html`<bdi>${api.sender}</bdi>` })}
        ${isThisComputer ? mailbox() : t("signin.spam")}</p>
      ${code} ${this.#asksPassword ? password : nothing}
    `;
  }

  #otherWays() {
    const again = button(t("signin.again"), { kind: "quiet", onClick: () => this.#sendAgain() });
    const other = button(t("signin.other"), { kind: "quiet", onClick: () => this.#startOver() });
    return html`${this.#maySendAgain ? again : nothing} ${other} <span role="status">${this.#said}</span>`;
  }

  async #submit(event) {
    event.preventDefault();
    await this.try(() => (this.isWaiting ? this.#enter() : this.#askCode()));
  }

  async #askCode() {
    this.#challenge = await api.askCode(this.email.trim());
    this.#allowAgain();
    this.page.turn();
    document.getElementById("code")?.focus();
  }

  async #enter() {
    this.#user ??= await api.enter(this.#challenge, this.#code.replace(/\s/g, ""), this.#password);
    await this.onDone(this.#user);
    this.#user = null;
  }

  #startOver() {
    this.#challenge = this.#code = this.#password = this.#said = "";
    this.#asksPassword = false;
    this.problem = this.#user = null;
    this.page.turn();
  }

  #sendAgain() {
    this.#maySendAgain = false;
    return this.try(async () => {
      await api.resend(this.#challenge);
      this.#said = t("signin.again.done");
      this.#allowAgain();
    });
  }

  /** After half a minute: mail takes its time, and a second code by then would only confuse. */
  #allowAgain() {
    this.#sentAt = new Date().toLocaleTimeString(locale(), { hour: "numeric", minute: "2-digit" });
    this.#maySendAgain = false;
    setTimeout(() => {
      this.#maySendAgain = true;
      this.page.update();
    }, AGAIN_MS);
  }

  explain(error) {
    if (!(error instanceof NoAnswer)) this.#user = null;
    this.#asksPassword ||= error.refusal === "PasswordNeeded";
    return super.explain(error);
  }
}

/** In a tab of its own: this one waits for the code. */
const mailbox = () => parts("signin.mailbox", { link: html`<a href="/mail/" target="_blank">/mail/</a>` });
