// What a hall sees on the wall: how to join and who is present, the motion while it is open, and then the verdict.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { readQuestion } from "../../lib/definitions/definition.mjs";
import { isNamed } from "../../lib/scheme/name.mjs";
import { branding, logo } from "../../ui/branding.mjs";
import { asWritten } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { qrCode } from "../../ui/qr.mjs";
import { debateAnnouncement, voteAnnouncement } from "../announcements.mjs";
import { askedView, backgroundView, debateView, isTitledByQuestion } from "../debate.mjs";
import { progressOf, stateNotice, votedIn } from "../state.mjs";
import { verdictView } from "../verdict.mjs";

/**
 * @typedef {{id: string, known: Record<string, any>, isLive: boolean, aheadMs: number}} Wall
 * `aheadMs`: the nodes' clock.
 */

/** A closing time further away is only the one that every vote with codes has. */
const COUNTDOWN_MS = 3_600_000;

/** @param {Wall} wall */
export function wallView(wall) {
  const { meeting, presence, vote, opening } = wall.known;
  const debate = wall.known.debate?.id ? wall.known.debate : null;
  const hasVote = !debate && vote && vote.id === opening?.id;
  return html`
    <div class="wall ${hasVote || debate ? "" : "lobby"}">
      <h1>${logo()}<span>${branding.name ? html`<span class="organisation">${asWritten(branding.name)}</span> ` : nothing}<bdi>${meeting.title}</bdi></span></h1>
      <div id="stage" tabindex="0" role="region" aria-label=${t("meeting.title")}>
        ${stateNotice(meeting, meeting.place)} ${hasVote ? [backgroundView(vote), stage(wall)] : nothing} ${debate ? debateView(debate) : nothing}
        ${hasVote || debate || meeting.resumes_at || meeting.state === "ended" ? nothing : html`<p class="invited">${t("meeting.once")}</p>`}
      </div>
      <div class="door">${meeting.state === "ended" ? nothing : joining(wall)} ${presence && !meeting.adjourned_at ? quorum(presence) : nothing}</div>
      <div class="foot">${wall.isLive ? (hasVote && foot(wall)) || nothing : html`<p class="lost" role="alert">${t("meeting.offline")}</p>`}</div>
    </div>`;
}

/** @param {Wall} wall */
export function wallAnnouncements({ known: { vote, opening, debate, turnout } }) {
  const questions = vote && vote.id === opening?.id ? questionsOf(opening) : undefined;
  return [debateAnnouncement(debate), voteAnnouncement(vote, questions, turnout)];
}

/** The same argument gives the same answer without the work. */
function remembering(work) {
  let [last, answer] = [undefined, undefined];
  return (given) => {
    if (given !== last) [last, answer] = [given, work(given)];
    return answer;
  };
}

const questionsOf = remembering((opening) =>
  opening.questions.map((question) => ({
    ...readQuestion(question),
    oneOffice: opening.one_office && !traitsOf(question.method).isMotion,
  })),
);
const square = remembering((url) => qrCode(url, url));

/** @param {Wall} wall */
function joining({ id, known }) {
  const { origin, host } = new URL(document.baseURI);
  return html`${square(`${origin}/meeting/#${id}`)}
    <p>${t("meeting.join")} <strong dir="ltr" translate="no">${host}<wbr />/${known.meeting.way === "mail" ? "meeting" : "vote"}</strong></p>`;
}

function quorum(presence) {
  const { present, members, present_weight: weight, members_weight: whole, needed, has_quorum: hasQuorum } = presence;
  const isOfShares = presence.quorum_by === "weight" && whole !== members;
  const state = hasQuorum ? "" : presence.lost_quorum ? ".lost" : ".not";
  const text = t(`meeting.quorum${state}${isOfShares ? ".weight" : ""}`, { weight, whole });
  const line = html`<p class="quorum ${hasQuorum ? "good" : "warn"}">${text}</p>`;
  return html`<p class="presence">${t("meeting.presence", { present, members })}</p>${needed === null ? nothing : line}`;
}

/** @param {Wall} wall */
function stage({ known: { vote, opening } }) {
  const { title, description, scheme, excluded: count } = opening;
  const questions = questionsOf(opening);
  if (vote.status === "tallied") return verdictView(questions, vote);
  const isTitled = isTitledByQuestion(title, questions);
  const asked = (question, number) => {
    const candidates = [...question.options, ...question.declared];
    const names = (vote.withdrawn ?? []).filter(([from]) => from === number).map(([, option]) => candidates[option]);
    const withdrawn = html`<p class="withdrawn"><strong>${t("vote.withdrawn", { names: names.join(", ") })}</strong></p>`;
    return [askedView(question), names.length ? withdrawn : nothing];
  };
  return html`${isNamed({ scheme }) ? html`<p><strong>${t("vote.named")}</strong></p>` : nothing}
    ${isTitled ? nothing : html`<p class="soft"><bdi>${title}</bdi></p>`}
    ${description ? html`<p class="lines" dir="auto">${description}</p>` : nothing} ${questions.map(asked)}
    ${count ? html`<p class="hint">${t("meeting.excluded.count", { count })}</p>` : nothing}`;
}

/** @param {Wall} wall */
function foot({ known: { vote, turnout }, aheadMs }) {
  if (vote.status === "tallied") return nothing;
  const said = progressOf(vote, turnout);
  if (vote.status !== "open") return html`<p class=${vote.show_of_hands ? "open" : ""}>${said}</p>`;
  const left = Date.parse(vote.closes_at) - Date.now() - aheadMs;
  const countdown =
    left < COUNTDOWN_MS ? html`<p role="timer">${t("meeting.left", { time: clock(left) })}</p>` : nothing;
  return html`<p class="open">${t("meeting.open")}</p>${countdown}<p>${said}</p>
    <progress aria-label=${said} .max=${vote.entitled} .value=${votedIn(vote, turnout)}></progress>`;
}

function clock(ms) {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}
