// @ts-check
// The links from a meeting to "Use this meeting again".

import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { meetingScreens } from "../parts/tabs.mjs";

/** For "More actions". @param {import("../desk.mjs").Desk} desk */
export const reuseItem = (desk) =>
  meetingScreens(desk).includes("copy") && { label: t("reuse"), href: desk.addressOf("copy") };

/** Stands beside a meeting that has ended. @param {import("../desk.mjs").Desk} desk */
export function reuseButton(desk) {
  if (desk.meeting?.state !== "ended" || !reuseItem(desk)) return nothing;
  return html`<div class="panel next">
    <p class="soft">${t("reuse.offer")} ${desk.election.organiser_key ? t("reuse.offer.codes") : nothing}</p>
    <div><a class="button" href=${desk.addressOf("copy")}>${t("reuse")}</a></div>
  </div>`;
}
