// @ts-check
// After a vote or a meeting: whether the organiser still needs her own key and the code file.

import { t } from "../../ui/i18n.mjs";
import { keyAdvice, readKeyNeed } from "../../ui/key-advice.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { holdsTheOnlyKey } from "../parts/next.mjs";
import { address } from "../parts/route.mjs";
import { loadOwnKey } from "../parts/scheme.mjs";

/** Returns its view. Without an answer there is no advice, since a guess could cost a vote. @param {import("../desk.mjs").Desk} desk */
export async function readKeyAdvice({ election, meeting, page, isObserver }) {
  const hasKey = holdsTheOnlyKey(election);
  const isWanted = !isObserver && (meeting || !election.meeting);
  const need = isWanted ? await readKeyNeed(/** @type {any} */ (page), election.id).catch(() => null) : null;
  if (!need) return () => nothing;
  if (hasKey && need.trustee_key.needed_for === null) await (await loadOwnKey()).forget(election.id);
  const list = () => html`<a href=${address(election.id, "voters")}>${t("destroy.attendance")}</a>`;
  return () => html`<div class="no-print">
    ${hasKey ? keyAdvice("trustee_key", need.trustee_key) : nothing}
    ${need.code_file ? keyAdvice("code_file", need.code_file, meeting ? "" : list()) : nothing}
  </div>`;
}
