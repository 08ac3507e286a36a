// @ts-check
// Finds the role of each column of a list of voters. Where two readings are possible, it asks.

import { isError, isNumber, oneLine } from "./cells.mjs";
import { addressPlaces, hasAt, namesAddresses, namesMembers } from "./columns.mjs";
import { HEADINGS, isEligibility } from "./eligibility.mjs";
import { means } from "./headings.mjs";
import { count, folded } from "./members.mjs";
import { Unclear, valueIn } from "./sheet.mjs";
import { isShare } from "./weights.mjs";
import { ASIDES } from "./words.mjs";

/**
 * @typedef {import("./columns.mjs").Column} Column
 * @typedef {import("./columns.mjs").Listing} Listing
 * @typedef {{email?: Column, weight?: Column, number?: Column, name?: Column, first_name?: Column, group?: Column,
 *   infix?: Column, other_name?: Column, eligible?: Column, unit?: Column}} Roles `infix` is the "van der" of a Dutch name.
 *   `other_name` names those who have no `name`, such as firms. `unit` is the flat or the plot that a share belongs to.
 */

/** Under this heading alone a column has the groups unasked. Groups are public, and tell ballots apart. */
const OWN_HEADING = "group";
const POSTAL = ["street", "house", "postcode", "town", "country"];
const LOGIN = /^(?:[a-z][A-Za-z-]*|[A-Z]{2,}[a-z]+|[A-Za-z-]+(?:[._\\][A-Za-z-]+)+)$/;
const REMARK = new RegExp(ASIDES.name, "g");
const DIGIT = /\p{Nd}/u;

/**
 * Fills in the `roles` that are recognised. Throws Unclear.
 * @param {Roles} roles @param {Listing} listing @param {Column[]} columns
 * @param {{groups: string[], skippedRoles: string[]}} options The column that has one of the `groups` has the groups.
 */
export function assign(roles, listing, columns, { groups, skippedRoles }) {
  const unused = () => columns.filter((one) => !Object.values(roles).includes(one));
  const free = () => unused().filter(({ hidden }) => !hidden);
  const guesses = {
    email: () => emailColumn(listing, free(), skippedRoles.includes("name") || skippedRoles.includes("number")),
    number: () => numberColumn(listing, free()),
    name: () => {
      if (listing.headings.length) return nameColumn(listing, free());
      const names = wordsColumn(listing, free(), groups);
      const last = names && !skippedRoles.includes("first_name") && lastNames(listing, free(), names);
      if (last) roles.first_name = names;
      return last || names;
    },
    first_name: () => roles.first_name ?? (roles.name && first(free(), "first_name", "first name", "calling name")),
    infix: () => roles.name && meaning(free(), "infix")[0],
    other_name: () => roles.name && [...meaning(free(), "name"), ...meaning(free(), "company")][0],
    group: () => groupColumn(listing, free(), groups),
    eligible: () =>
      free()
        .filter(({ heading }) => HEADINGS.some((what) => means(heading, what)))
        .find((column) => isEligibility(column.heading, cellsIn(listing, column))),
    unit: () => meaning(free(), "unit")[0],
    weight: () =>
      weightColumn(
        listing,
        free().filter((one) => !isPostal(one)),
      ),
  };
  for (const [role, guess] of /** @type {[keyof Roles, () => Column | undefined][]} */ (Object.entries(guesses))) {
    if (skippedRoles.includes(role)) continue;
    if (free().length) roles[role] = guess();
    if (!roles[role] && (role === "email" || role === "weight")) askIfHidden(listing, unused(), role);
  }
}

/**
 * Without these columns, members would get no mail or other votes, and nobody would know why.
 * @param {Listing} listing @param {Column[]} columns @param {string} role
 */
function askIfHidden({ rows }, columns, role) {
  const hidden = columns.filter((one) => one.hidden);
  const places = hidden.length && role === "email" ? addressPlaces(rows) : [];
  const found =
    role === "email" ? hidden.filter(({ number }) => places.includes(number - 1)) : meaning(hidden, "weight");
  if (found.length) throw new Unclear(role, found, "hidden");
}

/** @param {Column} column */
const isPostal = ({ heading }) => POSTAL.some((part) => means(heading, part));

/** The columns of the postal address, among those without a role. @param {Roles} roles @param {Column[]} columns */
export function postalColumns(roles, columns) {
  const free = columns.filter((one) => !one.hidden && !Object.values(roles).includes(one));
  return free.filter((one) => isPostal(one) || streetBeside(one, free));
}

/** @param {Column[]} columns @param {string} role */
function only(columns, role) {
  if (columns.length !== 1) throw new Unclear(role, columns);
  return columns[0];
}

/**
 * Returns the columns with this meaning. "Name" goes before "Name (read only)".
 * @param {Column[]} columns @param {string} what
 */
function meaning(columns, what) {
  const found = columns.filter(({ heading }) => means(heading, what));
  return firstFilled(found.filter(({ heading }) => means(heading, what, { literally: true }))) ?? found;
}

/** @template T @param {T[][]} lists */
const firstFilled = (...lists) => lists.find((list) => list.length);

