// @ts-check
// How many pieces a ballot has, and how many trustees a key. Reading a definition needs this, and nothing else of the mix-net.

/** @typedef {{maxChoices: number, writeIns: number}} Question */

export const PIECE = 30;
export const WRITTEN_NAME = 64;
export const MAX_WIDTH = 32;
const MAX_TRUSTEES = 9;

/** Whether a key may need k of n trustees. @param {number} k @param {number} n */
export const isThreshold = (k, n) => n <= MAX_TRUSTEES && n < 2 * k && k <= n;

/** @param {Question} question */
export const questionLength = ({ maxChoices, writeIns }) => maxChoices + WRITTEN_NAME * writeIns;

/** @param {Question[]} questions */
export const widthOf = (questions) =>
  Math.ceil(questions.reduce((length, question) => length + questionLength(question), 0) / PIECE);
