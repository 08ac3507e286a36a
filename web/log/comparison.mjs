// @ts-check
// Whether all servers show the same log and the same pages, and who signed for the log.

import { compareNodes } from "../lib/client/compare.mjs";
import { acceptedRecoveries } from "../ui/api.mjs";
import { notice, table } from "../ui/components.mjs";
import { locale, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { comparePages } from "./pages.mjs";

/** @import { Shown } from "../lib/client/compare.mjs" */
/** @typedef {Awaited<ReturnType<typeof compare>>} Comparison */

const TAGS = { same: "good", away: "warn", other: "bad" };

/**
 * Compares the servers. Throws UnconfirmedRecovery if all that answer show the same one, which is no disagreement.
 * @param {{number: number, url: string}[]} nodes
 */
export async function compare(nodes) {
  const [logs, pages] = await Promise.all([compareNodes(nodes, { acceptedRecoveries }), comparePages(nodes)]);
  const [first, ...others] = logs.nodes.filter(({ state }) => state !== "away").map(({ recovery }) => recovery);
  if (first && others.every((other) => other?.hash === first.hash)) throw first;
  return { ...logs, pages };
}

/** @param {Comparison} comparison */
export function comparisonView({ nodes, members, signers, witnesses, size, pages }) {
  const columns = [{ label: t("log.server") }, { label: t("log.shows") }];
  return html`
    ${verdict(nodes)}
    <div class="comparison">
      ${table({ caption: t("log.servers"), columns, rows: nodes.map(row) })}
      <div>
        <h3>${t("log.signed")}</h3>
        <p>${t("log.signed.by", { count: signers.length, all: members.length, size })}</p>
        ${names(signers)}
        <h3>${t("log.pages")}</h3>
        ${pagesView(pages)}
        <h3>${t("log.witnesses")}</h3>
        <p>${t(witnesses.length ? "log.witnesses.unchecked" : "log.witnesses.none")}</p>
        ${witnesses.length ? names(witnesses) : nothing}
      </div>
    </div>
  `;
}

/** @param {string[]} signers */
const names = (signers) => html`<ul>${signers.map((name) => html`<li>${name}</li>`)}</ul>`;

/** @param {Shown} node */
const row = ({ number, url, state, size }) => [
  html`${t("log.number", { number })}<br /><span class="soft small">${new URL(url).host}</span>`,
  html`<span class="tag ${TAGS[state]}">${t(`log.is.${state}`)}</span><br />
    <span class="soft small">${t("log.entries")}: ${size ? size.toLocaleString(locale()) : "–"}</span>`,
];

/** @param {Comparison["pages"]} pages */
function pagesView({ version, at, others }) {
  if (!others.length) return html`<p>${version ? t("log.pages.same", { version, at }) : t("log.pages.none")}</p>`;
  const title = t("log.pages.differ", { numbers: others.join(", ") });
  return notice({ kind: "bad", title, text: t("log.pages.differ.about") });
}

/** @param {Shown[]} nodes */
function verdict(nodes) {
  if (nodes.some(({ state }) => state === "other")) {
    return notice({ kind: "bad", title: t("log.differ"), text: t("log.differ.about") });
  }
  const away = nodes.filter(({ state }) => state === "away").length;
  if (away) return notice({ kind: "warn", title: t("log.away", { count: away }), text: t("log.away.about") });
  return notice({ kind: "good", title: t("log.same", { count: nodes.length }), text: t("log.same.about") });
}
