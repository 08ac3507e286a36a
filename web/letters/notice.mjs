// @ts-check
// What letters say of a meeting, and of an election's motions.
// `voting/meetings/notice.py` does the same for a meeting's emails and the command.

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

/**
 * Returns each motion with its wording below it, or nothing if the title says it all.
 * @param {{title: string, questions?: Pick<Schemas["Question"], "text" | "method" | "full_text">[]}} election
 */
export function motionsOf({ title, questions = [] }) {
  const motions = questions
    .filter(({ method }) => traitsOf(method).isMotion)
    .map(({ text, full_text: wording }) => [text, wording].filter(Boolean).join("\n"));
  return motions.every((motion) => motion === title) ? [] : motions;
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
