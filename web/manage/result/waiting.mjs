// @ts-check
// Says why an election has no result yet, or will have none.

import { notice, progress } from "../../ui/components.mjs";
import { annulment, replacementLabel } from "../../ui/corrections.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { awaitsTicks } from "../parts/next.mjs";
import { address } from "../parts/route.mjs";
import { takesTurns } from "../parts/trustee-keys.mjs";
import { heldCount, isCountHeld } from "./count-wait.mjs";

/** @param {import("../desk.mjs").Desk} desk */
export function waitingView(desk) {
  const { election } = desk;
  const { id, meeting, status, keys_missing: count, opened, published, replaced_by: corrected } = election;
  if (annulment(election)) return notice({ text: t("charts.annulled") });
  if (status === "cancelled") {
    const link = corrected ? html`<a href="#${corrected}/next">${replacementLabel(election)}</a>` : nothing;
    const state = t(election.after_restore === "cancelled" ? "restored.cancelled" : "next.cancelled");
    return notice({ text: html`${state} ${link}` });
  }
  if (isCountHeld(election) && !awaitsTicks(election)) return heldCount(desk);
  if (election.awaits_paper || awaitsTicks(election)) {
    const text = html`<a href=${meeting ? address(meeting, "room") : address(id, "paper")}>${t(meeting ? "chair.return" : "paper.go")}</a>`;
    return notice({ kind: "warn", title: t("paper.waits"), text });
  }
  if (count) {
    const text = html`<a href=${address(id, "trustees")}>${t("results.keys")}</a>`;
    if (takesTurns(election)) return desk.trusteeKeys.waiting(election, text);
    return notice({ kind: "warn", title: t("next.keys", { count }), text });
  }
  if (status === "open" || status === "scheduled") return notice({ text: t("results.early") });
  return progress({ label: t("results.counting"), value: opened ? opened / published : undefined });
}
