// @ts-check
// The items of a list that was copied from a document or a chat, such as the names of candidates.

import { PASTED } from "./words.mjs";

const MARK = new RegExp(String.raw`^(?:(?:${PASTED.mark})\s+|${PASTED.bullet}\s*)(?=\S)`);

/**
 * Without bullets and numbers. A number is a mark only if all lines are numbered in a row, so "1. FC Köln" keeps its.
 * @param {string} text
 */
export function pastedOptions(text) {
  const lines = text
    .split(/\r\n|\n|\r/)
    .map((line) => line.trim())
    .filter(Boolean);
  const numbers = lines.map((line) => Number(MARK.exec(line)?.[0].match(/\d+/)?.[0]));
  const areNumbered = numbers.every((number, at) => number === numbers[0] + at);
  return lines.map((line, at) => (areNumbered || Number.isNaN(numbers[at]) ? line.replace(MARK, "") : line));
}
