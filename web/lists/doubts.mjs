// @ts-check
// Questions about single lines of a list, which a person answers with all, none, or some of them.

import { ALL } from "./columns.mjs";
import { Unclear } from "./sheet.mjs";

export class LineQuestion {
  /** The lines that the answer can name. @type {{line: number, label: string, isDoubtful: boolean, isChosen: boolean}[]} */
  lines = [];
  #named;

  /** @param {string} what The field of `Chosen` that has the answer. */
  constructor(what, answer = "") {
    this.what = what;
    this.answer = answer;
    this.#named = new Set(answer.split(",").map(Number));
  }

  /**
   * Whether the answer names this line. Its number does so also where there was no doubt.
   * @param {number} line @param {string} label @param {boolean} isDoubtful
   */
  decide(line, label, isDoubtful) {
    const isChosen = this.#named.has(line) || (isDoubtful && this.answer === ALL);
    if (this.lines.at(-1)?.line !== line) this.lines.push({ line, label: label.slice(0, 100), isDoubtful, isChosen });
    return isChosen;
  }

  /** Throws Unclear if a line was doubtful and there is no answer. */
  ask() {
    if (!this.answer && this.lines.some(({ isDoubtful }) => isDoubtful)) throw new Unclear(this.what);
  }
}
