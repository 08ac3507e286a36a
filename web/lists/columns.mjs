// Finds the headings and the columns of a list of voters.

import { isAddress, isNumber, nameAndAddress } from "./cells.mjs";
import { LONGEST_HEADING, means } from "./headings.mjs";
import { count } from "./members.mjs";
import { isOneRecipient } from "./recipients.mjs";

/**
 * @typedef {import("./sheet.mjs").Row} Row
 * @typedef {{titles: Row[], headings: string[], rows: Row[], hiddenColumns?: Set<number>}} Listing Without `headings` there are no `titles`.
 * @typedef {{number: number, heading: string, example: string, hidden: boolean}} Column `number` counts from 1. A `hidden`
 *   one gets a role only by choice.
 * @typedef {{sheet?: string, encoding?: string}} Chosen What a person has decided about a file.
 */

const MOST_TITLES = 20;
export const MOST_COLUMNS = 200;

/** @param {Row} row */
export const hasAt = ({ cells }) => cells.some((cell) => cell.includes("@"));

export const namesAddresses = (heading) =>
  !heading.includes("@") && (means(heading, "email") || means(heading, "address"));

/** How many cells are headings of names or of members' numbers. */
export const namesMembers = (cells) =>
  count(cells.slice(0, MOST_COLUMNS), (cell) =>
    ["number", "name", "first name", "last name"].some((one) => means(cell, one)),
  );

/** Whether the members are named in a line of headings. @param {Row[]} rows */
export const hasMembers = (rows) => rows.slice(0, MOST_TITLES + 1).some(({ cells }) => namesMembers(cells));

/** How well a separator divides these rows: it sets addresses free, and above all the headings. */
export const fit = (rows) =>
  count(rows, ({ cells }) => cells.some(isAddress)) +
  rows
    .slice(0, MOST_TITLES + 1)
    .reduce((sum, { cells }) => sum + Number(cells.some(namesAddresses)) + namesMembers(cells), 0);

/** @param {Row[]} rows @param {Set<number>} [hiddenColumns] @returns {Listing} */
export function divide(rows, hiddenColumns) {
  const at = header(rows);
  if (at !== undefined)
    return { titles: rows.slice(0, at), headings: rows[at].cells, rows: rows.slice(at + 1), hiddenColumns };
  const whole = rows.map((row) => (isNamed(row) ? withCell(row, row.text.trim()) : row));
  return {
    titles: [],
    headings: [],
    rows: hiddenColumns?.size || isTable(whole) ? whole : asRecipients(whole),
    hiddenColumns,
  };
}

/** @param {Row[]} rows */
export const hasHeadings = (rows) => header(rows) !== undefined;

/** @param {Row} row @param {string} cell @returns {Row} */
const withCell = ({ line, text }, cell) => ({ line, text, cells: [cell] });

/** Whether the addresses have a column to themselves. In lines that somebody typed they have not. @param {Row[]} rows */
function isTable(rows) {
  const places = new Set(rows.filter(({ text }) => text.includes("@")).map(({ cells }) => cells.findIndex(isAddress)));
  return places.size < 2 && !places.has(-1);
}

/** `Ann Lee a@x.org` and `Ann Lee, a@x.org` become `Ann Lee <a@x.org>`. @param {Row[]} rows */
function asRecipients(rows) {
  return rows.map((row) => {
    const found = count(row.cells, Boolean) <= 3 && nameAndAddress(row.text);
    return found ? withCell(row, found.name ? `${found.name} <${found.address}>` : found.address) : row;
  });
}

/** The comma in `Berg, Ada <ada@example.org>` divides nothing. */
const isNamed = ({ text, cells }) => isOneRecipient(text) && !cells.some(isNumber);

/**
 * The row that names the addresses below it. Otherwise the last one above them, if it has only words. In a list without
 * addresses, the one that names the members.
 */
function header(rows) {
  const top = rows.slice(0, MOST_TITLES + 1);
  const places = addressPlaces(rows.slice(0, 10 * MOST_TITLES));
  const above = (at) => top[at].cells.filter((cell, place) => cell && (places.includes(place) || !places.length));
  const isWordy = (at) =>
    places.length && above(at).length && count(top[at].cells, Boolean) > 1 && !top[at].cells.some(isNumber);

  const first = top.findIndex(({ cells }) => cells.some(isAddress));
  const free = [...top.keys()].filter((at) => !hasAt(top[at]));
  const named = free.filter((at) => above(at).some(namesAddresses));
  const leading = free.filter((at) => first < 0 || at < first);
  const best = leading.filter((at) => named.includes(at) || above(at).some((cell) => means(cell, "some email")));
  const rank = (at) => 2 * Number(top[at].cells.some((cell) => means(cell, "weight"))) + Number(named.includes(at));
  if (!best.length && !places.length && !named.length && hasMembers(top)) {
    const counts = top.map(({ cells }) => namesMembers(cells));
    return counts.indexOf(Math.max(...counts));
  }
  return best.sort((one, other) => rank(one) - rank(other)).pop() ?? named[0] ?? leading.filter(isWordy).pop();
}

/** The columns with addresses. One that strayed into another column does not count. */
export function addressPlaces(rows) {
  const counts = Array(MOST_COLUMNS).fill(0);
  for (const { cells } of rows) {
    const width = Math.min(cells.length, MOST_COLUMNS);
    for (let place = 0; place < width; place += 1) counts[place] += Number(isAddress(cells[place]));
  }
  const most = Math.max(...counts);
  return [...counts.keys()].filter((place) => 10 * counts[place] > most);
}

/** All that have a heading or any content. @param {Listing} listing @returns {Column[]} */
export function columnsOf({ headings, rows, hiddenColumns }) {
  const examples = [];
  for (const { cells } of rows) {
    const width = Math.min(cells.length, MOST_COLUMNS);
    for (let place = 0; place < width; place += 1) examples[place] ||= cells[place];
  }
  const short = (text = "") => text.slice(0, LONGEST_HEADING);
  const column = (_, place) => ({
    number: place + 1,
    heading: short(headings[place]),
    example: short(examples[place]),
    hidden: Boolean(hiddenColumns?.has(place)),
  });
  return Array.from({ length: MOST_COLUMNS }, column).filter(({ heading, example }) => heading || example);
}
