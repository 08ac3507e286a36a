// @ts-check
// Turns a list and the organiser's choices into voters. The table, the count and the request all come from this result.

import { oneLine } from "../cells.mjs";
import { namesAddresses } from "../columns.mjs";
import { MOST_WEIGHTS } from "../weights.mjs";
import { EntryReader } from "./entries.mjs";
import { readGrid } from "./grid.mjs";
import { valuesOf } from "./marks.mjs";
import { CAUSES, decide } from "./outcomes.mjs";
import { withoutPauses } from "./pauses.mjs";
import { findUnused, isAnswered, propose } from "./uses.mjs";

/**
 * @import { Pausable } from "../../lib/parallel/work.mjs"
 * @import { Source } from "../source.mjs"
 * @import { Unclear } from "../sheet.mjs"
 * @import { Setting } from "./entries.mjs"
 * @import { Grid, Layout } from "./grid.mjs"
 * @import { Answers, Cause, Outcome } from "./outcomes.mjs"
 * @import { Proposal, Use, Uses } from "./uses.mjs"
 * @typedef {Layout & Answers & {columns?: Uses, decimal?: string, values?: Record<string, boolean>}} Choices `values`:
 *   which of those under "May vote" give a vote.
 * @typedef {{source: Source | Unclear, keys: string[], grid: Grid, proposal: Proposal, reader: EntryReader, unused: ReturnType<typeof findUnused>}} Stages
 * @typedef {ReturnType<typeof checkList>} CheckedList
 */

/** A row that is left out for these may still name a voter of the roll. @type {Cause[]} */
const UNREAD = ["faulty", "badAddress", "excerpt", "remark"];

/** Checks a list at once. @param {Parameters<typeof checkInSteps>} inputs */
export const checkList = (...inputs) => withoutPauses(checkInSteps(...inputs));

/**
 * Checks a list, and yields wherever the page may draw.
 * @param {Source | Unclear} source Or why a file cannot be read.
 * @param {Choices} choices
 * @param {Setting} setting
 * @param {Stages} [earlier] Of an earlier result. It only saves time.
 */
export function* checkInSteps(source, choices, setting, earlier) {
  const stages = yield* stagesOf(source, choices, setting, earlier);
  const { grid, proposal, reader, unused } = stages;
  const { entries, sharing, uses, places, doubtfulWeight, postalColumns } = reader;
  /** @param {Use} use */
  const columnFor = (use) => grid.columns.find(({ number }) => uses[number] === use);
  const markColumn = columnFor("eligible");
  const values = markColumn ? valuesOf(markColumn.heading, marksIn(entries, choices), choices.values ?? {}) : null;
  const hasHeadings = grid.headingLine > 0;
  const numberHeading = oneLine(columnFor("number")?.heading ?? "").normalize();
  const { outcomes, voters, problems } = yield* decide(entries, choices, {
    values,
    hasHeadings,
    numberHeading,
    sharing,
  });
  yield;
  const counts = countsOf(outcomes, voters);
  const doubts = proposal.doubts.map((doubt) => ({ ...doubt, isOpen: !isAnswered(doubt, choices.columns ?? {}) }));
  const openQuestions = [grid.doubt, doubtfulWeight && !choices.decimal, ...doubts.map(({ isOpen }) => isOpen)];
  const hasOpenQuestion = openQuestions.some(Boolean);
  const hasTooManyWeights = counts.classes > MOST_WEIGHTS;
  const isSettled = !hasOpenQuestion && !counts.undecided && !hasTooManyWeights;
  // Only a list in which nothing is unused or doubtful may skip the table.
  const isClean =
    isSettled &&
    isPlainTable(stages) &&
    voters.every(({ email }) => email) &&
    problems.every(({ cause }) => cause === "repeated");
  return {
    stages,
    grid,
    uses,
    places,
    doubts,
    doubtfulWeight,
    postalColumns,
    unused,
    markColumn,
    values,
    outcomes,
    voters,
    problems,
    counts,
    hasOpenQuestion,
    hasTooManyWeights,
    isSettled,
    isClean,
    hasWeights: "weight" in places,
    faultyTexts: outcomes.filter(({ kind, cause }) => kind === "out" && UNREAD.includes(cause)).map(textOf),
  };
}

