// How far a meeting is, in the words that phones and the projector share.

import { annulment } from "../lib/statements/index.mjs";
import { textOf } from "../ui/charts/wording.mjs";
import { asWritten, notice } from "../ui/components.mjs";
import { moment, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";

/** "planned", "running", "adjourned" or "ended". @param {any} meeting Its status. */
export const phaseOf = (meeting) => (meeting?.adjourned_at ? "adjourned" : meeting?.state);

/** For a login that has no place in the meeting. */
export const strangerText = () => `${t("meeting.stranger")}. ${t("meeting.stranger.text")}`;

/** Nothing while it runs. @param {any} meeting Its status. @param {string | null} [place] Of its next sitting. */
export function stateNotice(meeting, place) {
  const [state, opens] = [phaseOf(meeting), meeting?.opens_at];
  if (!meeting || state === "running") return nothing;
  if (meeting.resumes_at) {
    const date = t("meeting.resumes", { time: moment(meeting.resumes_at, meeting) });
    return notice({ title: t("meeting.adjourned"), text: [date, place ? html`<br />${asWritten(place)}` : nothing] });
  }
  const beforehand = html`${opens ? html`${moment(opens, meeting)}<br />` : nothing}${t("meeting.planned.text")}`;
  return notice({ title: t(`meeting.${state}`), text: state === "planned" ? beforehand : "" });
}

/** Whether a vote's ballots count for nothing, so that "recorded" would mislead. @param {any} vote Its event. */
export const isVoid = (vote) => Boolean(vote.annulled) || vote.status === "cancelled";

/** Tells whether everybody is ticked off, so that nobody votes by phone. @param {any} vote Its event. @param {any} turnout */
export const isAllByHand = (vote, turnout) => turnout?.id === vote.id && turnout.on_paper === vote.entitled;

/** Of a vote that has no verdict. @param {any} vote Its event. @param {any} turnout */
export function progressOf(vote, turnout) {
  if (vote.annulled) return textOf(...annulment(vote.annulled));
  if (vote.after_restore === "cancelled") return t("restored.cancelled");
  if (vote.status === "cancelled") return t("vote.stopped.cancelled");
  if (vote.show_of_hands) return t(isAllByHand(vote, turnout) ? "meeting.hands.all" : "meeting.hands");
  if (vote.status !== "open") return t(vote.keys_missing ? "meeting.trustees" : "meeting.counting");
  return t("meeting.turnout", { cast: votedIn(vote, turnout), entitled: vote.entitled });
}

/** By phone and by hand. */
export const votedIn = (vote, turnout) => (turnout?.id === vote.id ? turnout.cast + (turnout.on_paper ?? 0) : 0);
