// @ts-check
// What was typed for a simple vote goes along when it turns out to be a meeting.

import { isBegun } from "../contests/contest.mjs";
import { proposedTitle } from "../contests/starting-points.mjs";
import { forget, kept, keptList, moveNewList } from "../parts/keep.mjs";
import { MEETING_FROM_START, NEW } from "../parts/route.mjs";
import { beginVote } from "./editor.mjs";

/** @typedef {{title: string, contests: import("../contests/contest.mjs").Contest[]}} Typed `title` is "" unless somebody typed it. */

/** Null if the organiser did not come from the simple form, or typed nothing there. @returns {Typed | null} */
export function typedAtStart() {
  if (location.hash !== MEETING_FROM_START) return null;
  /** @type {import("../contests/draft.mjs").Draft | null} */
  const draft = kept(NEW);
  const title = !draft?.contests || draft.title === proposedTitle(draft.contests) ? "" : draft.title;
  const contests = draft?.contests?.filter(isBegun) ?? [];
  return title || contests.length || keptList(NEW) ? { title, contests } : null;
}

/** @param {Typed} typed @param {import("#api").Schemas["MeetingView"]} meeting */
export function moveToMeeting({ contests }, meeting) {
  if (contests.length) beginVote(meeting, contests);
  moveNewList(meeting.id);
  forget(NEW);
}
