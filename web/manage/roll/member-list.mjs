// @ts-check
// A list of members with a search field, for attendance, exclusions and raised hands.

import { searchFor } from "../../lists/members.mjs";
import { field } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { nameIn } from "./proxy-list.mjs";

/** How many rows are shown until somebody asks for all. */
const SHOWN = 20;

/** Without the code file a member may have nothing but an id. @param {any} member @returns {string} */
export const nameOf = (member) => nameIn(null, member);

export class MemberList {
  query = "";
  #showsAll = false;

  /** @param {import("../desk.mjs").Desk} desk @param {string} id Of the search field. */
  constructor(desk, id) {
    this.desk = desk;
    this.id = id;
  }

  /** @param {string} label @param {string} [hint] */
  searchField(label, hint) {
    const onInput = this.desk.updating((query) => ([this.query, this.#showsAll] = [query, false]));
    const error = this.desk.errorAt(this.id);
    return field({ name: this.id, label, hint, type: "search", value: this.query, error, onInput });
  }

  /**
   * Each member keeps their own elements. Radio buttons that passed to another member would uncheck each other.
   * @template {{id: string}} Member
   * @param {Member[]} roll @param {(member: Member) => unknown} row
   * @param {(member: Member) => unknown} isListed Whether a member is shown without a search.
   */
  rows(roll, row, isListed) {
    const isSearching = Boolean(this.query.trim());
    const found = roll.filter(isSearching ? searchFor(this.query) : isListed);
    const shown = new Set(this.#showsAll ? found : found.slice(0, SHOWN));
    const showAll = this.desk.updating(() => (this.#showsAll = true));
    const more = linkButton(t("chair.show.rest", { count: found.length }), showAll);
    return html`<ul class="people">${roll.map((member) => (shown.has(member) ? html`<li>${row(member)}</li>` : nothing))}</ul>
      ${isSearching && !found.length ? html`<p>${t("chair.find.nobody")}</p>` : nothing}
      ${shown.size < found.length ? html`<p>${more}</p>` : nothing}`;
  }
}
