// @ts-check
// A meeting's three tabs, and which screens lie behind them.

import { isNamed } from "../../lib/scheme/name.mjs";
import { mayDraft } from "./stages.mjs";

/** @import { Desk } from "../desk.mjs" */

const TABS = ["summary", "room", "minutes"];
/** Observers read these too, also after the meeting. */
const RECORDS = ["summary", "minutes", "voters", "nominations", "proxies", "committee", "tidy"];

/** The screens that a meeting, or one of its votes, has now. @param {Desk} desk */
export function meetingScreens({ election, meeting, isObserver, mails }) {
  if (!meeting) return isObserver || isNamed(election) ? ["results", "voters"] : ["results", "voters", "trustees"];
  const screens = isObserver || !mayDraft() ? [...RECORDS] : [...RECORDS, "copy"];
  if (meeting.state === "ended") return screens;
  screens.push("agenda", "room");
  if (isObserver) return screens;
  screens.push("meeting", "trustees", "documents");
  if (mails) screens.push("invite");
  if (election.organiser_key) screens.push("letters");
  return screens;
}

/** Where an address leads that names none of them. @param {Desk} desk */
export const usualScreen = ({ meeting }) =>
  meeting ? { planned: "summary", running: "room", ended: "minutes" }[meeting.state] : "results";

/** Lists the screens that are tabs. @param {Desk} desk */
export function meetingTabs(desk) {
  const screens = meetingScreens(desk);
  return desk.meeting ? TABS.filter((tab) => screens.includes(tab)) : screens;
}
