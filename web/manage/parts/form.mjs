// @ts-check
// A form that is sent with a button. This browser keeps what is typed until then, so a reload or a refusal loses nothing.

import { field } from "../../ui/components.mjs";
import { keyed } from "../../ui/keyed.mjs";
import { html } from "../../ui/page.mjs";
import { IN_BROWSER } from "./keep.mjs";

/** @template {Record<string, any>} Values */
export class Form {
  /** @type {Partial<Values>} */
  #typed;

  /**
   * @param {import("../../ui/work.mjs").Work} desk
   * @param {string} prefix The ids of its fields begin with this.
   * @param {string} subject The id of the election, vote or member that the form is about.
   * @param {Values} initial
   * @param {typeof IN_BROWSER} [store] `IN_TAB` for a form with names or addresses.
   */
  constructor(desk, prefix, subject, initial, store = IN_BROWSER) {
    this.desk = desk;
    this.prefix = prefix;
    this.subject = subject;
    this.initial = initial;
    this.store = store;
    this.key = `form:${prefix}${subject}`;
    this.#typed = store.kept(this.key) ?? {};
    /** Whether it has typing from an earlier page, so that its fold should be open. */
    this.isResumed = Object.keys(this.#typed).length > 0;
  }

  /** @returns {Values} */
  get values() {
    return { ...this.initial, ...this.#typed };
  }

  /** Without the spaces at its ends. @param {keyof Values & string} name @returns {string} */
  text = (name) => this.values[name].trim();

  /** @param {Partial<Values>} changes */
  set(changes) {
    Object.assign(this.#typed, changes);
    this.store.keep(this.key, this.#typed);
    this.desk.page.update();
  }

  clear() {
    this.#typed = {};
    this.store.forget(this.key);
  }

  /** @param {keyof Values & string} name @param {string} text */
  refuse(name, text) {
    this.desk.refuse(this.prefix + name, text);
  }

  /** @param {keyof Values & string} name @param {Omit<Parameters<typeof field>[0], "name">} options */
  field(name, options) {
    const id = this.prefix + name;
    const onInput = (/** @type {string} */ value) => this.set(/** @type {Partial<Values>} */ ({ [name]: value }));
    return field({ name: id, value: this.values[name], error: this.desk.errorAt(id), onInput, ...options });
  }

  /** @param {unknown} content @param {(values: Values, form: HTMLFormElement) => unknown} onSubmit */
  view(content, onSubmit) {
    const submit = submitting((form) => onSubmit(this.values, form));
    return keyed(this.key, html`<form novalidate @submit=${submit}>${content}</form>`);
  }
}

/** The listener for a form that the page sends itself. @param {(form: HTMLFormElement) => unknown} onSubmit */
export const submitting = (onSubmit) => (/** @type {Event} */ event) => {
  event.preventDefault();
  onSubmit(/** @type {HTMLFormElement} */ (event.target));
};
