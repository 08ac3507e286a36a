// @ts-check
// Edits of a pasted list: adds an address, and carries the organiser's choices over to rows that have other numbers.

import { readGrid } from "./grid.mjs";

/**
 * @import { CheckedList, Choices } from "./check.mjs"
 * @import { Grid } from "./grid.mjs"
 * @import { Answers } from "./outcomes.mjs"
 * @import { Use } from "./uses.mjs"
 */

const TWO_ADDRESSES = /@.*[,;].*@/;

/** @param {Grid} grid */
const headingsOf = ({ columns }) => JSON.stringify(columns.map(({ heading }) => heading));

/**
 * Returns the choices whose columns and rows are still in the edited text, and whether any other was lost.
 * @param {Choices} choices @param {Grid} oldGrid @param {string} newText @returns {{choices: Choices, hasLoss: boolean}}
 */
export function choicesAfterEdit(choices, oldGrid, newText) {
  const { columns, decimal, values, headingLine, isEveryAddress } = choices;
  const layout = { columns, decimal, values, headingLine, isEveryAddress };
  const newGrid = readGrid(newText, layout);
  if (headingsOf(oldGrid) !== headingsOf(newGrid)) return { choices: {}, hasLoss: true };
  const { answers, hasLoss } = answersAfterEdit(choices, oldGrid, newGrid);
  return { choices: { ...layout, ...answers }, hasLoss };
}

/** Maps the line of each row to its line in the edited list, if its text is still there. @param {Grid} before @param {Grid} after */
function newLines(before, after) {
  /** @type {Map<string, number[]>} */
  const linesByText = new Map();
  for (const { text, line } of after.rows) {
    if (!linesByText.get(text.trim())?.push(line)) linesByText.set(text.trim(), [line]);
  }
  return new Map(before.rows.map(({ text, line }) => [String(line), linesByText.get(text.trim())?.shift()]));
}

/**
 * Returns the answers, ticks and addresses that still hold, and whether any was lost. A row that was edited loses its
 * own. A list of which most rows changed is another one, and keeps none.
 * @param {Answers} choices @param {Grid} before @param {Grid} after
 * @returns {{answers: Answers, hasLoss: boolean}}
 */
function answersAfterEdit({ answers = {}, ticks = {}, addresses = {} }, before, after) {
  if (![answers, ticks, addresses].some(hasAny)) return { answers: {}, hasLoss: false };
  const lines = newLines(before, after);
  if (2 * [...lines.values()].filter(Boolean).length < lines.size) return { answers: {}, hasLoss: true };
  let hasLoss = false;
  /** @template T @param {Record<string, T>} byEntry */
  function moved(byEntry) {
    const pairs = Object.entries(byEntry).flatMap(([id, value]) => {
      const [line, ...part] = id.split(".");
      const newLine = lines.get(line);
      hasLoss ||= !newLine;
      return newLine ? [[[newLine, ...part].join("."), value]] : [];
    });
    return Object.fromEntries(pairs);
  }
  const movedTicks = Object.fromEntries(Object.entries(ticks).map(([cause, byEntry]) => [cause, moved(byEntry)]));
  const movedAddresses = moved(addresses);
  return { answers: { answers, ticks: movedTicks, addresses: movedAddresses }, hasLoss };
}

/** @param {Choices | object} choices */
export const hasAny = (choices) => Object.values(choices).some((choice) => choice !== undefined);

/**
 * Adds an address to a list, in the form that the others have.
 * @param {string} text @param {CheckedList} result The check of that text. @param {string} email
 */
export function withAddress(text, result, email) {
  const lines = text.trimEnd();
  if (!result.grid.isRecipients) return `${lines}\n${tableRow(result, email)}`;
  const lastLine = lines.slice(lines.lastIndexOf("\n") + 1);
  return lines + (TWO_ADDRESSES.test(lastLine) ? ", " : "\n") + email;
}

/** Writes a row that gives this address one vote. @param {CheckedList} result @param {string} email */
function tableRow({ grid, uses, values }, email) {
  const separator = ["\t", ";", "|"].find((sign) => grid.rows[0].text.includes(sign)) ?? ",";
  const mark = [...(values?.values() ?? [])].find(({ givesVote }) => givesVote);
  /** @type {Partial<Record<Use, string>>} */
  const cellOfUse = { email, weight: "1", eligible: mark?.text };
  const width = grid.columns.at(-1)?.number ?? 1;
  return Array.from({ length: width }, (_, place) => cellOfUse[uses[place + 1]]).join(separator);
}
