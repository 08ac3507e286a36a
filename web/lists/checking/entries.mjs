// @ts-check
// Reads what each row says about a voter, given the uses of the columns. Nothing is decided here.

import {
  bare,
  hasLetterOrDigit,
  isAddress,
  isBlank,
  isError,
  nameAndAddress,
  nameBeside,
  normalAddress,
  oneLine,
  unescaped,
} from "../cells.mjs";
import { hasAt, namesAddresses } from "../columns.mjs";
import { means } from "../headings.mjs";
import { nameKey, unpadded } from "../likeness.mjs";
import { count, folded, LONGEST_GROUP, LONGEST_NAME, LONGEST_NUMBER } from "../members.mjs";
import { excerptOf, recipients } from "../recipients.mjs";
import { FOOT, findRemarks, saysTotal } from "../remarks.mjs";
import { postalColumns } from "../roles.mjs";
import { valueIn } from "../sheet.mjs";
import { postalAddress, postalLines, severalGroups, spellings, wholeName } from "../table.mjs";
import { isDoubtful, MARKS, markOf, WeightColumn } from "../weights.mjs";
import { mapWithPauses } from "./pauses.mjs";
import { sharingEntries } from "./repeats.mjs";

/**
 * @import { Pausable } from "../../lib/parallel/work.mjs"
 * @import { Column } from "../columns.mjs"
 * @import { Row } from "../sheet.mjs"
 * @import { Grid } from "./grid.mjs"
 * @import { Proposal, Use, Uses } from "./uses.mjs"
 */

/**
 * @typedef {object} Entry A possible voter. A row with two addresses, or two groups, has an entry for each.
 * @property {string} id
 * @property {Row} row
 * @property {string} number
 * @property {string} numberKey The same for 7 and 007.
 * @property {string} name
 * @property {string} nameKey The same for all orders and spellings of the name.
 * @property {string} email "" unless mail can be sent there.
 * @property {string} written The address as the list has it.
 * @property {number} weight
 * @property {string} group
 * @property {string[]} postal
 * @property {string} mark Its cell under "May vote".
 * @property {string} share What its weight is for, as far as the row tells. "" without weights.
 * @property {boolean} hasUnit Its share is a flat or a plot that the list names.
 * @property {string} rest All cells but name, number and address.
 * @property {boolean} isRemark It looks like a total, a note or a vacant place.
 * @property {string} fault Why it cannot be read, or "".
 * @property {"" | "noAddress" | "badAddress" | "excerpt"} lack What is the matter with its address.
 * @property {string} [context] The text out of which the address was taken.
 * @property {boolean} [isUnsure] That text may be a typo, or a row whose cells are out of place.
 */

/**
 * @typedef {object} Setting What the election says about a list.
 * @property {string[]} groups Those that its questions or its roll have.
 * @property {boolean} needsAddresses Its voters are invited by mail.
 */

const VACANT =
  /^\W*(?:(?:vacant|vacancy|empty|unlet|unoccupied|unallocated)(?: \p{L}+)?|frei|leer(?:stand|stehend)?|unbesetzt|vakant|libre|vacante|inoccupée?)\W*$/iu;
/** The number or letter of a list item in which nothing follows. */
const EMPTY_ITEM = /^\(?(?:\d{1,4}|[a-zA-Z]|[ivx]{2,5}|[IVX]{2,5})(?:\.|\.?\))$/;
const ROUNDED = /^\d[.,]\d+E\+\d+$/;
const BETWEEN_ADDRESSES = /\s*\n\s*|\s*\/\s*(?=[^\s@]+@)|\s+(?:&|and|or|und|oder|et|ou)\s+(?=[^\s@]+@)/g;

export class EntryReader {
  /** @type {Entry[]} */
  entries = [];
  /** @type {Set<Entry>} */
  sharing = new Set();
  /** @type {ReturnType<typeof findRemarks>} */
  remarks = new Map();
  /** By the line. Most choices leave its name and address as they were, and those cost most. @type {Entry[]} */
  #earlierEntries = [];
  #keepsPostal = false;

