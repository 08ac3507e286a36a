// @ts-check
// The controls of the console and of the pages for admins, tellers and trustees, styled by console.css.
// Buttons are in components.mjs, and a disclosure is a plain <details>.

import { t } from "./i18n.mjs";
import { html, nothing, svg } from "./vendor/lit-html.js";

const ICONS = {
  back: "M12 5l-5 5 5 5",
  check: "M4.5 10.5l3.5 3.5 7.5-8",
  close: "M5 5l10 10M15 5L5 15",
  down: "M5 8l5 5 5-5",
  lines: "M3 5.5h14M3 10h14M3 14.5h14",
  next: "M8 5l5 5-5 5",
  plus: "M10 4v12M4 10h12",
  warning: "M10 3l8 14H2zM10 8.5v3.5M10 14.5v.01",
};

/** Draws a decorative icon. @param {keyof typeof ICONS} name */
export const icon = (name) =>
  svg`<svg class="icon icon-${name}" viewBox="0 0 20 20" aria-hidden="true"><path d=${ICONS[name]} /></svg>`;

/**
 * Draws a link that changes what stands beside it. A link that leads elsewhere is a plain <a>.
 * @param {unknown} label
 * @param {(event: Event) => void} onClick
 * @param {{id?: string, name?: string}} [options] `name` is read out instead of a label that several links share.
 */
export const linkButton = (label, onClick, { id, name } = {}) =>
  html`<button class="link" type="button" id=${id ?? nothing} aria-label=${name ?? nothing} @click=${onClick}>${label}</button>`;

/**
 * Draws a link that shows a few more fields below it, as a part of the form or the screen around it.
 * @param {{id: string, label: unknown, content: unknown, isOpen?: boolean}} options The link has the id `open-ID`.
 */
export function moreFields({ id, label, content, isOpen = false }) {
  const toggle = (/** @type {Event} */ event) => {
    const link = /** @type {Element} */ (event.currentTarget);
    link.setAttribute("aria-expanded", String(link.getAttribute("aria-expanded") !== "true"));
  };
  return html`<div class="more-fields" id=${id}>
    <button class="link" type="button" id="open-${id}" aria-expanded=${isOpen} @click=${toggle}>${label}</button>
    <div>${content}</div>
  </div>`;
}

/** Draws the link above a heading that leads one level up. @param {string} href @param {unknown} label */
export const backLink = (href, label) => html`<a class="back" href=${href}>${icon("back")}<span>${label}</span></a>`;

/**
 * Draws links to the parts of one thing.
 * @param {string} label What screen readers call them.
 * @param {{label: unknown, href: string, isCurrent?: boolean}[]} items
 */
export function tabs(label, items) {
  const links = items.map(
    (tab) => html`<a href=${tab.href} aria-current=${tab.isCurrent ? "page" : nothing}>${tab.label}</a>`,
  );
  return html`<nav class="tabs" aria-label=${label}>${links}</nav>`;
}

/**
 * @typedef {object} MenuItem It is a link with `href`, an action with `onClick`, and otherwise only text.
 * @property {unknown} label
 * @property {string} [id]
 * @property {string} [href]
 * @property {boolean} [opensTab]
 * @property {(event: Event) => void} [onClick]
 * @property {unknown} [value] What is chosen now, shown beside the label.
 */

/** @typedef {(MenuItem | false | null | undefined | "" | 0)[]} MenuGroup */

/**
 * Draws a button that opens a list of rare actions. Items that are not objects are skipped, and so is an empty menu.
 * @param {{id: string, label: unknown, groups: MenuGroup[], isInHeader?: boolean, name?: string}} options `name` is read
 *   out instead of a label that several menus share.
 */
export function menuButton({ id, label, groups, isInHeader = false, name }) {
  const lists = groups
    .map((group) => /** @type {MenuItem[]} */ (group.filter(Boolean)))
    .filter((items) => items.length)
    .map((items) => html`<ul>${items.map((item) => html`<li>${menuItem(item)}</li>`)}</ul>`);
  if (!lists.length) return nothing;
  return html`
    <div class="menu" @keydown=${moveInMenu} @focusout=${closeWhenLeft}>
      <button class="button" type="button" id=${id} aria-label=${name ?? nothing} aria-expanded="false"
        aria-controls="${id}-items" @click=${toggleMenu}>${isInHeader ? [icon("lines"), label] : [label, icon("down")]}</button>
      <div class="menu-items" id="${id}-items">${lists}</div>
    </div>
  `;
}

/** @param {MenuItem} item */
function menuItem({ label, id, href, opensTab, onClick, value }) {
  const content = html`<span>${label}</span>${value ? html`<span class="soft">${value}</span>` : nothing}`;
  if (href) {
    return html`<a id=${id ?? nothing} href=${href} target=${opensTab ? "_blank" : nothing} @click=${closeAfterChoice}>${content}</a>`;
  }
  if (!onClick) return html`<p class="soft">${content}</p>`;
  const choose = (/** @type {Event} */ event) => {
    closeAfterChoice(event);
    onClick(event);
  };
  return html`<button type="button" id=${id ?? nothing} @click=${choose}>${content}</button>`;
}

/** @param {Event} event */
const menuOf = (event) => /** @type {HTMLElement} */ (/** @type {Element} */ (event.currentTarget).closest(".menu"));

/** @param {Element} menu */
const buttonOf = (menu) => /** @type {HTMLElement} */ (menu.firstElementChild);

