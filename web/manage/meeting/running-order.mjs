// @ts-check
// The agenda on the chair's desk: where the meeting stands, and what the room is shown.

import { inNumberedOrder } from "../../meeting/order.mjs";
import { asWritten } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { isAllUnopposed } from "../next.mjs";
import { address } from "../route.mjs";
import { rowButton } from "./controls.mjs";
import { itemsOf, showForDebate } from "./items.mjs";
import { putFirst, stateOf, waiting } from "./votes.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Desk } from "../desk.mjs"
 */

/** The screen that shows its result, or "". @param {Schemas["MeetingView"]} meeting @param {Schemas["ElectionView"]} vote */
function resultAddress(meeting, vote) {
  if (vote.eid) return address(vote.id, "results");
  return isAllUnopposed(vote) ? address(meeting.id, "agenda") : "";
}

/** @param {Desk} desk @param {boolean} isVoteOpen */
export function runningOrder(desk, isVoteOpen) {
  const meeting = /** @type {Schemas["MeetingView"]} */ (desk.meeting);
  /** @param {Schemas["ItemView"]} item */
  const line = (item) => {
    const vote = meeting.votes.find(({ id }) => id === item.id);
    const isShown = meeting.agenda?.debated === item.id;
    const isToCome = !vote || waiting(meeting).includes(vote);
    const title = asWritten(item.title);
    const result = vote && resultAddress(meeting, vote);
    const amended = itemsOf(desk).find(({ id }) => id === item.amends);
    return html`<li aria-current=${isShown || vote?.status === "open" ? "step" : nothing}>
      <p>${item.number ? `${item.number}. ` : nothing}<strong>${result ? html`<a href=${result}>${title}</a>` : title}</strong>
        ${vote && !isToCome ? html`<span class="tag">${stateOf(vote)}</span>` : nothing}
        ${isShown ? html`<span class="tag">${t("agenda.shown")}</span>` : nothing}</p>
      ${amended ? html`<p class="soft small">${t("meeting.amends", { title: amended.title })}</p>` : nothing}
      ${isToCome && !isVoteOpen && !desk.isObserver ? showButton(desk, item, isShown) : nothing}
    </li>`;
  };
  return html`<h2>${t("stage.agenda")}</h2><ol class="items" id="items">${inNumberedOrder(itemsOf(desk)).map(line)}</ol>`;
}

/** @param {Desk} desk @param {Schemas["ItemView"]} item @param {boolean} isShown */
function showButton(desk, item, isShown) {
  const toggle = () =>
    desk.try(async () => {
      if (item.is_vote && !isShown) await putFirst(desk, [item]);
      await showForDebate(desk, isShown ? null : item.id);
    });
  return rowButton(t(isShown ? "agenda.hide" : "agenda.show"), item.title, toggle);
}
