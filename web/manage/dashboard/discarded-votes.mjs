// @ts-check
// Warns, before a correction is typed, that it discards the votes cast so far.

import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";

/** @param {import("../desk.mjs").Election} election @param {unknown} alternative A control that leads to a notice instead. */
export function discardedVotesNotice({ status, issued, on_paper: onPaper }, alternative) {
  const count = issued + onPaper;
  if (!count || status === "cancelled") return nothing;
  const text = html`${t("reissue.instead")} ${alternative}`;
  return notice({ kind: "warn", title: t("reissue.discards", { count }), text });
}
