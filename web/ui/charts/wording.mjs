// @ts-check
// Renders statements in the reader's language. `ballot/reports/wording.py` does the same for all other outputs.

import { asWritten } from "../components.mjs";
import { locale, parts } from "../i18n.mjs";
import { amount } from "../rules.mjs";
import { rulesInWords } from "./changed-rules.mjs";
import { figure, isolated, perCent } from "./words.mjs";

/**
 * @import { Phrase, Value, Values } from "../../lib/statements/model.mjs"
 * @typedef {{key: string, values: Values, more?: Phrase[]}} Sentences A statement or a phrase.
 * @typedef {string | {written: string}} Piece Our own words, or a user's.
 */

/** The statements as plain text. @param {Sentences[]} statements */
export const textOf = (...statements) => plain(paragraph(statements));

/** The statements for a page, where the browser must not translate names. @param {Sentences[]} statements */
export const viewOf = (...statements) =>
  paragraph(statements).map((piece) => (typeof piece === "string" ? piece : asWritten(piece.written)));

/** @param {Piece[]} pieces */
const plain = (pieces) => pieces.map((piece) => (typeof piece === "string" ? piece : isolated(piece.written))).join("");

/** @param {Piece[][]} items @param {string} separator */
const joined = (items, separator) => items.flatMap((item, at) => (at ? [separator, ...item] : item));

/** @param {Sentences[]} statements */
function paragraph(statements) {
  const phrases = statements.flatMap((statement) => [statement, ...(statement.more ?? [])]);
  return joined(phrases.map(sentence), " ");
}

/** A required share, such as "more than half", gets a capital letter if it begins the sentence. @param {Sentences} phrase */
function sentence(phrase) {
  const [first, ...rest] = message(phrase);
  const isCapital = "needs" in phrase.values && typeof first === "string";
  return [isCapital ? first[0].toLocaleUpperCase(locale()) + first.slice(1) : first, ...rest];
}

/** Numbers stay numbers, because they choose among plural forms. @param {Sentences} phrase @returns {Piece[]} */
function message({ key, values }) {
  const filled = Object.entries(values).map(([name, value]) => [
    name,
    typeof value === "number" ? value : piecesOf(value),
  ]);
  return parts(key, Object.fromEntries(filled)).flat().filter(Boolean);
}

/** @param {Value} value @returns {Piece[]} */
function piecesOf(value) {
  if (typeof value === "string") return [{ written: value }];
  if (typeof value === "number") return [figure(value, 9)];
  switch (value.type) {
    case "phrase":
      return message(value);
    case "list":
      return value.separator
        ? joined(value.items.map(piecesOf), value.separator)
        : conjunction(value.items.map(piecesOf));
    case "percent":
      return [perCent(value.percent)];
    case "share":
      return [amount(value.rule)];
    case "time":
      return [dated(value.at)];
    case "rules":
      return [rulesInWords(value.rules, value.in_meeting)];
  }
}

/** Words a time with the offset that it has, so that it reads as in the minutes. @param {string} time In ISO 8601. */
function dated(time) {
  const day = new Date(time.slice(0, 10)).toLocaleDateString(locale(), { dateStyle: "long", timeZone: "UTC" });
  return `${day} ${time.slice(11, 16)} (UTC${time.endsWith("Z") ? "" : time.slice(-6)})`;
}

/** "Ada, Grace and Katherine" @param {Piece[][]} items @returns {Piece[]} */
function conjunction(items) {
  const list = new Intl.ListFormat(locale(), { type: "conjunction" }).formatToParts(items.map(plain));
  let next = 0;
  return list.flatMap(({ type, value }) => (type === "element" ? items[next++] : [value]));
}
