// @ts-check
// The shell of the console and of the pages for admins, tellers and trustees. Its header has the name and one menu.

import { api } from "./api.mjs";
import { asWritten } from "./components.mjs";
import { closeDialog, disableWhileBusy, formDialog, icon, menuButton, openDialog } from "./controls.mjs";
import { currentLanguage, LANGUAGES, t } from "./i18n.mjs";
import { html, nothing, openPage } from "./page.mjs";

/**
 * @import { MenuGroup } from "./controls.mjs"
 * @import { Options, Page } from "./page.mjs"
 * @typedef {object} MenuOptions
 * @property {() => MenuGroup[]} [places] The groups at the top of the menu.
 * @property {() => MenuGroup} [accountItems] The items between the user's address and "Sign out".
 */

/** @type {(keyof typeof LANGUAGES)[]} */
const SPOKEN = ["en", "de", "fr"];
const LANGUAGE_DIALOG = "languages";

/**
 * Shows the page, as `openPage` does. Its HTML must link console.css.
 * @param {Options & MenuOptions & {isBusy?: () => boolean}} options While it `isBusy`, its controls are disabled.
 */
export function openConsolePage(options) {
  const areas = ["controls", ...options.areas];
  const onUpdate = options.isBusy && disableWhileBusy(options.isBusy);
  return openPage({ ...options, areas, onUpdate, languages: SPOKEN, menu: (page) => headerMenu(page, options) });
}

/** @param {Page} page @param {MenuOptions} options */
function headerMenu(page, { places, accountItems }) {
  const language = LANGUAGES[/** @type {keyof typeof LANGUAGES} */ (currentLanguage())];
  const general = [
    { id: "language", label: t("language"), value: language, onClick: () => openDialog(LANGUAGE_DIALOG) },
    { id: "help", label: t("guide"), href: page.guide, opensTab: true },
  ];
  const account = [
    api.user?.email && { label: asWritten(api.user.email) },
    ...(accountItems?.() ?? []),
    api.user && { id: "sign-out", label: t("signout"), onClick: () => page.signOut() },
  ];
  const groups = [...(places?.() ?? []), general, account];
  return html`${menuButton({ id: "menu", label: t("menu.main"), groups, isInHeader: true })}${languageDialog(page)}`;
}

/** @param {Page} page */
function languageDialog(page) {
  /** @param {keyof typeof LANGUAGES} code */
  const option = (code) => {
    const isCurrent = code === currentLanguage();
    const choose = () => {
      closeDialog(LANGUAGE_DIALOG);
      page.chooseLanguage(code);
    };
    return html`<button class="button" type="button" lang=${code} aria-pressed=${isCurrent} @click=${choose}>
      ${isCurrent ? icon("check") : nothing}${LANGUAGES[code]}</button>`;
  };
  const content = html`<div class="actions" translate="no">${SPOKEN.map(option)}</div>`;
  return formDialog({ id: LANGUAGE_DIALOG, title: t("language"), content });
}
