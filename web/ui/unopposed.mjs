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
      html`<div data-verdict="elected"><dt>${asWritten(position)}</dt><dd><strong>${t("decision.unopposed", { names: listed(names) })}</strong></dd></div>`,
  );
  return lines.length ? html`<section class="decisions card"><dl>${lines}</dl></section>` : nothing;
}
