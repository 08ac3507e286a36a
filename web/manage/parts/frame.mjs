// @ts-check
// What stands above a screen. Either that is the election's title, state and tabs, or only the way back.

import { asWritten } from "../../ui/components.mjs";
import { backLink, tabs } from "../../ui/controls.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { isDeleted, isPaused, phaseOf, votesIn } from "./next.mjs";
import { address, readRoute } from "./route.mjs";
import { electionTabs, mayDraft } from "./stages.mjs";
import { meetingTabs } from "./tabs.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { MenuGroup } from "../../ui/controls.mjs"
 * @import { Desk } from "../desk.mjs"
 * @typedef {{tag: string, isGood: boolean, text: string}} Status
 * @typedef {Schemas["ResultsView"] | null} Results
 * @typedef {{isWide?: boolean, results?: Results}} Framing Only the results say when voting ended, and whether the count is final.
 */

const WIDE_SCREENS = ["results", "live"];

const currentScreen = () => readRoute(location.hash).screen;

/** @param {Desk} desk @returns {string[]} */
const tabsOf = (desk) => (desk.election.meeting ? meetingTabs(desk) : electionTabs(desk));

/** @param {Desk} desk */
const isUnderTabs = (desk) => tabsOf(desk).includes(currentScreen());

/** Draws a screen's heading. Under the tabs, only screen readers need it. @param {Desk} desk @param {unknown} text */
export const screenTitle = (desk, text) =>
  isUnderTabs(desk) ? html`<h2 class="unseen">${text}</h2>` : html`<h1>${text}</h1>`;

/** Draws a screen with its frame. @param {Desk} desk @param {unknown} content @param {Framing} screen */
export function framed(desk, content, { isWide, results }) {
  const hasTabs = isUnderTabs(desk);
  const width = isWide || WIDE_SCREENS.includes(currentScreen()) ? "wide" : "";
  return html`<div class=${hasTabs ? "tabbed" : "list"}>
    <div class="frame no-print">${hasTabs ? heading(desk, results) : wayBack(desk)}</div>
    <div class="screen ${width}">${content}</div>
  </div>`;
}

/** Lists the pages that end every election's "More actions". @param {Desk} desk @returns {MenuGroup} */
export function electionActions({ election, isObserver }) {
  if (election.meeting) return [];
  const isFinished = ["tallied", "cancelled"].includes(election.status);
  const screens = [!isObserver && mayDraft() && "copy", "committee", !isObserver && isFinished && "tidy"];
  return screens.map((screen) => screen && { label: t(`more.${screen}`), href: address(election.id, screen) });
}

/** @param {Desk} desk @param {Results} [results] */
function heading(desk, results) {
  const { election, meeting } = desk;
  const { tag, isGood, text } = meeting ? meetingStatus(meeting, election) : electionStatus(election, results);
  const links = tabsOf(desk).map((screen) => ({
    label: t(screen === "summary" ? "chair.prepare" : `stage.${screen}`),
    href: address(election.id, screen),
    isCurrent: screen === currentScreen(),
  }));
  const isVoteOfMeeting = election.meeting && !meeting;
  return html`
    ${isVoteOfMeeting ? backLink(`#${election.meeting}`, t("stage.meeting")) : backLink("#", t("manage.elections"))}
    <h1>${asWritten(desk.draft.title)}</h1>
    <p class="status-line"><span class="tag ${isGood ? "good" : ""}">${tag}</span> ${text}</p>
    ${tabs(t(meeting ? "chair.tabs" : "stage.all"), links)}
  `;
}

/** @param {Desk} desk */
function wayBack(desk) {
  const { meeting, draft } = desk;
  if (!draft.title) return nothing;
  const isAfterwards = currentScreen() === "tidy" || (currentScreen() === "copy" && meeting?.state === "ended");
  if (meeting) return backLink(desk.addressOf(isAfterwards ? "minutes" : "summary"), asWritten(draft.title));
  const [firstTab] = tabsOf(desk);
  return backLink(desk.addressOf(firstTab ?? "summary"), asWritten(draft.title));
}

/** @param {Schemas["MeetingView"]} meeting @param {Schemas["ElectionView"]} list @returns {Status} */
function meetingStatus({ state, began_at: began, opens_at: opens, resumes_at: resumes }, list) {
  const time = resumes ?? began ?? opens;
  const text = time ? t("status.meeting", { time: moment(time, list) }) : "";
  return { tag: t(`chair.state.${state}`), isGood: state === "ended", text };
}

/** @param {Schemas["ElectionView"]} election @param {Results} [results] @returns {Status} */
function electionStatus(election, results) {
  const { status, concluded, on_paper: onPaper, roll_size: roll } = election;
  if (concluded) return { tag: t("status.final"), isGood: true, text: t("conclude.done") };
  const hasVotes = ["open", "closed", "published", "tallied"].includes(status);
  const withOffline = election.meeting ? "status.voted.offline" : "status.voted.paper";
  const turnout = t(onPaper ? withOffline : "status.voted", { count: votesIn(election), roll, onPaper });
  const ended = status === "tallied" && results?.ended;
  const time = ended ? t("status.ended", { time: moment(ended, election) }) : timeOf(election);
  const isFinal = ended && results.final && !results.disputed && !results.decision?.some(({ tie }) => tie);
  const state = isDeleted(election) ? "deleted" : isFinal ? "final" : phaseOf(election);
  const text = [hasVotes && turnout, time].filter(Boolean).join(" ");
  return { tag: t(`status.${state}`), isGood: status === "tallied", text };
}

/** Says when voting begins or ends. `closes_at` is only the plan, so it says nothing afterwards. @param {Schemas["ElectionView"]} election */
function timeOf(election) {
  const { status, meeting, opens_at: opens, closes_at: closes } = election;
  if (status === "scheduled") return t("open.opens", { time: moment(opens, election) });
  if (status === "open" && !meeting && !isPaused(election))
    return closes ? t("open.closes", { time: moment(closes, election) }) : t("open.byhand");
  return ["closed", "published"].includes(status) ? t("live.over") : "";
}
