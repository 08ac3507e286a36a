// @ts-check
// A voter's answers as bytes of a fixed length.

import { readChoice } from "../../lib/definitions/definition.mjs";
import { encode } from "../../lib/definitions/document.mjs";
import { equal, fromUtf8, utf8 } from "../../lib/format/bytes.mjs";
import { PIECE, questionLength, WRITTEN_NAME, widthOf } from "./limits.mjs";

/**
 * @typedef {import("./limits.mjs").Question} Question
 * @typedef {(number | string)[][]} Answers
 */

const NUMBER_OFFSET = 3;
const NAME_MARK = 255;

/** @param {Question[]} questions @param {Answers} answers Must be a valid choice. */
export function encodePlaintext(questions, answers) {
  if (!isChoice(questions, answers)) throw new RangeError("the answers are not a valid choice");
  return write(questions, answers);
}

/** The answers, or null if the plaintext is not valid. @param {Question[]} questions @param {Uint8Array} plaintext */
export function decodePlaintext(questions, plaintext) {
  const answers = read(questions, plaintext);
  return answers && isChoice(questions, answers) && equal(write(questions, answers), plaintext) ? answers : null;
}

/** @param {Question[]} questions @param {Answers} answers */
const isChoice = (questions, answers) => readChoice(questions, encode({ answers })) !== null;

/** @param {Question[]} questions @param {Answers} answers */
function write(questions, answers) {
  const plaintext = new Uint8Array(widthOf(questions) * PIECE);
  let offset = 0;
  for (const [index, question] of questions.entries()) {
    const marks = answers[index].map((item) => (typeof item === "string" ? NAME_MARK : item + NUMBER_OFFSET));
    plaintext.set(marks, offset);
    for (const [place, name] of answers[index].filter((item) => typeof item === "string").entries()) {
      plaintext.set(utf8(name), offset + question.maxChoices + place * WRITTEN_NAME);
    }
    offset += questionLength(question);
  }
  return plaintext;
}

/** @param {Uint8Array} bytes */
const untilZero = (bytes) => (bytes.includes(0) ? bytes.subarray(0, bytes.indexOf(0)) : bytes);

/** Reads leniently, and gives null only for a name that is not UTF-8. @param {Question[]} questions @param {Uint8Array} plaintext @returns {Answers | null} */
function read(questions, plaintext) {
  let offset = 0;
  /** @param {number} length */
  const take = (length) => {
    offset += length;
    return untilZero(plaintext.subarray(offset - length, offset));
  };
  try {
    return questions.map(({ maxChoices, writeIns }) => {
      const marks = take(maxChoices);
      const names = Array.from({ length: writeIns }, () => fromUtf8(take(WRITTEN_NAME)));
      return Array.from(marks, (mark) => (mark === NAME_MARK ? (names.shift() ?? "") : mark - NUMBER_OFFSET));
    });
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}
