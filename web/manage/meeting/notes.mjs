// @ts-check
// The minute-taker's notes on the items of the agenda.

import { inNumberedOrder } from "../../meeting/order.mjs";
import { api } from "../../ui/api.mjs";
import { asWritten } from "../../ui/components.mjs";
import { annulment } from "../../ui/corrections.mjs";
import { t } from "../../ui/i18n.mjs";
import { keyed } from "../../ui/keyed.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Autosave } from "../parts/autosave.mjs";
import { Form } from "../parts/form.mjs";
import { itemsOf } from "./items.mjs";
import { stateOf } from "./votes.mjs";

export class Notes extends Autosave {
  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    const { meetingPath: path, election } = desk;
    super(desk, `notes:${election.id}`, {
      read: async () => (await api.get(`${path}/notes`)).notes,
      write: async (id, { value, base }) =>
        (await api.put(`${path}/items/${id}/notes`, { text: value, replaces: base })).notes,
    });
    this.desk = desk;
    this.chosen = new Form(desk, "notes-", election.id, { item: "" });
  }

  /** With dropped votes, and items that somebody dropped before their notes were saved. Items with the same title are numbered. */
  get #items() {
    const listed = inNumberedOrder(itemsOf(this.desk));
    const withdrawn = this.desk.meeting?.votes.filter((vote) => !listed.some(({ id }) => id === vote.id)) ?? [];
    const items = [...listed, ...withdrawn.map((vote) => ({ ...vote, title: `(${stateOf(vote)}) ${vote.title}` }))];
    const dropped = Object.keys(this.edits).filter((id) => !items.some((item) => item.id === id));
    const ids = [...items.map(({ id }) => id), ...dropped];
    const titles = [...items.map((item) => this.#titleOf(item)), ...dropped.map(() => t("agenda.notes.dropped"))];
    return titles.map((title, at) => {
      const earlier = titles.slice(0, at).filter((other) => other === title).length;
      return { id: ids[at], title: earlier ? `(${earlier + 1}) ${title}` : title };
    });
  }

  /** A repeat has the title of the vote that it replaces. The mark comes first, because a menu cuts long titles off. @param {{id: string, title: string}} item */
  #titleOf({ id, title }) {
    const vote = this.desk.meeting?.votes.find((vote) => vote.id === id);
    return vote?.eid && (annulment(vote) || vote.status === "cancelled") ? `(${stateOf(vote)}) ${title}` : title;
  }

  /** @param {{id: string, title: string}} item */
  #box({ id, title }) {
    const label = t("agenda.notes", { title });
    if (this.desk.isObserver)
      return html`<p class="label">${label}</p><p class="lines">${asWritten(this.value(id))}</p>`;
    return this.field(id, { label, lines: true });
  }

  /** Lets the box in the room follow the meeting again. */
  follow() {
    this.chosen.clear();
  }

  /** One box for each item. */
  view() {
    const boxes = this.#items.map((item) => keyed(item.id, this.#box(item)));
    return boxes.length ? this.fold("notes", t("agenda.notes.all"), boxes) : nothing;
  }

  /**
   * One box, for the room. It follows the meeting until it is used, and then changes its item only when it is told to.
   * @param {string | undefined} current The item that the meeting has reached.
   */
  viewOne(current) {
    const [items, { chosen }] = [this.#items, this];
    const item = [chosen.values.item, current, items[0]?.id]
      .map((id) => items.find((it) => it.id === id))
      .find(Boolean);
    if (!item) return nothing;
    /** @type {[string, string][]} */
    const options = items.map(({ id, title }) => [id, this.error(id) ? `⚠ ${title}` : title]);
    const pin = () => chosen.set({ item: item.id });
    const content = html`${chosen.field("item", { label: t("agenda.notes.item"), value: item.id, options })}
      <div @focusin=${pin}>${keyed(item.id, this.#box(item))}</div>`;
    return this.fold("notes", t("agenda.notes.all"), content, chosen.isResumed);
  }
}
