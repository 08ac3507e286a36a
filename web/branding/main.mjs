// @ts-check
// An admin sets the organisation's name, logo and colour: /branding/.

import { forgetAll } from "../manage/parts/keep.mjs";
import { api, isSignedOut } from "../ui/api.mjs";
import { applyBranding } from "../ui/branding.mjs";
import { button, field, notice } from "../ui/components.mjs";
import { openConsolePage } from "../ui/console-page.mjs";
import { linkButton } from "../ui/controls.mjs";
import { t } from "../ui/i18n.mjs";
import { joinOtherTabs } from "../ui/other-tabs.mjs";
import { html, nothing } from "../ui/page.mjs";
import { SignIn } from "../ui/signin.mjs";
import { Work } from "../ui/work.mjs";
import { readLogo } from "./logo-file.mjs";

const COLOUR = /^#?([\da-f]{3}|[\da-f]{6})$/i;
const DEFAULT_COLOUR = "#1d3a6e";

class BrandingForm extends Work {
  /** Null until what is set has been read, so that saving cannot remove it unseen. @type {{name: string, colour: string, logo: string} | null} */
  typed = null;
  isSaved = false;

  async load() {
    if (this.typed) return page.turn(); // After another sign-in.
    await this.try(async () => this.#take(await api.get("/api/branding")));
  }

  /** @param {import("../ui/branding.mjs").Branding} saved */
  #take(saved) {
    this.typed = { name: saved.name, colour: saved.colour, logo: saved.logo };
    applyBranding(saved);
  }

  /** @param {object} change */
  #type(change) {
    Object.assign(this.typed ?? {}, change);
    [this.isSaved, this.problem] = [false, null];
    page.update();
  }

  view() {
    if (!this.typed) return this.problems();
    const { name, colour, logo } = this.typed;
    const nameField = field({
      ...{ name: "name", label: t("branding.name"), value: name, maxlength: 200, autocomplete: "organization" },
      onInput: (value) => this.#type({ name: value }),
    });
    return html`
      <form class="card" novalidate @submit=${(/** @type {Event} */ event) => this.#save(event)}>
        ${nameField} ${this.#logoField(logo)} ${this.#colourField(colour)}
        ${this.problem?.field ? nothing : this.problems()}
        ${this.isSaved ? notice({ kind: "good", text: t("branding.saved") }) : nothing}
        <div class="actions">
          ${button(t("branding.save"), { kind: "main", type: "submit", busy: this.busy })}
          <a href="/manage/">${t("branding.back")}</a>
        </div>
      </form>
    `;
  }

  /** @param {string} logo */
  #logoField(logo) {
    const error = this.errorAt("logo");
    const remove = linkButton(t("branding.logo.remove"), () => this.#type({ logo: "" }));
    return html`
      <div class="field">
        <label for="logo">${t("branding.logo")}</label>
        <p class="hint" id="logo-hint">${t("branding.logo.hint")}</p>
        <input class="input" id="logo" type="file" accept="image/*" aria-describedby="logo-hint"
          @change=${(/** @type {Event} */ event) => this.#pick(/** @type {HTMLInputElement} */ (event.target))} />
        ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}
      </div>
      ${logo ? html`<p><img class="logo-preview" src=${logo} alt=${t("branding.logo")} /> ${remove}</p>` : nothing}
    `;
  }

  /** @param {string} colour */
  #colourField(colour) {
    /** @param {string} value */
    const onInput = (value) => this.#type({ colour: value });
    const text = field({
      ...{ name: "colour", label: t("branding.colour"), hint: t("branding.colour.hint"), value: colour },
      ...{ error: this.errorAt("colour"), onInput },
    });
    return html`<div class="colour-row">${text}
      <input type="color" aria-label=${t("branding.colour.pick")} .value=${/^#[\da-f]{6}$/i.test(colour) ? colour : DEFAULT_COLOUR}
        @input=${(/** @type {Event} */ event) => onInput(/** @type {HTMLInputElement} */ (event.target).value)} /></div>`;
  }

  /** @param {HTMLInputElement} input */
  async #pick(input) {
    const file = input.files?.[0];
    if (!file) return;
    const logo = await readLogo(file).catch(() => "");
    input.value = ""; // The same file can be chosen again.
    if (logo) this.#type({ logo });
    else this.refuse("logo", t("branding.logo.wrong"));
  }

  /** @param {Event} event */
  async #save(event) {
    event.preventDefault();
    const colour = this.typed?.colour.trim();
    if (colour && !COLOUR.test(colour)) return this.refuse("colour", t("branding.colour.wrong"));
    this.isSaved = await this.try(async () => this.#take(await api.put("/api/branding", this.typed)));
    page.update();
  }

  /** @param {any} error */
  explain(error) {
    if (isSignedOut(error)) api.keep.save(null);
    return super.explain(error);
  }
}

/** @type {SignIn | null} */
let signIn = null;
/** @type {BrandingForm | null} */
let form = null;
await joinOtherTabs(() => form?.load());
const page = await openConsolePage({
  onSignOut: forgetAll,
  areas: ["branding"],
  guide: "/help/run/admins#name-logo-and-colour",
  view,
});
form = new BrandingForm(page);
signIn = new SignIn(page, () => form?.load(), "");
await form.load();

function view() {
  const heading = html`<h1>${t("branding.title")}</h1><p class="lead">${t("branding.about")}</p>`;
  if (!api.user) return html`${heading}${signIn?.view()}`;
  if (!api.user.roles.includes("admin")) return html`${heading}${notice({ text: t("branding.admins") })}`;
  return html`${heading}${form?.view()}`;
}
