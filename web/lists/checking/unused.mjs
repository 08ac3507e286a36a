// @ts-check
// What a list has that is not used. Any of it may decide who votes, so the table shows it.

import { isAddress } from "../cells.mjs";
import { hasAt, MOST_COLUMNS } from "../columns.mjs";
import { count, folded } from "../members.mjs";

/**
 * @import { Column } from "../columns.mjs"
 * @import { Grid } from "./grid.mjs"
 * @import { Uses } from "./uses.mjs"
 * @typedef {{text: string, count: number}} Tally
 * @typedef {{column: Column, addresses: number, values: Tally[]}} UnusedColumn `values` is empty unless they are few.
 */

/** A column with more different values than this hardly sorts members into kinds. */
export const MAX_VALUES = 12;
/** So many values are few even if none of them repeats. */
const ALWAYS_FEW = 3;

/** Finds the unused columns, the lines above the headings, and cells beyond the last column. @param {Grid} grid @param {Uses} uses */
export function findUnused({ columns, listing }, uses) {
  const rows = listing.rows.some(hasAt) ? listing.rows.filter(hasAt) : listing.rows;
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
