// What a voter has marked on one question, and the answer that goes into the ballot (docs/reference/counting.md).

import { traitsOf } from "../lib/counting/traits.mjs";

/**
 * @typedef {object} Marks
 * @property {boolean} nobody The voter said so: a blank answer is never an oversight.
 * @property {(number | string)[]} chosen Options by number and names written in, in the order of the taps. A
 *   candidate who gets several votes is in it once for each.
 * @property {boolean[]} level For each place in `chosen`: whether it stands level with the one before.
 * @property {Record<number, number | string>} given Option to grade or points; a text was typed, and is no points.
 */

/** @returns {Marks} */
export const unmarked = () => ({ nobody: false, chosen: [], level: [], given: {} });

/** How a question is answered. */
export const formOf = ({ method }) => traitsOf(method).marking;

/** Tells whether the voter has several votes, and gives each candidate a number of them. */
export const givesSeveral = (question) =>
  traitsOf(question.method).repeatsMarks && (question.maxChoices ?? question.max_choices) > 1;

/** The most points that one option can be given. */
export const mostPoints = ({ method, rules }) => (traitsOf(method).hasFinalists ? 5 : (rules.max_score ?? 10));

/** How many options may be chosen; names written in are among them. */
export const most = (question) => (formOf(question) === "levels" ? question.options.length : question.maxChoices);

/** The marks after a tap on an option: it is taken, or given back. */
export function toggled(question, marks, option) {
  if (marks.chosen.includes(option)) return removed(marks, marks.chosen.indexOf(option));
  const chosen = formOf(question) === "one" ? [option] : [...marks.chosen, option];
  return chosen.length > most(question) ? marks : { ...marks, nobody: false, chosen };
}

export function removed(marks, place) {
  const without = (list) => list.filter((_, at) => at !== place);
  return { ...marks, chosen: without(marks.chosen), level: without(filled(marks)) };
}

/** The marks with the option at `place` one place earlier (-1) or later (1). */
export function moved(marks, place, by) {
  const chosen = [...marks.chosen];
  [chosen[place], chosen[place + by]] = [chosen[place + by], chosen[place]];
  return { ...marks, chosen };
}

export function levelled(marks, place, isLevel) {
  const level = filled(marks);
  level[place] = isLevel;
  return { ...marks, level };
}

/** The marks after typing points for an option. What is no whole number up to `highest` stays the text that it is. */
export function typed(marks, option, text, highest) {
  const { [option]: _, ...given } = marks.given;
  const isPoints = /^\d+$/.test(text.trim()) && Number(text) <= highest;
  if (text.trim()) given[option] = isPoints ? Number(text) : text;
  return { ...marks, nobody: false, given };
}

/** Whether all that was typed is points. */
export const isReadable = ({ given }) => Object.values(given).every((value) => typeof value === "number");

const filled = ({ chosen, level }) => chosen.map((_, at) => level[at] ?? false);

/** The rank of each place in `chosen`, from 1; places that stand level share one. */
export function ranksOf(marks) {
  let rank = 0;
  return filled(marks).map((isLevel, at) => (rank = isLevel && at > 0 ? rank : rank + 1));
}

/** Whether the voter has answered, be it with "nobody". */
export const isAnswered = ({ nobody, chosen, given }) => nobody || chosen.length > 0 || Object.keys(given).length > 0;

/** The answer for the ballot; `normalForm` is that of names written in. */
export function answerOf(question, marks, normalForm) {
  if (marks.nobody) return [];
  const perOption = (numberOf) => question.options.map((_, option) => numberOf(option) ?? -1);
  switch (formOf(question)) {
    case "levels": {
      const ranks = ranksOf(marks);
      return perOption((option) => ranks[marks.chosen.indexOf(option)]);
    }
    case "grades":
    case "points":
      return perOption((option) => marks.given[option]);
    case "votes":
      return [...marks.chosen].sort((first, second) => first - second);
    default:
      return marks.chosen.map((mark) => (typeof mark === "string" ? normalForm(mark) : mark));
  }
}

/** The marks that a ballot's answer stands for: the way back of `answerOf`. @returns {Marks} */
export function marksOf(question, answer) {
  const marks = unmarked();
  const given = [...answer.entries()].filter(([, mark]) => typeof mark === "string" || mark >= 0);
  if (!given.length) return { ...marks, nobody: true };
  if (["grades", "points"].includes(formOf(question))) return { ...marks, given: Object.fromEntries(given) };
  if (formOf(question) !== "levels") return { ...marks, chosen: given.map(([, mark]) => mark) };
  given.sort(([, one], [, other]) => one - other);
  const level = given.map(([, rank], place) => place > 0 && rank === given[place - 1][1]);
  return { ...marks, chosen: given.map(([option]) => option), level };
}

/** The marks after writing in a name, which may be that of an option; null where there is no room for it. */
export function written(question, marks, name, normalForm) {
  const wanted = normalForm(name);
  const option = question.options.findIndex((own) => normalForm(own) === wanted);
  if (option >= 0) return marks.chosen.includes(option) ? marks : toggled(question, marks, option);
  if (marks.chosen.some((mark) => typeof mark === "string" && normalForm(mark) === wanted)) return marks;
  const names = marks.chosen.filter((mark) => typeof mark === "string").length;
  const isFull = formOf(question) !== "one" && (names >= question.writeIns || marks.chosen.length >= most(question));
  const isTooLong = new TextEncoder().encode(wanted).length > 64;
  return isFull || isTooLong || !wanted ? null : toggled(question, marks, name.trim());
}

/**
 * Returns the name of a candidate, or of a list: lists are numbered after the options.
 * @param {{options: string[], rules?: any}} question @param {number | string} mark @returns {string}
 */
export const nameOf = ({ options, rules = {} }, mark) =>
  typeof mark === "string" ? mark : (options[mark] ?? rules.lists?.[mark - options.length]?.name);

/** Returns each mark once, with the number of its votes. @template T @param {T[]} chosen @returns {[T, number][]} */
export const tallied = (chosen) =>
  [...new Set(chosen)].map((mark) => [mark, chosen.filter((other) => other === mark).length]);

/** Joins the names on a ballot, as in "Ada ×2, Bo". @param {string[]} names One for each mark. */
export const namesLine = (names) =>
  tallied(names)
    .map(([name, votes]) => (votes > 1 ? `${name} ×${votes}` : name))
    .join(", ");

/** The marks without those for the candidates with these names; null if there are none. */
export function withoutCandidates(question, marks, names, normalForm) {
  const isGone = (mark) =>
    names.some((name) =>
      typeof mark === "string" ? normalForm(name) === normalForm(mark) : name === question.options[mark],
    );
  const given = Object.entries(marks.given).filter(([option]) => !isGone(Number(option)));
  const ranks = ranksOf(marks).filter((_, place) => !isGone(marks.chosen[place]));
  if (ranks.length === marks.chosen.length && given.length === Object.keys(marks.given).length) return null;
  const level = ranks.map((rank, place) => rank === ranks[place - 1]);
  return { ...marks, chosen: marks.chosen.filter((mark) => !isGone(mark)), level, given: Object.fromEntries(given) };
}
