// Tables as people and spreadsheets save them: from bytes to rows of cells.

import { trimmed } from "./cells.mjs";

/**
 * @typedef {{line: number, text: string, cells: string[], isFaulty?: boolean, isFragment?: boolean, isHidden?: boolean,
 *   numbers?: Record<number, string>, merged?: number[]}} Row `line` counts from 1. The last three come from workbooks.
 *   `numbers` has, by place, the plain number of each cell whose text would not be read as that number. `merged` has the
 *   places whose content belongs to a cell that begins in a row above. `isFragment`: it has no address and was cut out of a
 *   longer line, so it may be only a part of a name.
 * @typedef {{rows: Row[], hiddenColumns?: Set<number>, isHidden?: boolean}} Worksheet The rows that are not empty, and
 *   the places of the columns that a spreadsheet does not show.
 */

/** Of a text: as many as a roll has voters, and some that name nobody. */
const MAX_LINES = 1_100_000;

const SEPARATORS = [",", ";", "\t", "|"];
const MOST_LINES_OF_A_ROW = 50;
const SAMPLE = 50;
const SAID = /^ *"?sep=([,;|\t])"? *$/i;
const MARKS = { "utf-8": [0xef, 0xbb, 0xbf], "utf-16le": [0xff, 0xfe], "utf-16be": [0xfe, 0xff] };
const WORKBOOK = [0x50, 0x4b, 3, 4];
const OLD_WORKBOOK = [0xd0, 0xcf, 0x11, 0xe0];
const PDF = [0x25, 0x50, 0x44, 0x46];

/** A list cannot be read until somebody chooses its `what`: the column for a role, "sheet", "encoding", another "file", or one of another "size". */
export class Unclear extends Error {
  name = "Unclear";

  /**
   * @param {string} what @param {any[]} [among] The columns or the sheets that come into question, or the limit of a "size".
   * @param {string} [why] A word for the doubt, if it is not the usual one.
   */
  constructor(what, among = [], why = "") {
    super(`which ${what}?`);
    this.what = what;
    this.among = among;
    this.why = why;
  }
}

/** The cell for arithmetic: 12 where a format shows "12.00 shares". @param {Row} row @param {number} place */
export const valueIn = (row, place, otherwise = "") => row.numbers?.[place] ?? row.cells[place] ?? otherwise;

const begins = (bytes, start) => start.every((byte, at) => bytes[at] === byte);

export const isWorkbook = (bytes) => begins(bytes, WORKBOOK);

/** The text of a file, by its byte-order mark, otherwise by `encoding`. Throws Unclear. */
export function decode(bytes, encoding = "") {
  const marked = Object.keys(MARKS).find((name) => begins(bytes, MARKS[name]));
  const label = marked ?? (encoding || "utf-8");
  const isOther = begins(bytes, OLD_WORKBOOK) || begins(bytes, PDF);
  if (isOther || (!marked && !label.startsWith("utf-16") && bytes.includes(0))) throw new Unclear("file");
  try {
    return new TextDecoder(label, { fatal: true }).decode(bytes);
  } catch {
    throw new Unclear(marked ? "file" : "encoding");
  }
}

/** The sheets of a workbook by their names. Throws Unclear. @param {Uint8Array} bytes */
export async function worksheets(bytes) {
  const { readSheets } = await import("./workbook.mjs");
  try {
    return readSheets(bytes, MAX_LINES);
  } catch (error) {
    throw new Unclear(error.name === "TooLarge" ? "size" : "file", [MAX_LINES]);
  }
}

/**
 * All rows that are not empty, by the separator with which the first of them fit best.
 * @param {string} text
 * @param {(rows: Row[]) => number} fit
 */
export function textRows(text, fit) {
  const lines = text.split(/\r\n|\n|\r/, MAX_LINES + 2);
  if (lines.length > MAX_LINES + 1) throw new Unclear("size", [MAX_LINES]);
  const said = SAID.exec(lines[0]);
  const [separators, start] = said ? [[said[1]], 1] : [SEPARATORS, 0];
  const fits = separators.map((separator) => fit(rowsOf(lines, start, separator, SAMPLE)));
  return rowsOf(lines, start, separators[fits.indexOf(Math.max(...fits))]);
}

/** A cell in quotes may have line breaks. If that gives no valid row, the line is a row of its own. @returns {Row[]} */
function rowsOf(lines, start, separator, most = Infinity) {
  const cell = new RegExp(` *(?:"([^"]*(?:""[^"]*)*)"|(?![" ])([^${separator}\\n]*))([${separator}\\n])`, "y");
  const rows = [];
  for (let at = start; at < lines.length && rows.length < most; at += 1) {
    const [line, text] = [at + 1, lines[at]];
    const cells = cellsOf(text, cell) ?? cellsOf(lines.slice(at, at + MOST_LINES_OF_A_ROW).join("\n"), cell);
    const row = cells ? { line, text, cells: cells.map(trimmed) } : { line, text, cells: [], isFaulty: true };
    if (cells && text.includes('"')) at += cells.join("").split("\n").length - 1;
    if (row.isFaulty || row.cells.some(Boolean)) rows.push(row);
  }
  return rows;
}

/** The cells of the first row, or null if a quote is out of place. */
function cellsOf(text, cell) {
  const [cells, ended] = [[], `${text}\n`];
  cell.lastIndex = 0;
  for (let found = cell.exec(ended); found; found = cell.exec(ended)) {
    cells.push(found[1]?.replaceAll('""', '"') ?? found[2]);
    if (found[3] === "\n") return cells;
  }
  return null;
}
