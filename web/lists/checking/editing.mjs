// @ts-check
// Carries the organiser's choices over an edit of a pasted list, whose rows may then have other numbers.

/**
 * @import { Choices } from "./check.mjs"
 * @import { Grid } from "./grid.mjs"
 * @import { Answers } from "./outcomes.mjs"
 */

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
export function answersAfterEdit({ answers = {}, ticks = {}, addresses = {} }, before, after) {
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
