// What the vote is called, who asks for it, and who may see the result.

import { button, choice, field } from "../../ui/components.mjs";
import { LANGUAGES, t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { electionNamingField } from "../questions/naming.mjs";
import { NEW } from "../route.mjs";
import { attachmentsField } from "./attachments.mjs";
import { deleting } from "./deleting.mjs";

export class Screen {
  constructor(desk) {
    this.desk = desk;
  }

  view() {
    const { desk } = this;
    return html`
      <h1>${t(desk.election.id === NEW ? "about.new" : "about")}</h1>
      <form novalidate @submit=${(event) => this.#next(event)}>
        ${textField(desk, "title")} ${textField(desk, "organised_by")} ${textField(desk, "contact")}
        ${textField(desk, "description", { lines: true, maxlength: 5000 })}
        ${attachmentsField(desk)} ${electionNamingField(desk)}
        ${audienceField(desk)} ${languageField(desk)} ${desk.problems()}
        <div class="actions">${button(t("next"), { kind: "main", type: "submit", busy: desk.busy })}</div>
      </form>
      ${deleting(desk)}
    `;
  }

  async #next(event) {
    event.preventDefault();
    const { desk } = this;
    if (!desk.draft.title.trim()) return desk.refuse("title", t("about.title.missing"));
    if (await desk.try(() => desk.save())) desk.go("questions");
  }
}

/** @typedef {{draft: any, type: (change: object) => void, errorAt: (name: string) => string}} Form */

/** @param {Form} form */
export const textField = (form, name, more = {}) =>
  field({
    ...{ name, label: t(`about.${name}`), hint: t(`about.${name}.hint`), value: form.draft[name], maxlength: 200 },
    ...{ error: form.errorAt(name), onInput: (value) => form.type({ [name]: value }), ...more },
  });

/** @param {Form} form */
export function audienceField(form) {
  const line = (value) =>
    choice({
      ...{ name: "audience", value, label: t(`about.audience.${value}`), about: t(`about.audience.${value}.hint`) },
      checked: form.draft.audience === value,
      onChange: () => form.type({ audience: value }),
    });
  return html`<fieldset><legend>${t("about.audience")}</legend>${["everyone", "listed", "signed-in"].map(line)}</fieldset>`;
}

/** @param {Form} form */
export function languageField(form) {
  const onInput = (language) => form.type({ language });
  const options = /** @type {[string, string][]} */ (Object.entries(LANGUAGES));
  return field({ name: "language", label: t("about.language"), value: form.draft.language, options, onInput });
}
