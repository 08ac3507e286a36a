// Who has a role. An admin gives one to an address, and takes it away.

import { api } from "../ui/api.mjs";
import { button, choice, field, notice, table } from "../ui/components.mjs";
import { linkButton } from "../ui/controls.mjs";
import { parts, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { Work } from "../ui/work.mjs";

const OFFERED = ["organiser", "admin"];
/** The role "committee" follows from a seat in an election, so no admin can take it away. @param {string} role */
const isGranted = (role) => role !== "committee";

export class Roles extends Work {
  /** @type {import("../lib/client/account.mjs").User[]} */
  #users = [];
  /** @type {string[]} */
  #withoutSecondStep = [];
  #email = "";
  #role = OFFERED[0];
  #said = "";

  async load() {
    const answer = await api.get("/api/roles");
    this.#users = answer.users;
    this.#withoutSecondStep = answer.without_second_step ?? [];
  }

  /** `work` gives the words for what it did. */
  #change(work) {
    this.#said = "";
    return this.try(async () => {
      this.#said = await work();
      await this.load();
    });
  }

  #give(event) {
    event.preventDefault();
    return this.#change(async () => {
      const email = this.#email.trim();
      await api.post("/api/roles", { email, role: this.#role });
      this.#email = "";
      const link = `${location.origin}/${this.#role === "admin" ? "ops" : "manage"}/`;
      return t("roles.given", { email, link });
    });
  }

  #take({ id, email }, role) {
    return this.#change(async () => {
      await api.delete(`/api/users/${id}/roles/${role}`);
      return t("roles.taken", { email, role: t(`roles.${role}`) });
    });
  }

  view() {
    const columns = [{ label: t("roles.who") }, { label: "" }];
    const rows = this.#users.flatMap((user) => user.roles.filter(isGranted).map((role) => this.#row(user, role)));
    const email = field({
      ...{ name: "email", label: t("roles.email"), type: "email", inputmode: "email", autocomplete: "off" },
      ...{ value: this.#email, error: this.errorAt("email") },
      onInput: (value) => (this.#email = value),
    });
    return html`
      <h2>${t("roles.title")}</h2>
      ${rows.length ? table({ caption: t("roles.now"), columns, rows }) : nothing}
      ${this.#users.some((user) => this.#isExposed(user)) ? this.#advice() : nothing}
      <form class="column" novalidate @submit=${(event) => this.#give(event)}>
        ${email}
        <fieldset><legend>${t("roles.role")}</legend>${OFFERED.map((role) => this.#offer(role))}</fieldset>
        ${this.problems()}
        ${this.#said ? notice({ kind: "good", text: this.#said }) : nothing}
        <div class="actions">${button(t("roles.give"), { kind: "main", type: "submit", busy: this.busy })}</div>
      </form>
    `;
  }

  /** Tells whether this is an admin without a second step. @param {{id: string, roles: string[]}} user */
  #isExposed({ id, roles }) {
    return roles.includes("admin") && this.#withoutSecondStep.includes(id);
  }

  #advice() {
    const link = html`<a href="/manage/#account">${t("roles.account")}</a>`;
    return html`<p class="soft">${parts("roles.no_second_step.about", { link })}</p>`;
  }

  /** Admins do not lock themselves out: another one takes that role. */
  #row(user, role) {
    const isOwn = role === "admin" && user.id === api.user?.id;
    const take = linkButton(t("roles.take"), () => this.#take(user, role));
    const [name, domain] = user.email.split("@");
    const who = html`<bdi translate="no">${name}<wbr />@${domain}</bdi><br /><span class="soft">${t(`roles.${role}`)}</span>`;
    const tag =
      role === "admin" && this.#isExposed(user)
        ? html` <span class="tag warn">${t("roles.no_second_step")}</span>`
        : nothing;
    return [[who, tag], isOwn ? t("roles.you") : take];
  }

  #offer(role) {
    return choice({
      ...{ name: "role", value: role, label: t(`roles.${role}`), about: t(`roles.${role}.about`) },
      ...{ checked: role === this.#role, onChange: () => (this.#role = role) },
    });
  }
}
