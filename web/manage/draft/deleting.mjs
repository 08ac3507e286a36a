// @ts-check
// Deleting a draft, or a meeting that has not begun, and erasing its list of voters.

import { api } from "../../ui/api.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { address, NEW } from "../parts/route.mjs";

/**
 * @import { Desk } from "../desk.mjs"
 * @typedef {import("#api").Schemas["VotersErasurePreview"]} Preview
 */

const MAIL_LOOKS = 30;
const LOOK_MS = 1000;

/** Returns the item for a menu, or null if nothing can be deleted. @param {Desk} desk */
export function deletingItem(desk) {
  const { election, meeting } = desk;
  if (election?.status !== "draft" || desk.isObserver || meeting?.began_at) return null;
  if (election.id === NEW && !desk.draft.title) return null;
  return { label: t(meeting ? "delete.meeting" : "delete.draft"), onClick: () => confirmDeletion(desk) };
}

/** Draws it as a link, for a screen without a menu. @param {Desk} desk */
export function deleting(desk) {
  const item = deletingItem(desk);
  return item ? html`<p class="under">${linkButton(item.label, item.onClick)}</p>` : nothing;
}

/** @param {Desk} desk */
async function confirmDeletion(desk) {
  const { election, path } = desk;
  let mayErase = false;
  const look = async () => {
    mayErase = election.id !== NEW && (await api.get(`${path}/erasure`)).offered_with_deletion;
  };
  if (!(await desk.try(look)) || desk.election?.id !== election.id) return;
  const remove = async (/** @type {boolean} */ erases) => {
    if (election.id !== NEW) await api.delete(path);
    desk.discard();
    const screen = location.hash;
    const keepsList = erases && !(await eraseAfterMail(path));
    if (location.hash === screen) location.hash = keepsList ? address(election.id, "tidy") : "";
  };
  await confirmStep(desk, {
    title: t("delete.title", { title: desk.draft.title }),
    text: election.replaces ? `${t("delete.replacement")} ${t("delete.text")}` : t("delete.text"),
    option: mayErase ? { label: t("tidy.erase"), about: t("delete.erase") } : undefined,
    yes: t("delete.yes"),
    no: t("cancel"),
    onYes: (_, erases) => desk.try(() => remove(erases)),
  });
}

/** Erases the list once the cancellation has been mailed to it. Returns whether it did. @param {string} path */
async function eraseAfterMail(path) {
  const { askPatiently } = await import("../../erase/request.mjs");
  for (let look = 0; look < MAIL_LOOKS; look++) {
    /** @type {Preview} */
    const preview = await askPatiently("GET", `${path}/erasure`);
    if (preview.refusal) return false;
    if (!preview.mail_waits) return Boolean(await askPatiently("POST", `${path}/erasure`, {}));
    await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
  }
  return false;
}
