// Reads a list of voters, in the browser alone: which members it names, and which lines are refused, and why.
// `lists/roll.py` does the same for command and API, and one table of cases holds both to the same result.

import { bare, isAddress } from "./cells.mjs";
import { ALL, columnsOf, divide, hasHeadings } from "./columns.mjs";
import { isAscii } from "./members.mjs";
import { Reading } from "./reading.mjs";
import { areRecipients } from "./recipients.mjs";
import { assign, postalColumns } from "./roles.mjs";
import { Unclear } from "./sheet.mjs";
import { sheetOf } from "./source.mjs";
import { TableReader } from "./table.mjs";

/**
 * @typedef {import("./columns.mjs").Chosen} Chosen
 * @typedef {import("./sheet.mjs").Row} Row
 * @import { Sheet, Source } from "./source.mjs"
 */

/** The causes for which a line is left out although nothing is wrong with it. */
const INTENDED = ["ineligible", "hidden", "title", "twice"];
const NAMING = /** @type {const} */ (["email", "number", "name", "first_name", "infix", "other_name"]);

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
