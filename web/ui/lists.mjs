// @ts-check
// The candidates of an election by lists, to read: each list's name, and below it its people in their order.

import { asWritten } from "./components.mjs";
import { html } from "./page.mjs";

/** With more people than this, each list is folded. */
const MAX_UNFOLDED = 200;

/**
 * @param {{rules?: Record<string, any>, options?: string[]}} question
 * @param {(name: string) => unknown} [person] Draws one candidate.
 */
export function listsView({ rules, options = [] }, person = (name) => html`<li>${asWritten(name)}</li>`) {
  /** @param {import("../lib/counting/list-rules.mjs").CandidateList} list */
  const section = ({ name, candidates }) =>
    html`<div><dt>${asWritten(name)}</dt><dd><ol>${candidates.map((candidate) => person(candidate))}</ol></dd></div>`;
  /** @param {import("../lib/counting/list-rules.mjs").CandidateList} list */
  const foldedSection = ({ name, candidates }) =>
    html`<details><summary>${asWritten(name)}</summary><ol>${candidates.map((candidate) => person(candidate))}</ol></details>`;
  if (options.length > MAX_UNFOLDED) return html`<div>${rules?.lists.map(foldedSection)}</div>`;
  return html`<dl class="candidate-lists">${rules?.lists.map(section)}</dl>`;
}
