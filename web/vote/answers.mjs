// @ts-check
// What a voter has marked on one question, and the answer that goes into the ballot (docs/reference/counting.md).
// Marks are never changed: each `with…` function returns new ones.

import { traitsOf } from "../lib/counting/traits.mjs";

/**
 * @typedef {number | string} Mark An option's number, or a name that was written in.
 * @typedef {Mark[]} Answer One question's part of a ballot.
 * @typedef {(name: string) => string} NormalForm Gives two spellings of one name the same text.
 * @typedef {{method: string, options: string[], rules: Record<string, any>, maxChoices: number, writeIns: number}} Question
 *
 * @typedef {object} Marks Browsers store these under the names of their fields.
 * @property {boolean} nobody The voter chose to leave the question blank, so a blank answer is never an oversight.
 * @property {Mark[]} chosen The marks in the order of the taps. A candidate is in it once for each vote.
 * @property {boolean[]} level Whether each place in `chosen` shares the rank of the place before. It may be shorter.
 * @property {Record<number, number | string>} given Each option's grade or points. A text is input that is no valid number.
 */

/** Stands in an answer for an option without a rank, a grade or points. */
const NO_NUMBER = -1;
const MAX_NAME_BYTES = 64;

/** @returns {Marks} */
export const emptyMarks = () => ({ nobody: false, chosen: [], level: [], given: {} });

/** Returns how a question is marked, such as "one", "order" or "points". @param {{method: string}} question */
export const formOf = ({ method }) => traitsOf(method).marking;

/**
 * Tells whether the voter has several votes, and gives each candidate a number of them.
 * @param {{method: string, maxChoices?: number, max_choices?: number}} question As a page reads it, or as the API sends it.
 */
export function givesSeveral(question) {
  const votes = question.maxChoices ?? question.max_choices ?? 1;
  return traitsOf(question.method).repeatsMarks && votes > 1;
}

/** Returns the most points that one option can get. @param {Question} question @returns {number} */
export const maxPointsOf = ({ method, rules }) => (traitsOf(method).hasFinalists ? 5 : (rules.max_score ?? 10));

/** Returns how many marks the voter may make, including written names. @param {Question} question */
export const maxMarksOf = (question) => (formOf(question) === "levels" ? question.options.length : question.maxChoices);

/** Tells whether the voter has answered, even if with "nobody". @param {Marks} marks */
export const isAnswered = ({ nobody, chosen, given }) => nobody || chosen.length > 0 || Object.keys(given).length > 0;

/** Tells whether everything that was typed as points is a valid number. @param {Marks} marks */
export const hasValidPoints = ({ given }) => Object.values(given).every((value) => typeof value === "number");

/** Returns `level` with a value for every place in `chosen`. @param {Marks} marks */
const levelsOf = ({ chosen, level }) => chosen.map((_, place) => level[place] ?? false);

/** Returns the rank of each place in `chosen`, from 1. Places that are level share a rank. @param {Marks} marks */
export function ranksOf(marks) {
  const ranks = [];
  let rank = 0;
  for (const [place, isLevel] of levelsOf(marks).entries()) {
    if (place === 0 || !isLevel) rank += 1;
    ranks.push(rank);
  }
  return ranks;
}

/**
 * Takes a mark back if it was made, and otherwise adds it if there is room.
 * @param {Question} question @param {Marks} marks @param {Mark} mark @returns {Marks}
 */
export function withToggledMark(question, marks, mark) {
  if (marks.chosen.includes(mark)) return withoutPlace(marks, marks.chosen.indexOf(mark));
  const chosen = formOf(question) === "one" ? [mark] : [...marks.chosen, mark];
  return chosen.length > maxMarksOf(question) ? marks : { ...marks, nobody: false, chosen };
}

/** Removes the mark at a place in `chosen`. @param {Marks} marks @param {number} place @returns {Marks} */
export function withoutPlace(marks, place) {
  const chosen = marks.chosen.filter((_, other) => other !== place);
  const level = levelsOf(marks).filter((_, other) => other !== place);
  return { ...marks, chosen, level };
}

/**
 * Swaps the mark at a place with its neighbour.
 * @param {Marks} marks @param {number} place @param {number} step -1 is up, and 1 is down. @returns {Marks}
 */
export function withMovedMark(marks, place, step) {
  const chosen = [...marks.chosen];
  [chosen[place], chosen[place + step]] = [chosen[place + step], chosen[place]];
  return { ...marks, chosen };
}

/**
 * Sets whether a place shares the rank of the place before.
 * @param {Marks} marks @param {number} place @param {boolean} isLevel @returns {Marks}
 */
export function withLevel(marks, place, isLevel) {
  const level = levelsOf(marks);
  level[place] = isLevel;
  return { ...marks, level };
}

/**
 * Gives an option the points that were typed. Input that is no whole number up to `maxPoints` is kept as text.
 * @param {Marks} marks @param {number} option @param {string} input @param {number} maxPoints @returns {Marks}
 */
