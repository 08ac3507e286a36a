// @ts-check
// Lists without columns, as people paste them from a mail or a document. `lists/recipients.py` does the same, but
// takes no address from among other words.
// A line is divided here, and `cells.mjs` has each entry parsed by itself, so that an odd one does not cost the others.

import { bare, isAddress, nameAndAddress, normalAddress } from "./cells.mjs";
import { count } from "./members.mjs";
import { PASTED, REWRITTEN } from "./words.mjs";

const FIELD = new RegExp(String.raw`^\s*(?:${PASTED.field}) ?[:\uff1a]\s*`, "i");
const MARK = new RegExp(String.raw`^\s*(?:(?:${PASTED.mark})\s+|${PASTED.bullet}\s*|\d{1,4}[.)](?=[^\s@\d]+ ))(?=\S)`);
const NUMBER = /^ *(\d{1,4}) (?=[^\d,;|\t]+@)/;
const REWRITES = Object.entries(REWRITTEN).map(([pattern, plain]) => ({
  pattern: new RegExp(pattern, "g"),
  plain: plain.replaceAll("\\", "$"),
}));
const QUOTED = String.raw`"(?:[^"\\<>]|\\.){0,300}"|"[^"]{0,300}>"(?=\s*<)|\([^()<>]{0,300}\)`;
const ENTRY = new RegExp(
  String.raw`((?:${QUOTED}|<(?![^<>]{0,300}>)|[^,;<])*(?:<[^<>]*>(?: ?\([^()<>@]*\))?)?)\s*([,;]?)`,
  "g",
);
const COMMENT_AFTER = /> ?\([^()<>]*\)$/;
const PLAIN_ADDRESS = /^[^\s@<>()"'][^\s@]*@[^\s@<>()"]+$/;
const LONGEST_WORD = 300;
const BETWEEN_WORDS = /[\s,;:|<>()[\]"]+/;
const EMPHASISED = /^([*_~'])(.+)\1\W*$/;
/** Before an address, only symbols beyond ASCII are sure to be no part of it. */
const AROUND_ADDRESS = /^[^\p{L}\p{N}!-~]+|[^\p{L}\p{N}]+$/gu;
const AFTER_ONE_NAME = /^\p{Lu}\S*\s+\S+$/u;

/** Whether the line begins with a word such as "To:". @param {string} line */
export const hasField = (line) => FIELD.test(line);

/**
 * The text without "To:" and the marks of a list. A recipient that is broken over two lines moves to the second.
 * `fragments` has the numbers of the lines on which such a move leaves no address.
 * @param {string} text
 */
export function unwrapped(text) {
  const lines = unnumbered(
    text.split(/\r\n|\n|\r/).map((line) => rewritten(line).replace(FIELD, "").replace(MARK, "")),
  );
  /** @type {Set<number>} */
  const fragments = new Set();
  for (let at = 1; at < lines.length; at += 1) {
    const [above, below] = [lines[at - 1], lines[at]];
    if (!below.includes("<") || !continues(above, below)) continue;
    const start = hasOpenQuote(above) ? above.lastIndexOf('"') : (piecesOf(above).at(-1)?.start ?? 0);
    [lines[at - 1], lines[at]] = [above.slice(0, start), `${above.slice(start).trim()} ${below.trim()}`];
    if (!lines[at - 1].includes("@")) fragments.add(at);
  }
  return { plain: lines.map((line) => line.replace(/> ?[,;] *$/, ">")).join("\n"), fragments };
}

/** @param {string} line */
const rewritten = (line) => REWRITES.reduce((text, { pattern, plain }) => text.replace(pattern, plain), line);

/** A bare number before a name is a mark only if it counts the lines. @param {string[]} lines */
function unnumbered(lines) {
  const addressed = lines.filter((line) => line.includes("@"));
  const areCounted = addressed.every((line, at) => Number(NUMBER.exec(line)?.[1]) === at + 1);
  return areCounted ? lines.map((line) => line.replace(NUMBER, "")) : lines;
}

/** @param {string} text */
const hasOpenQuote = (text) => text.split('"').length % 2 === 0;

/** @param {string} above @param {string} below */
function continues(above, below) {
  const end = above.trim();
  if (end.includes("<") && hasOpenQuote(end) && /"[^"<>]*$/.test(end)) return true;
  if (!end || /[>,;]$|\t/.test(end) || PLAIN_ADDRESS.test(end.split(/\s+/).at(-1) ?? "")) return false;
  return (end.includes("<") && /^\s/.test(below)) || below.trimStart().startsWith("<");
}

/**
 * The entries of a line, each with its name. One that has no address is there too, as it was written.
 * @param {string} line
 */
export function recipients(line) {
  const entries = entriesOf(line);
  const only = count(entries, (entry) => entry.includes("@")) === 1 && !line.includes("<") && nameAndAddress(line);
  if (only) return [only.name ? `${only.name} <${only.address}>` : only.address];
  return entries.map((entry) => {
    const found = !isAddress(entry) && nameAndAddress(entry);
    return found ? `${found.name} <${found.address}>` : entry;
  });
}

/** @param {string} line */
const piecesOf = (line) =>
  [...line.matchAll(ENTRY)]
    .map((found) => ({ piece: found[1].trim(), mark: found[2], start: found.index }))
    .filter(({ piece }) => piece);

/** @param {string} [piece] */
const hasPlainName = (piece = "") => piece.endsWith(">") && !/^["<]/.test(piece);

/** @param {string} line */
function entriesOf(line) {
  const pieces = piecesOf(line);
  const mayBeSurname = pieces.map(
    ({ piece, mark }, at) => mark === "," && !piece.includes("@") && hasPlainName(pieces[at + 1]?.piece),
  );
  // Outlook writes `Berg, Ada <a@x.org>; …`. Between commas alone, "Berg" may also be somebody without an address.
  const named = count(pieces, ({ piece }) => hasPlainName(piece));
  const isUsual = count(mayBeSurname, Boolean) === named || pieces.some(({ mark }) => mark === ";");
  let surname = "";
  return pieces.flatMap(({ piece }, at) => {
    const entry = surname + piece.replace(COMMENT_AFTER, ">");
    surname = mayBeSurname[at] && isSurname(piece, pieces[at + 1].piece, isUsual) ? `${piece}, ` : "";
    return surname ? [] : dividedAtSpaces(entry);
  });
}

/** @param {string} piece @param {string} following @param {boolean} isUsual */
function isSurname(piece, following, isUsual) {
  const at = following.lastIndexOf("<");
  const [firstNames, [local]] = [following.slice(0, at).trim(), following.slice(at).toLowerCase().split("@")];
  const words = piece
    .normalize("NFKD")
    .replace(/[\u0300-\u036f]/g, "")
    .toLowerCase()
    .split(/\s+/);
  const isInAddress = words.some((word) => word.length > 2 && local.includes(word));
  const isWholeName = piece.includes(" ") && firstNames.includes(" ");
  return !/\.[\p{L}\p{N}]{2}/u.test(piece) && (isInAddress || (isUsual && !isWholeName));
}

/** `a@x.org b@x.org` has two entries, and `a@x.org <a@x.org>` one. @param {string} piece */
function dividedAtSpaces(piece) {
  const words = piece.split(/\s+/);
  let at = 0;
  while (at < words.length - 1 && PLAIN_ADDRESS.test(words[at]) && words[at + 1] !== `<${words[at]}>`) at += 1;
  const rest = words.slice(at).join(" ");
  return rest.includes("@") ? [...words.slice(0, at), rest] : [piece];
}

/** Whether the line is like `Berg, Ada <a@x.org>`, whose comma divides no columns. @param {string} line */
export function isOneRecipient(line) {
  if (!line.trimEnd().endsWith(">") || line.includes("\t")) return false;
  const entries = entriesOf(line);
  return entries.length === 1 && entries[0].includes("@");
}

/**
 * Whether each address in these lines is a voter. In a table, a second one may be the same person's.
 * @param {string[]} lines
 */
export function areRecipients(lines) {
  const bracketed = (/** @type {string[]} */ entries) => count(entries, (entry) => entry.endsWith(">"));
  if (lines.length > 1) {
    const crowded = lines.filter((line) => line.split("<").length > 2 && !line.trim().includes("\t"));
    return crowded.some((line) => bracketed(entriesOf(line)) > 1);
  }
  const entries = entriesOf(lines[0] ?? "");
  const addresses = count(entries, (entry) => entry.includes("@"));
  if (bracketed(entries)) return entries.length > 1 && (addresses > 1 || !entries.some((entry) => /^\d+$/.test(entry)));
  return addresses > 2 || (addresses === 2 && /[@.]/.test(entries[0]));
}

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
