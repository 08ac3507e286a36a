// @ts-check
// Who is elected without a vote. It needs the messages "charts".

import { listed } from "./charts/words.mjs";
import { asWritten } from "./components.mjs";
import { t } from "./i18n.mjs";
import { html, nothing } from "./vendor/lit-html.js";

/** @param {Pick<import("#api").Schemas["ElectionView"], "unopposed">} election */
export function unopposedView({ unopposed = [] }) {
  const lines = unopposed.map(
    ({ position, names }) =>
      html`<p><span class="soft">${asWritten(position)}</span><br /><strong>${t("decision.unopposed", { names: listed(names) })}</strong></p>`,
  );
  return lines.length ? html`<section class="card field">${lines}</section>` : nothing;
}
