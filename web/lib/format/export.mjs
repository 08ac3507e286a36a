// @ts-check
// The export: the public part of a log in one file (section 10).

import { concat, equal, utf8 } from "./bytes.mjs";
import { UnpackError, unpack } from "./msgpack.mjs";
import { NEWER } from "./newer.mjs";

/**
 * @typedef {{type: "entry", header: Uint8Array, public: Uint8Array} | {type: "checkpoint", note: Uint8Array} |
 *   {type: "withheld", leaf: Uint8Array} | {type: "end", count: number | bigint, size: number | bigint}} ExportRecord
 */

const MAGIC = utf8("ballot-export/v2\n");
const MAGICS = [utf8("ballot-export/v1\n"), MAGIC];
const MAX_RECORD = (16 << 20) + (64 << 10);
export const NO_EXPORT = "not a ballot export";
const CUT_SHORT = "a record is too long or cut short";

export class ExportError extends Error {}

/** The records of an export, until it ends or breaks: then ExportError is thrown. @param {Uint8Array} data */
export function* readExport(data) {
  const reader = new ExportReader();
  yield* reader.read(data);
  reader.end();
}

/** Reads an export as it arrives, in pieces of any length. Its methods throw ExportError. */
export class ExportReader {
  /** The beginning of a record, or of the first line. @type {Uint8Array} */
  #rest = new Uint8Array();
  #hasBegun;
  #hasEnded = false;
  #count;
  #covered;

  /** @param {number} [before] For the rest of an export, which follows so many entries and their checkpoint. */
  constructor(before = 0) {
    this.#hasBegun = before > 0;
    this.#count = this.#covered = before;
  }

  /** The records that this piece completes. @param {Uint8Array} piece @returns {Generator<ExportRecord>} */
  *read(piece) {
    const data = this.#rest.length ? concat(this.#rest, piece) : piece;
    const view = new DataView(data.buffer, data.byteOffset, data.length);
    let at = 0;
    if (!this.#hasBegun && data.length >= MAGIC.length) {
      checkMagic(data.subarray(0, MAGIC.length));
      [this.#hasBegun, at] = [true, MAGIC.length];
    }
    while (this.#hasBegun && !this.#hasEnded && at + 4 <= data.length) {
      const end = at + 4 + view.getUint32(at);
      if (end - at - 4 > MAX_RECORD) throw new ExportError(CUT_SHORT);
      if (end > data.length) break;
      const record = readRecord(data.subarray(at + 4, end));
      yield record;
      this.#note(record);
      at = end;
    }
    if (this.#hasEnded && at < data.length) throw new ExportError("bytes follow the end");
    this.#rest = data.subarray(at);
  }

  /** @param {{type: ExportRecord["type"], count?: number | bigint, size?: number | bigint}} record */
  #note({ type, count, size }) {
    if (type === "entry" || type === "withheld") this.#count += 1;
    if (type === "checkpoint") this.#covered = this.#count;
    if (type !== "end") return;
    if (count !== this.#count || size !== this.#covered) throw new ExportError("the end says other numbers");
    this.#hasEnded = true;
  }

  /** Call it after the last piece. */
  end() {
    if (!this.#hasBegun) checkMagic(this.#rest);
    if (this.#hasEnded) return;
    throw new ExportError(this.#rest.length < 4 ? "the export ends without a closing record" : CUT_SHORT);
  }
}

/** @param {Uint8Array} line */
function checkMagic(line) {
  if (/^ballot-export\/v([3-9]|[12]\d)/.test(String.fromCharCode(...line))) throw new ExportError(NEWER);
  if (!MAGICS.some((magic) => equal(line, magic))) throw new ExportError(NO_EXPORT);
}

/** @param {Uint8Array} data @returns {ExportRecord} */
function readRecord(data) {
  let fields;
  try {
    fields = unpack(data, { textKeys: true });
  } catch (error) {
    if (error instanceof UnpackError) throw new ExportError(error.message);
    throw error;
  }
  /** @param {unknown} value */
  const isBytes = (value) => value instanceof Uint8Array;
  /** @param {unknown} value */
  const isInt = (value) => typeof value === "number" || typeof value === "bigint";
  if (Array.isArray(fields)) {
    const [type, one, two] = fields;
    if (type === "entry" && fields.length === 3 && isBytes(one) && isBytes(two))
      return { type, header: one, public: two };
    if (type === "withheld" && fields.length === 2 && isBytes(one)) return { type, leaf: one };
    if (type === "checkpoint" && fields.length === 2 && isBytes(one)) return { type, note: one };
    if (type === "end" && fields.length === 3 && isInt(one) && isInt(two)) return { type, count: one, size: two };
  }
  throw new ExportError("not an entry, a checkpoint or the end");
}
