// Signing in with a mailed code: an address, the code, and on pages that need a role the password, if there is one.

import { api, isSignedOut, isStranger, needsRole, Refused } from "./api.mjs";
import { button, field, notice } from "./components.mjs";
import { has, locale, parts, plainDigits, t } from "./i18n.mjs";
import { html, nothing } from "./page.mjs";
import { ProviderSignIn } from "./provider.mjs";
import { Work } from "./work.mjs";

const AGAIN_MS = 30_000;
/** By then a node has tried to send the code, and knows if the mail provider refuses it. */
const DELAY_CHECK_MS = 10_000;
/** Where `ballot up` runs, which sends no mail but shows it. */
const isThisComputer = ["127.0.0.1", "localhost", "[::1]"].includes(location.hostname);

/** Put `signIn.view()` where your page asks who somebody is; it gives two screens, one after the other. */
export class SignIn extends Work {
  email = "";
  /** Whether the login is to have its roles. */
  needsRole = needsRole;
  #challenge = "";
  #code = "";
  #password = "";
  #asksPassword = false;
  /** The first code with its challenge, while a second code is to set a new password. */
  #first = null;
  #maySendAgain = false;
  #said = "";
  #sentAt = "";
  #isMailDelayed = false;
  /** Who gave the right code. A code works once, also when the network is lost just after it. */
  #user = null;
  #provider;
  #hasAskedForWords = false;

  /**
   * @param {{update: () => void, turn: () => void, learn?: (area: string) => Promise<void>}} page
   * @param {(user: import("../lib/client/account.mjs").User) => Promise<void> | void} onDone
   * @param {string} [hint] The message that says which address; by default that of the invitation.
   */
  constructor(page, onDone, hint = "signin.email.hint") {
    super(page);
    this.page = page;
    this.onDone = onDone;
    this.hint = hint;
    this.#provider = new ProviderSignIn(page, (user) => this.onDone(user));
  }

  /** Whether the code is being asked for: then the screen has a heading of its own. */
  get isWaiting() {
    return this.#challenge !== "";
  }

  /** Whether an address is being asked for: only then a page tells people to enter it. */
  get asksAddress() {
    return !this.isWaiting && !this.#provider.isChosen;
  }

