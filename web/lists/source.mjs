// @ts-check
// Finds the rows of a list of voters in a pasted text, a text file or a workbook.

import { isAddress, nameAndAddress } from "./cells.mjs";
import { fit, hasAt, hasHeadings, hasMembers, namesAddresses } from "./columns.mjs";
import { count } from "./members.mjs";
import { addressesIn, hasField, unwrapped } from "./recipients.mjs";
import { decode, isWorkbook, textRows, Unclear, worksheets } from "./sheet.mjs";

/**
 * @typedef {import("./columns.mjs").Chosen} Chosen
 * @typedef {import("./sheet.mjs").Row} Row
 * @typedef {import("./sheet.mjs").Worksheet} Worksheet
 * @typedef {Worksheet & {hasNoColumns?: boolean}} Sheet `hasNoColumns`: it is a mail's header, or running text.
 * @typedef {string | Uint8Array | Map<string, Worksheet>} Source Pasted text, the bytes of a text file, or a workbook.
 */

const TOP_ROWS = 21;
const SAMPLE_ROWS = 1000;

/** Unpacks a workbook, and leaves any other file as it is. Throws Unclear. @param {Uint8Array} bytes @returns {Promise<Source>} */
export const sourceOf = async (bytes) => (isWorkbook(bytes) ? worksheets(bytes) : bytes);

/**
 * Returns the rows of the list, and notes in `reading` which sheet it took. Throws Unclear.
 * @param {{sheet: string}} reading @param {Source} source @param {Chosen} chosen @returns {Sheet}
 */
export function sheetOf(reading, source, chosen) {
  if (typeof source === "string") return textSheet(source);
  if (source instanceof Map) {
    reading.sheet = chosen.sheet || chooseSheet(source);
    return source.get(reading.sheet) ?? { rows: [] };
  }
  return textSheet(decode(source, chosen.encoding));
}

/** @param {string} text @returns {Sheet} */
function textSheet(text) {
  const rows = textRows(text, fit);
  if (hasHeadings(rows) && !isRunningText(rows)) return { rows };
  const { plain, fragments } = unwrapped(text);
  const plainRows = plain === text ? rows : textRows(plain, fit);
  for (const row of plainRows) if (fragments.has(row.line)) row.isFragment = true;
  const isFromMail = rows.some(({ text }, place) => hasField(text) && (!place || text.includes("@")));
  return { rows: plainRows, hasNoColumns: isFromMail || isRunningText(plainRows) };
}

/** Tells whether the rows are a mail's header or running text, whose commas divide no columns. @param {Row[]} rows */
export function isRunningText(rows) {
  const topRows = rows.slice(0, TOP_ROWS);
  if (hasMembers(topRows) || topRows.some(({ cells }) => cells.some(namesAddresses))) return false;
  if (topRows.some(({ text }) => hasField(text) && text.includes("@"))) return true;
  const sample = rows.slice(0, SAMPLE_ROWS).filter(({ text }) => text.includes("@") && !nameAndAddress(text));
  const tableRows = count(sample, ({ cells }) => cells.length > 1 && cells.some(isAddress));
  const textRows = count(sample, ({ cells, text }) => !cells.some(isAddress) && addressesIn(text).length);
  return textRows > tableRows;
}

/**
 * The only sheet that may be the list: it names voters, or is a table that is longer than all that do. A hidden one
 * must be chosen. Throws Unclear.
 * @param {Map<string, Worksheet>} sheets
 */
function chooseSheet(sheets) {
  const all = [...sheets].map(([name, sheet]) => ({ name, ...sheet }));
  const naming = all.filter(({ rows }) => rows.some(hasAt) || hasMembers(rows));
  const longest = naming.length ? Math.max(...naming.map(({ rows }) => rows.length)) : Infinity;
  const fitting = all.filter(
    (sheet) => naming.includes(sheet) || count(sheet.rows, ({ cells }) => count(cells, Boolean) > 1) > longest,
  );
  const shown = fitting.filter(({ isHidden }) => !isHidden).map(({ name }) => name);
  if (shown.length > 1) throw new Unclear("sheet", shown);
  if (fitting.length && !shown.length)
    throw new Unclear(
      "sheet",
      fitting.map(({ name }) => name),
      "hidden",
    );
  return shown[0] ?? all.find(({ isHidden }) => !isHidden)?.name ?? "";
}
