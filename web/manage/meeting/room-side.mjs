// @ts-check
// Beside the item in focus: how many members are present, and what the projector and the phones show.

import { asWritten } from "../../ui/components.mjs";
import { icon } from "../../ui/controls.mjs";
import { locale, parts, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { awaitsHands } from "./business.mjs";
import { outcomeOf } from "./item-state.mjs";

/** @import { Business } from "./business.mjs" */

/** Draws the one large number of a sentence. @param {number} number */
export const largeFigure = (number) => html`<span class="large-figure">${number.toLocaleString(locale())}</span>`;

/** @param {import("#api").Schemas["MeetingView"]} meeting */
export function presenceView({ presence, quorum_by: by, quorum: firstQuorum, adjourned_at: adjournedAt }) {
  const { present, members, present_weight: weight, members_weight: whole, has_quorum: hasQuorum } = presence;
  const isWeighted = whole !== members || weight !== present;
  const quorum = t(`chair.quorum.${hasQuorum ? "reached" : "missed"}.${by}`, {
    needed: presence.needed ?? 0,
    weight,
    whole,
  });
  const isInQuorum = hasQuorum !== null && !adjournedAt && by === "weight";
  const tag = html`<p class="tag ${hasQuorum ? "good" : "warn"}">${icon(hasQuorum ? "check" : "warning")}${quorum}</p>`;
  const anyNumber = firstQuorum ? html`<p>${t("sitting.quorum.present")}</p>` : nothing;
  return html`<div class="presence" role="status">
    <p>${parts("chair.presence", { present: largeFigure(present), members })}</p>
    ${presence.represented ? html`<p>${t("chair.presence.represented", { represented: presence.represented })}</p>` : nothing}
    ${isWeighted && !isInQuorum ? html`<p>${t("chair.presence.weight", { weight, whole })}</p>` : nothing}
    ${adjournedAt ? nothing : hasQuorum === null ? anyNumber : tag}
  </div>`;
}

/** Returns the title that the room sees, and what it reads about it. @param {Business} business @param {boolean} isByHand @returns {[string, unknown]} */
function shownInRoom(business, isByHand) {
  const { meeting, lastVote } = business;
  const debated = business.item(meeting.agenda?.debated);
  if (meeting.adjourned_at) return [meeting.title, t("meeting.adjourned")];
  if (lastVote?.status === "open") return [lastVote.title, t("meeting.open")];
  if (debated) {
    const isDeclared = business.vote(debated.id)?.declared_at;
    return [debated.title, isDeclared ? outcomeOf(business, debated.id) : t("meeting.debate")];
  }
  if (!lastVote) return [meeting.title, t("desk.room.join")];
  if (awaitsHands(lastVote)) return [lastVote.title, t(isByHand ? "desk.hands" : "meeting.counting")];
  return [lastVote.title, outcomeOf(business, lastVote.id)];
}

/** @param {Business} business @param {boolean} isByHand Whether the last vote is a show of hands. */
export function roomSees(business, isByHand) {
  const [title, state] = shownInRoom(business, isByHand);
  return html`<h2>${t("desk.room")}</h2>
    <div class="room-wall"><p class="soft">${asWritten(title)}</p><p><strong>${state}</strong></p></div>`;
}
