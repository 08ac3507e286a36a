// @ts-check
// Secrecy from the server in one step: the organiser becomes the only trustee.

import { DEFAULT_SCHEME, TRUSTEE_SCHEME } from "../../lib/scheme/name.mjs";
import { api } from "../../ui/api.mjs";
import { choice, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Stopped } from "../codes/prompt.mjs";
import { loadScheme } from "../scheme.mjs";

/** As on the trustee's page, whose modules the simple form does not load. */
const SHORTEST_PASSPHRASE = 12;

const loadMaker = async () => (await loadScheme({ scheme: TRUSTEE_SCHEME })).loadOwnKey?.();

export class OwnKey {
  /** Set while the box is ticked. @type {import("../../schemes/interface.mjs").MakeOwnKey | undefined} */
  #make;
  #isInvited = false;
  #typed = { passphrase: "", again: "" };

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
  }

  get scheme() {
    return this.#make ? TRUSTEE_SCHEME : DEFAULT_SCHEME;
  }

  /** For a vote that has this secrecy already, so that there is nothing to tick. */
  async require() {
    this.#make = await loadMaker();
    this.#isInvited = true;
  }

  view() {
    const { desk } = this;
    /** @param {boolean} isWanted */
    const onChange = (isWanted) =>
      desk.try(async () => {
        this.#make = isWanted ? await loadMaker() : undefined;
      });
    const label = t("simple.key");
    const box = choice({
      name: "own-key",
      value: "yes",
      type: "checkbox",
      label,
      checked: Boolean(this.#make),
      onChange,
    });
    /** @param {"passphrase" | "again"} name */
    const secret = (name) =>
      field({
        name,
        label: t(`simple.key.${name}`),
        hint: name === "passphrase" ? t("simple.key.hint") : "",
        type: "password",
        autocomplete: "new-password",
        value: this.#typed[name],
        error: desk.errorAt(name),
        onInput: (value) => (this.#typed[name] = value),
      });
    const details =
      () => html`<p class="under">${t("simple.key.text")}</p>${notice({ kind: "warn", text: t("simple.key.lost") })}
      ${secret("passphrase")} ${secret("again")}`;
    return html`${this.#isInvited ? nothing : box} ${this.#make ? details() : nothing}`;
  }

  /** False if the passphrase will not do, which the form then says. */
  isReady() {
    const { passphrase, again } = this.#typed;
    if (!this.#make) return true;
    if (passphrase.length < SHORTEST_PASSPHRASE)
      this.desk.refuse("passphrase", t("simple.key.short", { length: SHORTEST_PASSPHRASE }));
    else if (passphrase !== again) this.desk.refuse("again", t("simple.key.differ"));
    return passphrase.length >= SHORTEST_PASSPHRASE && passphrase === again;
  }

  /** It can be repeated. Throws Stopped, Refused, NoAnswer. @param {import("#api").Schemas["ElectionView"]} election */
  async enrol({ id, title, status, trustees, replaces }) {
    if (!this.#make || status !== "draft") return;
    this.#isInvited = true;
    const invitation = { email: api.user?.email, name: t("simple.key.holder"), mail: false };
    if (!trustees.length) await api.post(`/api/elections/${id}/trustees/invite`, invitation);
    const file = `${t(replaces ? "reissue.key.file" : "simple.key.file")} ${title}.json`;
    const fingerprint = await this.#make(id, this.#typed.passphrase, file);
    if (!fingerprint) throw new Stopped(t("simple.key.other"));
    await this.desk.trusteeKeys.load({ id, scheme: this.scheme });
    this.desk.trusteeKeys.noteCompared([fingerprint], true);
  }
}
