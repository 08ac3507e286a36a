// The pieces that pages are made of: functions that give templates. tests/web/gallery shows them all.

import { t } from "./i18n.mjs";
import { tidyField } from "./tidy.mjs";
import { html, nothing } from "./vendor/lit-html.js";

/** A name or a mark: it keeps its own direction, and a browser that translates the page leaves it as it is. */
export const asWritten = (text) => html`<bdi translate="no">${text}</bdi>`;

/**
 * A button. One `main` button a screen; while `busy` it takes no second press.
 * The console need not say when it is busy: see `disableWhileBusy` in controls.mjs.
 * @param {unknown} label
 * @param {{kind?: "main" | "plain" | "quiet" | "danger", type?: "button" | "submit", busy?: boolean,
 *   onClick?: (event: Event) => void, describedBy?: string, id?: string}} [options]
 */
export function button(label, { kind = "plain", type = "button", busy = false, onClick, describedBy, id } = {}) {
  const press = (event) => (busy ? event.preventDefault() : onClick?.(event));
  return html`<button class="button ${kind} ${busy ? "busy" : ""}" type=${type} id=${id ?? nothing} aria-disabled=${busy ? "true" : nothing}
    aria-describedby=${describedBy ?? nothing} @click=${press}>${label}</button>`;
}

/** What is said of a text with more than `limit` characters; "" of any other. @param {string} text @param {number} [limit] */
export function lengthError(text, limit) {
  const length = limit ? [...text.trim()].length : 0;
  return limit && length > limit ? t("field.long", { length, limit }) : "";
}

/**
 * A field with its label, a hint, and what is wrong with it. What was typed stays whatever the error is. A text that is
 * longer than `maxlength` is not cut, as browsers would: the field says so, and the page does not let its form be sent.
 * What is pasted into it is tidied, which turns tabs into spaces.
 * @param {{name: string, label: string, hint?: string, error?: string, value?: string, type?: string,
 *   autocomplete?: string, inputmode?: string, lines?: boolean, required?: boolean, maxlength?: number, isCode?: boolean,
 *   list?: string, options?: [string, string][], onInput?: (value: string) => void}} options `options` [value, label] make it a menu,
 *   `lines` a text of several lines, `isCode` one that no keyboard corrects or learns.
 */
export function field(options) {
  const { name, label, hint } = options;
  const error = lengthError(options.value ?? "", options.maxlength) || options.error;
  const ids = [hint && `${name}-hint`, error && `${name}-error`].filter(Boolean).join(" ");
  return html`
    <div class="field">
      <label for=${name}>${label}</label>
      ${hint ? html`<p class="hint" id="${name}-hint">${hint}</p>` : nothing}
      ${control({ ...options, error }, ids || nothing)}
      ${error ? html`<p class="error" id="${name}-error">${error}</p>` : nothing}
    </div>
  `;
}

function control(options, ids) {
  const { name, value = "", error, required = false, onInput } = options;
  const invalid = error ? "true" : nothing;
  const typed = ({ target }) => onInput?.(tidyField(target));
  if (options.options) {
    const option = ([own, label]) => html`<option value=${own} .selected=${own === value}>${label}</option>`;
    return html`<select class="input" id=${name} name=${name} aria-describedby=${ids} aria-invalid=${invalid}
      @change=${typed}>${options.options.map(option)}</select>`;
  }
  const limit = options.maxlength ?? nothing;
  if (options.lines) {
    return html`<textarea class="input" id=${name} name=${name} .value=${value} data-limit=${limit} ?required=${required}
      aria-describedby=${ids} aria-invalid=${invalid} @input=${typed}></textarea>`;
  }
  if (options.isCode) {
    // Two lines, so that a phone shows all of it; Enter still sends the form.
    const enter = (event) => {
      if (event.key !== "Enter" || event.isComposing) return;
      event.preventDefault();
      event.target.form.querySelector("[type=submit]").click();
    };
    return html`<textarea class="input code" id=${name} rows="2" .value=${value} dir="ltr" autocomplete="off"
      autocapitalize="characters" autocorrect="off" spellcheck="false" enterkeyhint="go" aria-describedby=${ids}
      aria-invalid=${invalid} @input=${typed} @keydown=${enter}></textarea>`;
  }
  return html`<input class="input" id=${name} name=${name} type=${options.type ?? "text"} .value=${value}
    data-limit=${limit} ?required=${required} autocomplete=${options.autocomplete ?? "off"}
    list=${options.list ?? nothing} inputmode=${options.inputmode ?? nothing} aria-describedby=${ids} aria-invalid=${invalid} @input=${typed} />`;
}

