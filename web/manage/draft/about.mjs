// What the vote is called, and who asks for it.

import { button, field } from "../../ui/components.mjs";
import { LANGUAGES, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { submitting } from "../parts/form.mjs";
import { NEW } from "../parts/route.mjs";
import { deleting } from "./deleting.mjs";

export class Screen extends Component {
  view() {
    const { desk } = this;
    const { id } = desk.election;
    return html`
      <h1>${t(id === NEW ? "about.new" : "about")}</h1>
      <form class="card" novalidate @submit=${submitting(() => this.#next())}>
        ${textField(desk, "title")} ${textField(desk, "organised_by")} ${textField(desk, "contact")}
        ${textField(desk, "description", { lines: true, maxlength: 5000 })}
        ${languageField(desk)} ${desk.problems()}
        <div class="actions">${button(t("save"), { kind: "main", type: "submit" })}</div>
      </form>
      ${id === NEW ? deleting(desk) : nothing}
    `;
  }

  async #next() {
    const { desk } = this;
    if (!desk.draft.title.trim()) return desk.refuse("title", t("about.title.missing"));
    if (await desk.try(() => desk.save())) desk.go(desk.draft.contests.length ? "summary" : "questions");
  }
}

/** @typedef {{draft: any, type: (change: object) => void, errorAt: (name: string) => string}} Form */

/** A field of the draft, with its usual label and hint. @param {Form} form */
export function textField(form, name, more = {}) {
  const [label, hint, value] = [t(`about.${name}`), t(`about.${name}.hint`), form.draft[name]];
  const onInput = (typed) => form.type({ [name]: typed });
  return field({ name, label, hint, value, maxlength: 200, error: form.errorAt(name), onInput, ...more });
}

/** @param {Form} form */
export const languageField = (form) => textField(form, "language", { options: Object.entries(LANGUAGES) });
