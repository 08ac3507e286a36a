// A list of voters as people have it: a file saved from a spreadsheet, or lines pasted from anywhere. Read in the browser.

/**
 * @typedef {{line: number, email: string, weight: number}} Voter `line` counts from 1, as a spreadsheet does.
 * @typedef {{line: number, value: string, reason: string, of?: number}} Refused `reason` is a key of the messages.
 */

/** An apostrophe may be a part of the name, or stand around the address. */
const EMAIL = /[^\s<>"'(),;:][^\s<>"(),;:]*@[^\s<>"'(),;:]+/;
const ADDRESS =
  /^[a-z0-9.!#$&'*+/=?^_`{}~-]{1,64}@(?:[\p{L}\p{N}](?:[\p{L}\p{N}-]{0,61}[\p{L}\p{N}])?\.)+[\p{L}][\p{L}\p{N}-]*$/iu;
const IS_EMAIL = /^(e-?mail|mail|e-?mail.?ad+ress?e?|courriel|adresse.?(e-?)?mail|correo)$/i;
const IS_WEIGHT = /^(weight|votes|shares|gewicht|stimmen|anteile|poids|voix|parts)$/i;
const MOST_WEIGHT = 2 ** 32 - 1;
const MOST_SHOWN = 80;

/** The text of a file, whatever program wrote it. Throws RangeError("spreadsheet") for a workbook itself. */
export function textOf(bytes) {
  if (bytes[0] === 0x50 && bytes[1] === 0x4b) throw new RangeError("spreadsheet");
  if (bytes[0] === 0xd0 && bytes[1] === 0xcf) throw new RangeError("spreadsheet");
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder("utf-16le").decode(bytes);
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return new TextDecoder("utf-16be").decode(bytes);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    // Older spreadsheets. Names may come out wrong; addresses have no such letters.
    return new TextDecoder("windows-1252").decode(bytes);
  }
}

/** @returns {{voters: Voter[], refused: Refused[]}} */
export function readRoll(text) {
  const lines = text.replace(/^\ufeff/, "").split(/\r\n|\n|\r/);
  const filled = lines.map((content, at) => ({ line: at + 1, content })).filter(({ content }) => content.trim());
  const rows = filled.flatMap(unfolded);
  const cut = delimiterOf(rows);
  const columns = columnsOf(split(rows[0]?.content ?? "", cut));
  const [voters, refused, seen] = [[], [], new Map()];
  for (const row of columns ? rows.slice(1) : rows) {
    const found = readLine(row, cut, columns);
    const before = found.email && seen.get(found.email);
    if (found.reason) refused.push(found);
    else if (before) refused.push({ line: row.line, value: found.email, reason: "twice", of: before });
    else voters.push(found) && seen.set(found.email, row.line);
  }
  return { voters, refused };
}

/** What may stand between addresses on one line, as in "Lovelace, Ada <ada@example.org>; grace@example.org". */
const BETWEEN = ["[;,\\s]+", "[;,]", ";"];

/** A line for each address, where a line holds nothing but several of them. */
function unfolded({ line, content }) {
  const isList = (cells) => cells.length > 1 && cells.every((cell) => cell.includes("@"));
  const list = BETWEEN.map((cut) => split(content, cut).filter(Boolean)).find(isList);
  return list ? list.map((one) => ({ line, content: one })) : [{ line, content }];
}

function delimiterOf(rows) {
  const sample = rows
    .slice(0, 20)
    .map(({ content }) => content)
    .join("\n");
  return ["\t", ";", ","].find((one) => sample.includes(one)) ?? ",";
}

/** The cells of a line. Quotes may hold the delimiter; a stray one means nothing. */
export function split(line, cut) {
  const isPaired = line.split('"').length % 2 === 1;
  const cells = line.split(new RegExp(isPaired ? `${cut}(?=(?:[^"]*"[^"]*")*[^"]*$)` : cut));
  return cells.map((cell) =>
    cell
      .trim()
      .replace(/^"(.*)"$/, "$1")
      .replaceAll('""', '"'),
  );
}

/** Where addresses and weights stand, if this is a header; null for a line that has an address itself. */
function columnsOf(cells) {
  if (cells.some((cell) => cell.includes("@"))) return null;
  const email = cells.findIndex((cell) => IS_EMAIL.test(cell));
  const weight = cells.findIndex((cell) => IS_WEIGHT.test(cell));
  return email < 0 && weight < 0 && cells.length === 1 ? null : { email, weight };
}

/** @returns {any} A voter, or a line that is refused. */
function readLine({ line, content }, cut, columns) {
  const cells = split(content, cut);
  const cell = columns?.email >= 0 ? (cells[columns.email] ?? "") : cells.find((one) => one.includes("@"));
  const email = EMAIL.exec(cell ?? "")?.[0]
    .replace(/^mailto:/i, "")
    .toLowerCase();
  const refuse = (reason) => ({ line, value: content.trim().slice(0, MOST_SHOWN), reason });
  if (!email) return refuse("missing");
  if (!ADDRESS.test(email) || email.includes("..")) return refuse("address");
  const weight = weightOf(cells, columns);
  return weight === null ? refuse("weight") : { line, email, weight };
}

/** Without a header, a list of two columns is addresses and weights. Only digits: 1.000 is one or a thousand. */
function weightOf(cells, columns) {
  const at = columns ? columns.weight : cells.length === 2 && cells[0].includes("@") ? 1 : -1;
  if (at < 0) return 1;
  const text = cells[at] ?? "";
  if (!columns && !/^\d/.test(text)) return 1;
  const weight = /^[1-9]\d{0,9}$/.test(text) ? Number(text) : 0;
  return weight >= 1 && weight <= MOST_WEIGHT ? weight : null;
}
