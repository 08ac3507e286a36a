// @ts-check
// Reads the names, groups and postal addresses in a table of voters. `lists/table.py` has the same rules for them.

import { isError, oneLine, unescaped } from "./cells.mjs";
import { means } from "./headings.mjs";
import { areAlike } from "./likeness.mjs";
import { folded } from "./members.mjs";
import { PASTED } from "./words.mjs";

/** @import { Row } from "./sheet.mjs" */

const BETWEEN_GROUPS = new RegExp(` ?[,;/&+|] ?| (?:${PASTED.and}) `);

/** Joins the parts of a name, without repeating one that `last` has already. @param {string} first @param {string} infix @param {string} last */
export function wholeName(first, infix, last) {
  const name = infix && !` ${folded(last)} `.includes(` ${folded(infix)} `) ? `${infix} ${last}`.trim() : last;
  return first && !folded(name).startsWith(`${folded(first)} `) ? `${first} ${name}`.trim() : name;
}

/** Returns the lines of a row's postal address. @param {Row} row @param {number[][]} lines As `postalLines` gives them. */
export function postalAddress({ cells }, lines) {
  /** @param {number[]} places */
  const text = (places) => places.map((at) => (isError(cells[at] ?? "") ? "" : unescaped(cells[at] ?? ""))).join(" ");
  return lines.flatMap((places) => text(places).split("\n").map(oneLine)).filter(Boolean);
}

/**
 * Whether the names are alike, or each word of one begins a word of the other, as an address book may have it.
 * @param {string} name @param {string} other
 */
export function mayBeOne(name, other) {
  const [these, those] = [name, other].map((one) => [...(folded(one).match(/[\p{L}\p{N}]+/gu) ?? [])]);
  /** @param {string[]} shorter @param {string[]} longer */
  const begin = (shorter, longer) => shorter.every((short) => longer.some((long) => long.startsWith(short)));
  return areAlike(name, other) || begin(these, those) || begin(those, these);
}

/**
 * The group that each cell means. Of spellings that differ in case or by a full stop, it is a question's, or the usual one.
 * @param {string[]} cells @param {string[]} named
 */
export function spellings(cells, named) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const cell of cells) counts.set(cell, (counts.get(cell) ?? 0) + 1);
  const usual = [...counts].sort((one, other) => other[1] - one[1]).map(([cell]) => oneLine(cell));
  /** @param {string} group */
  const key = (group) => folded(group).replace(/\.+$/, "");
  const best = new Map([...[...named].sort(), ...usual].reverse().map((group) => [key(group), group]));
  return new Map([...counts.keys()].map((cell) => [cell, named.includes(cell) ? cell : best.get(key(oneLine(cell)))]));
}

/**
 * The parts of each group such as "1a, 3b", if one of them is a group by itself and no question names the whole.
 * @param {string[]} groups @param {string[]} named
 */
export function severalGroups(groups, named) {
  const known = new Map([...groups, ...named].map((group) => [folded(group), group]));
  /** @type {Map<string, string[]>} */
  const found = new Map();
  for (const group of known.values()) {
    const parts = named.includes(group) ? [] : group.split(BETWEEN_GROUPS).filter(Boolean);
    if (parts.length < 2 || !parts.some((part) => known.has(folded(part)))) continue;
    found.set(
      group,
      parts.map((part) => known.get(folded(part)) ?? part),
    );
  }
  return found;
}

/**
 * The places of the cells in each line of a postal address. A house joins its street, a postcode its town.
 * @param {import("./columns.mjs").Column[]} columns
 */
export function postalLines(columns) {
  const streets = columns.filter(({ heading }) => means(heading, "street")).map(({ number }) => number);
  /** @type {Map<string | number, number[]>} */
  const lines = new Map();
  for (const { number, heading } of columns) {
    const isHouse = means(heading, "house") || means(heading, "vague number");
    const street = streets.find((one) => isHouse && Math.abs(one - number) === 1);
    const line = means(heading, "postcode") || means(heading, "town") ? "town" : (street ?? number);
    lines.set(line, [...(lines.get(line) ?? []), number - 1]);
  }
  return [...lines.values()];
}
