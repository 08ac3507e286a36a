// @ts-check
// Lays a file or a pasted text out as headings and cells. The recipients of a mail get a row each.

import { bare, isAddress, nameBeside } from "../cells.mjs";
import { columnsOf, divide, hasHeadings, namesAddresses } from "../columns.mjs";
import { addressesIn, areRecipients, recipients } from "../recipients.mjs";
import { Unclear } from "../sheet.mjs";
import { sheetOf } from "../source.mjs";

/**
 * @import { Column, Listing } from "../columns.mjs"
 * @import { Sheet, Source } from "../source.mjs"
 * @import { Row } from "../sheet.mjs"
 */

/**
 * @typedef {object} Layout What the organiser has said about the file as a whole.
 * @property {string} [sheet]
 * @property {string} [encoding]
 * @property {number} [headingLine] 0 if there are no headings.
 * @property {boolean} [isEveryAddress] Each address is a voter, wherever it stands.
 */

/**
 * @typedef {object} Grid
 * @property {Column[]} columns
 * @property {Row[]} rows All that could name a voter, even hidden ones and addresses above the headings.
 * @property {Listing} listing Only the rows that a spreadsheet shows below the headings.
 * @property {number} headingLine 0 if there are no headings.
 * @property {Row[]} topRows Those that could have the headings.
 * @property {boolean} isRecipients The columns were made here, of names and addresses that stood together.
 * @property {string} sheet
 * @property {Unclear | null} doubt About the "sheet" or the "encoding", or why the "file" or its "size" is of no use.
 */

const MAX_TOP_ROWS = 20;
/** As in "Berg, Ada" or "van Dam, Els". With several words on both sides, the comma may stand between two people. */
const SURNAME_FIRST = /^(?:[^\s,;@]+ ?,[^,;@]+|[^,;@]+, *[^\s,;@]+)$/;
const UP_TO_ADDRESS = /[^@]*@\S*(?:[^@]*$)?/g;

/** @param {Source | Unclear} source @param {Layout} layout @returns {Grid} */
export function readGrid(source, layout) {
  const origin = { sheet: "" };
  try {
    if (source instanceof Unclear) throw source;
    const grid = gridOf(sheetOf(origin, source, layout), layout);
    return { ...grid, ...origin, doubt: null };
  } catch (error) {
    if (!(error instanceof Unclear)) throw error;
    return { ...gridOf({ rows: [] }, {}), ...origin, doubt: error };
  }
}

/** @param {Sheet} sheet @param {Layout} layout */
function gridOf(sheet, { headingLine, isEveryAddress }) {
  const visibleRows = sheet.rows.filter(({ isHidden }) => !isHidden);
  const topRows = visibleRows.slice(0, MAX_TOP_ROWS);
  const hasNoColumns = () =>
    sheet.hasNoColumns || (!hasHeadings(visibleRows) && areRecipients(visibleRows.map(({ text }) => text)));
  if (isEveryAddress || (headingLine === undefined && hasNoColumns()))
    return { ...recipientGrid(rowForEach(visibleRows)), topRows };
  const listing = listingOf(visibleRows, sheet.hiddenColumns, headingLine);
  const hiddenRows = sheet.rows.filter(({ isHidden }) => isHidden);
  const hasOneColumn = listing.rows.every(({ cells }) => !cells.slice(1).some(Boolean));
  if (!listing.headings.length && !hiddenRows.length && hasOneColumn)
    return { ...recipientGrid(listing.rows), topRows };
  const addressedTitles = listing.titles.filter(({ cells }) => cells.some(isAddress));
  return {
    columns: columnsOf(listing),
    rows: [...addressedTitles, ...listing.rows, ...hiddenRows].sort((first, second) => first.line - second.line),
    listing,
    headingLine: listing.headings.length ? visibleRows[listing.titles.length].line : 0,
    topRows,
    isRecipients: false,
  };
}

/** @param {Row[]} rows @param {Set<number> | undefined} hiddenColumns @param {number} [headingLine] @returns {Listing} */
function listingOf(rows, hiddenColumns, headingLine) {
  if (headingLine === undefined) return divide(rows, hiddenColumns);
  const place = rows.findIndex(({ line }) => line === headingLine);
  const titles = rows.slice(0, Math.max(place, 0));
  return { titles, headings: rows[place]?.cells ?? [], rows: rows.slice(place + 1), hiddenColumns };
}

/** Gives each recipient a row, and numbers those, because a line may have many. @param {Row[]} rows @returns {Row[]} */
function rowForEach(rows) {
  const headings = hasHeadings(rows) ? divide(rows).headings : [];
  const areNoName = headings.length > 1 || headings.some(namesAddresses);
  return rows
    .flatMap((row) => piecesOf(row, areNoName && row.cells === headings))
    .map(({ text, isFragment }, place) => ({ line: place + 1, text, cells: [text.trim()], isFragment }));
}

/** Divides a line into recipients. Without an address, only a whole line names a member. @param {Row} row @param {boolean} isHeadings */
function piecesOf({ text: line, isFragment }, isHeadings) {
  // Such as the subject of a mail, or a message in a chat.
  if (line.includes(": ") && !line.includes("@")) return [{ text: line, isFragment: true }];
  const pieces = SURNAME_FIRST.test(line.trim()) ? [line] : recipientsIn(line);
  const isWholeLine = pieces.length === 1 && !isFragment && !isHeadings;
  return pieces.map((text) => ({ text, isFragment: !isWholeLine && !text.includes("@") }));
}

/** Divides a line at its recipients, but not at the commas of a sentence with one address. @param {string} line */
function recipientsIn(line) {
  const pieces = recipients(line);
  const addressed = pieces.filter((piece) => piece.includes("@"));
  const hasOneAddress = addressed.length === 1 && addressesIn(line).length === 1;
  const isSentence = !line.includes("<") || line.includes(": ");
  if (pieces.length > 1 && hasOneAddress && isSentence) return [line];
  return pieces.flatMap(
    (piece) => (!isAddress(piece) && addressesIn(piece).length > 1 && piece.match(UP_TO_ADDRESS)) || piece,
  );
}

/** Parts each recipient into a name and an address. Without any name there is one column. @param {Row[]} recipientRows */
function recipientGrid(recipientRows) {
  const pairs = recipientRows.map(({ cells, text }) => {
    const cell = cells[0] ?? text.trim();
    if (!cell.includes("@")) return [cell, ""];
    const name = nameBeside(cell);
    // A colon shows that the words before the address are more than a name.
    return name.includes(": ") ? ["", `${name} ${bare(cell)}`] : [name, bare(cell)];
  });
  const hasNames = pairs.some(([name]) => name);
  const rows = recipientRows.map(({ line, text, isFragment }, place) => ({
    line,
    text,
    isFragment,
    cells: pairs[place].slice(hasNames ? 0 : 1),
  }));
  const columns = (rows[0]?.cells ?? []).map((_, place) => ({
    number: place + 1,
    heading: "",
    example: rows.find(({ cells }) => cells[place])?.cells[place] ?? "",
    hidden: false,
  }));
  return { columns, rows, listing: { titles: [], headings: [], rows }, headingLine: 0, isRecipients: true };
}
