// The whole ballot as voters will see it, to be read once more before the opening.

import { attachmentList } from "../../ui/attachments.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { prose } from "../../ui/text.mjs";
import { namedNotice } from "../../vote/marking.mjs";
import { Component } from "../parts/component.mjs";
import { Example } from "./example.mjs";

export class WholeBallot extends Component {
  /** @type {Example[]} */
  #examples = [];

  get isAnswered() {
    return this.#examples.every(({ isAnswered }) => isAnswered);
  }

  /** @param {any[]} questions @param {string} label @param {unknown} [actions] @param {string} [unanswered] Is shown at each such question. */
  view(questions, label, actions = nothing, unanswered = "") {
    const { title, description, one_office: oneOffice } = this.desk.draft;
    if (!questions.length) return nothing;
    const shown = (question, at) => {
      this.#examples[at] ??= new Example(this.desk);
      return this.#examples[at].view(question, at, this.#examples[at].isAnswered ? "" : unanswered);
    };
    return html`
      <section class="trial" aria-label=${label}>
        <p class="trial-mark">${label}</p> ${namedNotice(this.desk.draft)}
        ${title === questions[0].text.trim() ? nothing : html`<h2><bdi>${title}</bdi></h2>`}
        ${description ? html`<div class="intro">${prose(description)}</div>` : nothing}
        ${oneOffice ? html`<p>${t("rule.one_office")}</p>` : nothing}
        ${attachmentList(this.desk.page, this.desk.election.id, this.desk.election.attachments)} ${questions.map(shown)} ${actions}
      </section>
    `;
  }
}
