// @ts-check
// An admin erases a person: /ops/erase/. A roll links to #person=ID&from=ELECTION.

import { listed, previewView, titleOf, withWords } from "../../erase/preview.mjs";
import { askPatiently } from "../../erase/request.mjs";
import { forgetAll } from "../../manage/parts/keep.mjs";
import { api, isSignedOut } from "../../ui/api.mjs";
import { asWritten, button, field, notice, progress } from "../../ui/components.mjs";
import { openConsolePage } from "../../ui/console-page.mjs";
import { t } from "../../ui/i18n.mjs";
import { joinOtherTabs } from "../../ui/other-tabs.mjs";
import { html, nothing, replaceHash } from "../../ui/page.mjs";
import { SignIn } from "../../ui/signin.mjs";
import { Work } from "../../ui/work.mjs";

/** @import { Schemas } from "#api" */

/** @param {string} name */
const idInAddress = (name) => new URLSearchParams(location.hash.slice(1)).get(name)?.match(/^[\w-]{22}$/)?.[0];
const isAdmin = () => Boolean(api.user?.roles.includes("admin"));

class Erasure extends Work {
  #email = "";
  /** Those who share the address that was searched for. @type {Schemas["FoundPerson"][]} */
  #found = [];
  /** @type {Schemas["ErasurePreview"] | null} */
  #preview = null;
  #isErased = false;
  #roll = idInAddress("from");
  #signIn = new SignIn(this.page, () => this.load(), "");

  async load() {
    const person = idInAddress("person");
    this.#preview = null;
    this.#isErased = false;
    if (person && isAdmin()) await this.try(() => this.#read(person));
    this.page.turn();
  }

  /** @param {string} person */
  async #read(person) {
    this.#preview = await askPatiently("GET", `/api/users/${person}/erase`);
  }

  view() {
    if (!api.user) return this.#signIn.view();
    if (!isAdmin()) return notice({ text: t("erase.admins") });
    const back = html`<p class="actions"><a href=${this.#roll ? `/manage/#${this.#roll}/voters` : "/manage/"}>${t("erase.back")}</a></p>`;
    if (this.#isErased) return html`${notice({ kind: "good", title: t("erase.done"), text: t("erase.files") })}${back}`;
    if (this.#preview) return html`${this.#details(this.#preview)}${back}`;
    return this.busy && idInAddress("person")
      ? progress({ label: t("erase.looking") })
      : html`${this.#search()}${back}`;
  }

  #search() {
    const address = field({
      name: "email",
      type: "email",
      label: t("erase.email"),
      hint: t("erase.email.hint"),
      value: this.#email,
      error: this.errorAt("email"),
      onInput: (value) => (this.#email = value),
    });
    const choices = this.#found.map(({ id, names, emails, shared_emails: shared, account }) => {
      const label = [...(names.length ? names : [...emails, ...shared]), ...(account ? [t("erase.account")] : [])];
      return html`<a href="#person=${id}">${asWritten(label.join(" · "))}</a>`;
    });
    return html`<form class="card" novalidate @submit=${(/** @type {Event} */ event) => this.#find(event)}>
        ${address} ${this.problems()}
        <div class="actions">${button(t("erase.find"), { kind: "main", type: "submit", busy: this.busy })}</div>
      </form>
      ${listed(t("erase.several"), choices)}`;
  }

  /** @param {Event} event */
  async #find(event) {
    event.preventDefault();
    this.#found = [];
    const search = async () => {
      this.#found = (await api.post("/api/users/search", { email: this.#email.trim() })).people;
    };
    if (!(await this.try(search))) return;
    if (!this.#found.length) this.refuse("email", t("erase.nobody"));
    if (this.#found.length === 1) location.hash = `person=${this.#found.pop()?.id}`;
  }

  /** @param {Schemas["ErasurePreview"]} preview */
  #details(preview) {
    const { person, elections } = preview;
    const line = (/** @type {Schemas["AffectedElection"]} */ election) =>
      html`${titleOf(election)} ${election.changes_notes ? html`<span class="soft">${t("erase.in_notes")}</span>` : nothing}`;
    const more = [
      listed(t("erase.elections"), elections.map(line)),
      listed(t("erase.doubts"), withWords(elections, "doubts")),
      listed(t("erase.shared"), person.shared_emails.map(asWritten)),
    ];
    return previewView(preview, this, () => this.try(() => this.#erase(person.id)), more);
  }

  /** @param {string} person */
  async #erase(person) {
    const answer = await askPatiently("POST", `/api/users/${person}/erase`, {});
    if (answer?.until) return this.#read(person);
    this.#isErased = true;
    this.#email = "";
    this.#found = [];
    replaceHash("");
    this.page.turn();
  }

  /** @param {any} error */
  explain(error) {
    if (isSignedOut(error)) api.keep.save(null);
    return error.refusal === "UnknownUser" ? { field: "", text: t("erase.unknown") } : super.explain(error);
  }
}

/** @type {Erasure | null} */
let erasure = null;
await joinOtherTabs(() => erasure?.load());
const page = await openConsolePage({
  onSignOut: forgetAll,
  areas: ["erase", "tidying"],
  guide: "/help/guide/erasing#erase-a-person",
  view: () => html`<h1>${t("erase.person")}</h1>${erasure?.view()}`,
});
erasure = new Erasure(page);
addEventListener("hashchange", () => erasure?.load());
await erasure.load();
