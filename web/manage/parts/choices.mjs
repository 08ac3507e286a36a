// @ts-check
// Check boxes and radio buttons.

import { choice } from "../../ui/components.mjs";
import { has, t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";

/** @typedef {[value: string, label: unknown, about?: unknown, disabled?: boolean]} Option */

/** @param {string} name @param {string} label @param {boolean} checked @param {(checked: boolean) => void} onChange @param {string} [about] */
export const checkbox = (name, label, checked, onChange, about) =>
  html`<div class="field">${choice({ type: "checkbox", name, value: "yes", label, about, checked, onChange })}</div>`;

/** @param {string} name @param {Option[]} options @param {string[]} ticked @param {(ticked: string[]) => void} onChange */
export const checkboxes = (name, options, ticked, onChange) =>
  options.map(([value, label]) => {
    const toggle = (isOn = false) => onChange(isOn ? [...ticked, value] : ticked.filter((other) => other !== value));
    return choice({ type: "checkbox", name, value, label, checked: ticked.includes(value), onChange: toggle });
  });

/** @param {string} name @param {Option[]} options @param {unknown} chosen @param {(value: any) => void} onChange */
export const radioButtons = (name, options, chosen, onChange) =>
  options.map(([value, label, about, disabled]) =>
    choice({ name, value, label, about, disabled, checked: value === chosen, onChange: () => onChange(value) }),
  );

/** The options of a menu or of radio buttons, each with the message `prefix.value`. @param {string} prefix @param {string[]} values @returns {[string, string][]} */
export const menu = (prefix, values) => values.map((value) => [value, t(`${prefix}.${value}`)]);

/**
 * A question in a `Form`. Its words are the messages `WORDS`, `WORDS.VALUE` and, where there is one, `WORDS.VALUE.about`.
 * @param {import("./form.mjs").Form<any>} form @param {string} name @param {string} words @param {string[]} values
 * @param {string} [fixed] The only one that can be chosen.
 */
export function radios(form, name, words, values, fixed) {
  const about = (/** @type {string} */ value) => has(`${words}.${value}.about`) && t(`${words}.${value}.about`);
  /** @type {Option[]} */
  const options = menu(words, values).map(([value, label]) => [value, label, about(value), value !== (fixed ?? value)]);
  const buttons = radioButtons(name, options, form.values[name], (value) => form.set({ [name]: value }));
  return html`<fieldset><legend>${t(words)}</legend>${buttons}</fieldset>`;
}
