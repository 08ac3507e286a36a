// @ts-check
// What the console needs of named votes, which have no trustees.

/** @import { SchemeConsole } from "../../interface.mjs" */

/** @type {SchemeConsole} */
export const CONSOLE = {
  terms: (_document, _draft, people) => ({ trustees: [0, people.length] }),
};
