// @ts-check
// Gives candidates the spelling of a later round. The port of `counting/respelling.py`.

import { Contest } from "../seating/contest.mjs";

/**
 * @import { OneOffice } from "../definitions/one-office.mjs"
 * @import { Step } from "../seating/decision-types.mjs"
 * @import { SeatLimit } from "../counting/seat-rules.mjs"
 * @typedef {Map<string, string>} Names The new spelling for each old one.
 */

/** @param {Names} names */
const spellingBy = (names) => (/** @type {string} */ name) => names.get(name) ?? name;

/** @param {Contest} contest @param {Names} names */
export function respelledContest({ question, result, bindingResult, lot, ballots, nominee }, names) {
  const spelled = spellingBy(names);
  const rules = { ...question.rules };
  if (rules.limits)
    rules.limits = rules.limits.map((/** @type {SeatLimit} */ own) => ({
      ...own,
      candidates: own.candidates.map(spelled),
    }));
  if (rules.ratios)
    rules.ratios = Object.fromEntries(Object.entries(rules.ratios).map(([name, ratio]) => [spelled(name), ratio]));
  if (rules.default_option) rules.default_option = spelled(rules.default_option);
  const [options, declared, candidates] = [question.options, question.declared ?? [], question.candidates].map((list) =>
    list.map(spelled),
  );
  return new Contest(
    { ...question, options, declared, candidates, rules },
    result,
    lot,
    ballots,
    bindingResult !== result,
    nominee,
  );
}

/** @param {Step} step @param {Names} names @returns {Step} */
export function respelledStep(step, names) {
  const spelled = spellingBy(names);
  if ("contest" in step) return { ...step, contest: respelledContest(step.contest, names) };
  if ("name" in step) return { ...step, name: spelled(step.name) };
  return { ...step, candidates: step.candidates.map(spelled), chosen: (step.chosen ?? []).map(spelled) };
}

/**
 * The rule in which the names of each list in `same` are one person too.
 * @param {OneOffice} oneOffice @param {string[][]} same @param {string[]} everybody @returns {OneOffice}
 */
export function joinedPeople(oneOffice, same, everybody) {
  if (!oneOffice || !same.length) return oneOffice;
  let people = oneOffice === true ? everybody.map((name) => [name]) : oneOffice;
  for (const names of same) {
    const known = people.filter((person) => person.some((name) => names.includes(name)));
    people = [...people.filter((person) => !known.includes(person)), [...new Set([...names, ...known.flat()])]];
  }
  return people;
}
