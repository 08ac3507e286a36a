// @ts-check
// The list of elections and meetings, on the home page and in the archive.

import { asWritten } from "../../ui/components.mjs";
import { icon } from "../../ui/controls.mjs";
import { html, nothing } from "../../ui/page.mjs";

/**
 * @typedef {object} Entry The whole of it leads to `href`.
 * @property {string} title
 * @property {string} href
 * @property {string} [text]
 * @property {{count: number, roll: number, text: string}} [turnout] It is drawn as a bar.
 * @property {{label: string, isDue: boolean}} [task] What to do next, and whether the election waits for that.
 */

/** @param {Entry[]} entries */
export const electionList = (entries) => html`<ul class="panel elections">${entries.map(entryView)}</ul>`;

/** @param {Entry} entry */
function entryView({ title, href, text, turnout, task }) {
  const step = task ? html`<span class="next-step ${task.isDue ? "due" : ""}">${task.label}</span>` : nothing;
  const bar = turnout
    ? html`<progress aria-hidden="true" max=${turnout.roll} value=${turnout.count}></progress>`
    : nothing;
  return html`<li><a href=${href}>
    <div>
      <strong>${asWritten(title)}</strong>
      ${text ? html`<span class="soft">${text}</span>` : nothing} ${bar}
      ${turnout || task ? html`<span class="split">${turnout ? html`<span>${turnout.text}</span>` : nothing} ${step}</span>` : nothing}
    </div>
    ${icon("next")}
  </a></li>`;
}
