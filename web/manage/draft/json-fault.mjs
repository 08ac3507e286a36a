// @ts-check
// Finds where a text stops being JSON. The message of `JSON.parse` differs between browsers, and Safari's has no place.

const TOKEN =
  /("(?:[^"\\\n]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*")|(-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)|[^ \t\r\n]/g;
/** @type {Record<string, string>} */
const CLOSERS = { "{": "}", "[": "]" };

/**
 * @typedef {{cause: "stray_comma" | "missing_comma" | "unexpected" | "end", line: number, text: string}} JsonFault
 * @typedef {"value" | "key" | "colon" | "comma"} Expectation
 */

/** Returns the first fault in the text's structure, or null if it finds none. @param {string} text @returns {JsonFault | null} */
export function jsonFault(text) {
  /** @param {JsonFault["cause"]} cause @param {number} index */
  function fault(cause, index) {
    const rest = text.slice(index, index + 30).split(/[\r\n]/)[0];
    return { cause, line: text.slice(0, index).split(/\r\n?|\n/).length, text: rest };
  }

  /** The brackets that are still to be closed. @type {string[]} */
  const closers = [];
  /** @type {Expectation} */
  let expected = "value";
  let previous = { token: "", index: 0 };
  for (const { 0: token, 1: string, 2: scalar, index } of text.matchAll(TOKEN)) {
    const isValue = Boolean(string || scalar || CLOSERS[token]);
    if (token === closers.at(-1) && (expected === "comma" || CLOSERS[previous.token])) {
      closers.pop();
      expected = "comma";
    } else if (expected === "value" && isValue) {
      if (CLOSERS[token]) closers.push(CLOSERS[token]);
      expected = token === "{" ? "key" : token === "[" ? "value" : "comma";
    } else if (expected === "key" && string) {
      expected = "colon";
    } else if (expected === "colon" && token === ":") {
      expected = "value";
    } else if (expected === "comma" && token === "," && closers.length) {
      expected = closers.at(-1) === "}" ? "key" : "value";
    } else if (token === "," || (previous.token === "," && token === closers.at(-1))) {
      return fault("stray_comma", token === "," ? index : previous.index);
    } else {
      return expected === "comma" && isValue && closers.length
        ? fault("missing_comma", previous.index)
        : fault("unexpected", index);
    }
    previous = { token, index };
  }
  return closers.length ? fault("end", previous.index) : null;
}
