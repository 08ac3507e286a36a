// @ts-check
// The votes and meetings that were taken off the organiser's home page.

import { api } from "../../ui/api.mjs";
import { asWritten } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { Component } from "../component.mjs";
import { isDeleted } from "../next.mjs";

const QUERY = "role=organiser&archived=1";

export class Screen extends Component {
  /** @type {{id: string, title: string}[]} */
  #archived = [];

  async load() {
    this.#archived = (await api.get(`/api/meetings?${QUERY}`)).meetings;
    let cursor = "";
    do {
      const { elections, next } = await api.get(`/api/elections?${QUERY}&brief=1&limit=200${cursor}`);
      this.#archived.push(...elections.filter((vote) => !vote.meeting && !vote.replaced_by && !isDeleted(vote)));
      cursor = next ? `&cursor=${next}` : "";
    } while (cursor);
  }

  view() {
    const lines = this.#archived.map(
      ({ id, title }) => html`<li><a href="#${id}">
        <div><strong>${asWritten(title)}</strong></div><span class="next-step">${t("overview.view")}</span>
      </a></li>`,
    );
    return html`<div class="home">
      <h1>${t("archive")}</h1>
      <p>${t(lines.length ? "archive.list" : "archive.empty")}</p>
      <ul class="elections" ?hidden=${!lines.length}>${lines}</ul>
    </div>`;
  }
}