/**
 * What is filled in of a column, in the rows that have an address, if any has.
 * @param {Listing} listing @param {Column} column
 */
const cellsIn = ({ rows }, { number }) =>
  (firstFilled(rows.filter(hasAt)) ?? rows).map((row) => valueIn(row, number - 1)).filter(Boolean);

/**
 * The column with the first of these meanings that any has.
 * @param {Column[]} columns @param {string} role @param {string[]} meanings
 */
function first(columns, role, ...meanings) {
  const found = firstFilled(...meanings.map((what) => meaning(columns, what)));
  return found && only(found, role);
}

/**
 * A column "Member" may have numbers as well as names. A column "No." may count rows, or number houses.
 * @param {Listing} listing @param {Column[]} columns
 */
function numberColumn(listing, columns) {
  const candidates = columns.filter((one) => !isHouseNumber(listing, one, columns));
  const found = first(candidates, "number", "number", "some number");
  if (!found) return meaning(columns, "name").find((one) => hasNumbers(cellsIn(listing, one)));
  if (!means(found.heading, "vague number")) return found;
  if (countsRows(listing, found, columns)) throw new Unclear("number", [found], "counter");
  const lacksHouses =
    meaning(columns, "street").some((one) => !hasDigits(listing, one)) && !meaning(columns, "house").length;
  const isUnexplained =
    candidates.length === columns.length && found !== columns[0] && found.heading.toLowerCase() !== "id";
  if (isUnexplained && (lacksHouses || streetBeside(found, columns))) throw new Unclear("number", [found], "house");
  return found;
}

/** The street before or after a column such as "No.". @param {Column} column @param {Column[]} columns */
function streetBeside({ number, heading }, columns) {
  if (!means(heading, "vague number") || heading.toLowerCase() === "id" || number === 1) return undefined;
  return meaning(columns, "street").find((one) => Math.abs(one.number - number) === 1);
}

/** @param {Listing} listing @param {Column} column @param {Column[]} columns */
function isHouseNumber(listing, column, columns) {
  const street = streetBeside(column, columns);
  return street && street.number < column.number && !hasDigits(listing, street);
}

/** @param {Listing} listing @param {Column} column */
function hasDigits(listing, column) {
  const cells = cellsIn(listing, column);
  return 2 * count(cells, (cell) => DIGIT.test(cell)) > cells.length;
}

/**
 * Whether the numbers under "No." run on from 1, perhaps again in each section; or whether, under any such heading, they
 * are all that tells two lines apart.
 * @param {Listing} listing @param {Column} column @param {Column[]} columns
 */
function countsRows(listing, column, columns) {
  const rows = listing.rows.filter(({ cells }) => /^\d{1,7}[.)]?$/.test(cells[column.number - 1] ?? ""));
  const numbers = rows.map(({ cells }) => Number.parseInt(cells[column.number - 1], 10));
  /** @param {number} number @param {number} at */
  const follows = (number, at) => {
    const last = numbers[at - 1];
    if (!at) return number <= rows[0].line;
    return (number === 1 && last > 1) || (last < number && number <= last + rows[at].line - rows[at - 1].line);
  };
  if (rows.length > 2 && means(column.heading, "counter") && numbers.every(follows)) return true;
  const names = ["name", "first name", "last name"].flatMap((part) => meaning(columns, part));
  const places = [...addressPlaces(listing.rows), ...names.map(({ number }) => number - 1)];
  const people = new Set(rows.map(({ cells }) => folded(places.map((at) => cells[at]).join("|"))));
  return places.length > 0 && people.size < new Set(numbers).size;
}

/**
 * Beside first names, the last names. Otherwise whole names, or what there is of them, or firms that all differ.
 * @param {Listing} listing @param {Column[]} columns
 */
function nameColumn(listing, columns) {
  if (meaning(columns, "first name").length || meaning(columns, "calling name").length)
    return first(columns, "name", "last name", "name", "first name");
  /** @param {string[]} cells */
  const areDistinct = (cells) => cells.length > 0 && new Set(cells).size === cells.length;
  return (
    first(columns, "name", "name", "last name") ??
    meaning(columns, "company").find((one) => areDistinct(cellsIn(listing, one)))
  );
}

/** @param {string} cell */
const isName = (cell) => !cell.includes("@") && cell.length <= 100 && !DIGIT.test(cell.replace(REMARK, ""));

/** @param {string[]} cells */
const areNames = (cells) => 10 * count(cells, isName) > 9 * cells.length;

/**
 * In a list without headings, the names are the first column of words that mostly differ. Logins give way to whole names.
 * @param {Listing} listing @param {Column[]} columns @param {string[]} groups
 */
function wordsColumn(listing, columns, groups) {
  const found = columns.filter((column) => {
    const cells = cellsIn(listing, column);
    return areNames(cells) && 2 * new Set(cells).size > cells.length && !groups.some((group) => cells.includes(group));
  });
  if (!found.length || !areLogins(cellsIn(listing, found[0]))) return found.at(0);
  return found.find((column) => hasWholeNames(listing, columns, column)) ?? found[0];
}

