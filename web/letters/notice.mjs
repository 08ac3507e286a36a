// @ts-check
// What the invitation to a meeting says of it, for letters.
// `voting/meetings/notice.py` does the same for emails and the command.

import { traitsOf } from "../lib/counting/traits.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {{place: string, chair: string, items: string[]}} Notice Each item has its title, and below it its wording.
 */

/** Names the candidates in one line, or in one for each list. @param {Schemas["Question"]} question @returns {string[]} */
function candidateLines({ method, options, rules }) {
  const { isMotion, hasLists } = traitsOf(method);
  if (isMotion) return [];
  if (!hasLists) return [options.filter((_, at) => at !== rules?.none_of_these).join(", ")];
  const lists = /** @type {import("../lib/counting/list-rules.mjs").CandidateList[]} */ (rules?.lists ?? []);
  return lists.map(({ name, candidates }) => `${name}: ${candidates.join(", ")}`);
}

/** @param {Schemas["MeetingView"]} meeting @returns {Notice} */
export function noticeOf({ agenda, votes }) {
  const items = (agenda?.items ?? []).map(({ id, title, text }) => {
    const { questions = [], unopposed = [] } = votes.find((vote) => vote.id === id) ?? {};
    const wording = questions.flatMap((question) => [
      question.text === title ? "" : question.text,
      question.full_text,
      ...candidateLines(question),
    ]);
    const offices = unopposed.flatMap(({ position, names }) => [position === title ? "" : position, names.join(", ")]);
    return [title, text, ...wording, ...offices].filter(Boolean).join("\n");
  });
  return { place: agenda?.place ?? "", chair: agenda?.chair ?? "", items };
}