/**
 * Tells whether all of a list is used, for no more than names, numbers and addresses. An unknown heading above the
 * addresses could be a member whose own is mistyped.
 * @param {Stages} stages
 */
function isPlainTable({ grid, proposal, reader, unused }) {
  const hasUnused = unused.columns.length > 0 || unused.titles.length > 0 || unused.hasFurtherColumns;
  const areHeadingsSure = !grid.headingLine || namesAddresses(grid.listing.headings[reader.places.email ?? -1] ?? "");
  return !hasUnused && areHeadingsSure && !proposal.isGuessed && !reader.needsDetails;
}

/** @param {Layout} layout */
const layoutKey = ({ sheet, encoding, headingLine, isEveryAddress }) =>
  JSON.stringify([sheet, encoding, headingLine, isEveryAddress]);

/** Tells whether the stages have the rows and columns of this list. @param {Stages} stages @param {Source | Unclear} source @param {Layout} layout */
export const hasGridOf = (stages, source, layout) => stages.source === source && stages.keys[0] === layoutKey(layout);

/** Reads again only what a choice has changed. @param {Source | Unclear} source @param {Choices} choices @param {Setting} setting @param {Stages} [earlier] @returns {Pausable<Stages>} */
function* stagesOf(source, choices, setting, earlier) {
  const inputs = [layoutKey(choices), JSON.stringify(setting), JSON.stringify([choices.columns, choices.decimal])];
  const keys = inputs.map((_, stage) => inputs.slice(0, stage + 1).join());
  /** @param {number} stage */
  const reusable = (stage) => (earlier?.source === source && earlier.keys[stage] === keys[stage] ? earlier : undefined);
  const grid = reusable(0)?.grid ?? readGrid(source, choices);
  yield;
  const proposal = reusable(1)?.proposal ?? propose(grid, setting.groups);
  yield;
  const reader =
    reusable(2)?.reader ?? (yield* new EntryReader(grid, proposal, choices, setting).read(earlier?.reader));
  yield;
  const unused = reusable(2)?.unused ?? findUnused(grid, reader);
  return { source, keys, grid, proposal, reader, unused };
}

/** Returns the cells under "May vote", without those of totals and hidden rows that stay out. @param {EntryReader["entries"]} entries @param {Choices} choices */
function marksIn(entries, { ticks, answers }) {
  /** @param {Cause} cause @param {string} id */
  const isKept = (cause, id) => ticks?.[cause]?.[id] ?? answers?.[cause] ?? CAUSES[cause];
  return entries
    .filter(({ id, row, isRemark }) => (!row.isHidden || isKept("hidden", id)) && (!isRemark || isKept("remark", id)))
    .filter(({ row }, place, kept) => row !== kept[place - 1]?.row)
    .map(({ mark }) => mark);
}

/** @param {Outcome[]} outcomes @param {import("../members.mjs").Member[]} voters */
function countsOf(outcomes, voters) {
  const counts = { voter: 0, part: 0, out: 0, undecided: 0 };
  for (const { kind } of outcomes) counts[kind] += 1;
  const byMail = voters.filter(({ email }) => email).length;
  return {
    ...counts,
    byMail,
    classes: new Set(voters.map(({ weight, group }) => (group ? `${weight} ${group}` : weight))).size,
  };
}

/** Returns what a row says about a person. That is all of it if its cells may be out of place. @param {Outcome} outcome */
function textOf({ entry: { row, fault, number, name } }) {
  const addresses = row.cells.filter((cell) => cell.includes("@"));
  return (fault !== "cells" && [number, name, ...addresses].join(" ").trim()) || row.text;
}
