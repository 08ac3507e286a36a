// @ts-check
// Whom the lines of a list may name that could not be read. `lists/faulty_lines.py` does the same for the command.

import { folded } from "./members.mjs";

/** The last word before an "@" keeps that sign. @param {string} text @returns {string[]} */
const wordsOf = (text) => folded(text).match(/[\p{L}\p{N}]+@?/gu) ?? [];

export class FaultyLines {
  /** The lines that have each word. @type {Map<string, Set<number>>} */
  #lines = new Map();

  /** @param {string[]} lines */
  constructor(lines) {
    for (const [place, line] of lines.entries()) {
      for (const word of wordsOf(line).flatMap((found) => [found, found.replace("@", "")]))
        this.#lines.set(word, (this.#lines.get(word) ?? new Set()).add(place));
    }
  }

  /**
   * By the number, the name, or the address without its domain. Without a name, even its "@" may be missing.
   * @param {import("./members.mjs").Named} member
   */
  mayName({ number, name, email }) {
    const [mailbox] = email.split("@");
    const clues = [number, name, name ? `${mailbox}@` : mailbox];
    return this.#lines.size > 0 && clues.some((clue) => this.#have(wordsOf(clue)));
  }

  /** @param {string[]} words */
  #have(words) {
    const [first = [], ...others] = words.map((word) => this.#lines.get(word) ?? new Set());
    return [...first].some((place) => others.every((lines) => lines.has(place)));
  }
}