/**
 * Whether it has first and last names, alone or with the next column.
 * @param {Listing} listing @param {Column[]} columns @param {Column} column
 */
function hasWholeNames(listing, columns, column) {
  const cells = cellsIn(listing, column);
  return !areLogins(cells) && (haveSpaces(cells) || lastNames(listing, columns, column) !== undefined);
}

/** @param {string[]} cells */
const haveSpaces = (cells) => 2 * count(cells, (cell) => cell.includes(" ")) >= cells.length;

/** @param {string[]} cells */
const areLogins = (cells) => 2 * count(cells, (cell) => LOGIN.test(cell)) > cells.length;

/**
 * The column of words after one of single words: `Ann,Lee,a@x.org`.
 * @param {Listing} listing @param {Column[]} columns @param {Column} names
 */
function lastNames(listing, columns, names) {
  if (haveSpaces(cellsIn(listing, names))) return undefined;
  return columns.find((one) => one.number === names.number + 1 && areNames(cellsIn(listing, one)));
}

/** @param {Listing} listing @param {Column[]} columns @param {string[]} groups */
function groupColumn({ rows }, columns, groups) {
  const wanted = groups.map(folded);
  /** @param {Column} column */
  const hasOne = ({ number }) => rows.some(({ cells }) => wanted.includes(folded(oneLine(cells[number - 1] ?? ""))));
  const named = groups.length ? columns.filter(hasOne) : [];
  const own = columns.filter(({ heading }) => heading.toLowerCase() === OWN_HEADING);
  const found = firstFilled(meaning(named, "group"), named, own);
  return found && only(found, "group");
}

/** @param {Listing} listing @param {Column[]} columns @param {boolean} isNamed */
function emailColumn(listing, columns, isNamed) {
  const places = addressPlaces(listing.rows);
  /** @param {Column} column */
  const hasAddresses = ({ number }) => places.includes(number - 1);
  const filled = columns.filter((one) => hasAddresses(one) || means(one.heading, "email"));
  if (!filled.length && (isNamed || namesMembers(listing.headings) || places.length))
    return columns.find((one) => one.example.includes("@"));
  if (!filled.length)
    return columns.find((one) => one.example.includes("@") || namesAddresses(one.heading)) ?? columns[0];
  const firsts = firstFilled(filled.filter(({ heading }) => !means(heading, "further"))) ?? filled;
  const exact = meaning(firsts, "email");
  // "Mail" may say who gets letters.
  if (exact.length && !exact.some(hasAddresses)) return only(firsts, "email");
  return only(firstFilled(exact, meaning(firsts, "some email")) ?? firsts, "email");
}

/** @param {Listing} listing @param {Column[]} others */
function weightColumn(listing, others) {
  if (meaning(others, "weight").length) return only(meaning(others, "weight"), "weight");
  /** @param {Column} column */
  const cellsOf = (column) => cellsIn(listing, column);
  const possible = others.filter(({ heading }) => means(heading, "amount") || !means(heading, "no amount"));
  const numeric = possible.filter((one) => hasAmounts(cellsOf(one), one));
  // The short form: an address, and after it the weight.
  const longer = count(listing.rows, ({ cells }) => cells.slice(2).some(Boolean));
  const isShort =
    !listing.headings.length && 2 * longer < listing.rows.length && addressPlaces(listing.rows).includes(0);
  if (isShort && numeric[0]?.number === 2 && !areLabels(cellsOf(numeric[0]))) return numeric[0];
  const doubtful = numeric.filter((one) => cellsOf(one).some((cell) => cell !== "1"));
  if (doubtful.length) throw new Unclear("weight", doubtful);
  return undefined;
}

/**
 * Under a heading such as "Shares", a number with any word will do, and so will a formula that failed.
 * @param {string[]} cells @param {Column} column
 */
function hasAmounts(cells, { heading }) {
  const isHeaded = means(heading, "amount");
  /** @param {string} cell */
  const isAmount = (cell) =>
    isNumber(cell) || isShare(cell) || (isHeaded && (isError(cell) || /^\d[\d.,]* ?\p{L}/u.test(cell)));
  return cells.length > 0 && 2 * count(cells, isAmount) >= cells.length;
}

/** @param {string[]} cells */
const hasNumbers = (cells) => cells.length > 0 && 2 * count(cells, isNumber) >= cells.length;

/**
 * Whether numbers look like those of members, years or telephones: they run on, lie close, or begin with 0.
 * @param {string[]} cells
 */
function areLabels(cells) {
  if (cells.some((cell) => /^0\d{3,}$/.test(cell))) return true;
  const numbers = cells.filter((cell) => /^\d{1,10}$/.test(cell)).map(Number);
  if (new Set(numbers).size < 2) return false;
  const [least, most] = [Math.min, Math.max].map((pick) => numbers.reduce((one, other) => pick(one, other)));
  const runsOn = numbers.length >= 5 && numbers.every((number, at) => number === least + at);
  return runsOn || (least >= 1000 && 10 * (most - least) < least);
}
