// @ts-check
// The items of a list that was copied from a document or a chat, such as the names of candidates.

import { means } from "./headings.mjs";
import { PASTED } from "./words.mjs";

const MARK = new RegExp(String.raw`^(?:(?:${PASTED.mark})\s+|${PASTED.bullet}\s*)(?=\S)`);

/** Here the mark is part of a range or an amount, as in "1 - 2 pm" and "- 3 %". */
const FIGURE = /^(?:\d+ [-\u2013]\s+\d|[-+\u2013]\s+(?:\p{Sc}\d|[\d.,]+\s*[%\p{Sc}]))/u;

/** The marks of a quoted mail. Before a figure, as in "> 5 years", the sign may belong to the text. */
const QUOTATION = /^(?:>\s*)+(?![\s>]|\d+(?:[.,]\d+)?(?![\d.)\t]))/;

/** The first column of a numbered table. */
const ROW_NUMBER = /^\d+\t+/;

/** Whether the marks count from 1 or from a. @param {string[]} marks */
const areCounted = (marks) =>
  marks.every((mark, at) => Number(mark.match(/\d+/)?.[0]) === at + 1 || mark === `${String.fromCharCode(97 + at)})`);

/** Whether they are all the same bullet. @param {string[]} marks */
const areBullets = (marks) => new Set(marks).size === 1 && !/\w/.test(marks[0]);

/** Returns the lines that are not empty. If all are quoted from a mail, it removes those marks. @param {string} text */
export function pastedLines(text) {
  const lines = text
    .split(/\r\n|\n|\r/)
    .map((line) => line.trim())
    .filter(Boolean);
  const isQuoted = lines.every((line) => QUOTATION.test(line));
  return isQuoted ? lines.map((line) => line.replace(QUOTATION, "")).filter(Boolean) : lines;
}

/**
 * Without the list's own bullets or numbers. Anything else stays as it was pasted, such as "12. Mai" or "1. FC Köln".
 * @param {string} text
 */
export function pastedOptions(text) {
  const lines = pastedLines(text);
  const rowNumbers = lines.map((line) => ROW_NUMBER.exec(line)?.[0] ?? "");
  if (areCounted(rowNumbers)) return lines.map((line) => line.replace(ROW_NUMBER, ""));
  const marks = lines.map((line) => MARK.exec(line)?.[0].trim() ?? "");
  // A selection easily misses one bullet. Among figures, a line without one suggests that the others are signs.
  const bullets = /\d/.test(text) ? marks : marks.filter(Boolean);
  const isList = (areCounted(marks) || areBullets(bullets)) && !lines.every((line) => FIGURE.test(line));
  return isList ? lines.map((line) => line.replace(MARK, "")) : lines;
}

/**
 * Parts a pasted list of candidates into its name and its people, without a table's headings. The name is empty if the
 * text begins with those, or with the first person.
 * @param {string} text
 */
export function pastedList(text) {
  const lines = pastedLines(text);
  const [firstLine = "", secondLine = ""] = lines;
  const isFirstPerson = numberOf(firstLine) === 1 && numberOf(secondLine) === 2;
  const name = isFirstPerson || isHeadings(firstLine) ? "" : firstLine;
  const rows = lines.slice(name ? 1 : 0);
  const people = pastedOptions(rows.slice(isHeadings(rows[0] ?? "") ? 1 : 0).join("\n"));
  return { name: name.replace(/\s*:$/, ""), people };
}

/** @param {string} line */
const numberOf = (line) => Number(/^[(#]?(\d+)[\s.)]/.exec(line)?.[1]);

/** Tells whether a line heads a table of people. One word such as "Last" could be a surname. @param {string} line */
function isHeadings(line) {
  const meanings = ["name", "first name", "last name", "vague number"];
  const cells = line.split(/\t+/);
  const headings = cells.filter((cell) => meanings.some((meaning) => means(cell, meaning)));
  return !/\d/.test(line) && (headings.length > 1 || cells.some((cell) => /^(?:#|name)$/i.test(cell)));
}
