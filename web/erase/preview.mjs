// @ts-check
// What an erasure takes, what stays and what it waits for, as the person and an admin both see it.

import { ask, asWritten, button, dialog, notice } from "../ui/components.mjs";
import { moment, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["ErasurePreview"]} Preview
 * @typedef {Schemas["AffectedElection"]} Affected
 */

/** Nothing if there are no items. @param {string} introduction @param {unknown[]} items */
export function listed(introduction, items) {
  if (!items.length) return nothing;
  return html`<p>${introduction}</p><ul>${items.map((item) => html`<li>${item}</li>`)}</ul>`;
}

/** @param {Affected} election */
export const titleOf = ({ title }) => (title ? asWritten(title) : t("erase.draft"));

/** Each election that has such words, with them. @param {Affected[]} elections @param {"public" | "doubts"} kind */
export function withWords(elections, kind) {
  return elections
    .filter((election) => election[kind].length)
    .map((election) => html`${titleOf(election)}: <strong>${asWritten(election[kind].join(", "))}</strong>`);
}

/**
 * @param {Preview} preview @param {import("../ui/work.mjs").Work} work @param {() => unknown} onErase
 * @param {unknown} [more] Further details of what goes.
 */
export function previewView(preview, work, onErase, more = nothing) {
  const { person, elections, kept_until: keptUntil, requested } = preview;
  const details = [...person.names, ...person.emails].map(asWritten);
  const blocking = elections.filter(({ blocks }) => blocks).map(titleOf);
  const mayAsk = keptUntil ? !requested : !blocking.length;
  return html`
    <h2>${t("erase.goes")}</h2>
    <ul>
      ${details.map((detail) => html`<li><strong>${detail}</strong></li>`)}
      ${person.account ? html`<li>${t("erase.account")}</li>` : nothing}
    </ul>
    <p>${t("erase.goes.text")}</p> ${more}
    <h2>${t("erase.stays")}</h2>
    <p>${t("erase.stays.text")}</p>
    ${listed(t("erase.public"), withWords(elections, "public"))}
    ${blocking.length || keptUntil ? html`<h2>${t("erase.waits")}</h2>` : nothing}
    ${listed(t("erase.blocked"), blocking)}
    ${keptUntil ? html`<p>${t("erase.kept", { time: moment(keptUntil) })}</p>` : nothing}
    ${requested ? notice({ kind: "good", text: t("erase.requested") }) : nothing} ${work.problems()}
    ${mayAsk ? confirmation(work, onErase) : nothing}
  `;
}

/** @param {import("../ui/work.mjs").Work} work @param {() => unknown} onYes */
function confirmation(work, onYes) {
  const label = t("erase.go");
  const text = html`<p>${t("erase.sure")}</p>`;
  return html`
    <div class="actions">${button(label, { kind: "danger", busy: work.busy, onClick: () => ask("erase") })}</div>
    ${dialog({ id: "erase", title: label, text, kind: "danger", yes: label, no: t("erase.keep"), onYes })}
  `;
}
