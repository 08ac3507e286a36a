// @ts-check
// Turns the XML of one sheet of a workbook into rows. `lists/worksheet.py` does the same.

import { isError, trimmed, UNCALCULATED } from "./cells.mjs";
import { NumberFormat } from "./number-format.mjs";

/**
 * @typedef {Record<string, string>} Attributes
 * @typedef {import("./sheet.mjs").Row} Row
 */

const MAX_COLUMNS = 16_384;
/** The headings are among so many rows. Every row is filled up to their width. */
const TOP_ROWS = 25;
const GENERAL = new NumberFormat();

export class TooLarge extends Error {
  name = "TooLarge";
}

/** @param {string | undefined} value */
export const isTrue = (value) => value === "1" || value === "true";

/** @param {Attributes} attributes @param {string} size */
const isHidden = (attributes, size) => isTrue(attributes.hidden) || ["0", "0.0"].includes(attributes[size]);

/** A is 0, and AA is 26. @param {string} reference */
function placeOf(reference) {
  const letters = /^([a-z]{1,3})\d*$/i.exec(reference)?.[1];
  if (!letters) throw new RangeError(`no cell is called ${reference}`);
  return [...letters.toUpperCase()].reduce((sum, letter) => 26 * sum + letter.charCodeAt(0) - 64, 0) - 1;
}

/** Collects strings, which may come in several runs. Phonetic guides are no part of them. */
export class TextReader {
  /** @type {string[]} */
  texts = [];
  #text = "";
  #isText = false;
  #isPhonetic = false;

  /** @param {string} name @param {() => Attributes} _attributes */
  start(name, _attributes) {
    this.#isText = (name === "t" || name === "v") && !this.#isPhonetic;
    this.#isPhonetic ||= name === "rPh";
  }

  /** @param {string} text */
  characters(text) {
    if (this.#isText) this.#text += text;
  }

  /** @param {string} name */
  end(name) {
    this.#isText = false;
    if (name === "si") this.texts.push(this.take());
    else if (name === "rPh") this.#isPhonetic = false;
  }

  take() {
    const text = this.#text;
    this.#text = "";
    return text.replace(/_x([\dA-Fa-f]{4})_/g, (_, code) => String.fromCharCode(Number.parseInt(code, 16)));
  }
}

export class WorksheetReader extends TextReader {
  /** @type {Row[]} */
  #rows = [];
  /** @type {Row} */
  #row = { line: 0, text: "", cells: [] };
  /** @type {Set<number>} */
  #hiddenColumns = new Set();
  /** @type {string[]} */
  #merges = [];
  /** @type {Attributes} */
  #cell = {};
  #place = -1;
  #hasFormula = false;
  #hasValue = false;

  /**
   * @param {string[]} strings @param {Map<string, NumberFormat>} formats @param {number} maxRows @param {number} cellsLeft
   * @param {boolean} isStale The program that wrote the file asks for all formulas to be calculated. Some write 0 meanwhile.
   */
  constructor(strings, formats, maxRows, cellsLeft, isStale) {
    super();
    this.strings = strings;
    this.formats = formats;
    this.maxRows = maxRows;
    this.cellsLeft = cellsLeft;
    this.isStale = isStale;
  }

