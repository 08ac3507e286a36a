// @ts-check
// What was typed for a simple vote goes along when it turns out to be a meeting.

import { forget, kept, keptList, moveNewList } from "../draft/keep.mjs";
import { beginVote } from "../meeting/editor.mjs";
import { MEETING_FROM_START, NEW } from "../route.mjs";
import { isUntouched, proposedTitle } from "./starting-points.mjs";

/** @typedef {{title: string, questions: any[]}} Typed `title` is "" unless somebody typed it. */

/** Null if the organiser did not come from the simple form, or typed nothing there. @returns {Typed | null} */
export function typedAtStart() {
  if (location.hash !== MEETING_FROM_START) return null;
  /** @type {import("./starting-points.mjs").Draft | null} */
  const draft = kept(NEW);
  const title = !draft || draft.title === proposedTitle(draft) ? "" : draft.title;
  const questions = draft?.questions.filter((question) => !isUntouched(question)) ?? [];
  return title || questions.length || keptList(NEW) ? { title, questions } : null;
}

/** @param {Typed} typed @param {import("#api").Schemas["MeetingView"]} meeting */
export function moveToMeeting({ questions }, meeting) {
  if (questions.length) beginVote(meeting, questions);
  moveNewList(meeting.id);
  forget(NEW);
}
