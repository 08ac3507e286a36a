// @ts-check
// Paper ballots and raised hands, as the committee enters them. They come in batches: each names its voters, who all
// have the same weight and group, and says for each question how many of them gave each answer.

import { isFor } from "../counting/conditions.mjs";
import { FORMS } from "../counting/forms.mjs";
import { hasExactly, isInt, isText } from "../definitions/checking.mjs";
import { DocumentError, decode } from "../definitions/document.mjs";
import { textsFit } from "../definitions/names.mjs";
import { isNamed } from "../scheme/name.mjs";

/**
 * @import { Definition } from "../../schemes/interface.mjs"
 * @typedef {(number | string)[]} Answer
 * @typedef {{answers: {answer: Answer, ballots: number}[], spoilt: number}} QuestionCount
 * @typedef {{voters: string[], weight: number, group: string, questions: QuestionCount[]}} Batch
 */

const MAX_PAPER_VOTERS = 20_000;
const VOTER = /^[\w-]{21}[AQgw]$/;

/** Hands can be raised in every meeting. @param {Definition} definition */
export const takesPaper = (definition) => Boolean(definition.paper || definition.meeting);

/** @param {any} value @param {(item: any) => unknown} isItem */
const isListOf = (value, isItem) => Array.isArray(value) && value.every(isItem);
/** @param {any} value @param {number} least */
const isNumber = (value, least) => isInt(value) && least <= value && value <= MAX_PAPER_VOTERS;

/** @param {any} line */
const isLine = (line) =>
  hasExactly(line, ["answer", "ballots"]) &&
  isNumber(line.ballots, 1) &&
  isListOf(line.answer, (mark) => isInt(mark) || isText(mark));

/** @param {any} count */
const isCount = (count) =>
  hasExactly(count, ["answers", "spoilt"]) && isNumber(count.spoilt, 0) && isListOf(count.answers, isLine);

/** @param {any} batch */
const isBatch = (batch) =>
  hasExactly(batch, ["voters", "weight", "group", "questions"]) &&
  isListOf(batch.voters, (voter) => isText(voter) && VOTER.test(voter)) &&
  batch.voters.length > 0 &&
  isInt(batch.weight) &&
  batch.weight > 0 &&
  isText(batch.group) &&
  isListOf(batch.questions, isCount);

/** Null for anything but a document of paper ballots. @param {Uint8Array} data @returns {Batch[] | null} */
export function readPaper(data) {
  try {
    const value = decode(data);
    return hasExactly(value, ["batches"]) && isListOf(value.batches, isBatch) ? value.batches : null;
  } catch (error) {
    if (error instanceof DocumentError) return null;
    throw error;
  }
}

/** Whether an online ballot could have this answer. @param {any} question As a definition has it. @param {Answer} answer */
export const isAnswer = (question, answer) =>
  textsFit(question, answer) &&
  FORMS[/** @type {keyof typeof FORMS} */ (question.method)].isAnswer(
    question,
    /** @type {number[]} */ (answer.filter(isInt)),
  );

/** @param {QuestionCount} count */
export const ballotsIn = ({ answers, spoilt }) => answers.reduce((sum, { ballots }) => sum + ballots, spoilt);

/** @param {Batch} batch */
export const isUnanimous = ({ questions }) =>
  questions.every(({ answers, spoilt }) => answers.length + Number(spoilt > 0) <= 1);

/** Whether it has one possible ballot for each of its voters. @param {Definition} definition @param {Batch} batch */
export function isPossible(definition, batch) {
  const { voters, group, questions: counts } = batch;
  /** @param {any} question @param {number} at */
  const fits = (question, at) =>
    ballotsIn(counts[at]) === (isFor(question, group) ? voters.length : 0) &&
    counts[at].answers.every(({ answer }) => isAnswer(question, answer));
  return (
    counts.length === definition.questions.length &&
    definition.questions.every(fits) &&
    (!isNamed(definition) || isUnanimous(batch))
  );
}

/** As many ballots as the batch has voters, with the same totals. Spoilt ones are blank. @param {Batch} batch */
export function votesOf({ voters, weight, group, questions }) {
  /** @type {Answer[][]} */
  const columns = questions.map(({ answers }) => answers.flatMap(({ answer, ballots }) => Array(ballots).fill(answer)));
  return voters.map((_, place) => ({ answers: columns.map((column) => column[place] ?? []), weight, group }));
}
