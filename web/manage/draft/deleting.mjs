// @ts-check
// Deleting a draft, or a meeting that has not begun.

import { api } from "../../ui/api.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { confirmStep } from "../dashboard/confirmation.mjs";
import { NEW } from "../route.mjs";

/** Returns the item for a menu, or null if nothing can be deleted. @param {import("../desk.mjs").Desk} desk */
export function deletingItem(desk) {
  const { election, meeting } = desk;
  if (election?.status !== "draft" || desk.isObserver || meeting?.began_at) return null;
  if (election.id === NEW && !desk.draft.title) return null;
  const remove = async () => {
    if (election.id !== NEW) await api.delete(desk.path);
    desk.discard();
    location.hash = "";
  };
  const label = t(meeting ? "delete.meeting" : "delete.draft");
  const [title, text] = [t("delete.title", { title: desk.draft.title }), t("delete.text")];
  const step = { title, text, yes: t("delete.yes"), no: t("cancel"), onYes: () => desk.try(remove) };
  return { label, onClick: () => confirmStep(desk, step) };
}

/** Draws it as a link, for a screen without a menu. @param {import("../desk.mjs").Desk} desk */
export function deleting(desk) {
  const item = deletingItem(desk);
  return item ? html`<p class="under">${linkButton(item.label, item.onClick)}</p>` : nothing;
}
