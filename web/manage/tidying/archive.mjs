// @ts-check
// The votes and meetings that were taken off the organiser's home page, and the deleted drafts that still have a list.

import { api } from "../../ui/api.mjs";
import { backLink } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { electionList } from "../parts/election-list.mjs";
import { isDeleted } from "../parts/next.mjs";
import { address } from "../parts/route.mjs";
import { mayDraft } from "../parts/stages.mjs";

const QUERY = "role=organiser&archived=1";

export class Screen extends Component {
  /** @type {{id: string, title: string}[]} */
  #archived = [];
  /** @type {{id: string, title: string}[]} */
  #deleted = [];

  async load() {
    this.#archived = (await api.get(`/api/meetings?${QUERY}`)).meetings;
    let cursor = "";
    do {
      const { elections, next } = await api.get(`/api/elections?${QUERY}&brief=1&limit=200${cursor}`);
      this.#archived.push(...elections.filter((vote) => !vote.meeting && !vote.replaced_by && !isDeleted(vote)));
      cursor = next ? `&cursor=${next}` : "";
    } while (cursor);
    if (mayDraft()) this.#deleted = (await api.get("/api/deleted-drafts")).drafts;
  }

  view() {
    const entries = this.#archived.map(({ id, title }) => ({ title, href: `#${id}` }));
    return html`<div class="list home">
      ${backLink("#", t("manage.elections"))}
      <h1>${t("archive")}</h1>
      <p class="lead">${t(entries.length ? "archive.list" : "archive.empty")}</p>
      ${entries.length ? electionList(entries) : nothing}
      ${this.#deleted.length ? this.#deletedDrafts() : nothing}
    </div>`;
  }

  #deletedDrafts() {
    const entries = this.#deleted.map(({ id, title }) => ({ title, href: address(id, "tidy") }));
    return html`<section><h2>${t("archive.deleted")}</h2>
      <p>${t("archive.deleted.text")}</p>${electionList(entries)}</section>`;
  }
}