/**
 * A line to tap with a radio button ("radio") or a check box ("checkbox"). Put several into a `fieldset` with a `legend`.
 * @param {{name: string, value: string, label: unknown, about?: unknown, checked?: boolean, type?: "radio" | "checkbox",
 *   disabled?: boolean, onChange?: (checked: boolean) => void}} options
 */
export function choice({ name, value, label, about, checked = false, type = "radio", disabled = false, onChange }) {
  return html`
    <label class="choice">
      <input type=${type} name=${name} value=${value} .checked=${checked} ?disabled=${disabled}
        @change=${({ target }) => onChange?.(target.checked)} />
      <span>${label}${about ? html`<span class="hint">${about}</span>` : nothing}</span>
    </label>
  `;
}

/**
 * Something to know: `kind` "good" only for what is recorded or verified, "warn" for what needs the reader.
 * @param {{kind?: "info" | "good" | "warn" | "bad", title?: string, text?: unknown}} options
 */
export function notice({ kind = "info", title, text }) {
  const role = kind === "bad" ? "alert" : "status";
  const heading = title ? html`<strong>${title}</strong>` : nothing;
  return html`<div class="notice ${kind}" role=${role}><div>${heading}${text ? html`<p>${text}</p>` : nothing}</div></div>`;
}

/** Where somebody is on a way of several steps; `current` counts from 0. */
export function steps(labels, current) {
  const item = (label, at) => {
    const state = at < current ? "done" : "";
    return html`<li class=${state} aria-current=${at === current ? "step" : nothing}><span>${label}</span></li>`;
  };
  return html`<ol class="steps">${labels.map(item)}</ol>`;
}

/**
 * How far something has got; without a `value` it only says that it goes on.
 * @param {{label: unknown, value?: number, max?: number}} options
 */
export function progress({ label, value = undefined, max = 1 }) {
  return html`<div class="progress"><label>${label}<progress .max=${max} value=${value ?? nothing}></progress></label></div>`;
}

/**
 * A table that scrolls by itself on a small screen. Cells may be templates; `number` columns stand to the end.
 * @param {{caption: string, columns: {label: string, number?: boolean}[], rows: unknown[][]}} options
 */
export function table({ caption, columns, rows }) {
  const side = (at) => (columns[at].number ? "number" : "");
  const heading = ({ label }, at) => (label ? html`<th scope="col" class=${side(at)}>${label}</th>` : html`<td></td>`);
  const cell = (value, at) =>
    at ? html`<td class=${side(at)}>${value}</td>` : html`<th scope="row" class=${side(at)}>${value}</th>`;
  return html`
    <div class="table" tabindex="0" role="region" aria-label=${caption}>
      <table>
        <caption>${caption}</caption>
        <thead><tr>${columns.map(heading)}</tr></thead>
        <tbody>${rows.map((row) => html`<tr>${row.map(cell)}</tr>`)}</tbody>
      </table>
    </div>
  `;
}

/**
 * A question that must be answered first. Put it into your view and open it with `ask(id)`.
 * @param {{id: string, title: string, text: unknown, yes: string, no: string, kind?: "main" | "danger",
 *   onYes: () => void}} options
 */
export function dialog({ id, title, text, yes, no, kind = "main", onYes }) {
  const close = () => /** @type {HTMLDialogElement} */ (document.getElementById(id)).close();
  const agree = () => {
    close();
    onYes();
  };
  return html`
    <dialog id=${id} aria-labelledby="${id}-title">
      <h2 id="${id}-title">${title}</h2>
      <div>${text}</div>
      <div class="actions">${button(yes, { kind, onClick: agree })}${button(no, { onClick: close })}</div>
    </dialog>
  `;
}

/** Where the browser would focus "yes", "no" gets the focus, so that a stray Enter confirms nothing. */
export function ask(id) {
  const asked = /** @type {HTMLDialogElement} */ (document.getElementById(id));
  asked.showModal();
  /** @type {HTMLElement} */ (asked.querySelector("dialog > .actions :focus + *"))?.focus();
}
