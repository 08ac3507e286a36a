// @ts-check
// Finds the lines of a list that name no member: totals, subheadings and notes. `lists/remarks.py` does the same.
// They have no address, except for a contact below the list. Where the signs are weak, a person decides.

import { sumOf } from "./weights.mjs";
import { REMARKS } from "./words.mjs";

/**
 * @typedef {{line: number, hasAddress: boolean, name: string, number: string, weight: number, filled: number,
 *   labels: string[]}} Line What matters of a row. `labels` are the cells that may name somebody, and `filled` counts its cells.
 * @typedef {{kind: "total" | "note", isCertain: boolean}} Remark
 * @typedef {{numbered: boolean, named: boolean, detailed: boolean, capitals: boolean, fullNames: boolean}} Habits What the lines of members
 *   have in this list: a number, a name, any further cell, a capital, two words.
 */

const either = `${REMARKS.total}|${REMARKS.members}|${REMARKS.filler}|[0-9]+`;
const TOTAL = new RegExp(` (?:${REMARKS.total}) `);
const ONLY_TOTAL = new RegExp(`^(?: (?:${either})(?= ))+ $`);
const MEMBERS = new RegExp(` (?:${REMARKS.members}) `);
const NOTE = new RegExp(`^ (?:${REMARKS.note}) `);
const ONLY_NOTE = new RegExp(`^ (?:${REMARKS.note}) $`);
const CONTACT = new RegExp(`^ (?:${REMARKS.contact}) `);
const MARKED = /^[*#([=_\u2013\u2014-]|:(?:\s|$)/;
const DIGIT = /\d/;
const MAX_WORDS_OF_A_NAME = 5;
/** So many of the last lines may name a contact. */
export const FOOT = 3;

/** @param {string} text */
const wordsOf = (text) =>
  ` ${(
    text
      .slice(0, 200)
      .normalize("NFKC")
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu) ?? []
  ).join(" ")} `;

/** Whether the cell has a word for a total, and nothing that could be a name: "Total votes", not "Suma Patel". @param {string} cell */
export function saysTotal(cell) {
  const words = wordsOf(cell);
  return TOTAL.test(words) && ONLY_TOTAL.test(words);
}

/** @param {Line} one */
const hasTotalWord = (one) => TOTAL.test(wordsOf(one.labels.join(" ")));

/** @param {string} name */
const endsInLowerCase = (name) => /(^| )\p{Ll}[^ ]*$/u.test(name);

/** By line. @param {Line[]} lines */
export function findRemarks(lines) {
  const addressed = lines.filter((one) => one.hasAddress);
  const members = addressed.length ? addressed : lines.filter((one) => one.filled > 1);
  /** @param {(one: Line) => unknown} holds */
  const all = (holds) => members.length > 0 && members.every(holds);
  const habits = {
    numbered: all((one) => DIGIT.test(one.number)),
    named: all((one) => one.name),
    detailed: all((one) => one.filled - Number(one.hasAddress) > 1),
    capitals: 10 * members.filter((one) => endsInLowerCase(one.name)).length < members.length,
    fullNames: 10 * members.filter((one) => one.name.includes(" ")).length > 9 * members.length,
  };
  const gaps = new Set(lines.filter((one, at) => at && one.line > lines[at - 1].line + 1));
  const sums = sumsIn(lines);
  /** @type {Map<number, Remark>} */
  const found = new Map();
  for (const one of lines.filter(({ hasAddress }) => !hasAddress)) {
    const remark = remarkOf(one, habits, sums.get(one.line), gaps.has(one) && 2 * gaps.size < lines.length);
    if (remark) found.set(one.line, remark);
  }
  for (const { line, hasAddress, name, number } of lines.slice(1).slice(-FOOT)) {
    const label = name || number;
    if (hasAddress && (label.endsWith(":") || saysTotal(label) || CONTACT.test(wordsOf(label))))
      found.set(line, { kind: "note", isCertain: false });
  }
  return found;
}

/**
 * @param {Line} one @param {Habits} habits @param {boolean | undefined} sumIsTelling Undefined if the weight is no sum of others.
 * @param {boolean} followsGap @returns {Remark | null}
 */
function remarkOf(one, habits, sumIsTelling, followsGap) {
  if (one.labels.some(saysTotal)) return { kind: "total", isCertain: true };
  const [label, hasNumber, hasWord] = [one.name || one.number, DIGIT.test(one.number), hasTotalWord(one)];
  if (hasWord || (sumIsTelling && !(hasNumber && one.name)))
    return { kind: "total", isCertain: hasWord && sumIsTelling !== undefined && !hasNumber };
  /** @type {Remark} */
  const perhaps = { kind: "note", isCertain: false };
  const words = wordsOf(label);
  if (hasNumber && one.name)
    return MARKED.test(label) || ONLY_NOTE.test(words) || ONLY_TOTAL.test(words) ? perhaps : null;
  if (habits.named && !one.name) return perhaps;
  const isAlone = one.filled === 1;
  if (isAlone && !hasNumber && (habits.numbered || MARKED.test(label))) return { kind: "note", isCertain: true };
  const isWordy = MARKED.test(label) || MEMBERS.test(wordsOf(one.name)) || NOTE.test(words);
  const isNoName =
    one.number.includes(" ") || DIGIT.test(one.name) || one.name.split(/\s+/).length > MAX_WORDS_OF_A_NAME;
  const isUnusual = (habits.fullNames && !one.name.includes(" ")) || (habits.capitals && endsInLowerCase(one.name));
  const standsOut = habits.detailed || followsGap || isUnusual;
  return isWordy || (isAlone && (isNoName || standsOut)) ? perhaps : null;
}

/**
 * The lines whose weight is the sum of a section or of the list, and whether that alone is a sign. In the middle of a
 * list it may be chance. It is a sign where the list begins or ends with such a line.
 * @param {Line[]} lines
 */
function sumsIn(lines) {
  const weighted = lines.filter((one) => one.weight);
  /** @type {Map<number, boolean>} */
  const found = new Map();
  if (weighted.length < 2) return found;
  let [parts, inSection, inAll] = [0, 0, 0];
  for (const [at, one] of weighted.entries()) {
    const mayBeSum = !one.hasAddress && !DIGIT.test(one.number) && [inSection, inAll].includes(one.weight);
    if (mayBeSum && (parts > 1 || (one.weight === inAll && at > 1) || hasTotalWord(one))) {
      found.set(one.line, false);
      [parts, inSection] = [0, 0];
    } else [parts, inSection, inAll] = [parts + 1, sumOf([inSection, one.weight]), sumOf([inAll, one.weight])];
  }
  // An average or a count may stand below the sum.
  const rest = weighted.filter((one) => found.has(one.line) || !one.labels.some(saysTotal));
  if (!rest.length) return found;
  const [last, everything] = [rest[rest.length - 1], sumOf(rest.map(({ weight }) => weight))];
  if (found.has(last.line)) for (const line of found.keys()) found.set(line, true);
  for (const { line, weight } of [rest[0], last]) {
    if (rest.length > 2 && sumOf([weight, weight]) === everything) found.set(line, true);
  }
  return found;
}
