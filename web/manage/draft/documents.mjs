// @ts-check
// The documents that go with a draft.

import { button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { Component } from "../component.mjs";
import { attachmentFields } from "./attachments.mjs";

export class Screen extends Component {
  view() {
    const { desk } = this;
    return html`<h1>${t("summary.documents")}</h1>
      <div class="card">${attachmentFields(desk)}</div> ${desk.problems()}
      <div class="actions">${button(t("onward"), { kind: "main", onClick: () => desk.go("summary") })}</div>`;
  }
}
