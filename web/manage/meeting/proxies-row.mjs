// @ts-check
// The row of a meeting's summary that says what members who cannot come can do.

import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { lacksNames } from "../parts/names.mjs";
import { isAtCap, nameIn } from "../roll/proxy-list.mjs";

/**
 * @param {import("../desk.mjs").Desk} desk @param {import("../roll/proxy-list.mjs").ProxyList | null} list
 * @returns {import("../draft/summary-rows.mjs").Row}
 */
export function proxiesRow(desk, list) {
  const row = { screen: "proxies", label: t("stage.proxies") };
  const offer = html`<div class="small soft">${t("proxies.summary.offer")}</div>`;
  if (!list) return { ...row, text: [t("proxies.summary.off"), offer] };
  const cap = t("proxies.most", { count: list.most });
  const { named_holder: holder } = list;
  if (!holder) return { ...row, text: [cap, desk.meeting?.state === "planned" ? offer : nothing] };
  const name = nameIn(desk.codes.file, holder.member);
  const who = lacksNames(desk) ? t("proxies.summary.nameless") : t("proxies.summary.holder", { name });
  const warning = holder.agreed ? isAtCap(list) && t("proxies.summary.full") : t("proxies.named_holder.asked");
  const tag = warning ? html`<span class="tag warn">${warning}</span>` : nothing;
  return { ...row, text: html`${who} ${tag}<div class="small soft">${cap}</div>` };
}