  /** @param {unknown} [more] Further fields, above the button. */
  view(more = nothing) {
    if (this.#provider.isChosen) return this.#provider.view();
    const isAtField = ["email", "code", "password"].includes(this.problem?.field);
    return html`
      <form novalidate @submit=${(event) => this.#submit(event)}>
        ${this.#endedLink()} ${this.#provider.hint()}
        ${this.isWaiting ? this.#codeFields() : this.#addressField()} ${more} ${isAtField ? nothing : this.problems()}
        <div class="actions">
          ${button(t(this.isWaiting ? "signin.continue" : "signin.send"), { kind: "main", type: "submit", busy: this.busy })}
          ${this.isWaiting ? this.#otherWays() : nothing} ${this.#provider.wayBack()}
        </div>
      </form>
    `;
  }

  /** Shows the present login's address with its refusal, if it has no part in the vote. @param {unknown} error */
  showRefusal(error) {
    if (!isStranger(error)) return;
    this.email = api.user?.email ?? "";
    this.problem = this.#provider.problem = super.explain(error);
  }

  /** Says why somebody who came with a personal link is asked for an address. Few do, so the words come only then. */
  #endedLink() {
    if (!api.hasLinkEnded || this.isWaiting) return nothing;
    if (has("refused.LinkEnded")) return notice({ kind: "warn", text: t("refused.LinkEnded") });
    if (!this.#hasAskedForWords) this.page.learn("personal-link").catch(() => {}); // The form works without them.
    this.#hasAskedForWords = true;
    return nothing;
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
    const [label, hint, autocomplete] = this.#first
      ? [t("signin.new"), t("signin.new.hint"), "new-password"]
      : [t("signin.password"), t("signin.password.hint"), "current-password"];
    const password = field({
      ...{ name: "password", label, hint, type: "password" },
      ...{ value: this.#password, autocomplete, error: this.errorAt("password") },
      onInput: (value) => (this.#password = value),
    });
    const email = html`<strong><bdi translate="no">${this.email.trim()}</bdi></strong>`;
    return html`
      <p>${this.#first ? parts("signin.reset", { email }) : parts("signin.sent", { email })}</p>
      ${this.#isMailDelayed ? notice({ kind: "warn", text: t("signin.delayed") }) : nothing}
      ${api.onlyMembers ? notice({ text: t("signin.crowded") }) : nothing}
      <p class="soft">${parts("signin.from", { time: this.#sentAt, sender: html`<bdi>${api.sender}</bdi>` })}
        ${isThisComputer ? mailbox() : t("signin.spam")}</p>
      ${code} ${this.#asksPassword ? password : nothing}
    `;
  }

  #otherWays() {
    const again = button(t("signin.again"), { kind: "quiet", onClick: () => this.#sendAgain() });
    const other = button(t("signin.other"), { kind: "quiet", onClick: () => this.#startOver() });
    const forgot = button(t("signin.forgot"), { kind: "quiet", onClick: () => this.try(() => this.#forgot()) });
    return html`${this.#asksPassword && !this.#first ? forgot : nothing}
      ${this.#maySendAgain ? again : nothing} ${other} <span role="status">${this.#said}</span>`;
  }

  async #submit(event) {
    event.preventDefault();
    await this.try(() => (this.isWaiting ? this.#enter() : this.#askCode()));
  }

  async #askCode() {
    this.#await(await api.askCode(this.email.trim()));
  }

  async #forgot() {
    const challenge = await api.forgotPassword(this.email.trim());
    this.#first = [this.#challenge, this.#digits];
    this.#password = "";
    this.#await(challenge);
  }

  /** Asks for the code of this challenge. */
  #await(challenge) {
    [this.#challenge, this.#code, this.#said] = [challenge, "", ""];
    this.#isMailDelayed = false;
    this.#allowAgain();
    this.page.turn();
    document.getElementById("code")?.focus();
  }

  get #digits() {
    return plainDigits(this.#code).replace(/\D/g, "");
  }

  async #enter() {
    if (![6, 12].includes(this.#digits.length)) throw new Refused({ refusal: "WrongCode" });
    if (this.#first && !(await this.#reset())) return;
    this.#user ??= this.needsRole
      ? await api.enter(this.#challenge, this.#digits, this.#password)
      : await api.enterToVote(this.#challenge, this.#digits);
    await this.onDone(this.#user);
    this.#user = null;
  }

  /** Sets the new password, and signs in with it and the first code. False if that one is too old: another is mailed. */
  async #reset() {
    await api.resetPassword(this.#challenge, this.#digits, this.#password);
    [this.#challenge, this.#code] = this.#first;
    this.#first = null;
    try {
      this.#user = await api.enter(this.#challenge, this.#digits, this.#password);
    } catch (error) {
      if (error.refusal !== "CodeExpired") throw error;
      await this.#askCode();
    }
    return this.#user !== null;
  }

  #startOver() {
    this.#challenge = this.#code = this.#password = this.#said = "";
    this.#asksPassword = false;
    this.problem = this.#user = this.#first = null;
    this.page.turn();
  }

  #sendAgain() {
    return this.try(async () => {
      try {
        await api.resend(this.#challenge);
        this.#said = t("signin.again.done");
        this.#allowAgain();
      } catch (error) {
        if (error.refusal !== "CodeExpired") throw error;
        const email = this.email.trim();
        this.#await(await (this.#first ? api.forgotPassword(email) : api.askCode(email)));
      }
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
    setTimeout(() => this.#checkMail(), DELAY_CHECK_MS);
  }

  /** Only while the code is still awaited. Without an answer, the page says no more than before. */
  async #checkMail() {
    if (!this.isWaiting || this.#code) return;
    const answer = await api.get("/api/mail/delay").catch(() => null);
    this.#isMailDelayed = answer?.delayed ?? false;
    this.page.update();
  }

  explain(error) {
    if (isStranger(error)) this.#startOver();
    if (isSignedOut(error)) this.#user = null;
    this.#asksPassword ||= error.refusal === "PasswordNeeded";
    return super.explain(error);
  }
}

/** In a tab of its own: this one waits for the code. */
const mailbox = () => parts("signin.mailbox", { link: html`<a href="/mail/" target="_blank">/mail/</a>` });
