// @ts-check
// Checks a frontend's arguments before anything is sent. Each error names its argument, and never repeats a secret.

/** @import { ElectionName } from "./client.mjs" */

/** @param {string} name @param {string} expectation @param {unknown} value */
const wrongType = (name, expectation, value) =>
  new TypeError(`${name} must be ${expectation}, not ${value === null ? "null" : typeof value}`);

/** Throws unless each argument is text. @param {Record<string, unknown>} values */
export function requireText(values) {
  for (const [name, value] of Object.entries(values)) {
    if (typeof value !== "string") throw wrongType(name, "text", value);
  }
}

/** Throws unless each argument is a function. @param {Record<string, unknown>} values */
export function requireFunction(values) {
  for (const [name, value] of Object.entries(values)) {
    if (typeof value !== "function") throw wrongType(name, "a function that returns the code", value);
  }
}

/** Returns the servers of one address, or of a list of them. @param {string} name @param {string | string[]} addresses */
export function baseUrls(name, addresses) {
  const urls = [addresses].flat();
  if (!urls.length) throw new RangeError(`${name} must have the address of at least one node`);
  for (const url of urls) requireText({ [name]: url });
  return urls.map((url) => url.replace(/(^|[^/])(\/api)?\/*$/, "$1"));
}

/** Throws unless this is a genesis file, its hash in hex, or nothing. @param {unknown} genesis */
export function requireGenesis(genesis) {
  if (!genesis || ArrayBuffer.isView(genesis)) return;
  if (typeof genesis !== "string") throw wrongType("genesis", "a hash in hex, or a Uint8Array", genesis);
  if (!/^[0-9a-f]{64}$/i.test(genesis)) throw new RangeError("genesis must be a hash of 64 hex digits");
}

/** Returns the id of an election. @param {ElectionName} election @param {string} [name] */
export function idOf(election, name = "id") {
  const id = typeof election === "string" ? election : election?.id;
  if (typeof id !== "string") throw wrongType(name, "an election or its id", election);
  return id;
}

/** Throws unless `voter` and `code` are text or missing. @param {unknown} whose */
export function requireWhose(whose) {
  if (whose === null || (whose && typeof whose !== "object"))
    throw wrongType("the last argument", "{voter, code}", whose);
  const { voter, code } = /** @type {Record<string, unknown>} */ (whose);
  requireText({ voter: voter || "", code: code || "" });
}

/**
 * Returns the options of `events`, with the election's id.
 * @param {{from?: number, kinds?: string[], election?: ElectionName, signal?: AbortSignal}} options
 */
export function eventOptions({ from = 1, kinds, election, signal }) {
  if (!/^[1-9]\d*$/.test(String(from))) throw new RangeError("from must be an index of the log, which begins with 1");
  if (kinds && !Array.isArray(kinds)) throw wrongType("kinds", "a list", kinds);
  if (signal && typeof signal.addEventListener !== "function") throw wrongType("signal", "an AbortSignal", signal);
  return { from, kinds: kinds || [], signal, election: election && idOf(election, "election") };
}
