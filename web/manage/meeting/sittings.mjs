// @ts-check
// The sitting that a meeting is in, or is adjourned to.

import { t } from "../../ui/i18n.mjs";
import { amount } from "../../ui/rules.mjs";
import { keep, kept } from "../parts/keep.mjs";

/**
 * @typedef {import("#api").Schemas["MeetingView"]} Meeting
 * @typedef {import("#api").Schemas["SittingView"]} Sitting
 */

/** Returns the sitting that was called last. Its quorum is in force. @param {Meeting} meeting @returns {Sitting} */
export function newestSitting({ sittings, quorum, opens_at, agenda }) {
  return sittings?.at(-1) ?? { number: 1, quorum, opens_at, place: agenda?.place ?? "", called_at: null };
}

/** Returns the sitting that was called during this adjournment, and can still be corrected. @param {Meeting} meeting */
export function comingSitting(meeting) {
  const sitting = newestSitting(meeting);
  return Date.parse(sitting.called_at ?? "") >= Date.parse(meeting.adjourned_at ?? "") ? sitting : undefined;
}

/** Lists the sittings after the first that have begun. @param {Meeting | null | undefined} meeting */
export const begunSittings = (meeting) =>
  meeting?.sittings?.filter((sitting) => sitting !== comingSitting(meeting)) ?? [];

/** The minutes have it once a vote was opened, or another sitting was called. @param {Meeting} meeting */
export const isFirstQuorumFixed = (meeting) =>
  meeting.votes.some(({ eid }) => eid) || newestSitting(meeting).number > 1;

/** Words the quorum in force. @param {Meeting} meeting */
export function quorumText(meeting) {
  const { quorum } = newestSitting(meeting);
  if (quorum) return t(`chair.quorum.needs.${meeting.quorum_by}`, { needs: amount(quorum) });
  return t(meeting.quorum ? "sitting.quorum.present" : "chair.quorum.none");
}

/** Remembers in this browser that the members were told of the newest sitting. @param {Meeting} meeting */
export const noteAnnounced = (meeting) => keep(`announced:${meeting.id}`, JSON.stringify(newestSitting(meeting)));

/** @param {Meeting} meeting */
export const isAnnounced = (meeting) => kept(`announced:${meeting.id}`) === JSON.stringify(newestSitting(meeting));
