// @ts-check
// Who is elected without a vote. It needs the messages "charts".

import { listed } from "./charts/words.mjs";
import { asWritten } from "./components.mjs";
import { t } from "./i18n.mjs";
import { html, nothing } from "./vendor/lit-html.js";

/** @typedef {import("#api").Schemas["Unopposed"]} Unopposed */

/** @param {Unopposed} seats */
export const unopposedSentence = ({ names }) => t("decision.unopposed", { names: listed(names) });

/** Where there is no summary of decisions to list them. @param {{unopposed?: Unopposed[]}} election */
export function unopposedView({ unopposed = [] }) {
  const lines = unopposed.map(
    (seats) =>
      html`<p><span class="soft">${asWritten(seats.position)}</span><br /><strong>${unopposedSentence(seats)}</strong></p>`,
  );
  return lines.length ? html`<section class="card field">${lines}</section>` : nothing;
}