  /** @param {string} name @param {() => Attributes} attributes */
  start(name, attributes) {
    super.start(name, attributes);
    if (name === "c") {
      [this.#cell, this.#hasFormula, this.#hasValue] = [attributes(), false, false];
      this.#place = this.#cell.r ? placeOf(this.#cell.r) : this.#place + 1;
      this.take();
    } else if (name === "v" || name === "t") this.#hasValue = true;
    else if (name === "f") this.#hasFormula = true;
    else if (name === "mergeCell") this.#merges.push(attributes().ref);
    else if (name === "row") {
      const line = Number(attributes().r ?? this.#row.line + 1);
      [this.#row, this.#place] = [{ line, text: "", cells: [], isHidden: isHidden(attributes(), "ht") }, -1];
    } else if (name === "col" && isHidden(attributes(), "width")) {
      const [first, last] = [Math.max(Number(attributes().min), 1), Math.min(Number(attributes().max), MAX_COLUMNS)];
      this.#spend(last - first);
      for (let place = first - 1; place < last; place += 1) this.#hiddenColumns.add(place);
    }
  }

  /** @param {string} name */
  end(name) {
    super.end(name);
    const row = this.#row;
    if (name === "c") {
      const text = trimmed(this.#shown(this.take()));
      if (text) this.#put(row.cells, this.#place, text);
    } else if (name === "row" && row.cells.length) {
      if (this.#rows.length >= this.maxRows) throw new TooLarge();
      row.text = row.cells.filter(Boolean).join(", ");
      this.#rows.push(row);
    }
  }

  /** @param {boolean} isHidden @returns {import("./sheet.mjs").Worksheet} */
  finish(isHidden) {
    const rows = this.#rows.sort((one, other) => one.line - other.line);
    this.#fillMerges();
    const width = Math.max(0, ...rows.slice(0, TOP_ROWS).map(({ cells }) => cells.length));
    for (const { cells } of rows) if (cells.length < width) this.#put(cells, width - 1, "");
    return { rows, hiddenColumns: this.#hiddenColumns, isHidden };
  }

  /** @param {string} stored */
  #shown(stored) {
    const [kind, style] = [this.#cell.t ?? "n", this.formats.get(this.#cell.s ?? "0")];
    const isPlaceholder = stored === "" || (stored === "0" && this.isStale);
    if (this.#hasFormula && (!this.#hasValue || (kind === "n" && isPlaceholder))) return UNCALCULATED;
    if (!stored.trim()) return "";
    if (kind === "n") return this.#number(stored, style);
    if (kind === "b") return isTrue(stored) ? "TRUE" : "FALSE";
    if (kind === "e") return isError(stored) ? stored : "#VALUE!";
    if (kind === "d") return stored.slice(0, 19).replace("T", " ").replace(" 00:00:00", "");
    const text = kind === "s" ? this.strings[Number(stored)] : stored;
    if (text === undefined) throw new RangeError(`there is no string ${stored}`);
    return style ? style.showText(text) : text;
  }

  /** Some programs write texts without their type. @param {string} stored @param {NumberFormat | undefined} style */
  #number(stored, style) {
    if ((!style && /^[1-9]\d*$/.test(stored)) || !Number.isFinite(Number(stored))) return stored;
    const [text, plain] = (style ?? GENERAL).show(Number(stored));
    if (plain !== text && trimmed(text)) this.#row.numbers = { ...this.#row.numbers, [this.#place]: plain };
    return text;
  }

  /** A cell that is merged downwards stands in each of its rows. One that is merged sideways stands once. */
  #fillMerges() {
    const rows = this.#rows;
    const byLine = new Map(this.#merges.length ? rows.map(({ line }, at) => [line, at]) : []);
    for (const merge of this.#merges) {
      const found = /^([A-Z]+)(\d+):[A-Z]+(\d+)$/.exec(merge);
      const first = byLine.get(Number(found?.[2]));
      if (!found || first === undefined) continue;
      const place = placeOf(found[1]);
      const text = rows[first].cells[place];
      for (let at = first + 1; text && rows[at]?.line <= Number(found[3]); at += 1) {
        this.#spend(1);
        this.#put(rows[at].cells, place, text);
        rows[at].numbers = { ...rows[at].numbers, [place]: rows[first].numbers?.[place] ?? text };
        rows[at].merged = [...(rows[at].merged ?? []), place];
      }
    }
  }

  /** @param {string[]} cells @param {number} place @param {string} text */
  #put(cells, place, text) {
    this.#spend(place + 1 - cells.length);
    while (cells.length < place) cells.push("");
    cells[place] = text;
  }

  /** @param {number} cells */
  #spend(cells) {
    this.cellsLeft -= Math.max(cells, 0);
    if (this.cellsLeft < 0) throw new TooLarge();
  }
}
