// @ts-check
// One office each: whoever wins one question is left out of the later ones. The organiser confirms who is the same person.

import { personOf } from "../../lib/definitions/one-office.mjs";
import { asWritten, choice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { candidateNames } from "./methods.mjs";

/**
 * @import { OneOffice } from "../../lib/definitions/one-office.mjs"
 * @import { TypedQuestion } from "./methods.mjs"
 */

/** It is asked only where several offices are filled. @param {TypedQuestion[]} questions @param {OneOffice} oneOffice @param {(oneOffice: OneOffice) => void} onChange */
export function oneOfficeFields(questions, oneOffice, onChange) {
  const ballots = questions.filter(({ method }) => method !== "motion").map(candidateNames);
  if (ballots.length < 2 && !oneOffice) return nothing;
  const listed = ballots.flat();
  const repeated = [...new Set(listed.filter((name, at) => listed.indexOf(name) < at))];
  const people = oneOffice === true ? repeated.map((name) => [name]) : oneOffice || [];
  /** @param {string} name @param {boolean} isSame */
  const confirm = (name, isSame) => {
    const changed = isSame ? [...people, [name]] : people.filter((names) => !names.includes(name));
    const isByName = changed.length === repeated.length && changed.every((names) => names.length === 1);
    onChange(isByName || (changed.length > 0 && changed));
  };
  /** @param {string} name */
  const person = (name) =>
    choice({
      name: "same-person",
      value: name,
      type: "checkbox",
      label: asWritten(people.find((names) => names.includes(name))?.join(" = ") ?? name),
      checked: personOf(oneOffice, name) !== undefined,
      onChange: (isSame) => confirm(name, isSame),
    });
  const shown = [
    ...new Set([...people.map(([name]) => name), ...repeated.filter((name) => !people.flat().includes(name))]),
  ];
  const confirmation = html`<fieldset><legend>${t("seating.same")}</legend>
    <p class="hint">${t("seating.same.hint")}</p>${shown.sort().map(person)}</fieldset>`;
  return html`
    <div class="field"><div>
      ${choice({ name: "one-office", value: "yes", type: "checkbox", label: t("seating.one_office"), about: t("seating.one_office.about"), checked: Boolean(oneOffice), onChange })}
    </div></div>
    ${oneOffice ? confirmation : nothing}
  `;
}
