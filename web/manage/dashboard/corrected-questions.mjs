// @ts-check
// The questions of a corrected vote. Rules, late statements and withdrawals follow a candidate whose name is corrected.

import { aboutOf, MAX_ABOUT, tidyText, typedQuestion } from "../questions/methods.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { About, TypedLimit, TypedQuestion } from "../questions/methods.mjs"
 * @typedef {Omit<TypedQuestion, "about"> & {about: (About & {was?: string})[]}} Correction
 *   `was` is the name that a line had on the ballot. It moves with the line.
 * @typedef {Pick<Schemas["ElectionView"], "questions" | "statements" | "withdrawn" | "one_office">} Original
 */

/** @param {Original} election @returns {Correction[]} */
export const toCorrect = ({ questions }) =>
  questions.map((question) => {
    const about = question.options.map((was, option) => ({ ...aboutOf({ about: question.about ?? [] }, option), was }));
    return typedQuestion({ ...question, about });
  });

/** What each name on the ballot has become; "" if its line is gone. @param {Correction} typed @param {string[]} before */
function renaming({ options, about }, before) {
  const names = options.map(tidyText);
  return (/** @type {string} */ name) => {
    if (!before.includes(name) || names.includes(name)) return name;
    return names[about.findIndex(({ was }) => was === name)] ?? "";
  };
}

/** @param {Record<string, any>} rules @param {(name: string) => string} rename */
function renamedRules({ limits, ratios, default_option: chosen, ...others }, rename) {
  const renamed = (limits ?? [])
    .map((/** @type {TypedLimit} */ limit) => ({ ...limit, candidates: limit.candidates.map(rename).filter(Boolean) }))
    .filter((/** @type {TypedLimit} */ { candidates }) => candidates.length);
  return {
    ...others,
    ...(renamed.length > 0 && { limits: renamed }),
    ...(ratios && { ratios: Object.fromEntries(Object.entries(ratios).map(([name, ratio]) => [rename(name), ratio])) }),
    ...(chosen && { default_option: rename(chosen) || chosen }),
  };
}

/** As `projections/statements.py` joins them. @param {string} text @param {string} late */
function withStatement(text, late) {
  const both = [text, late].filter(Boolean).join("\n\n");
  return [...both].length > MAX_ABOUT ? late : both;
}

/**
 * The questions as they are sent, and who holds one office only.
 * @param {Correction[]} typed @param {Original} election As it is now.
 */
export function corrected(typed, { questions: before, statements = [], withdrawn, one_office: oneOffice = false }) {
  const namesOf = (/** @type {number} */ number) =>
    before[number].options.filter((_, option) => option !== before[number].rules?.none_of_these);
  /** @type {((name: string) => string)[]} */
  const renames = [];
  const questions = typed.map((question, number) => {
    const optionOf = (/** @type {number} */ line) => before[number].options.indexOf(question.about[line]?.was ?? "");
    // The servers leave out those who withdrew by their old names.
    const options = question.options.map((name, line) =>
      withdrawn[number].includes(optionOf(line)) && name.trim() ? before[number].options[optionOf(line)] : name,
    );
    const about = question.about.map((own, line) => {
      const late = statements.find((found) => found.question === number && found.option === optionOf(line));
      return late ? { ...own, text: withStatement(own.text, late.text) } : own;
    });
    renames.push(renaming({ ...question, options }, namesOf(number)));
    return { ...question, options, about, rules: renamedRules(question.rules, renames[number]) };
  });
  const ballots = before.map(({ method, declared = [] }, number) =>
    method === "motion" ? [] : [...namesOf(number), ...declared],
  );
  const spellings = (/** @type {string} */ name) =>
    ballots.flatMap((names, number) => (names.includes(name) && renames[number](name)) || []);
  return { questions, oneOffice: samePeople(oneOffice, ballots.flat(), spellings) };
}

/**
 * With `true`, equal names are one person. That becomes a list if a name is corrected in only one of its questions.
 * @param {boolean | string[][]} oneOffice @param {string[]} candidates @param {(name: string) => string[]} spellings
 */
function samePeople(oneOffice, candidates, spellings) {
  if (!oneOffice) return false;
  const repeated = [...new Set(candidates)].filter((name) => spellings(name).length > 1);
  const people = oneOffice === true ? repeated.map((name) => [name]) : oneOffice;
  const renamed = people.map((names) => [...new Set(names.flatMap(spellings))]).filter((names) => names.length);
  if (oneOffice === true && renamed.every((names) => names.length === 1)) return true;
  return renamed.length > 0 && renamed;
}