  /**
   * @param {Grid} grid @param {Proposal} proposal
   * @param {{columns?: Uses, decimal?: string}} choices @param {Setting} setting
   */
  constructor(grid, proposal, { columns: chosen = {}, decimal = "" }, setting) {
    this.grid = grid;
    this.setting = setting;
    /** @type {Uses} */
    this.uses = Object.fromEntries(
      grid.columns.map(({ number }) => [number, chosen[number] ?? proposal.uses[number] ?? "none"]),
    );
    const usedColumns = grid.columns.filter(({ number }) => this.uses[number] !== "none");
    /** @type {Partial<Record<Use, number>>} */
    this.places = Object.fromEntries(usedColumns.map(({ number }) => [this.uses[number], number - 1]));
    /** An address alone does not say enough about a voter. */
    this.needsDetails = ["weight", "group", "eligible"].some((use) => use in this.places);
    this.neededPlaces = usedColumns.filter(({ number }) => this.uses[number] !== "eligible").map(placeOf);
    this.restPlaces = grid.columns.filter(({ number }) => !isIdentifying(this.uses[number])).map(placeOf);
    this.nameParts = nameParts(
      usedColumns.filter(({ number }) => this.uses[number] === "name"),
      proposal.roles.other_name,
    );
    this.unitPlace = proposal.roles.unit ? placeOf(proposal.roles.unit) : -1;
    this.postalColumns = postalColumns(
      {},
      grid.columns.filter((column) => !usedColumns.includes(column)),
    );
    this.postalLines = postalLines(this.postalColumns);
    const hasKnownColumns = grid.headingLine > 0 || Object.values(chosen).some(isIdentifying);
    /** Without headings, a word alone in its row is only presumed to be a name. */
    this.trustsNames = hasKnownColumns || !setting.needsAddresses;

    const { rows } = grid.listing;
    const weightedRows = "weight" in this.places ? rows.filter((row) => hasAt(row) || !row.cells.some(saysTotal)) : [];
    this.weights = new WeightColumn(weightedRows.map((row) => this.#weightCell(row)).filter(Boolean));
    const plainMark = markOf(this.weights.numbers);
    /** A weight that can be read in two ways, or "". */
    this.doubtfulWeight = plainMark ? "" : (this.weights.numbers.find(isDoubtful) ?? "");
    this.decimalMark = MARKS[decimal] ?? plainMark ?? ".";
    this.groups = spellings(
      grid.rows.map((row) => this.#cell(row, "group")),
      setting.groups,
    );
    this.severalGroups = severalGroups(/** @type {string[]} */ ([...this.groups.values()]), setting.groups);
    /** In a table that names nobody, "7." is a member. Elsewhere it is an empty line of a numbered list. */
    this.trustsListNumbers = hasKnownColumns && rows.every((row) => isEmptyItem(row) || !this.#name(row));
    // Some programs write every whole number as 1041.0.
    this.hasFloats = rows.every((row) => /^(?!\d)|\.0$/.test(this.#cell(row, "number")));
  }

  /** Reads all rows into `entries`. @param {EntryReader} [earlier] It only saves time. @returns {Pausable<EntryReader>} */
  *read(earlier) {
    const { grid } = this;
    const { rows } = grid.listing;
    const suspectRows = rows.every(hasAt) ? rows.slice(-FOOT - 1) : rows;
    this.remarks = findRemarks(yield* mapWithPauses(grid.isRecipients ? [] : suspectRows, (row) => this.#line(row)));
    this.#keepsPostal = JSON.stringify(earlier?.postalLines) === JSON.stringify(this.postalLines);
    for (const entry of earlier?.entries ?? []) if (!entry.context) this.#earlierEntries[entry.row.line] = entry;
    this.entries = (yield* mapWithPauses(grid.rows, (row) => this.#entriesOf(row))).flat();
    this.#earlierEntries = [];
    this.sharing = yield* sharingEntries(this.entries);
    return this;
  }

  /** @param {Row} row @param {Use} use */
  #cell({ cells }, use) {
    const place = this.places[use];
    return place === undefined ? "" : unescaped(cells[place] ?? "");
  }

  /** @param {Row} row */
  #weightCell(row, otherwise = "") {
    return valueIn(row, this.places.weight ?? -1, otherwise);
  }

  /** @param {Row} row */
  #weight(row) {
    return "weight" in this.places ? this.weights.weight(this.#weightCell(row, "1"), this.decimalMark) : 1;
  }

  /** @param {Row} row */
  #name({ cells }) {
    const [first, infix, last, other] = this.nameParts.map((places) =>
      places.map((place) => unescaped(cells[place] ?? "")).reduce((start, end) => wholeName(start, "", end), ""),
    );
    return wholeName(first, infix, last) || other;
  }

  /** @param {Row} row @returns {import("../remarks.mjs").Line} */
  #line(row) {
    const hasAddress = hasAt(row);
    const name = this.#name(row);
    const number = this.#cell(row, "number");
    const labels = name ? [number, name, row.cells[this.unitPlace]] : row.cells;
    return {
      line: row.line,
      hasAddress,
      name,
      number,
      weight: this.#weightCell(row) ? this.#weight(row) : 0,
      filled: count(row.cells, Boolean) - (row.merged?.length ?? 0),
      labels: hasAddress ? [] : labels.filter(Boolean),
    };
  }

  /** @param {Row} row @returns {Entry[]} */
  #entriesOf(row) {
    const recipient = this.#loneRecipient(row);
    if (recipient) {
      const cells = [...Array(this.places.email).fill(""), recipient];
      return this.#entriesOf({ ...row, cells }).map((entry) => ({ ...entry, row }));
    }
    const group = this.groups.get(this.#cell(row, "group")) ?? "";
    const groups = this.severalGroups.get(group) ?? [group];
    /** @type {Entry[]} */
    const entries = [];
    for (const cell of this.#addresses(row)) {
      for (const part of groups) {
        const id = entries.length ? `${row.line}.${entries.length}` : `${row.line}`;
        entries.push(this.#withExcerpt(this.#entry(id, row, cell, part)));
      }
    }
    return entries;
  }

  /** Returns the address, with any name, if only that was typed below a table that asks for no more. @param {Row} row */
  #loneRecipient({ cells }) {
    if (cells.length !== 1 || !this.places.email || this.needsDetails) return "";
    if (isAddress(cells[0])) return cells[0];
    const recipient = nameAndAddress(cells[0]);
    return recipient ? `${recipient.name} <${recipient.address}>` : "";
  }

  /** Returns the cell with the address, or its parts if it has several. @param {Row} row */
  #addresses(row) {
    // The quotes in `"Berg, Ada" <ada@example.org>` are no fault.
    if (row.isFaulty) return [row.text.trim()];
    const cell = this.#cell(row, "email");
    const isLoose = !this.grid.headingLine && count(row.cells, isAddress) > 1;
    if (isLoose && count(this.grid.columns, ({ example }) => isAddress(example)) > 1 && !this.trustsNames)
      return row.cells.filter(isAddress);
    if (cell.indexOf("@") === cell.lastIndexOf("@") || isAddress(cell)) return [cell];
    const parts = recipients(cell.replace(BETWEEN_ADDRESSES, ", ")).filter((part) => part.includes("@"));
    return parts.length > 1 ? parts : [cell];
  }

  /** @param {string} id @param {Row} row @param {string} cell @param {string} group @returns {Entry} */
  #entry(id, row, cell, group) {
    const written = isBlank(cell) ? "" : bare(cell);
    const earlier = this.#earlierEntries.at(row.line);
    const email = earlier && earlier.written === written ? earlier.email : written && normalAddress(written);
    const wholeCell = oneLine(this.#name(row) || nameBeside(cell)).normalize();
    // An address that has slipped into the names is no name.
    const name = !email && wholeCell.includes("@") ? "" : wholeCell;
    const numberCell = oneLine(this.#cell(row, "number"));
    const number = this.hasFloats ? numberCell.replace(/\.0$/, "") : numberCell;
    const weight = this.#weight(row);
    const isSomebody = this.trustsNames && !row.isFragment && hasLetterOrDigit(name + number) && name === wholeCell;
    const lack = !written && isSomebody ? this.setting.needsAddresses && "noAddress" : "badAddress";
    const details = { number, name, group: oneLine(group).normalize(), weight };
    return {
      id,
      row,
      number,
      name,
      group: details.group,
      weight,
      numberKey: earlier && earlier.number === number ? earlier.numberKey : number && unpadded(number),
      nameKey: earlier && earlier.name === name ? earlier.nameKey : name && nameKey(name),
      email,
      written,
      postal: earlier?.row === row && this.#keepsPostal ? earlier.postal : postalAddress(row, this.postalLines),
      mark: this.#cell(row, "eligible"),
      share: "weight" in this.places ? folded(`${number} ${row.cells[this.unitPlace] || weight}`) : "",
      hasUnit: this.unitPlace >= 0 && Boolean(row.cells[this.unitPlace]),
      rest: this.restPlaces.map((place) => row.cells[place] ?? "").join("|"),
      isRemark: this.#isRemark(row, name),
      fault: this.#fault(row, details),
      lack: (!email && lack) || "",
    };
  }

  /** Gives an entry that would be left out the only valid address among its words. @param {Entry} entry @returns {Entry} */
  #withExcerpt(entry) {
    const isScrambled = entry.fault === "cells" && !this.needsDetails;
    if (!("email" in this.places) || (entry.lack !== "badAddress" && !isScrambled)) return entry;
    const context = !isScrambled && (entry.written.includes("@") || entry.name) ? entry.written : entry.row.text.trim();
    const excerpt = excerptOf(context);
    if (!excerpt) return entry;
    const name = (!isScrambled && entry.name) || oneLine(excerpt.name).normalize();
    return {
      ...entry,
      ...(isScrambled && { fault: "", number: "", numberKey: "", postal: [] }),
      name,
      nameKey: name && nameKey(name),
      email: normalAddress(excerpt.address),
      written: excerpt.address,
      lack: "excerpt",
      context,
      isUnsure: excerpt.mayBeTypo || !this.grid.isRecipients,
    };
  }

  /** @param {Row} row @param {string} name */
  #isRemark(row, name) {
    const { headingLine, listing } = this.grid;
    if (row.line < headingLine || this.remarks.has(row.line) || VACANT.test(name)) return true;
    if (hasAt(row)) return false;
    if (!this.trustsListNumbers && isEmptyItem(row)) return true;
    // Two lists that were joined repeat their headings.
    const isHeadings = headingLine > 0 && row.cells.every((cell, place) => cell === listing.headings[place]);
    const isVacant = !name && row.cells.some((cell) => VACANT.test(cell));
    return (isHeadings && !row.isFaulty) || isVacant || namesAddresses(this.#cell(row, "email"));
  }

  /** @param {Row} row @param {Pick<Entry, "number" | "name" | "group" | "weight">} details */
  #fault(row, { number, name, group, weight }) {
    const weightPlace = this.places.weight;
    const hasWeights = weightPlace !== undefined;
    if (row.isFaulty) return !hasWeights && row.text.trimEnd().endsWith(">") ? "" : "cells";
    // A separator too many moves the cells after it: `ada@example.org,1,5` is not the weight 1.
    const width = this.grid.listing.headings.length || (weightPlace === 1 && !this.trustsNames ? 2 : Infinity);
    if (row.cells.slice(width).some(Boolean)) return "cells";
    if (this.neededPlaces.some((place) => isError(row.cells[place] ?? ""))) return "formula";
    if (hasWeights && row.merged?.includes(weightPlace)) return "merged";
    if (hasWeights && this.weights.isOdd(this.#weightCell(row, "1"))) return "notation";
    if (ROUNDED.test(number)) return "rounded";
    if (!weight) return "weight";
    return isOver(number, LONGEST_NUMBER) || isOver(name, LONGEST_NAME) || isOver(group, LONGEST_GROUP) ? "long" : "";
  }
}

/** @param {Column} column */
const placeOf = ({ number }) => number - 1;

/** @param {Row} row */
const isEmptyItem = ({ text }) => EMPTY_ITEM.test(text.trim());

/** @param {Use} use */
const isIdentifying = (use) => use === "name" || use === "number" || use === "email";

/** @param {string} text @param {number} limit */
const isOver = (text, limit) => text.length > limit && [...text].length > limit;

/**
 * Sorts the places of the names into first names, infixes, last names, and the name of those who have no other.
 * @param {Column[]} columns @param {Column | undefined} otherName
 */
function nameParts(columns, otherName) {
  /** @param {Column} column */
  const partOf = (column) => {
    if (means(column.heading, "first name") || means(column.heading, "calling name")) return 0;
    if (means(column.heading, "infix")) return 1;
    return column === otherName ? 3 : 2;
  };
  return [0, 1, 2, 3].map((part) => columns.filter((column) => partOf(column) === part).map(placeOf));
}
