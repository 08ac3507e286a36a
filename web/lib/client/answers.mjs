// @ts-check
// Turns a frontend's answers, by name or by number, into the marks of a ballot.

import { FORMS } from "../counting/forms.mjs";
import { LIST_FORMS, markable } from "../counting/list-rules.mjs";
import { readChoice } from "../definitions/definition.mjs";
import { encode } from "../definitions/document.mjs";
import { normalForm } from "../definitions/names.mjs";

/**
 * @typedef {import("../counting/list-rules.mjs").Question & {text: string, grades: string[]}} Question
 * @typedef {(number | string)[]} Marks
 */

const NO_NUMBER = -1;

/**
 * Returns the marks for each question. Throws a RangeError that names the question and the form that it expects.
 * @param {Question[]} questions @param {unknown} answers @returns {Marks[]}
 */
export function marksOf(questions, answers) {
  if (!Array.isArray(answers) || answers.length !== questions.length)
    throw new RangeError(`give a list with one answer for each question: ${quoted(questions.map(({ text }) => text))}`);
  return questions.map((question, place) => {
    const answer = answers[place];
    const marks = numbered(question, answer);
    if (isValid(question, marks)) return marks;
    const digits = [answer].flat().find((mark) => isNumberAsText(question, mark));
    const hint = digits === undefined ? "" : `, and "${digits}" is text: a number has no quotes`;
    throw new RangeError(`question ${place + 1}, "${question.text}": ${expectedForm(question)}${hint}`);
  });
}

/** Replaces names by numbers. Whatever cannot be read becomes null. @param {Question} question @param {unknown} answer */
function numbered(question, answer) {
  if (typeof answer === "string") return isRated(question) ? null : [namedMark(question, answer) ?? null];
  if (Array.isArray(answer)) return isRated(question) ? answer : choices(question, answer);
  if (!answer || Object.getPrototypeOf(answer) !== Object.prototype) return null;
  const entries = Object.entries(answer);
  if (!entries.length) return [];
  if (isRated(question)) return ratings(question, new Map(entries));
  const areCounts = entries.every(([, count]) => Number.isInteger(count) && count >= 0 && count <= question.maxChoices);
  if (!takesVotes(question) || !areCounts) return null;
  const names = entries.flatMap(([name, count]) => Array(count).fill(name));
  return choices(question, names);
}

/** Reads a list of numbers, names and written names. @param {Question} question @param {any[]} answer */
function choices(question, answer) {
  const marks = answer.map((mark) => (typeof mark === "string" ? markInList(question, mark) : mark));
  if (takesVotes(question)) return marks.sort((first, second) => first - second);
  const namedMarks = marks.filter((mark, place) => mark !== answer[place]);
  return namedMarks.every((mark) => marks.indexOf(mark) === marks.lastIndexOf(mark)) ? marks : null;
}

/** Reads text within a list, where a written name needs no "+". @param {Question} question @param {string} text */
function markInList(question, text) {
  if (isNumberAsText(question, text)) return null;
  return namedMark(question, text) ?? candidateLike(question, text) ?? text;
}

/** Reads an exact name, or a "+" and a written name. @param {Question} question @param {string} text */
function namedMark(question, text) {
  const mark = markOf(question, text);
  if (mark !== undefined || !text.startsWith("+")) return mark;
  const name = text.slice(1);
  return candidateLike(question, name) ?? normalForm(name);
}

/**
 * Returns the mark that counts for the option or declared candidate whose name is written here in any spelling.
 * @param {Question} question @param {string} text
 */
function candidateLike({ writeIns, options, declared }, text) {
  if (!writeIns) return undefined;
  const name = normalForm(text);
  const option = options.map(normalForm).indexOf(name);
  if (option >= 0) return option;
  return declared.map(normalForm).includes(name) ? name : undefined;
}

/** Tells whether this could be an option's number that came from a form. @param {Question} question @param {unknown} mark */
function isNumberAsText(question, mark) {
  const isDigits = typeof mark === "string" && /^\d+$/.test(mark.trim());
  return isDigits && markOf(question, mark) === undefined && markable(question).includes(Number(mark));
}

/** @param {Question} question @param {Map<string, any>} answer */
function ratings({ options, grades }, answer) {
  if ([...answer.keys()].some((name) => !options.includes(name))) return null;
  return options.map((name) => {
    if (!answer.has(name)) return NO_NUMBER;
    const rating = grades.length ? grades.indexOf(answer.get(name)) : answer.get(name);
    return rating === NO_NUMBER ? null : rating;
  });
}

/** @param {Question} question @param {string} name */
function markOf(question, name) {
  return markable(question).find((number) => question.candidates[number] === name);
}

/** @param {Question} question @param {unknown} marks @returns {marks is Marks} */
function isValid(question, marks) {
  const areMarks =
    Array.isArray(marks) && marks.every((mark) => typeof mark === "string" || Number.isSafeInteger(mark));
  return areMarks && readChoice([question], encode({ answers: [marks] })) !== null;
}

/** @param {Question} question */
function expectedForm(question) {
  const names = quoted(markable(question).map((number) => question.candidates[number]));
  if (!isRated(question)) return `give a list with at most ${question.maxChoices} of ${names}, by name or by number`;
  const example = JSON.stringify({ [question.options[0]]: question.grades[0] ?? 1 });
  return `give ${formOf(question)} on its scale to any of ${names}, as in ${example}`;
}

/** @param {Question} question */
const formOf = ({ method }) => FORMS[/** @type {keyof typeof FORMS} */ (method)].form;
/** @param {Question} question */
const isRated = (question) => formOf(question) !== "list";
/** @param {Question} question */
const takesVotes = ({ method }) => method in LIST_FORMS;
/** @param {string[]} texts */
const quoted = (texts) => texts.map((text) => `"${text}"`).join(", ");
