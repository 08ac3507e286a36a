// The code file: the seed of an organisation's voting codes, and its members, under a passphrase (docs/protocol/elections.md, "The
// code file"). No request ever contains any of it.

import { binaryValue, readSealedFile, writeSealedFile } from "../cryptography/sealed-file.mjs";
import { base64, base64url, random, unbase64url } from "../format/bytes.mjs";

/**
 * @typedef {object} Member
 * @property {string} voter The id on the roll, in base64url.
 * @property {string} number
 * @property {string} name
 * @property {string} email
 * @property {string} postal The lines under the name on an envelope.
 * @property {string} weight With a point before its decimals.
 * @property {string} group
 * @property {Record<string, number>} issues The number of the newest code, for each election in which one was made.
 */
/** @typedef {{election: string, seed: Uint8Array<ArrayBuffer>, members: Member[], way?: string, phone?: string}} CodeFile */

const TEXTS = { number: "", name: "", email: "", postal: "", weight: "1", group: "" };
/** So many codes one member can have in one election. It bounds the search for the code of a key. */
export const MOST_ISSUES = 100;

/** The file does not open; `reason` is a key for words: "file", "newer" or "passphrase". */
export class CodeFileError extends Error {
  constructor(reason) {
    super(reason);
    this.reason = reason;
  }
}

const KIND = { format: "ballot-codes", label: "code-file", Refusal: CodeFileError };

/** @param {string} election Its id in base64url. @returns {CodeFile} */
export const newCodeFile = (election) => ({ election, seed: random(32), members: [] });

/** A member without a code yet. `voter` is for one who is on the roll already. @returns {Member} */
export function newMember(listed, voter = base64url(random(16))) {
  const texts = Object.entries(TEXTS).map(([name, usual]) => [name, String(listed[name] ?? usual)]);
  return { voter, ...Object.fromEntries(texts), issues: {} };
}

/** The text of the file. @param {CodeFile} file @param {string} passphrase */
export async function writeCodeFile({ election, seed, members, way, phone }, passphrase) {
  return writeSealedFile(KIND, { election, seed: base64(seed), members: members.map(written), way, phone }, passphrase);
}

function written(member) {
  const texts = Object.keys(TEXTS).filter((name) => member[name] !== TEXTS[name]);
  return Object.fromEntries(["voter", ...texts, "issues"].map((name) => [name, member[name]]));
}

/** Throws CodeFileError. @param {string} text @param {string} passphrase @returns {Promise<CodeFile>} */
export async function readCodeFile(text, passphrase) {
  const { election, seed, members, way, phone, ...others } = await readSealedFile(KIND, text, passphrase);
  need(isId(election) && Array.isArray(members) && !Object.keys(others).length);
  need([undefined, "mail", "code", "both"].includes(way));
  need(phone === undefined || typeof phone === "string");
  const file = { election, seed: binaryValue(seed), members: members.map(memberOf), way, phone };
  need(file.seed?.length === 32);
  need(new Set(file.members.map(({ voter }) => voter)).size === members.length);
  return file;
}

/** @returns {Member} */
function memberOf(found) {
  need(isMap(found));
  const { voter, issues = {}, ...texts } = found;
  need(isId(voter) && isMap(issues));
  need(Object.entries(texts).every(([name, text]) => Object.hasOwn(TEXTS, name) && typeof text === "string"));
  need(/^[0-9]{1,20}(\.[0-9]{1,20})?$/.test(texts.weight ?? TEXTS.weight));
  need(Object.entries(issues).every(([id, n]) => isId(id) && Number.isInteger(n) && n >= 1 && n <= MOST_ISSUES));
  return { ...newMember(texts, voter), issues };
}

const isMap = (value) => typeof value === "object" && value !== null && !Array.isArray(value);
const isId = (value) => typeof value === "string" && unbase64url(value)?.length === 16;

function need(truth) {
  if (!truth) throw new CodeFileError("file");
}
