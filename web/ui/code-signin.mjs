// Signing in with a voting code, scanned or typed. The code never leaves the page: a node gets a signature.

import { base64url, equal, unhex } from "../lib/format/bytes.mjs";
// Now, and not when a code was typed: that would be lost if the page had to be loaded again.
import "../lib/client/voting-code.mjs";
import { Untrusted } from "../lib/client/reader.mjs";
import { CodeError, isMadeBy, readCode, readLink } from "../lib/format/codes.mjs";
import { api } from "./api.mjs";
import { asWritten, button, field, notice, progress } from "./components.mjs";
import { plainDigits, t } from "./i18n.mjs";
import { html, nothing, reach } from "./page.mjs";
import { Work } from "./work.mjs";

/** The messages of this module: `await page.learn(WORDS)` before it is shown. */
export const WORDS = "voting-code";
const FIELD = "voting-code";
const OF_THE_CODE = ["UnknownCode", "CodeEnded", "CodeOfAnotherElection"];

/**
 * @typedef {{election: string, voter: string, used: boolean}} Place A place on a roll that has the code's key.
 * @typedef {{code: string, places: Place[], account: import("../lib/client/account.mjs").Account}} Entered
 *
 * @typedef {object} Options
 * @property {{id: string, fingerprint: string | null}} [election] As a node shows it. Without one, any code will do.
 * @property {import("./signin.mjs").SignIn} [mail] For an election in which only some have a code.
 * @property {import("../lib/client/account.mjs").Account} [account] Who is signed in afterwards; `api` unless told.
 */

/** It can stand wherever a `SignIn` does. */
export class CodeSignIn extends Work {
  /** Whether the code is asked for, and not an address. */
  isChosen;
  /** Whether the nodes show another organiser's key, or another way, than the code was made for. */
  isForged = false;
  #typed = "";
  #isScanned = false;
  /** The election of the refused code. Only a published one names whom to ask. */
  #home = null;

  /**
   * @param {{update: () => void, turn: () => void}} page
   * @param {(entered: Entered) => Promise<void> | void} onDone
   * @param {Options} [options]
   */
  constructor(page, onDone, { election, mail, account = api } = {}) {
    super(page);
    this.onDone = onDone;
    this.election = election;
    this.mail = mail;
    this.account = account;
    this.isChosen = !mail;
  }

  get isWaiting() {
    return !this.isChosen && this.mail.isWaiting;
  }

  get asksAddress() {
    return !this.isChosen && this.mail.asksAddress;
  }

  /** Goes on without a tap. `text`: a code, or a link with one. True when it worked. */
  async enter(text) {
    [this.isChosen, this.#isScanned, this.#typed] = [true, true, text];
    const isIn = await this.try(() => this.#signIn());
    this.#isScanned = false;
    this.page.update();
    return isIn;
  }

  view() {
    if (this.isForged) return notice({ kind: "bad", title: t("code.forged"), text: t("code.forged.text") });
    if (this.#isScanned && this.busy) return progress({ label: t("code.wait") });
    if (this.isChosen) return this.#form();
    const letter = button(t("code.have"), { onClick: () => this.#choose(true) });
    return html`${this.mail.view()} ${this.mail.isWaiting ? nothing : html`<div class="actions">${letter}</div>`}`;
  }

  #form() {
    const submit = (event) => {
      event.preventDefault();
      this.try(() => this.#signIn());
    };
    const code = field({
      ...{ name: FIELD, label: t("code.label"), hint: t("code.hint"), value: this.#typed, isCode: true },
      ...{ error: this.errorAt(FIELD), onInput: (value) => (this.#typed = value) },
    });
    return html`
      <form novalidate @submit=${submit}>
        ${code} ${this.problem?.field === FIELD ? this.#help() : this.problems()}
        <div class="actions">
          ${button(t("signin.continue"), { kind: "main", type: "submit", busy: this.busy })}
          ${this.mail ? button(t("code.mail"), { kind: "quiet", onClick: () => this.#choose(false) }) : nothing}
        </div>
      </form>
    `;
  }

  /** Who can help with a refused code, and where it belongs. */
  #help() {
    const { id, organised_by: name, contact } = this.#home ?? {};
    const isElsewhere = id && this.election && id !== this.election.id;
    return html`
      ${name || contact ? html`<p>${t("help")} <strong>${asWritten(name)}</strong> ${asWritten(reach(contact ?? ""))}</p>` : nothing}
      ${isElsewhere ? html`<p><a href="#${id}">${t("code.another")}</a></p>` : nothing}
    `;
  }

  #choose(isChosen) {
    [this.isChosen, this.problem] = [isChosen, null];
    this.page.turn();
  }

  async #signIn() {
    this.#home = null;
    const code = this.#read();
    const { places } = await this.account.signInWithCode(code, this.election?.id).catch(async (error) => {
      const id = error.election ?? this.election?.id;
      if (id) this.#home = { ...(await api.get(`/api/elections/${id}/status`).catch(() => null)), id };
      throw error;
    });
    // Only now: the code of another election has another organiser too, and gets other words.
    if (this.election && !isMadeBy(code, this.#madeBy)) throw new Untrusted("another organiser's key than the code's");
    await this.onDone({ code, places, account: this.account });
    this.#typed = "";
  }

  /** Throws CodeError, Untrusted. */
  #read() {
    // Keyboards for Chinese type wide letters, and those for Arabic digits of their own.
    const text = plainDigits(this.#typed.normalize("NFKC"));
    if (!text.includes("/")) return readCode(text);
    const { election, code, fingerprint } = readLink(text);
    this.#typed = code;
    if (base64url(election) === this.election?.id && !equal(fingerprint, this.#madeBy)) {
      throw new Untrusted("another organiser's key than the letter's");
    }
    return code;
  }

  get #madeBy() {
    return unhex(this.election.fingerprint ?? "");
  }

  explain(error) {
    if (error instanceof CodeError) return { field: FIELD, text: t(`code.flaw.${error.flaw}`) };
    this.isForged = error instanceof Untrusted;
    return { ...super.explain(error), field: OF_THE_CODE.includes(error.refusal) ? FIELD : "" };
  }
}
