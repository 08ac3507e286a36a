// @ts-check
// One office each. With `true`, candidates of the same name are the same person. A list has each person's names.

import { traitsOf } from "../counting/traits.mjs";

/** @typedef {boolean | string[][]} OneOffice */

/** The same text for all names of one person; undefined if the rule does not apply. @param {OneOffice} oneOffice @param {string} name */
export function personOf(oneOffice, name) {
  if (Array.isArray(oneOffice)) return oneOffice.find((names) => names.includes(name))?.[0];
  return oneOffice ? name : undefined;
}

/**
 * Somebody who is unopposed stands nowhere else, because no count could leave them out.
 * @param {unknown} value @param {{method: string, options: string[], declared: string[], rules: {things?: true}}[]} questions
 * @param {{names: string[]}[]} [unopposed]
 */
export function isOneOffice(value, questions, unopposed = []) {
  if (questions.some(({ method }) => traitsOf(method).hasLists)) return false;
  const asked = questions.filter(({ method }) => !traitsOf(method).isMotion);
  const ballots = asked.map(({ options, declared }) => [...options, ...declared]);
  if (value !== true && !isListOfPeople(value, ballots)) return false;
  const elected = unopposed.map(({ names }) => names);
  const people = elected.flat().map((name) => personOf(value, name));
  const offices = people.length ? [...ballots.filter((_, at) => !asked[at].rules.things), ...elected] : [];
  const candidacies = offices.flatMap((names) => [...new Set(names)]).map((name) => personOf(value, name));
  return people.every(
    (person) => person === undefined || candidacies.indexOf(person) === candidacies.lastIndexOf(person),
  );
}

/** @param {unknown} value @param {string[][]} ballots @returns {value is string[][]} */
function isListOfPeople(value, ballots) {
  if (!Array.isArray(value)) return false;
  /** @param {unknown} names */
  const isPerson = (names) =>
    Array.isArray(names) &&
    names.length > 0 &&
    names.every((name) => ballots.some((ballot) => ballot.includes(name))) &&
    ballots.every((ballot) => ballot.filter((name) => names.includes(name)).length <= 1);
  return value.length > 0 && value.every(isPerson) && new Set(value.flat()).size === value.flat().length;
}
