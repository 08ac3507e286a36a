// @ts-check
// What a meeting that was copied in this browser still needs.

import { notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { forget, keep, kept } from "../parts/keep.mjs";
import { unopened } from "./votes.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Desk } from "../desk.mjs"
 * @typedef {{screen: string, text: string, isDue?: boolean}} Task Unless it `isDue`, it is only something to check.
 */

/** @param {string} id */
const storeOf = (id) => `copied:${id}`;

/** @param {Schemas["MeetingCopyView"]} copy */
export const noteCopied = (copy) => keep(storeOf(copy.id), copy.left_behind);

/** Lists nothing for any other meeting, and once this one has begun. @param {Desk} desk @returns {Task[]} */
export function copyTasks({ election, meeting }) {
  /** @type {string[] | null} */
  const leftBehind = kept(storeOf(election.id));
  if (!leftBehind || meeting?.state !== "planned") return [];
  /** @type {Schemas["ElectionView"][]} */
  const votes = unopened(meeting);
  const offices = votes.flatMap(({ vacancies }) => vacancies ?? []).map(({ position }) => position);
  const size = election.roll_size;
  const hadCodes = leftBehind.includes("codes") && size > 0;
  /** @param {unknown} applies @param {string} screen @param {string} text @returns {Task[]} */
  const task = (applies, screen, text, isDue = false) => (applies ? [{ screen, text, isDue }] : []);
  return [
    ...task(!meeting.opens_at, "meeting", t("reuse.task.date"), true),
    ...task(offices.length, "agenda", t("reuse.task.candidates", { offices: offices.join(" · ") }), true),
    ...task(election.nominations === "pending", "nominations", t("reuse.task.nominations")),
    ...task(leftBehind.includes("members") && !size, "voters", t("reuse.task.members")),
    ...task(leftBehind.includes("replaced_members"), "voters", t("reuse.task.substitutes")),
    ...task(hadCodes && !election.organiser_key, "voters", t("reuse.task.codes")),
    ...task(election.organiser_key && !meeting.agenda?.letters_printed, "letters", t("reuse.task.letters")),
    ...task(election.attachments.length, "documents", t("reuse.task.documents")),
    ...task(meeting.agenda?.items.length, "agenda", t("reuse.task.wording")),
  ];
}

/** @param {Desk} desk */
export function copyTasksView(desk) {
  const tasks = copyTasks(desk);
  if (!tasks.length) return nothing;
  const hide = desk.updating(() => forget(storeOf(desk.election.id)));
  const name = desk.codes.file && desk.codes.savedAs;
  return html`<section class="card" id="copy-tasks">
      <h2>${t("reuse.tasks")}</h2>
      <ul>${tasks.map(({ screen, text }) => html`<li><a href=${desk.addressOf(screen)}>${text}</a></li>`)}</ul>
      <p>${linkButton(t("reuse.tasks.hide"), hide)}</p>
    </section>
    ${name ? notice({ title: t("codes.saved"), text: t("reuse.codes.saved", { name }) }) : nothing}`;
}
