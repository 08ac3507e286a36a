// @ts-check
// Secrecy from the server in one step: the organiser makes the only key.

import { DEFAULT_SCHEME, TRUSTEE_SCHEME } from "../../lib/scheme/name.mjs";
import { api } from "../../ui/api.mjs";
import { choice, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { NewPassphrase } from "../parts/passphrase.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { loadOwnKey } from "../parts/scheme.mjs";

export class OwnKey extends Component {
  /** Set while the box is ticked. @type {import("../../schemes/interface.mjs").OwnKeyTools | undefined} */
  #tools;
  #isRequired = false;
  #typed = new NewPassphrase();

  get isChosen() {
    return Boolean(this.#tools);
  }

  get scheme() {
    return this.#tools ? TRUSTEE_SCHEME : DEFAULT_SCHEME;
  }

  /** For a vote that has this secrecy already, so that there is nothing to tick. */
  async require() {
    this.#tools = await loadOwnKey();
    this.#isRequired = true;
  }

  view() {
    const [label, checked] = [t("simple.key"), this.isChosen];
    const onChange = (/** @type {boolean} */ isWanted) =>
      this.desk.try(async () => (this.#tools = isWanted ? await loadOwnKey() : undefined));
    const details = html`<p class="under">${t("simple.key.text")}</p>
      ${notice({ kind: "warn", text: t("simple.key.lost") })} ${this.#typed.view(this.desk)}`;
    const box = choice({ name: "own-key", value: "yes", type: "checkbox", label, checked, onChange });
    return html`${this.#isRequired ? nothing : box} ${checked ? details : nothing}`;
  }

  /** False if the passphrase will not do, which the form then says. */
  isReady() {
    try {
      return !this.#tools || Boolean(this.#typed.read());
    } catch (/** @type {any} */ error) {
      this.desk.refuse(error.field, error.message);
      return false;
    }
  }

  /** It can be repeated. Throws Stopped, Refused, NoAnswer. @param {import("#api").Schemas["ElectionView"]} election */
  async enrol({ id, title, status, trustees, replaces }) {
    if (!this.#tools || status !== "draft") return;
    this.#isRequired = true;
    const invitation = { email: api.user?.email, name: t("simple.key.holder"), mail: false };
    if (!trustees.length) await api.post(`/api/elections/${id}/trustees/invite`, invitation);
    const file = `${t(replaces ? "reissue.key.file" : "simple.key.file")} ${title}.json`;
    const fingerprint = await this.#tools.make(id, this.#typed.read(), file);
    if (!fingerprint) throw new Stopped(t("simple.key.other"));
    await this.desk.trusteeKeys.load({ id, scheme: this.scheme });
    this.desk.trusteeKeys.noteCompared([fingerprint], true);
  }
}
