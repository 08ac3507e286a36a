// @ts-check
// What each column is used for: the proposals of the reader and of the table, and above them the organiser's choices.

import { isAddress } from "../cells.mjs";
import { hasAt, MOST_COLUMNS } from "../columns.mjs";
import { means } from "../headings.mjs";
import { count, folded } from "../members.mjs";
import { assign, postalColumns } from "../roles.mjs";
import { Unclear } from "../sheet.mjs";
import { STANDING } from "../words.mjs";
import { NOT_IN_GOOD_STANDING, valueKey } from "./marks.mjs";

/**
 * @import { Column } from "../columns.mjs"
 * @import { Roles } from "../roles.mjs"
 * @import { Grid } from "./grid.mjs"
 * @typedef {typeof USES[number]} Use
 * @typedef {Record<number, Use>} Uses By the number of the column.
 * @typedef {{use: Use, why: string, columns: Column[]}} ColumnDoubt One of the columns may have this use.
 * @typedef {{text: string, count: number}} Tally
 * @typedef {{column: Column, addresses: number, values: Tally[]}} UnusedColumn `values` is empty unless they are few.
 */

/**
 * @typedef {object} Proposal
 * @property {Uses} uses
 * @property {Roles} roles
 * @property {ColumnDoubt[]} doubts
 * @property {boolean} isGuessed A heading that the reader does not know was given a use, or one for weights was not.
 */

export const USES = /** @type {const} */ (["name", "email", "number", "group", "weight", "eligible", "none"]);