export function withTypedPoints(marks, option, input, maxPoints) {
  const given = { ...marks.given };
  const text = input.trim();
  const isValid = /^\d+$/.test(text) && Number(text) <= maxPoints;
  if (text) given[option] = isValid ? Number(text) : input;
  else delete given[option];
  return { ...marks, nobody: false, given };
}

/**
 * Marks a name that was written in, or the option that has this name. Returns null if the ballot cannot take the name.
 * @param {Question} question @param {Marks} marks @param {string} name @param {NormalForm} normalForm
 * @returns {Marks | null}
 */
export function withWrittenName(question, marks, name, normalForm) {
  const normalName = normalForm(name);
  const option = question.options.map(normalForm).indexOf(normalName);
  if (option >= 0) return marks.chosen.includes(option) ? marks : withToggledMark(question, marks, option);
  const writtenNames = marks.chosen.filter((mark) => typeof mark === "string");
  if (writtenNames.map(normalForm).includes(normalName)) return marks;
  const replacesChoice = formOf(question) === "one";
  const isFull = writtenNames.length >= question.writeIns || marks.chosen.length >= maxMarksOf(question);
  const isTooLong = new TextEncoder().encode(normalName).length > MAX_NAME_BYTES;
  if (!normalName || isTooLong || (isFull && !replacesChoice)) return null;
  return withToggledMark(question, marks, name.trim());
}

/**
 * Removes the marks for the candidates with these names. Returns null if none of them was marked.
 * @param {Question} question @param {Marks} marks @param {string[]} names @param {NormalForm} normalForm
 * @returns {Marks | null}
 */
export function withoutCandidates(question, marks, names, normalForm) {
  /** @param {Mark} mark */
  function isRemoved(mark) {
    if (typeof mark === "number") return names.includes(question.options[mark]);
    return names.map(normalForm).includes(normalForm(mark));
  }
  const chosen = marks.chosen.filter((mark) => !isRemoved(mark));
  const given = Object.entries(marks.given).filter(([option]) => !isRemoved(Number(option)));
  if (chosen.length === marks.chosen.length && given.length === Object.keys(marks.given).length) return null;
  const ranks = ranksOf(marks).filter((_, place) => !isRemoved(marks.chosen[place]));
  return { ...marks, chosen, level: sharedRanks(ranks), given: Object.fromEntries(given) };
}

/** Tells for each rank whether it equals the one before. @param {number[]} ranks */
const sharedRanks = (ranks) => ranks.map((rank, place) => rank === ranks[place - 1]);

/**
 * Converts marks to the answer for the ballot.
 * @param {Question} question @param {Marks} marks @param {NormalForm} normalForm @returns {Answer}
 */
export function answerOf(question, marks, normalForm) {
  if (marks.nobody) return [];
  switch (formOf(question)) {
    case "levels": {
      const ranks = ranksOf(marks);
      return question.options.map((_, option) => ranks[marks.chosen.indexOf(option)] ?? NO_NUMBER);
    }
    case "grades":
    case "points":
      return question.options.map((_, option) => marks.given[option] ?? NO_NUMBER);
    case "votes":
      return [...marks.chosen].sort((first, second) => Number(first) - Number(second));
    default:
      return marks.chosen.map((mark) => (typeof mark === "string" ? normalForm(mark) : mark));
  }
}

/** Converts a ballot's answer back to marks. @param {{method: string}} question @param {Answer} answer @returns {Marks} */
export function marksOf(question, answer) {
  const entries = [...answer.entries()].filter(([, value]) => typeof value === "string" || value >= 0);
  if (!entries.length) return { ...emptyMarks(), nobody: true };
  switch (formOf(question)) {
    case "levels": {
      const ranking = entries.map(([option, rank]) => ({ option, rank: Number(rank) }));
      ranking.sort((first, second) => first.rank - second.rank);
      const chosen = ranking.map(({ option }) => option);
      return { ...emptyMarks(), chosen, level: sharedRanks(ranking.map(({ rank }) => rank)) };
    }
    case "grades":
    case "points":
      return { ...emptyMarks(), given: Object.fromEntries(entries) };
    default:
      return { ...emptyMarks(), chosen: entries.map(([, mark]) => mark) };
  }
}

/**
 * Returns the name of a candidate, or of a list: lists are numbered after the options.
 * @param {{options: string[], rules?: any}} question @param {Mark} mark @returns {string}
 */
export const nameOf = ({ options, rules = {} }, mark) =>
  typeof mark === "string" ? mark : (options[mark] ?? rules.lists?.[mark - options.length]?.name);

/** Returns each mark once, with the number of its votes. @template T @param {T[]} marks @returns {[T, number][]} */
export const votesByMark = (marks) =>
  [...new Set(marks)].map((mark) => [mark, marks.filter((other) => other === mark).length]);

/** Joins the names on a ballot, as in "Ada ×2, Bo". @param {string[]} names One for each mark. */
export const namesLine = (names) =>
  votesByMark(names)
    .map(([name, votes]) => (votes > 1 ? `${name} ×${votes}` : name))
    .join(", ");
