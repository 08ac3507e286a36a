// @ts-check
// Words what the chair must know about the members who rely on a holder.

import { notice } from "../../../ui/components.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { byHolder, isAtCap, nameIn } from "../../roll/proxy-list.mjs";
import { warningsOf } from "./warnings.mjs";

/**
 * @import { Desk } from "../../desk.mjs"
 * @import { ProxyList } from "../../roll/proxy-list.mjs"
 * @import { Entry } from "../business.mjs"
 */

/**
 * Words a warning that counts members.
 * @param {Entry[]} entries @param {"directed_uncast" | "holder_absent" | "holder_excluded" | "members_answered"} code
 * @param {unknown} [link]
 */
export function proxyWarning(entries, code, link = nothing) {
  const count = warningsOf(entries, code)[0]?.members;
  const text = html`${t(`desk.${code}.text`)} ${link}`;
  return count ? notice({ kind: "warn", title: t(`desk.${code}`, { count }), text }) : nothing;
}

/** @param {Desk} desk @param {ProxyList | null} list */
export function capWarning(desk, list) {
  if (!list?.named_holder || !isAtCap(list)) return nothing;
  const name = nameIn(desk.codes.file, list.named_holder.member);
  const link = desk.isObserver ? nothing : html`<a href=${desk.addressOf("proxies")}>${t("proxies.cap.raise")}</a>`;
  return notice({ kind: "warn", text: html`${t("proxies.cap.reached", { name, count: list.most })} ${link}` });
}

/** Reminds the chair to ask holders for their members' answers. @param {Desk} desk @param {ProxyList["proxies"]} directed */
export function totalsReminder(desk, directed) {
  const sentences = byHolder(directed).map((proxies) =>
    t("desk.totals", { name: nameIn(desk.codes.file, proxies[0].holder), count: proxies.length }),
  );
  return sentences.length ? notice({ kind: "warn", title: sentences.join(" "), text: t("desk.totals.text") }) : nothing;
}