/** @type {Record<string, Use>} */
const USE_OF_ROLE = { first_name: "name", infix: "name", other_name: "name", unit: "none" };
const NO_NAMES = ["group", "status", "standing", "eligible", "ineligible"];
/** Digits may follow a second word, as in "Ann Lee, Flat 2". "Flat 2" alone is no name. */
const NAME = /^[\p{Lu}\p{Lo}](?:[^@\d]{1,100}|[^@\d]{1,50}[ (]\p{L}{2}[^@]{1,50})$/u;
const ROLES_WITH_CONTENT = /** @type {const} */ (["name", "first_name", "infix", "number", "group", "unit", "email"]);
const SAMPLE_ROWS = 1000;
const PAID = new RegExp(STANDING.paid, "iu");
const LONGEST_ABBREVIATION = 3;
/** A column with more different values than this hardly sorts members into kinds. */
const MAX_VALUES = 12;
/** So many values are few even if none of them repeats. */
const ALWAYS_FEW = 3;

/** @param {string} role */
const useOf = (role) => USE_OF_ROLE[role] ?? /** @type {Use} */ (role);

/** @param {Column} column */
const lacksWeights = ({ heading, example }) => !example && means(heading, "weight");

/** Leaves out the empty columns that would compete with the real weights or addresses. @param {Grid} grid */
function usableColumns({ columns, listing }) {
  const hasAddresses = listing.rows.some(hasAt);
  const isOutdone = (/** @type {Column} */ { heading, example }) => hasAddresses && !example && means(heading, "email");
  return columns.filter((column) => !lacksWeights(column) && !isOutdone(column));
}

/** @param {Grid} grid @param {string[]} groups Those that the questions or the roll have. @returns {Proposal} */
export function propose(grid, groups) {
  const { roles, doubts } = grid.isRecipients ? recipientRoles(grid) : readerRoles(grid, groups);
  for (const role of ROLES_WITH_CONTENT) if (!roles[role]?.example) roles[role] = undefined;
  if (roles.other_name && !needsOtherName(grid, roles)) roles.other_name = undefined;
  const takenColumns = [...Object.values(roles), ...doubts.flatMap(({ columns }) => columns)];
  const freeColumns = postalFree(roles, grid).filter((column) => !takenColumns.includes(column));
  /** @param {Use} use @param {keyof Roles} role */
  const lacks = (use, role) => !roles[role] && !doubts.some((doubt) => doubt.use === use);
  const lacksNames = lacks("name", "name") && !roles.first_name && !roles.other_name;
  const names = lacksNames ? columnOfNames(grid, freeColumns) : undefined;
  // Where nobody has a weight, each plot or flat has one vote, and so its number tells the voters apart.
  const numbers = lacks("number", "number") && lacks("weight", "weight") ? roles.unit : undefined;
  const postal = postalColumns(roles, grid.columns);
  const possibleStandings = [...freeColumns, ...postal.filter(({ heading }) => means(heading, "state"))];
  const standings = lacks("eligible", "eligible") ? standingColumns(grid, possibleStandings, postal.length > 1) : [];
  if (standings.length) doubts.push({ use: "eligible", why: "standing", columns: standings });
  /** @type {Uses} */
  const uses = {};
  for (const [role, column] of Object.entries(roles)) if (column) uses[column.number] = useOf(role);
  if (names) uses[names.number] = "name";
  if (numbers) uses[numbers.number] = "number";
  return { uses, roles, doubts, isGuessed: Boolean(names || numbers) || grid.columns.some(lacksWeights) };
}

/** @param {Grid} grid @returns {{roles: Roles, doubts: ColumnDoubt[]}} */
const recipientRoles = ({ columns }) => ({ roles: { email: columns.at(-1), name: columns.at(-2) }, doubts: [] });

/** Asks the reader again after each of its doubts, so that all of them are known at once. @param {Grid} grid @param {string[]} groups */
function readerRoles(grid, groups) {
  const columns = usableColumns(grid);
  /** @type {string[]} */
  const skippedRoles = [];
  /** @type {ColumnDoubt[]} */
  const doubts = [];
  for (;;) {
    /** @type {Roles} */
    const roles = {};
    try {
      // A column that may have the addresses or the numbers is nothing else meanwhile.
      const freeColumns = columns.filter((column) => !doubts.some((doubt) => doubt.columns.includes(column)));
      assign(roles, grid.listing, freeColumns, { groups, skippedRoles });
      return { roles, doubts };
    } catch (error) {
      if (!(error instanceof Unclear)) throw error;
      doubts.push({ use: useOf(error.what), why: error.why, columns: error.among });
      skippedRoles.push(error.what);
    }
  }
}

/** Whether somebody has only that name, as a firm among people has. @param {Grid} grid @param {Roles} roles */
function needsOtherName({ rows }, { name, first_name: firstName, other_name: otherName }) {
  return rows.some(({ cells }) => {
    const cellOf = (/** @type {Column | undefined} */ column) => column && cells[column.number - 1];
    return cellOf(otherName) && !cellOf(name) && !cellOf(firstName);
  });
}

/** @param {Roles} roles @param {Grid} grid */
function postalFree(roles, { columns }) {
  const postal = postalColumns(roles, columns);
  return columns.filter((column) => !column.hidden && !postal.includes(column));
}

/** Returns the first rows that have an address, or the first of all if none has. @param {Grid} grid */
function sampleOf({ listing }, size = SAMPLE_ROWS) {
  const rows = listing.rows.slice(0, size);
  return rows.some(hasAt) ? rows.filter(hasAt) : rows;
}

/**
 * Finds the columns that tell who has paid or is still a member, because statutes often tie the vote to that.
 * `ballot/lists/standing.py` warns of the same.
 * @param {Grid} grid @param {Column[]} columns @param {boolean} hasPostalAddress Then "State" is rather a part of it.
 */
function standingColumns(grid, columns, hasPostalAddress) {
  const sample = sampleOf(grid);
  /** @param {string} text */
  const isAboutStanding = (text) => PAID.test(text) || NOT_IN_GOOD_STANDING.test(text);
  return columns.filter(({ number, heading }) => {
    /** @param {Grid["rows"]} rows */
    const cellsIn = (rows) => [...new Set(rows.map(({ cells }) => cells[number - 1] ?? ""))];
    const cells = cellsIn(sample);
    const hasHeading = means(heading, "standing") || means(heading, "departure") || isAboutStanding(heading);
    const isState =
      means(heading, "state") && !hasPostalAddress && cells.some((cell) => cell.length > LONGEST_ABBREVIATION);
    if (!hasHeading && !isState && !cells.some(isAboutStanding)) return false;
    // A sorted list has those who have not paid at its end, and receipts or amounts may all differ.
    const states = new Set(cellsIn(sampleOf(grid, Infinity)).map(valueKey));
    return states.size > 1 && (states.size <= MAX_VALUES || (hasHeading && states.has("")));
  });
}

/** Finds a column full of names: whole ones, or else single words that all differ. @param {Grid} grid @param {Column[]} columns */
function columnOfNames(grid, columns) {
  const rows = sampleOf(grid);
  const candidates = columns
    .filter(({ heading }) => !NO_NAMES.some((meaning) => means(heading, meaning)))
    .map((column) => {
      const cells = rows.map((row) => row.cells[column.number - 1] ?? "");
      return { column, names: cells.filter((cell) => NAME.test(cell)) };
    })
    .filter(({ names }) => 5 * names.length > 4 * rows.length && 2 * new Set(names).size > names.length);
  const whole = candidates.find(({ names }) => 2 * count(names, (name) => name.includes(" ")) >= names.length);
  return (whole ?? candidates.find(({ names }) => names.length > 2 && new Set(names).size === names.length))?.column;
}

/**
 * Returns the choices after one more. Only names can be in several columns, so any other use leaves its former column.
 * @param {Uses} current What holds now. @param {Uses} chosen @param {number} number @param {Use} use @returns {Uses}
 */
export function withUse(current, chosen, number, use) {
  const formerHolders =
    use === "name" || use === "none" ? [] : Object.entries(current).filter(([, old]) => old === use);
  return { ...chosen, ...Object.fromEntries(formerHolders.map(([holder]) => [holder, "none"])), [number]: use };
}

/** Whether one of its columns, or another, was chosen for the use, or all of them for something else. @param {ColumnDoubt} doubt @param {Uses} chosen */
export const isAnswered = ({ use, columns }, chosen) =>
  Object.values(chosen).includes(use) || columns.every(({ number }) => number in chosen);

/**
 * Finds the unused columns, the lines above the headings, and cells beyond the last column.
 * @param {Grid} grid @param {import("./entries.mjs").EntryReader} reader
 */
export function findUnused({ columns, listing }, { uses, entries }) {
  const remarks = new Set(entries.filter(({ isRemark }) => isRemark).map(({ row }) => row));
  const rows = listing.rows.filter((row) => !remarks.has(row));
  /** @param {Column} column @returns {UnusedColumn} */
  function summaryOf(column) {
    const cells = rows.map((row) => row.cells[column.number - 1] ?? "");
    const addresses = count(cells, isAddress);
    return { column, addresses, values: addresses ? [] : fewValues(cells) };
  }
  return {
    columns: columns.filter(({ number, example }) => example && uses[number] === "none").map(summaryOf),
    titles: listing.titles.filter(({ cells }) => !cells.some(isAddress)),
    hasFurtherColumns: listing.rows.some(({ cells }) => cells.slice(MOST_COLUMNS).some(Boolean)),
  };
}

/** Counts the values if they differ and are few, the most frequent first. `lists/standing.py` warns of the same. @param {string[]} cells */
function fewValues(cells) {
  const limit = Math.min(MAX_VALUES, Math.max(ALWAYS_FEW, cells.length - 1));
  /** @type {Map<string, Tally>} */
  const tallies = new Map();
  for (const cell of cells) {
    const tally = tallies.get(folded(cell)) ?? { text: cell, count: 0 };
    tally.count += 1;
    tallies.set(folded(cell), tally);
    if (tallies.size > limit) return [];
  }
  return tallies.size > 1 ? [...tallies.values()].sort((first, second) => second.count - first.count) : [];
}
