// Comma-separated values for spreadsheets, which would run a cell that begins like a formula.

// Where the list separator is a semicolon, a spreadsheet begins a new cell there, whatever the quotes say.
const FORMULA = /(^|;)(?=(?:[\s"]|\u200c|\u200d)*[=+\-@\uff1d\uff0b\uff0d\uff20|%])/g;
const NUMBER = /^-?\d+([.,]\d+)?$/;
/** Controls and marks that turn text around; not the two joiners, with which Persian and Indic names are spelt. */
const ACTS = /(?!\u200c|\u200d)[\p{C}\p{Zl}\p{Zp}]/gu;

/** One cell. An apostrophe stands before whatever a spreadsheet could take for a formula, which makes it a text. */
export function cell(value) {
  const text = String(value ?? "")
    .replace(/[\t\r\n]/g, " ")
    .replace(ACTS, "?");
  const harmless = NUMBER.test(text) ? text : text.replace(FORMULA, "$1'");
  return `"${harmless.replaceAll('"', '""')}"`;
}

/** A number that names something. An apostrophe stands before one that a spreadsheet would change: 007, 3-4. */
export const label = (text) => (/^(?![1-9]\d{0,10}$)[-+.,(]?\d/.test(text) ? `'${text}` : (text ?? ""));

/** The text of a file: the mark in front tells a spreadsheet that it is UTF-8. @param {unknown[][]} rows */
export const sheet = (rows) => `\ufeff${rows.map((row) => row.map(cell).join(",")).join("\r\n")}\r\n`;
