// @ts-check
// Reads an .xlsx file (ECMA-376) as a spreadsheet shows it. `lists/workbook.py` does the same, and says why no library
// does. This is loaded only when a workbook comes.

import { unzipSync } from "../ui/vendor/fflate.js";
import { decode, Parser } from "../ui/vendor/saxen.js";
import { BUILT_IN, NumberFormat } from "./number-format.mjs";
import { isTrue, TextReader, TooLarge, WorksheetReader } from "./worksheet.mjs";

/**
 * @typedef {import("./worksheet.mjs").Attributes} Attributes
 * @typedef {{start(name: string, attributes: () => Attributes): void, end(name: string): void,
 *   characters?(text: string): void}} Handler
 */

const MOST_BYTES = 256 * 2 ** 20;
const MOST_CELLS = 20_000_000;
/** So many rows a spreadsheet has. */
const MAX_ROWS = 2 ** 20;

/** @param {string} tag */
const localName = (tag) => tag.slice(tag.indexOf(":") + 1);

/** The parser's own decoding breaks characters beyond the first 65,536. @param {string} text */
const decoded = (text) =>
  text.includes("&")
    ? text.replace(/&#(x?)([\da-f]+);|&\w+;/gi, (entity, hex, code) =>
        code ? String.fromCodePoint(Number.parseInt(code, hex ? 16 : 10)) : decode(entity),
      )
    : text;

/**
 * The sheets that have cells, by name. A formula gives its last value. Throws TooLarge, and whatever damage causes.
 * @param {Uint8Array} bytes @param {number} maxRows
 * @returns {Map<string, import("./sheet.mjs").Worksheet>}
 */
export function readSheets(bytes, maxRows) {
  const zip = new Package(bytes);
  /** @param {Map<string, string[]>} related @param {string} kind */
  const pathOf = (related, kind) => [...related.values()].find((one) => one[0] === kind)?.[1] ?? "";
  const book = pathOf(zip.related(""), "officeDocument");
  const [related, elements] = [zip.related(book), zip.elements(book)];
  /** @param {string} name */
  const setting = (name) => elements.find((one) => one.name === name)?.attributes ?? {};
  const strings = new TextReader();
  if (zip.has(pathOf(related, "sharedStrings"))) zip.parse(pathOf(related, "sharedStrings"), strings);
  const formats = zip.formats(pathOf(related, "styles"), isTrue(setting("workbookPr").date1904));
  const isStale = isTrue(setting("calcPr").fullCalcOnLoad);
  const sheets = new Map();
  let cellsLeft = MOST_CELLS;
  for (const { attributes } of elements.filter(({ name }) => name === "sheet")) {
    const id = Object.keys(attributes).find((name) => localName(name) === "id") ?? "";
    const [kind, path] = related.get(attributes[id]) ?? [];
    if (kind !== "worksheet") continue;
    const reader = new WorksheetReader(strings.texts, formats, maxRows, cellsLeft, isStale);
    zip.parse(path, reader);
    sheets.set(attributes.name, reader.finish((attributes.state ?? "visible") !== "visible"));
    cellsLeft = reader.cellsLeft;
  }
  return sheets;
}

/** The parts of the ZIP file, and the relationships by which they name each other. */
class Package {
  /** @type {Map<string, Uint8Array>} */
  #parts;

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    let size = 0;
    /** @param {{name: string, originalSize: number}} part */
    const filter = ({ name, originalSize }) => {
      size += originalSize;
      if (size > MOST_BYTES) throw new TooLarge();
      return /\.(xml|rels)$/i.test(name);
    };
    const parts = Object.entries(unzipSync(bytes, { filter }));
    this.#parts = new Map(parts.map(([name, part]) => [name.replaceAll("\\", "/").toLowerCase(), part]));
  }

  /** @param {string} path */
  has(path) {
    return this.#parts.has(path);
  }

  /** The kind and the path of each part that this one names, by its id. @param {string} path */
  related(path) {
    const listed = this.elements(path.replace(/[^/]*$/, "_rels/$&.rels")).filter(({ name }) => name === "Relationship");
    /** @param {string} target */
    const resolved = (target) =>
      decodeURI(new URL(target, `file:///${path}`).pathname)
        .slice(1)
        .toLowerCase();
    return new Map(
      listed.map(({ attributes: { Id, Type, Target } }) => [Id, [Type.replace(/.*\//, ""), resolved(Target)]]),
    );
  }

  /** The number format of each style that has one. @param {string} path @param {boolean} from1904 */
  formats(path, from1904) {
    const elements = this.has(path) ? this.elements(path) : [];
    /** @param {string} name */
    const within = (name) => elements.filter(({ parent }) => parent === name).map(({ attributes }) => attributes);
    const codes = new Map(BUILT_IN);
    for (const { numFmtId, formatCode = "" } of within("numFmts")) codes.set(numFmtId, formatCode);
    /** @type {Map<string, NumberFormat>} */
    const formats = new Map();
    for (const [style, { numFmtId }] of within("cellXfs").entries()) {
      if (codes.has(numFmtId)) formats.set(String(style), new NumberFormat(codes.get(numFmtId), from1904));
    }
    return formats;
  }

  /** Each element of a small part. @param {string} path */
  elements(path) {
    /** @type {{parent: string, name: string, attributes: Attributes}[]} */
    const found = [];
    const parents = [""];
    this.parse(path, {
      start(name, attributes) {
        if (found.length > MAX_ROWS) throw new RangeError("too many elements");
        const values = Object.entries(attributes()).map(([key, value]) => [key, decoded(value)]);
        found.push({ parent: parents[parents.length - 1], name, attributes: Object.fromEntries(values) });
        parents.push(name);
      },
      end: () => parents.pop(),
    });
    return found;
  }

  /** @param {string} path @param {Handler} handler */
  parse(path, handler) {
    const part = this.#parts.get(path);
    if (!part) throw new RangeError(`there is no part ${path}`);
    const encoding = { 255: "utf-16le", 254: "utf-16be" }[part[0]] ?? "utf-8";
    const parser = new Parser();
    parser.on("openTag", (tag, attributes) => handler.start(localName(tag), attributes));
    parser.on("closeTag", (tag) => handler.end(localName(tag)));
    parser.on("text", (text) => handler.characters?.(decoded(text)));
    parser.on("cdata", (text) => handler.characters?.(text));
    parser.parse(new TextDecoder(encoding, { fatal: true }).decode(part));
  }
}
