// @ts-check
// The card in the middle of the chair's desk. Its body and its warnings scroll, so the rules and the buttons stay in sight.

import { asWritten } from "../../../ui/components.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";

/**
 * @typedef {object} Card
 * @property {string} title
 * @property {string[]} labels What it is, above the title. Empty ones are skipped.
 * @property {{text: string, kind?: "good" | "warn"}} [tag] Its state.
 * @property {unknown} body
 * @property {unknown} [facts] How the vote is decided.
 * @property {unknown} [warnings] Also the choices on which the buttons depend.
 * @property {unknown} [tools] Links to what is seldom needed.
 * @property {unknown} [buttons]
 */

/** A title can be a whole motion. Beyond so many characters it gets smaller type. */
const LONG_TITLE = 60;

/** The next card's button takes the place of the last one, so the second click of a double click could open a vote. */
const IGNORING_DOUBLE_CLICKS = {
  capture: true,
  handleEvent: (/** @type {MouseEvent} */ event) => event.detail > 1 && event.stopPropagation(),
};

/** @param {Card} card */
export function cardView(card) {
  const { title, labels, tag, body, facts = nothing, warnings = nothing, tools = nothing, buttons = nothing } = card;
  return html`<section class="now" aria-labelledby="now-title">
    <header>
      <p>${labels.filter(Boolean).join(" · ")}</p>
      <h2 id="now-title" class=${title.length > LONG_TITLE ? "long-title" : ""} tabindex="-1">${asWritten(title)}</h2>
      ${tag ? html`<span class="tag ${tag.kind ?? ""}">${tag.text}</span>` : nothing}
    </header>
    <div class="now-body" tabindex="0" role="group" aria-label=${t("desk.details")}>${body}</div>
    <div class="now-rules">${facts}</div>
    <div class="now-warnings" tabindex="0" role="group" aria-label=${t("desk.warnings")}>${warnings}</div>
    <div class="tools">${tools}</div>
    <footer class="actions" @click=${IGNORING_DOUBLE_CLICKS}>${buttons}</footer>
  </section>`;
}
