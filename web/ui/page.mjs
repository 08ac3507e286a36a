// The shell of every page: header with the language, the page's own view, and below it whom to ask.

import { network } from "../lib/client/nodes.mjs";
import { acceptedRecoveries, api, isSingleFile, meetNodes } from "./api.mjs";
import { branding, brandingLoaded, logo } from "./branding.mjs";
import { asWritten, lengthError } from "./components.mjs";
import { keepLanguage, LANGUAGES, speak, t, wantedLanguage } from "./i18n.mjs";
import { html, nothing, render, svg } from "./vendor/lit-html.js";

export { html, nothing, svg };

// A browser that translates a page puts <font> elements in the place of its texts. lit-html changes a text by setting
// `data` of whatever stands there, so without this the page would go on showing the old one.
Object.defineProperty(HTMLFontElement.prototype, "data", {
  set(text) {
    this.replaceWith(text);
  },
});

/** Safari before 15.4 runs our syntax, but lacks functions that every page needs. */
const IS_TOO_OLD = !(Object.hasOwn && [].at && [].findLast && (!isSecureContext || crypto.randomUUID));

/**
 * @typedef {object} Options
 * @property {() => unknown} view What `main` shows, as a template. It must begin with an `h1`.
 * @property {string[]} areas Which messages it needs beside `common`.
 * @property {string[]} [languages] Those it speaks; all unless told.
 * @property {string} [guide] The address of its section in the manual; the contents unless told.
 * @property {boolean} [wide] For tables and consoles.
 * @property {boolean} [readsOnly] It signs nobody in and verifies nothing, and so works without https.
 * @property {(page: Page) => unknown} [menu] It takes the place of the language, "Sign out" and "Help".
 * @property {() => unknown[]} [announcements] Screen readers read each of these out whenever it changes.
 * @property {() => void} [onUpdate] Called each time the page has been drawn.
 * @property {false | (() => void)} [onSignOut] What else is to be forgotten then; `false` for a page without that button.
 */

/**
 * Shows the page. Change what your view reads, then call `update()`; `turn()` when it is another screen.
 * @param {Options} options
 */
export async function openPage(options) {
  const page = new Page(options);
  await page.speak(wantedLanguage(options.languages));
  if (IS_TOO_OLD) await new Promise(() => {}); // The page says so, and must not go on.
  addEventListener("filesaved", () => page.tellOfDownload());
  network.addEventListener("detour", () => page.tellDetour(), { once: true });
  network.addEventListener("rollback", () => dispatchEvent(new Event("pageoutdated"))); // See `recovery.mjs`.
  if (isSingleFile) addEventListener("click", stayInFile);
  addEventListener("input", ({ target }) => target instanceof HTMLElement && target.dataset.limit && page.update());
  addEventListener("submit", stopAtLongText, { capture: true });
  api.askSecondStep = async (refusal, label) => {
    const [{ askSecondStep }] = await Promise.all([import("./second-step.mjs"), page.learn("second-step")]);
    return askSecondStep(refusal, label);
  };
  meetNodes();
  // After a pause: the page's own module must first have run on, because its view may need what that sets up.
  brandingLoaded.then(() => (branding.name || branding.logo) && setTimeout(() => page.update()));
  return page;
}

/** Puts this behind the page's address, "" for nothing. The browser's Back does not lead to what stood there. */
export const replaceHash = (hash) => history.replaceState(history.state, "", location.href.split("#")[0] + hash);

