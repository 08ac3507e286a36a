// @ts-check
// An admin ends the logins of somebody who has lost a device.

import { api } from "../ui/api.mjs";
import { button, choice, field, notice } from "../ui/components.mjs";
import { formDialog, linkButton, openDialog } from "../ui/controls.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { Work } from "../ui/work.mjs";

const ID = "sign-out-form";
const FIELD = "sign-out-email";

export class SignOutForm extends Work {
  #email = "";
  #revokesKeys = true;
  #outcome = "";

  view() {
    const email = field({
      name: FIELD,
      label: t("signout.other.email"),
      type: "email",
      inputmode: "email",
      autocomplete: "off",
      value: this.#email,
      error: this.errorAt(FIELD),
      onInput: (value) => (this.#email = value),
    });
    const keys = choice({
      type: "checkbox",
      name: "revoke-keys",
      value: "yes",
      label: t("signout.keys"),
      about: t("signout.keys.about"),
      checked: this.#revokesKeys,
      onChange: (isChecked) => (this.#revokesKeys = isChecked),
    });
    const content = html`<p>${t("signout.other.text")}</p>
      <form class="column" novalidate @submit=${(/** @type {Event} */ event) => this.#submit(event)}>
        ${email}<div class="field">${keys}</div>
        ${this.#outcome ? notice({ kind: "good", text: this.#outcome }) : nothing}
        <div class="actions">${button(t("signout.other.go"), { kind: "main", type: "submit", busy: this.busy })}</div>
      </form>`;
    return html`<div class="actions">${linkButton(t("signout.other"), () => openDialog(ID))}</div>
      ${formDialog({ id: ID, title: t("signout.other"), content })}`;
  }

  /** @param {Event} event */
  #submit(event) {
    event.preventDefault();
    this.#outcome = "";
    return this.tryAt(FIELD, async () => {
      const email = this.#email.trim();
      const answer = await api.post("/api/users/sign-out", { email, revoke_api_keys: this.#revokesKeys });
      const names = answer.revoked_api_keys.join(", ");
      this.#outcome = `${t("signout.other.done", { email })} ${names && t("signout.keys.done", { names })}`;
      this.#email = "";
    });
  }

  /** @param {any} error */
  explain(error) {
    return error.refusal === "UnknownUser" ? { field: FIELD, text: t("signout.other.unknown") } : super.explain(error);
  }
}
