// @ts-check
// One office each. With `true`, candidates of the same name are the same person. A list has each person's names.

/** @typedef {boolean | string[][]} OneOffice */

/** The same text for all names of one person; undefined if the rule does not apply. @param {OneOffice} oneOffice @param {string} name */
export function personOf(oneOffice, name) {
  if (Array.isArray(oneOffice)) return oneOffice.find((names) => names.includes(name))?.[0];
  return oneOffice ? name : undefined;
}

/** @param {unknown} value @param {{method: string, options: string[], declared: string[]}[]} questions */
export function isOneOffice(value, questions) {
  if (!Array.isArray(value)) return value === true;
  const ballots = questions
    .filter(({ method }) => method !== "motion")
    .map(({ options, declared }) => [...options, ...declared]);
  /** @param {unknown} names */
  const isPerson = (names) =>
    Array.isArray(names) &&
    names.length > 0 &&
    names.every((name) => ballots.some((ballot) => ballot.includes(name))) &&
    ballots.every((ballot) => ballot.filter((name) => names.includes(name)).length <= 1);
  return value.length > 0 && value.every(isPerson) && new Set(value.flat()).size === value.flat().length;
}
