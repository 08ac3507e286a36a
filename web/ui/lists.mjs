// @ts-check
// The candidates of an election by lists, to read: each list's name, and below it its people in their order.

import { asWritten } from "./components.mjs";
import { html } from "./page.mjs";

/**
 * @param {{rules?: Record<string, any>}} question
 * @param {(name: string) => unknown} [person] Draws one candidate.
 */
export function listsView({ rules }, person = (name) => html`<li>${asWritten(name)}</li>`) {
  /** @param {import("../lib/counting/list-rules.mjs").CandidateList} list */
  const section = ({ name, candidates }) =>
    html`<div><dt>${asWritten(name)}</dt><dd><ol>${candidates.map((candidate) => person(candidate))}</ol></dd></div>`;
  return html`<dl class="candidate-lists">${rules?.lists.map(section)}</dl>`;
}
