// @ts-check
// Divides the minutes into the parts that a page should not tear apart.

/** @import { Block } from "./minutes.mjs" */

/** Anything longer may break across pages. */
const MOST_LINES_KEPT_TOGETHER = 24;
const LETTERS_IN_A_LINE = 90;

/** Estimates how many lines a block takes. @param {Block} block */
function linesOf(block) {
  if (block.type === "table") return block.rows.length + 2;
  if (block.type === "facts") return block.facts.length;
  if (block.type === "signatures") return 4;
  return block.text.split("\n").reduce((sum, line) => sum + Math.ceil(line.length / LETTERS_IN_A_LINE), 0);
}

/** Whether these blocks can stay on one page without leaving much of the page before empty. @param {Block[]} blocks */
export const isShort = (blocks, most = MOST_LINES_KEPT_TOGETHER) =>
  blocks.reduce((sum, block) => sum + linesOf(block), 0) <= most;

/** Leaves out what the list of decisions has already said. @param {Block[]} blocks */
export const withoutRepeats = (blocks) => blocks.filter((block) => !(block.type === "text" && block.is_repeat));

/** Begins a new part at each heading. Headings that follow each other stay in one part. @param {Block[]} blocks */
export function partsOf(blocks) {
  /** @type {Block[][]} */
  const parts = [];
  for (const [at, block] of blocks.entries()) {
    const isStart = !at || (block.type === "heading" && blocks[at - 1].type !== "heading");
    if (isStart) parts.push([]);
    parts[parts.length - 1].push(block);
  }
  return parts;
}

/** Whether this is a table of votes, and not a list of decisions or members. @param {Block} block */
export const isCount = (block) => block.type === "table" && block.columns.slice(1).every(({ numeric }) => numeric);
