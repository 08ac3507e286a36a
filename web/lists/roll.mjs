// Reads a list of voters, in the browser alone: which members it names, and which lines are refused, and why.
// `lists/roll.py` does the same for command and API, and one table of cases holds both to the same result.

import { bare, isAddress } from "./cells.mjs";
import { ALL, columnsOf, divide, fit, hasAt, hasHeadings, hasMembers } from "./columns.mjs";
import { count, isAscii } from "./members.mjs";
import { Reading } from "./reading.mjs";
import { areRecipients, hasField, unwrapped } from "./recipients.mjs";
import { assign, postalColumns } from "./roles.mjs";
import { decode, isWorkbook, textRows, Unclear, worksheets } from "./sheet.mjs";
import { TableReader } from "./table.mjs";

/**
 * @typedef {import("./columns.mjs").Chosen} Chosen
 * @typedef {import("./sheet.mjs").Row} Row
 * @typedef {import("./sheet.mjs").Worksheet} Worksheet
 * @typedef {Worksheet & {isFromMail?: boolean}} Sheet `isFromMail`: it began with a word such as "To:".
 * @typedef {string | Uint8Array | Map<string, Worksheet>} Source Pasted text, the bytes of a text file, or a workbook.
 */

/** Each weight in each group has its own key, and so a ballot shows both. */
export const MOST_WEIGHTS = 1000;
export const OLD_ENCODING = "windows-1252";
/** The causes for which a line is left out although nothing is wrong with it. */
const INTENDED = ["ineligible", "hidden", "title", "twice"];
const NAMING = /** @type {const} */ (["email", "number", "name", "first_name", "infix", "other_name"]);

/** What `readRoll` takes, from the bytes of a file. Throws Unclear. @returns {Promise<Source>} */
export const sourceOf = async (bytes) => (isWorkbook(bytes) ? worksheets(bytes) : bytes);

/** @param {Source} source @param {Chosen} [chosen] */
export function readRoll(source, chosen = {}) {
  const reading = new Reading();
  try {
    readSheet(reading, sheetOf(reading, source, chosen), chosen);
    const odd = reading.refused.filter(({ cause }) => cause === "address").map(({ value }) => bare(value));
    const written = [...reading.members.map((member) => member.written), ...odd];
    if (reading.assumed && !written.every(isAscii)) throw new Unclear("encoding");
  } catch (error) {
    if (!(error instanceof Unclear)) throw error;
    Object.assign(reading, { members: [], refused: [], faulty: [], unclear: error });
  }
  return reading;
}

/**
 * Returns the rows of the list, and notes in `reading` which sheet and encoding it took. Throws Unclear.
 * @param {{sheet: string, assumed: string}} reading @param {Source} source @param {Chosen} chosen @returns {Sheet}
 */
export function sheetOf(reading, source, chosen) {
  if (typeof source === "string") return textSheet(source);
  if (source instanceof Map) {
    reading.sheet = chosen.sheet || chooseSheet(source);
    return source.get(reading.sheet) ?? { rows: [] };
  }
  try {
    return textSheet(decode(source, chosen.encoding));
  } catch (error) {
    if (error.what !== "encoding" || chosen.encoding) throw error;
    reading.assumed = OLD_ENCODING;
    return textSheet(new TextDecoder(OLD_ENCODING).decode(source));
  }
}

/** @param {string} text @returns {Sheet} */
function textSheet(text) {
  const rows = textRows(text, fit);
  if (hasHeadings(rows)) return { rows };
  const plain = unwrapped(text);
  return { rows: plain === text ? rows : textRows(plain, fit), isFromMail: hasField(rows[0]?.text ?? "") };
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
    (one) => naming.includes(one) || count(one.rows, ({ cells }) => count(cells, Boolean) > 1) > longest,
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

/** @param {Reading} reading @param {Sheet} sheet @param {Chosen} chosen */
function readSheet(reading, sheet, chosen) {
  const rows = sheet.rows.filter(({ isHidden }) => !isHidden);
  const hasNoColumns = () => sheet.isFromMail || (!hasHeadings(rows) && areRecipients(rows.map(({ text }) => text)));
  if (chosen.email === ALL || (!chosen.email && hasNoColumns())) {
    new TableReader(reading, { titles: [], headings: [], rows }, chosen).readRecipients();
  } else {
    const listing = divide(rows, sheet.hiddenColumns);
    const { roles } = Object.assign(reading, { columns: columnsOf(listing), hasHeadings: listing.headings.length > 0 });
    assign(roles, listing, reading.columns, chosen);
    reading.postal = postalColumns(roles, reading.columns);
    for (const title of listing.titles) if (title.cells.some(isAddress)) reading.refuse(title, "title");
    new TableReader(reading, listing, chosen).read();
  }
  for (const row of sheet.rows) if (row.isHidden) reading.refuse(row, "hidden");
  reading.refused.sort((one, other) => one.line - other.line);
  reading.faulty = faultyTexts(reading, rows);
}

/**
 * What each row with a fault says about a person. That is all of it if its cells may be out of place.
 * @param {Reading} reading @param {import("./sheet.mjs").Row[]} rows
 */
function faultyTexts({ refused, roles }, rows) {
  const causes = new Map(
    refused.filter(({ cause }) => !INTENDED.includes(cause)).map(({ line, cause }) => [line, cause]),
  );
  const naming = NAMING.flatMap((role) => roles[role]?.number ?? []);
  return rows
    .filter(({ line }) => causes.has(line))
    .map(({ line, text, cells }) =>
      causes.get(line) === "cells" || !naming.length
        ? text
        : cells.filter((cell, at) => naming.includes(at + 1) || cell.includes("@")).join(" "),
    );
}
