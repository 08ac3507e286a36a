// @ts-check
// Reads a long export a part at a time, so that it never has to be in memory as a whole.

import { ExportError, ExportReader } from "../format/export.mjs";

/** @import { ExportRecord } from "../format/export.mjs" */

/** Ballots are checked faster the more there are at once. */
export const BATCH_BYTES = 2 << 20;

/**
 * The records in these pieces of an export. Each batch ends with a checkpoint or the end. If the export breaks, a last
 * batch has the records up to there, and then ExportError is thrown.
 * @param {AsyncIterable<Uint8Array> | Iterable<Uint8Array>} pieces
 * @param {number} [before] For the rest of an export, which follows so many entries and their checkpoint.
 * @returns {AsyncGenerator<{records: ExportRecord[], isBroken: boolean}>}
 */
export async function* inBatches(pieces, before = 0, batchBytes = BATCH_BYTES) {
  const reader = new ExportReader(before);
  /** @type {ExportRecord[]} */
  const records = [];
  let bytes = 0;
  try {
    for await (const piece of pieces) {
      for (const record of reader.read(piece)) {
        records.push(copied(record));
        if (record.type === "entry") bytes += record.header.length + record.public.length;
        if (record.type === "withheld") bytes += record.leaf.length;
        if (record.type !== "checkpoint" || bytes < batchBytes) continue;
        yield { records: records.splice(0), isBroken: false };
        bytes = 0;
      }
    }
    reader.end();
  } catch (error) {
    if (error instanceof ExportError) yield { records, isBroken: true };
    throw error;
  }
  yield { records, isBroken: false };
}

/**
 * A file in pieces. Browsers keep large ones on the disk.
 * @param {Blob} file @param {(done: number, total: number) => void} [tell]
 */
export async function* piecesOf(file, tell = () => {}) {
  const pieceBytes = BATCH_BYTES / 4;
  for (let start = 0; start < file.size; start += pieceBytes) {
    tell(start, file.size);
    yield new Uint8Array(await file.slice(start, start + pieceBytes).arrayBuffer());
  }
}

/**
 * Whatever the audit keeps of a view would keep the whole piece in memory.
 * @param {ExportRecord} record
 */
const copied = (record) =>
  record.type === "entry" ? { ...record, header: record.header.slice(), public: record.public.slice() } : record;
