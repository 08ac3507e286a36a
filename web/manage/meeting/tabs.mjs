// @ts-check
// A meeting's three tabs, and which screens lie behind them.

import { isNamed } from "../../lib/scheme/name.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { address, readRoute } from "../route.mjs";

/** @import { Desk } from "../desk.mjs" */

const TABS = ["summary", "room", "minutes"];
/** Observers read these too, also after the meeting. */
const RECORDS = ["summary", "minutes", "voters", "nominations", "proxies", "committee", "tidy"];

/** The screens that a meeting, or one of its votes, has now. @param {Desk} desk */
export function meetingScreens({ election, meeting, isObserver, mails }) {
  if (!meeting) return isObserver || isNamed(election) ? ["results", "voters"] : ["results", "voters", "trustees"];
  if (meeting.state === "ended") return RECORDS;
  const screens = [...RECORDS, "agenda", "room"];
  if (isObserver) return screens;
  screens.push("meeting", "trustees", "documents");
  if (mails) screens.push("invite");
  if (election.organiser_key) screens.push("letters");
  return screens;
}

/** Where an address leads that names none of them. @param {Desk} desk */
export const usualScreen = ({ meeting }) =>
  meeting ? { planned: "summary", running: "room", ended: "minutes" }[meeting.state] : "results";

/** @param {Desk} desk */
export function meetingTabs(desk) {
  const { election, meeting } = desk;
  const { screen } = readRoute(location.hash);
  const isTab = TABS.includes(screen);
  const parent = meeting && screen !== "tidy" ? "summary" : "minutes";
  /** @param {string} name */
  const tab = (name) => {
    const label = t(name === "summary" ? "chair.prepare" : `stage.${name}`);
    if (meeting && !meetingScreens(desk).includes(name)) return html`<a role="link" aria-disabled="true">${label}</a>`;
    const current = name === screen ? "page" : String(!isTab && name === parent);
    return html`<a href=${address(election.meeting, name)} aria-current=${current}>${label}</a>`;
  };
  return html`<nav class="no-print" aria-label=${t("chair.tabs")}>
    <div class="tabs">${TABS.map(tab)}</div>
    ${["summary", "room"].includes(screen) ? nothing : whereabouts(desk, screen, !isTab && parent === "summary")}
  </nav>`;
}

/** The name of the meeting or the vote, with the ways on from this screen. @param {Desk} desk @param {string} screen @param {boolean} isPartOfSummary */
function whereabouts(desk, screen, isPartOfSummary) {
  /** @param {string} name */
  const link = (name) =>
    html`<a class="stage" href=${desk.addressOf(name)} aria-current=${name === screen ? "page" : "false"}>${t(`stage.${name}`)}</a>`;
  return html`<div class="whereabouts">
    <p class="stages-title"><bdi>${desk.draft.title}</bdi></p>
    ${isPartOfSummary ? html`<a class="back" href=${desk.addressOf("summary")}>${t("summary.back")}</a>` : nothing}
    ${desk.meeting ? nothing : meetingScreens(desk).map(link)}
  </div>`;
}
