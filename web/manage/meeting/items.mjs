// @ts-check
// The items of an agenda that have no vote: the form for one, and showing one to the room.

import { api } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { Form } from "../parts/form.mjs";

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
    this.form = new Form(desk, "item-", item?.id ?? desk.election.id, {
      title: item?.title ?? "",
      text: item?.text ?? "",
    });
    this.onDone = onDone;
  }

  view() {
    const { desk, form, id } = this;
    const leave = () => {
      form.clear();
      this.onDone();
    };
    const content = html`${form.field("title", { label: t("agenda.item.title"), hint: t("agenda.item.title.hint"), maxlength: 200 })}
      ${form.field("text", { label: t("agenda.item.text"), lines: true, maxlength: 5000 })} ${desk.problems()}
      <div class="actions">
        ${button(t(id ? "chair.amend.save" : "chair.add.save"), { kind: "main", type: "submit" })}
        ${button(t("cancel"), { onClick: leave })}
      </div>`;
    const save = form.view(content, async (values) => {
      if (!values.title.trim()) return form.refuse("title", t("agenda.item.title.missing"));
      const path = `${desk.meetingPath}/items`;
      if (await desk.try(() => (id ? api.put(`${path}/${id}`, values) : api.post(path, values)))) leave();
    });
    return html`<h1>${t("agenda.item")}</h1>${save}`;
  }
}
