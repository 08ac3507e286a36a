// @ts-check
// Finds addresses among other words, as in the lines of a chat. The command takes none of these.

import { bare, isAddress, nameAndAddress, normalAddress } from "./cells.mjs";
import { namesAddresses, namesMembers } from "./columns.mjs";
import { count } from "./members.mjs";
import { hasField } from "./recipients.mjs";

/** @import { Row } from "./sheet.mjs" */

const SAMPLE_ROWS = 1000;
const TOP_ROWS = 21;
const LONGEST_WORD = 300;
const BETWEEN_WORDS = /[\s,;:|<>()[\]"]+/;
const EMPHASISED = /^([*_~'])(.+)\1\W*$/;
/** Before an address, only symbols beyond ASCII are sure to be no part of it. */
const AROUND_ADDRESS = /^[^\p{L}\p{N}!-~]+|[^\p{L}\p{N}]+$/gu;
const AFTER_ONE_NAME = /^\p{Lu}\S*\s+\S+$/u;

/** Returns the different valid addresses in a text. @param {string} text @returns {string[]} */
export function addressesIn(text) {
  const words = text.split(BETWEEN_WORDS).filter((word) => word.includes("@") && word.length <= LONGEST_WORD);
  const candidates = words.map((word) => bare(word).replace(EMPHASISED, "$2").replace(AROUND_ADDRESS, ""));
  return [...new Set(candidates.filter(normalAddress))];
}

/**
 * Takes the only valid address out of a text, or returns null. Other words may be anything, so only a single
 * capitalised one is a name. In `ada berg@example.org`, the space may be a typo.
 * @param {string} text
 */
export function excerptOf(text) {
  const addresses = addressesIn(text);
  if (addresses.length !== 1) return null;
  const name = (AFTER_ONE_NAME.test(text) && nameAndAddress(text, true)?.name) || "";
  const mayBeTypo = !name && Boolean(normalAddress(text.replace(/\s/g, "")));
  return { address: addresses[0], name, mayBeTypo };
}

/** Tells whether the rows are a mail's header or running text, whose commas divide no columns. @param {Row[]} rows */
export function isRunningText(rows) {
  const topRows = rows.slice(0, TOP_ROWS);
  if (topRows.some(({ cells }) => cells.some(namesAddresses) || namesMembers(cells))) return false;
  if (topRows.some(({ text }) => hasField(text) && text.includes("@"))) return true;
  const sample = rows.slice(0, SAMPLE_ROWS).filter(({ text }) => text.includes("@") && !nameAndAddress(text));
  const tableRows = count(sample, ({ cells }) => cells.length > 1 && cells.some(isAddress));
  const textRows = count(sample, ({ cells, text }) => !cells.some(isAddress) && addressesIn(text).length);
  return textRows > tableRows;
}