/** Puts the text on the clipboard, and tells whether the browser allowed that. @param {string} text */
export async function copyText(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/** Leads to the first field whose text is too long, instead of sending its form. */
function stopAtLongText(event) {
  const field = [...event.target.elements].find(({ value, dataset }) => lengthError(value, Number(dataset.limit)));
  if (!field) return;
  event.preventDefault();
  event.stopPropagation();
  field.closest("details")?.setAttribute("open", "");
  field.closest(".more-fields")?.firstElementChild.setAttribute("aria-expanded", "true");
  field.focus();
  field.scrollIntoView({ block: "center" });
}

/** The base of a page in one file is a node, and a link to `#…` would lead to that node's page. */
function stayInFile(event) {
  const hash = event.target.closest("a[href^='#']")?.getAttribute("href");
  if (!hash || event.defaultPrevented) return;
  event.preventDefault();
  location.hash = hash;
}

export class Page {
  /** Who organises this and how to reach them: shown at the foot of every screen. */
  help = { name: "", contact: "" };
  /** What the tab is called. */
  title = "";
  #isShown = false;
  #tookDetour = false;
  #hasSavedFile = false;

  /** @param {Options} options */
  constructor(options) {
    this.options = options;
    /** Where "Help" leads. A page with several screens changes it. */
    this.guide = options.guide ?? "/help/";
  }

  async speak(language) {
    await speak(language, this.options.areas);
    this.update();
  }

  /** Speaks it now and on the next visit. @param {string} language */
  chooseLanguage(language) {
    keepLanguage(language);
    return this.speak(language);
  }

  async signOut() {
    const { onSignOut } = this.options;
    if (onSignOut) onSignOut();
    await api.leave().catch(() => {}); // The nodes end it by themselves in time; here it is over.
    location.reload();
  }

  /** Loads one more area of messages, for what only some visits need. */
  learn(area) {
    this.options.areas = [...new Set([...this.options.areas, area])];
    return this.speak();
  }

  /** Said at the foot, so that no button moves under a finger. */
  tellDetour() {
    this.#tookDetour = true;
    this.update();
  }

  /** The browsers inside mail and chat apps may drop a download without any sign, and a page cannot tell. */
  tellOfDownload() {
    this.#hasSavedFile = true;
    this.update();
  }

  update() {
    if (!this.#isShown) document.body.replaceChildren();
    this.#isShown = true;
    render(this.#shell(), document.body);
    this.options.onUpdate?.();
    const heading = document.querySelector("h1")?.textContent;
    document.title = [this.title || heading, branding.name || t("site")].filter(Boolean).join(" · ");
  }

  /** Shows another screen: from its top, and read out from its heading. */
  turn() {
    this.#hasSavedFile = false;
    this.update();
    const heading = document.querySelector("h1");
    heading?.setAttribute("tabindex", "-1");
    heading?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }

  #shell() {
    const { wide, menu, readsOnly, announcements } = this.options;
    const view = IS_TOO_OLD ? needsNewerBrowser : isSecureContext || readsOnly ? this.options.view : needsHttps;
    const content = view(); // It may set `help`.
    const name = branding.name || ((isForVoting() || location.pathname === "/nominate/") && this.help.name);
    return html`
      <a class="skip" href="#main" @click=${skip}>${t("skip")}</a>
      <header class="top">
        <div class="top-row">
          <a class="brand ${name ? "own" : ""}" href="/">${branding.logo ? logo() : MARK}<span>${name ? asWritten(name) : t("site")}</span></a>
          <nav aria-label=${t("menu")}>${menu ? menu(this) : [this.#signOutButton(), this.#languages()]}</nav>
        </div>
      </header>
      <main id="main" tabindex="-1" class=${wide ? "wide" : ""}>${content}
        ${this.#hasSavedFile ? html`<p class="hint download-hint">${t("download.missing")}</p>` : nothing}</main>
      <footer class="bottom"><div class="bottom-row">
        ${acceptedRecoveries.length ? html`<p class="recovered">${t("recovery.notice")}</p>` : nothing}
        ${this.#tookDetour ? html`<p role="status">${t("detour")}</p>` : nothing}
        ${this.#help()}${checkLink()}
        ${menu ? nothing : html`<p class="no-print"><a href=${this.guide} target="_blank" hreflang="en">${t("guide")}</a></p>`}
      </div></footer>
      ${announcements ? html`<aside class="unseen" aria-live="polite">${announcements().map((text) => html`<p>${text}</p>`)}</aside>` : nothing}
    `;
  }

  #signOutButton() {
    if (!api.user || this.options.onSignOut === false) return nothing;
    return html`<button class="button quiet" type="button" title=${api.user.email} @click=${() => this.signOut()}>${t("signout")}</button>`;
  }

  #languages() {
    const choose = ({ target }) => this.chooseLanguage(target.value);
    const spoken = this.options.languages ?? Object.keys(LANGUAGES);
    const option = (code) =>
      html`<option value=${code} lang=${code} ?selected=${code === document.documentElement.lang}>${LANGUAGES[code]}</option>`;
    return html`<select class="language" translate="no" aria-label=${t("language")} @change=${choose}>${spoken.map(option)}</select>`;
  }

  #help() {
    const { name, contact } = this.help;
    if (!name && !contact) return nothing;
    return html`<p>${t("help")} <strong>${asWritten(name)}</strong> ${asWritten(reach(contact))}</p>`;
  }
}

const needsNewerBrowser = () => html`<h1>${t("browser.old")}</h1><p>${t("browser.old.text")}</p>`;

/** Browsers keep their cryptography from pages that came without it. */
function needsHttps() {
  const secure = location.href.replace(/^http:/, "https:");
  return html`<h1>${t("https")}</h1><p>${t("https.text")}</p>
    <div class="actions"><a class="button main" href=${secure}>${t("https.open")}</a></div>`;
}

const isForVoting = () => !isSingleFile && ["/vote/", "/meeting/"].includes(location.pathname);

/** In a tab of its own, so that nobody loses a ballot by it. */
function checkLink() {
  const { election } = api.occasion();
  return election && isForVoting()
    ? html`<p><a href="/check/#${election}" target="_blank">${t("verify")}</a></p>`
    : nothing;
}

/** An address or a telephone number to tap; any other text as it is. */
export function reach(contact) {
  if (/^\S+@\S+\.\S+$/.test(contact)) return html`<a href=${`mailto:${contact}`}>${contact}</a>`;
  const digits = contact.replace(/[\s()/.-]/g, "");
  return /^\+?\d{5,15}$/.test(digits) ? html`<a href=${`tel:${digits}`}>${contact}</a>` : contact;
}

/** Without changing the address, which names the election. */
function skip(event) {
  event.preventDefault();
  document.getElementById("main").focus();
}

const MARK = svg`<svg viewBox="0 0 32 32" aria-hidden="true" fill="none" stroke="currentColor" stroke-width="2.5"
  stroke-linecap="round" stroke-linejoin="round"><path d="M9 14V4h14v10M12.5 9l2.5 2.5L20 6.5"/>
  <path d="M5 14h22l1.500 14h-25z M10 19h12"/></svg>`;