/** @param {Element} menu */
const isOpen = (menu) => buttonOf(menu).getAttribute("aria-expanded") === "true";

/** @param {Element} menu */
const closeMenu = (menu) => buttonOf(menu).setAttribute("aria-expanded", "false");

/** @param {Event} event */
function toggleMenu(event) {
  const menu = menuOf(event);
  if (isOpen(menu)) return closeMenu(menu);
  buttonOf(menu).setAttribute("aria-expanded", "true");
  const items = /** @type {HTMLElement} */ (menu.lastElementChild);
  keepInWindow(items);
  items.scrollIntoView({ block: "nearest" });
}

/** Moves the list sideways if it would stick out of the window. @param {HTMLElement} items */
function keepInWindow(items) {
  const margin = 8;
  items.style.transform = "";
  const { left, right } = items.getBoundingClientRect();
  const shift = Math.max(0, margin - left) - Math.max(0, right + margin - document.documentElement.clientWidth);
  if (shift) items.style.transform = `translateX(${shift}px)`;
}

/** Closes the menu and focuses its button, so that a dialog returns the focus there. @param {Event} event */
function closeAfterChoice(event) {
  const menu = menuOf(event);
  closeMenu(menu);
  buttonOf(menu).focus({ preventScroll: true });
}

/** @param {FocusEvent} event */
function closeWhenLeft(event) {
  const menu = menuOf(event);
  // Only the page itself focuses a heading or <main>, as Safari does when a button is tapped.
  const next = event.relatedTarget;
  if (next instanceof HTMLElement && next.tabIndex >= 0 && !menu.contains(next)) closeMenu(menu);
}

/** @param {KeyboardEvent} event */
function moveInMenu(event) {
  const menu = menuOf(event);
  if (!isOpen(menu)) return;
  if (event.key === "Escape") {
    event.preventDefault();
    return closeAfterChoice(event);
  }
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step) return;
  event.preventDefault();
  const stops = /** @type {HTMLElement[]} */ ([...menu.querySelectorAll("a, button")]);
  const position = stops.indexOf(/** @type {HTMLElement} */ (event.target));
  stops.at((position + step) % stops.length)?.focus();
}

document.addEventListener("click", (event) => {
  for (const menu of document.querySelectorAll(".menu")) {
    if (!event.composedPath().includes(menu)) closeMenu(menu);
  }
});

/**
 * Draws a dialog for a form or a longer text. Put it into the view, and show it with `openDialog(id)`.
 * The page behind it cannot be read, so `content` must show the form's refusals.
 * @param {{id: string, title: unknown, content: unknown, onClose?: () => void}} options
 */
export function formDialog({ id, title, content, onClose }) {
  return html`
    <dialog class="form-dialog" id=${id} aria-labelledby="${id}-title" @close=${() => onClose?.()}>
      <h2 id="${id}-title">${title}</h2>
      <div>${content}</div>
      <button class="dialog-close" type="button" aria-label=${t("dialog.close")} @click=${() => closeDialog(id)}>${icon("close")}</button>
    </dialog>
  `;
}

/** @param {string} id */
const dialogWith = (id) => /** @type {HTMLDialogElement | null} */ (document.getElementById(id));

/** @param {string} id */
export function openDialog(id) {
  const dialog = dialogWith(id);
  if (dialog && !dialog.open) dialog.showModal();
}

/** @param {string} id */
export const closeDialog = (id) => dialogWith(id)?.close();

/**
 * Draws the bar at the foot of a screen, which keeps its next step in sight. Put it last in the view.
 * @param {{title: unknown, text?: unknown, actions: unknown}} options
 */
export const actionBar = ({ title, text, actions }) => html`
  <div class="action-bar">
    <div role="status"><strong>${title}</strong>${text ? html`<p class="soft">${text}</p>` : nothing}</div>
    <div class="actions">${actions}</div>
  </div>
`;

/** Text fields and links stay usable, and so does a question that the running work waits for. */
const PRESSABLE = "main :is(button, [type=checkbox], [type=radio], [type=file]):not(#prompt *, .dialog-close)";

/**
 * Disables the page's controls while it is busy. They keep the focus, which the `disabled` attribute would take.
 * @param {() => boolean} isBusy
 * @returns {() => void} The function to call each time the page has been drawn.
 */
export function disableWhileBusy(isBusy) {
  /** @type {Element[]} */
  let disabledControls = [];
  let wasBusySinceClick = false;
  const guard = (/** @type {MouseEvent} */ event) => {
    if (!(event.target instanceof Element && event.target.closest(PRESSABLE))) return;
    // A quick answer can arrive between the two halves of a double click.
    if (isBusy() || (event.detail > 1 && wasBusySinceClick)) {
      event.preventDefault();
      event.stopPropagation();
    } else {
      wasBusySinceClick = false;
    }
  };
  addEventListener("click", guard, { capture: true });
  return () => {
    for (const control of disabledControls) {
      if (!control.matches(".busy")) control.removeAttribute("aria-disabled");
    }
    disabledControls = isBusy() ? [...document.querySelectorAll(`${PRESSABLE}:not([aria-disabled])`)] : [];
    for (const control of disabledControls) control.setAttribute("aria-disabled", "true");
    document.querySelector("main")?.toggleAttribute("data-busy", isBusy());
    wasBusySinceClick ||= isBusy();
  };
}
