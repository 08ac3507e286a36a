// @ts-check
// The items of an agenda that have no vote: the form for one, and showing one to the room.

import { api } from "../../ui/api.mjs";
import { button, field } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {import("../desk.mjs").Desk} Desk
 * @typedef {Schemas["ItemView"]} Item
 */

/** All items and votes, in their order. @param {Desk} desk @returns {Item[]} */
export const itemsOf = (desk) => desk.meeting?.agenda?.items ?? [];

/** Shows an item to the room, or with null nothing. Throws Refused, NoAnswer. @param {Desk} desk @param {string | null} item */
export async function showForDebate(desk, item) {
  desk.meeting = await api.put(`${desk.meetingPath}/debate`, { item });
}

export class ItemForm {
  /** @param {Desk} desk @param {Item | undefined} item A new one without it. @param {() => void} onDone */
  constructor(desk, item, onDone) {
    this.desk = desk;
    this.id = item?.id;
    this.typed = { title: item?.title ?? "", text: item?.text ?? "" };
    this.onDone = onDone;
  }

  view() {
    const { desk } = this;
    /** @param {"title" | "text"} name @param {object} more */
    const input = (name, more) =>
      field({
        ...{ name: `item-${name}`, label: t(`agenda.item.${name}`), value: this.typed[name], ...more },
        error: desk.errorAt(`item-${name}`),
        onInput: (value) => {
          this.typed[name] = value;
          desk.page.update();
        },
      });
    return html`<h1>${t("agenda.item")}</h1>
      <form novalidate @submit=${(/** @type {Event} */ event) => this.#save(event)}>
        ${input("title", { hint: t("agenda.item.title.hint"), maxlength: 200 })}
        ${input("text", { lines: true, maxlength: 5000 })} ${desk.problems()}
        <div class="actions">
          ${button(t(this.id ? "chair.amend.save" : "chair.add.save"), { kind: "main", type: "submit", busy: desk.busy })}
          ${button(t("cancel"), { onClick: this.onDone })}
        </div>
      </form>`;
  }

  /** @param {Event} event */
  async #save(event) {
    event.preventDefault();
    const { desk, id, typed } = this;
    if (!typed.title.trim()) return desk.refuse("item-title", t("agenda.item.title.missing"));
    const path = `${desk.meetingPath}/items`;
    if (await desk.try(() => (id ? api.put(`${path}/${id}`, typed) : api.post(path, typed)))) this.onDone();
  }
}
