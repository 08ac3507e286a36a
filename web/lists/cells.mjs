// What one cell of a list of voters says. An address is taken as it is written, or not at all.

import { addressParser } from "../ui/vendor/postal-mime.js";
import { isAscii } from "./members.mjs";
import { ASIDES } from "./words.mjs";

/** Stands for a formula whose value the file does not have. */
export const UNCALCULATED = "#UNCALCULATED!";
const LONGEST = 500;
const LONGEST_ADDRESS = 254;
/** Characters that nobody sees: spaces without width, marks of direction, soft hyphens. */
const UNSEEN_ONES = String.raw`\xad\u034f\u061c\u115f\u1160\u17b4\u17b5\u180b-\u180e\u200b-\u200f\u202a-\u202e\u2060-\u206f\u3164\ufe00-\ufe0f\ufeff\uffa0`;
const UNSEEN = new RegExp(`[${UNSEEN_ONES}]`, "g");
const AROUND = new RegExp(String.raw`[\s\x1c-\x1f\x85${UNSEEN_ONES}]`);
const WRAPPED = /^(?:[^<>@]*<([^<>]+)>|["']?([^<>"' ]+)["']? ?<\2>|[^()@]*\(([^()]+@[^()]+)\)|mailto:(.+)|'(.+)')$/i;
const PLAIN = /^[\w.@+-]*$/;
const ADDRESS = /^[^\s@,;|<>]+@[^\s@,;|<>]+$/;
const ADDRESS_IN_NAME = /[(<'[]?[^\s()<>]*@[^\s()<>]*[)>]?/g;
/** Google's contacts have this between a person's addresses. */
const FURTHER = " ::: ";
const WITH_NAME = /^([^@<>()\p{Nd}]*?)(^|[\s,;:|<(]+)([^\s@,;:|<>()"]+@[^\s@,;|<>()"]+)((?:[\s,;|>)][^@<>\p{Nd}]*)?)$/u;
const WITH_REMARK = new RegExp(String.raw`^([^@<>(),;"\t]+${ASIDES.name})[\s,;:]+([^\s@,;:|<>()"]+@[^\s@,;|<>()"]+)$`);
const TELEPHONE = new RegExp(ASIDES.telephone, "g");
const AROUND_NAME = /^[ \t,;:|<>()"'\u2013\u2014-]+|[ \t,;:|<>()"'\u2013\u2014-]+$/g;
const ERROR = /^(?:#(N\/[ADB]|NV|[A-Z\u0410-\u042f\u00a1\u00bf\u00d1/0_.]{3,15}[!?]|#{2,})|Err:5\d\d)$/;
const ESCAPE = /^'(?=[-+.,(]?\d)|(^|;)'(?=[\s"]*[=+\-@|%\uff1d\uff0b\uff0d\uff20])/g;
const NUMBER = /^-?\p{Nd}{1,20}([.,' \u00a0\u202f\u2019]\p{Nd}{3}){0,5}([.,]\p{Nd}{1,20})?([eE][+-]?\d{1,3})? ?%?$/u;
const GAPS = /[\s\p{Cc}\u202a-\u202e\u2066-\u2069]+/gu;
const NO_ADDRESS = /^(?:[-\u2013\u2014?/]*|n\/?a|none|no e?-?mail|keine?|ohne|aucune?)$/i;
/** Without what mail programs take for a route, a command, a file, an option or an encoded word. */
const LOCAL = /^(?![/-]|.*(=\?|\?=|\.\.))[A-Za-z0-9.#$&'*+/=?^_`{}~-]{1,64}$/;
const DOMAIN = /^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+(?!\d+$)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

/** The text without spaces and unseen characters at its ends. */
export function trimmed(text) {
  let [from, to] = [0, text.length];
  while (from < to && AROUND.test(text[from])) from += 1;
  while (from < to && AROUND.test(text[to - 1])) to -= 1;
  return text.slice(from, to);
}

/** The address without the marks that programs put around it. */
export function bare(cell) {
  if (PLAIN.test(cell)) return cell;
  const [text] = cell.replace(UNSEEN, "").split(FURTHER);
  return (text.length <= LONGEST && (WRAPPED.exec(text)?.slice(1).find(Boolean) || mailbox(text)?.address)) || text;
}

/**
 * Name and address, if the text is one mailbox of RFC 5322 with quotes, comments or encoded words in its name.
 * @param {string} text
 */
function mailbox(text) {
  const at = text.lastIndexOf("<");
  const [start, address] = [text.slice(0, at), text.slice(at + 1, -1).trim()];
  if (!text.endsWith(">") || !/["@]|=\?/.test(start) || start.replace(/"[^"]*"|\([^()]*\)/g, "").includes("@"))
    return null;
  const found = addressParser(text);
  return found.length === 1 && found[0].address === address ? { name: found[0].name, address } : null;
}

/**
 * The parts of a text that has one address, and perhaps a name before or after it. A telephone number is ignored.
 * @param {string} text @param {boolean} [hasName] A name is expected, so one word will do.
 */
export function nameAndAddress(text, hasName = false) {
  if (text.length > LONGEST) return null;
  const line = text.replace(UNSEEN, "").replace(TELEPHONE, "").trim();
  const withRemark = WITH_REMARK.exec(line);
  if (withRemark) return { name: withRemark[1], address: withRemark[2] };
  const match = WITH_NAME.exec(line);
  if (!match) return null;
  const [, start, between, address, end] = match;
  const [before, after] = [start.replace(AROUND_NAME, "").replace(/^mailto$/i, ""), end.replace(AROUND_NAME, "")];
  if ((before && after) || (start && between === " " && !hasName && !endsAName(start, address))) return null;
  return { name: before || after, address };
}

/**
 * Whether the space after this text parts a name from an address, and is no slip in an address.
 * @param {string} text @param {string} address
 */
function endsAName(text, address) {
  const words = text.trim().split(/\s+/);
  const [last, local] = [words[words.length - 1], address.toLowerCase().split("@")[0]];
  const isRepeated = words.some((word) => word.length > 2 && local.includes(word.toLowerCase()));
  const isPlain = isAscii(last) && !/["-]$/.test(last);
  return isRepeated || !isPlain || (words.length > 1 && !/^[a-z]/.test(last));
}

/** The name in `Ann Lee <a@x.org>`. @param {string} cell */
export function nameBeside(cell) {
  if (!/[>)]$/.test(cell) || bare(cell) === cell) return "";
  const name = mailbox(cell)?.name ?? cell.slice(0, Math.max(cell.lastIndexOf("<"), cell.lastIndexOf("(")));
  return name.replace(ADDRESS_IN_NAME, "").replace(/^[ "']+|[ "']+$/g, "");
}

/** Whether the cell is meant as one address. It need not be a valid one. */
export const isAddress = (cell) => cell.includes("@") && ADDRESS.test(bare(cell));

/** The one spelling of a mailbox, as the nodes have it; "" if no mail can be sent there. */
export function normalAddress(text) {
  const [local, written = "", ...more] = text.trim().split("@");
  const domain = isAscii(written) && !/xn--/i.test(written) ? written.toLowerCase() : asciiDomain(written);
  const address = `${local.toLowerCase()}@${domain}`;
  return !more.length && address.length <= LONGEST_ADDRESS && LOCAL.test(local) && DOMAIN.test(domain) ? address : "";
}

function asciiDomain(domain) {
  try {
    return /^[\p{L}\p{M}\p{N}.\u3002\uff0e-]+$/u.test(domain) ? new URL(`https://${domain}`).hostname : "";
  } catch {
    return "";
  }
}

/** Dates and most telephone numbers are none. */
export const isNumber = (cell) => NUMBER.test(cell);

/** Whether a spreadsheet shows this in place of a value, such as #N/A or #REF!. @param {string} cell */
export const isError = (cell) => ERROR.test(cell);

/** Without the marks that keep a spreadsheet from changing or running a cell: '007 and ="007". @param {string} cell */
export function unescaped(cell) {
  if (cell.startsWith('="') && cell.endsWith('"')) return cell.slice(2, -1);
  return !cell.includes("'") || (cell.endsWith("'") && cell.includes("@")) ? cell : cell.replace(ESCAPE, "$1");
}

/** Whether the cell is empty, or says that there is no address. */
export const isBlank = (cell) => NO_ADDRESS.test(cell);

/** Punctuation alone names nobody. @param {string} text */
export const hasLetterOrDigit = (text) => /[\p{L}\p{N}]/u.test(text);

/** The text with single spaces for line breaks and control characters. */
export const oneLine = (cell) => cell.replace(GAPS, " ").trim();
