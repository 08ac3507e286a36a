// @ts-check
// The items of a list that was copied from a document or a chat, such as the names of candidates.

import { PASTED } from "./words.mjs";

const MARK = new RegExp(String.raw`^(?:(?:${PASTED.mark})\s+|${PASTED.bullet}\s*)(?=\S)`);

/** Here the mark is part of a range or an amount, as in "1 - 2 pm" and "- 3 %". */
const FIGURE = /^(?:\d+ [-\u2013]\s+\d|[-+\u2013]\s+(?:\p{Sc}\d|[\d.,]+\s*[%\p{Sc}]))/u;

/** Whether the marks count from 1 or from a. @param {string[]} marks */
const areCounted = (marks) =>
  marks.every((mark, at) => Number(mark.match(/\d+/)?.[0]) === at + 1 || mark === `${String.fromCharCode(97 + at)})`);

/** Whether they are all the same bullet. @param {string[]} marks */
const areBullets = (marks) => new Set(marks).size === 1 && !/\w/.test(marks[0]);

/**
 * Without the list's own bullets or numbers. Anything else stays as it was pasted, such as "12. Mai" or "1. FC Köln".
 * @param {string} text
 */
export function pastedOptions(text) {
  const lines = text
    .split(/\r\n|\n|\r/)
    .map((line) => line.trim())
    .filter(Boolean);
  const marks = lines.map((line) => MARK.exec(line)?.[0].trim() ?? "");
  // A selection easily misses one bullet. Among figures, a line without one suggests that the others are signs.
  const bullets = /\d/.test(text) ? marks : marks.filter(Boolean);
  const isList = (areCounted(marks) || areBullets(bullets)) && !lines.every((line) => FIGURE.test(line));
  return isList ? lines.map((line) => line.replace(MARK, "")) : lines;
}
