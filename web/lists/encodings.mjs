// @ts-check
// Shows how a file that is not Unicode reads in each encoding, so that a person can pick the right one.

/**
 * @typedef {object} Spelling One way to read a file.
 * @property {string} sample A few cells that tell this way from the others.
 * @property {string[]} encodings All of them give the same text for the whole file.
 */

const WINDOWS_PAGES = [1252, 1250, 1251, 1253, 1254, 1255, 1256, 1257];
/** Each has one byte for a letter, and they differ only from byte 128 on. */
const ENCODINGS = [...WINDOWS_PAGES.map((page) => `windows-${page}`), "iso-8859-2", "macintosh"];
const SPECIAL_BYTES = Array.from({ length: 128 }, (_, place) => 128 + place);
/** What a decoder gives for a byte that its encoding does not use. */
const NO_LETTER = /[\u0080-\u009f\ufffd]/;
const CELL_ENDS = new Set(new TextEncoder().encode(',;|"<>\t\r\n'));
/** A long cell is cut this many bytes before and after its special letter. */
const MAX_CONTEXT = 20;

/** Returns the cell in which a byte stands. @param {Uint8Array} bytes @param {number} place */
function cellAt(bytes, place) {
  const first = Math.max(place - MAX_CONTEXT, 0);
  const last = Math.min(place + MAX_CONTEXT, bytes.length);
  let start = place;
  let end = place;
  while (start > first && !CELL_ENDS.has(bytes[start - 1])) start -= 1;
  while (end < last && !CELL_ENDS.has(bytes[end])) end += 1;
  return bytes.subarray(start, end);
}

/** Tells whether an encoding has a character for each byte. @param {string} encoding @param {Uint8Array[]} cells */
const canRead = (encoding, cells) => !NO_LETTER.test(sampleOf(cells, encoding));

/** @param {Uint8Array[]} cells @param {string} encoding */
const sampleOf = (cells, encoding) => cells.map((cell) => new TextDecoder(encoding).decode(cell)).join(", ");

/** Groups the encodings by how they read these cells. @param {Uint8Array[]} cells @param {string[]} encodings @returns {Spelling[]} */
function group(cells, encodings) {
  /** @type {Map<string, string[]>} */
  const groups = new Map();
  for (const encoding of encodings) {
    const sample = sampleOf(cells, encoding);
    groups.set(sample, [...(groups.get(sample) ?? []), encoding]);
  }
  return [...groups].map(([sample, members]) => ({ sample, encodings: members }));
}

/**
 * Lists the ways in which a file can be read. The first name with a special letter would not do as the sample: "Józef"
 * looks right in Windows-1252, which garbles "Łukasz".
 * @param {Uint8Array} bytes
 */
export function spellingsOf(bytes) {
  // The last place of a letter is in a member's row rather than in the headings.
  const places = SPECIAL_BYTES.map((byte) => bytes.lastIndexOf(byte)).filter((place) => place >= 0);
  const cells = places.map((place) => cellAt(bytes, place));
  const encodings = ENCODINGS.filter((encoding) => canRead(encoding, cells));
  /** @param {Uint8Array[]} someCells */
  const variety = (someCells) => group(someCells, encodings).length;
  cells.sort((first, second) => variety([second]) - variety([first]));
  const sampleCells = cells.slice(0, 1);
  for (const cell of cells) {
    if (variety([...sampleCells, cell]) > variety(sampleCells)) sampleCells.push(cell);
  }
  return group(sampleCells, encodings);
}
