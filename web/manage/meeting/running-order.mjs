// @ts-check
// The agenda on the chair's desk, with the state of each item. Choosing one puts it in focus.

import { inNumberedOrder } from "../../meeting/order.mjs";
import { asWritten } from "../../ui/components.mjs";
import { icon } from "../../ui/controls.mjs";
import { annulment } from "../../ui/corrections.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { stateOfItem } from "./item-state.mjs";
import { itemsOf } from "./items.mjs";

/**
 * @import { Business } from "./business.mjs"
 * @import { Item } from "./items.mjs"
 */

const NEEDS_ATTENTION = ["count", "ruling", "further_round", "repeat", "reword"];
const MARKS = { due: icon("warning"), done: icon("check"), waiting: nothing, void: nothing };

/** @param {Business} business @param {string} id @returns {keyof typeof MARKS} */
function progressOf(business, id) {
  const entries = business.entriesOf(id);
  const vote = business.vote(id);
  if (entries.some(({ kind }) => NEEDS_ATTENTION.includes(kind)) || business.vacanciesOf(id).length) return "due";
  if (entries.length) return "waiting";
  if (vote && (annulment(vote) || vote.status === "cancelled")) return "void";
  const hasOpenRound = business.open.entries.some(({ item }) => item === business.firstRoundOf(id));
  return hasOpenRound ? "waiting" : "done";
}

/** Puts each amendment below its motion, as in the minutes. @param {Item[]} items */
function belowTheirMotions(items) {
  const ids = new Set(items.map(({ id }) => id));
  /** @param {Item} motion @returns {Item[]} */
  const withAmendments = (motion) => [
    motion,
    ...items.filter(({ amends }) => amends === motion.id).flatMap(withAmendments),
  ];
  return items.filter(({ amends }) => !ids.has(amends ?? "")).flatMap(withAmendments);
}

/** @param {Business} business @param {(id: string) => unknown} onChoose */
export function runningOrder(business, onChoose) {
  const { focus, openCount: count } = business;
  // A further round stands with its first, as an amendment does with its motion.
  const placed = itemsOf(business.desk).map((item) => ({
    ...item,
    amends: business.vote(item.id)?.first_round ?? item.amends,
  }));
  /** @param {Item} item */
  const line = ({ id, number, title }) => {
    const progress = progressOf(business, id);
    const state = stateOfItem(business, id);
    const motion = business.item(business.item(id)?.amends);
    return html`<li data-progress=${progress}>
      <button type="button" aria-current=${id === focus ? "step" : nothing} @click=${() => onChoose(id)}>
        <span class="item-number">${number ?? nothing}</span>
        <span class="item-words"><strong>${asWritten(title)}</strong>
          ${motion ? html`<small>${t("meeting.amends", { title: motion.title })}</small>` : nothing}
          ${state ? html`<small class="item-state">${state}</small>` : nothing}</span>
        ${MARKS[progress]}
      </button>
    </li>`;
  };
  return html`<div class="split"><h2>${t("stage.agenda")}</h2>
      <span class="soft">${t(count ? "desk.open" : "desk.open.none", { count })}</span></div>
    <ol class="items" id="items">${belowTheirMotions(inNumberedOrder(placed)).map(line)}</ol>`;
}
