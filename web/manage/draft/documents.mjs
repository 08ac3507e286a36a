// @ts-check
// The documents that go with a draft.

import { button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { readProxies } from "../roll/proxy-list.mjs";
import { attachmentFields } from "./attachments.mjs";

export class Screen extends Component {
  /** How many members have directed their holders, and may have relied on the documents. */
  #answers = 0;

  async load() {
    const read = async () => (await readProxies(this.desk))?.proxies.filter(({ directed }) => directed).length ?? 0;
    this.#answers = await read();
    this.end = this.desk.watch(read, (count) => (this.#answers = count));
  }

  view() {
    const { desk } = this;
    const count = this.#answers;
    return html`<h1>${t("summary.documents")}</h1>
      ${count ? notice({ kind: "warn", title: t("proxies.documents", { count }), text: t("proxies.documents.text") }) : nothing}
      <div class="card">${attachmentFields(desk)}</div> ${desk.problems()}
      <div class="actions">${button(t("onward"), { kind: "main", onClick: () => desk.go("summary") })}</div>`;
  }
}
