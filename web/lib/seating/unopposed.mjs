// @ts-check
// What rulings make of an office that was won without a vote. Its number follows those of the questions.

import { decisionWith } from "./decision-types.mjs";

/** @import { Decision, Ruling } from "./decision.mjs" */

/** @typedef {{position: string, seats: number, unopposed?: number, seat_names?: string[]}} Vacancy Nobody stood for it. */

const MAX_SEATS = 200;

/** Those that an opened draft states. A malformed list states none. @param {{vacancies?: unknown}} draft @returns {Vacancy[]} */
export function vacanciesIn({ vacancies }) {
  const isValid = (/** @type {Vacancy} */ { position, seats, unopposed = 0, seat_names: names = [], ...others }) =>
    typeof position === "string" &&
    [seats, unopposed].every(Number.isInteger) &&
    Array.isArray(names) &&
    names.every((name) => typeof name === "string") &&
    seats >= 1 &&
    seats <= MAX_SEATS &&
    !Object.keys(others).length;
  return Array.isArray(vacancies) && vacancies.every((vacancy) => vacancy && isValid(vacancy)) ? vacancies : [];
}

/**
 * There are no reserves, so a seat that falls vacant stays open.
 * @param {string} election @param {{questions: unknown[], unopposed?: {position: string, names: string[]}[]}} definition
 * @param {Ruling[]} rulings Those in force, in the order of the log.
 * @param {Vacancy[]} [vacancies]
 * @returns {{position: string, names: string[], decision: Decision}[]}
 */
export function decideUnopposed(election, { questions, unopposed = [] }, rulings, vacancies = []) {
  const beside = new Map(vacancies.map((vacancy) => [vacancy.unopposed, vacancy]));
  const positions = [
    ...unopposed.map((won, at) => ({ seats: 0, ...beside.get(at), ...won })),
    ...vacancies.filter((vacancy) => vacancy.unopposed === undefined).map((vacancy) => ({ ...vacancy, names: [] })),
  ];
  return positions.map(({ position, names: elected, seats: vacant, seat_names: seatNames = [] }, at) => {
    const question = questions.length + at;
    const own = rulings.filter((ruling) => ruling.question === question);
    const accepted = own.filter(({ kind }) => kind === "accepted").map(({ candidates }) => candidates[0]);
    const departures = own.filter(({ kind }) => kind !== "accepted");
    const gone = new Map(departures.map(({ candidates, kind }) => [candidates[0], kind]));
    const names = elected.filter((name) => !gone.has(name));
    const open = vacant + elected.length - names.length;
    const decision = decisionWith({
      verdict: names.length ? "elected" : "nobody",
      seats: names.map((name, seat) => ({
        name,
        term: seatNames[seat] ?? null,
        round: 1,
        accepted: accepted.includes(name),
        replaces: null,
      })),
      open_seats: open,
      unfilled: open ? [{ seats: open, reason: "no_candidate", next_step: "new_election", detail: "" }] : [],
      passed_over: [...gone].map(([name, reason]) => ({ name, reason, detail: "" })),
      order: elected.length ? [elected] : [],
      by_ruling: gone.size > 0,
      differs: gone.size > 0,
      rounds: [{ election, question }],
      seat_names: seatNames,
    });
    return { position, names, decision };
  });
}
