// @ts-check
// The organiser's API keys: /manage/#keys.

import { api } from "../../ui/api.mjs";
import { asWritten, button, notice } from "../../ui/components.mjs";
import { backLink, linkButton } from "../../ui/controls.mjs";
import { moment, parts, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { radios } from "../parts/choices.mjs";
import { Component } from "../parts/component.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Form } from "../parts/form.mjs";
import { ACCOUNT } from "../parts/route.mjs";

/** @import { Schemas } from "#api" */

const SCOPES = ["limited", "read", "manage"];
const LIFETIMES_DAYS = [7, 30, 90, 365];
const DAY_MS = 86_400_000;

export class Screen extends Component {
  /** @type {Schemas["ApiKeyView"][]} */
  #keys = [];
  /** @type {Schemas["NewApiKey"] | null} Its secret is shown until the screen is left. */
  #created = null;
  #isCopied = false;
  form = new Form(this.desk, "", "api-key", { name: "", scope: SCOPES[0], days: "90" });

  async load() {
    this.#keys = (await api.get("/api/api-keys")).keys;
  }

  view() {
    return html`<div class="list">
      ${backLink(ACCOUNT, t("account"))}
      <h1>${t("apikeys.title")}</h1>
      <p class="lead">${t("apikeys.why")}</p>
      ${this.#secret()}
      ${this.#keys.length ? html`<ul class="people card">${this.#keys.map((key) => this.#line(key))}</ul>` : nothing}
      ${this.#createForm()} ${this.desk.problems()}
    </div>`;
  }

  #secret() {
    if (!this.#created) return nothing;
    const { key } = this.#created;
    const copy = async () => {
      getSelection()?.selectAllChildren(/** @type {Element} */ (document.getElementById("new-key")));
      this.#isCopied = await navigator.clipboard?.writeText(key).then(
        () => true,
        () => false,
      );
      this.desk.page.update();
    };
    return html`<section class="card">
      ${notice({ kind: "warn", title: t("apikeys.created"), text: t("apikeys.once") })}
      <p><code id="new-key" class="api-key" translate="no" tabindex="-1">${key}</code></p>
      <div class="actions">${button(t(this.#isCopied ? "apikeys.copied" : "apikeys.copy"), { onClick: copy })}</div>
    </section>`;
  }

  /** @param {Schemas["ApiKeyView"]} key */
  #line(key) {
    const expires = key.expires_at ?? "";
    const hasExpired = Date.parse(expires) <= Date.now();
    return html`<li>
      <div><strong>${asWritten(key.name)}</strong><br>
        <span class="soft">${t(hasExpired ? "apikeys.expired" : "apikeys.expires", { time: moment(expires) })}</span></div>
      <span class="tag">${t(`apikeys.scope.${key.scope}`)}</span>
      <span class="tools">${linkButton(t("apikeys.revoke"), () => this.#askToRevoke(key))}</span>
    </li>`;
  }

  #createForm() {
    const { desk, form } = this;
    /** @type {[string, string][]} */
    const options = LIFETIMES_DAYS.map((count) => [String(count), t("apikeys.days", { count })]);
    const content = html`<div class="card"><h2>${t("apikeys.new")}</h2>
      ${form.field("name", { label: t("apikeys.name"), hint: t("apikeys.name.hint"), maxlength: 100 })}
      ${radios(form, "scope", "apikeys.scope", SCOPES)} ${form.field("days", { label: t("apikeys.lifetime"), options })}
      ${button(t("apikeys.create"), { kind: "main", type: "submit" })}</div>`;
    return form.view(content, ({ name, scope, days }) => {
      if (!name.trim()) return form.refuse("name", t("apikeys.name.missing"));
      const expires = new Date(Date.now() + Number(days) * DAY_MS).toISOString();
      return desk.try(async () => {
        this.#created = await api.post("/api/api-keys", { name, scope, expires_at: expires });
        this.#isCopied = false;
        form.clear();
        await this.load();
        desk.page.update();
        document.getElementById("new-key")?.focus();
      });
    });
  }

  /** @param {Schemas["ApiKeyView"]} key */
  #askToRevoke({ id, name }) {
    const revoke = async () => {
      await api.delete(`/api/api-keys/${id}`);
      if (this.#created?.id === id) this.#created = null;
      await this.load();
    };
    const [title, text] = [t("apikeys.revoke.title"), parts("apikeys.revoke.text", { name: asWritten(name) })];
    const onYes = () => this.desk.try(revoke);
    confirmStep(this.desk, { title, text, yes: t("apikeys.revoke"), onYes });
  }
}
