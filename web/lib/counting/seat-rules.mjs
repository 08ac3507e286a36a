// @ts-check
// The rules that say who gets a seat once the votes are counted: limits, replacement, terms and further rounds.

import { hasExactly, isInt, isObject, isText, MAX_NAME } from "../definitions/checking.mjs";
import { isShown } from "../definitions/names.mjs";
import { conditionsFlaw, MAJORITY_RULES, SEAT_RULES } from "./conditions.mjs";
import { traitsOf } from "./traits.mjs";

/**
 * @typedef {{name: string, candidates: string[], at_most?: number, at_least?: number, unfilled?: "release"}} SeatLimit
 * @typedef {{method: string, options: string[], declared?: string[], rules: Record<string, any>}} Ruled
 */

const [MAX_LIMITS, MAX_FURTHER_ROUNDS, MAX_NUMBER, MAX_BEST] = [200, 20, 10_000, 200];
const MAX_RESERVES = 200;

/** Those who can hold a seat, by number. @param {Ruled} question @returns {Map<number, string>} */
export function candidatesOf({ method, options, declared = [], rules }) {
  const listed = traitsOf(method).isMotion ? [] : [...options, ...declared];
  const answers = [rules.none_of_these, rules.drop_in_round_1];
  return new Map([...listed.entries()].filter(([option]) => !answers.includes(option)));
}

/** The rule that has a text for each seat, if any has. @param {Pick<Ruled, "rules">} question */
export const labelRule = ({ rules }) => ("seat_names" in rules ? "seat_names" : "terms");
/** The term or the name of each seat. @param {Pick<Ruled, "rules">} question @returns {string[] | undefined} */
export const termsOf = (question) => question.rules[labelRule(question)];

/** @param {unknown} value */
const isName = (value) => isText(value) && isShown(value, MAX_NAME);
/** @param {any} value @param {number} least @param {number} most */
const isBetween = (value, least, most) => isInt(value) && least <= value && value <= most;
/** @param {unknown} value @param {number} most */
const isList = (value, most) => Array.isArray(value) && isBetween(value.length, 1, most);
/** @param {any} value @param {string[]} fields */
const hasOnly = (value, fields) => isObject(value) && Object.keys(value).every((name) => fields.includes(name));

/** Which of these rules the question cannot have; "" if none. @param {Required<Ruled>} question */
export function seatRulesFlaw(question) {
  const { method, rules } = question;
  const seats = rules.seats ?? 1;
  /** @type {Record<string, (value: any) => boolean>} */
  const fits = {
    limits: (limits) => isList(limits, MAX_LIMITS) && areLimits(limits, [...candidatesOf(question).values()], seats),
    replacement: (word) => ["next", "recount"].includes(word),
    terms: (terms) => Array.isArray(terms) && terms.length === seats && terms.every(isName),
    seat_names: (names) => !("terms" in rules) && fits.terms(names),
    reserves: (count) => isBetween(count, 1, MAX_RESERVES),
    things: (value) => value === true,
    further_rounds: (rounds) =>
      isList(rounds, MAX_FURTHER_ROUNDS) && rounds.every((/** @type {any} */ round) => isFurtherRound(round, question)),
  };
  const wrong = SEAT_RULES.find(
    (rule) => rule in rules && ((traitsOf(method).isMotion && rule !== "further_rounds") || !fits[rule](rules[rule])),
  );
  return wrong ? `rule ${wrong}` : "";
}

/** @param {any} round @param {Required<Ruled>} question */
function isFurtherRound(round, question) {
  if (!hasOnly(round, ["field", "best", "needs", "of", "conditions"])) return false;
  const { field = "best", best, ...majority } = round;
  const isField = ["all", "best", "all_but_last"].includes(field);
  const isBest = best === undefined || (field === "best" && isBetween(best, 2, MAX_BEST));
  const isMotion = traitsOf(question.method).isMotion;
  if (!isField || !isBest || (isMotion && (best || field !== "best"))) return false;
  const checked = isMotion || round.conditions ? [majority, withMajorityOf(round, question)] : [majority];
  return !checked.some((rules) => conditionsFlaw({ ...question, rules }));
}

/**
 * The question's rules with a further round's majority. If that states none, `conditions` and a motion's majority stay.
 * @param {Record<string, unknown>} round @param {Ruled} question @returns {Record<string, any>}
 */
export function withMajorityOf(round, { method, rules }) {
  const majority = Object.entries(round).filter(([rule]) => MAJORITY_RULES.includes(rule));
  let replaced = traitsOf(method).isMotion ? [] : ["needs", "of"];
  if (majority.length) replaced = round.conditions ? MAJORITY_RULES : ["needs", "of", "conditions"];
  return Object.fromEntries([...Object.entries(rules).filter(([rule]) => !replaced.includes(rule)), ...majority]);
}

/** @param {any} limit @param {string[]} names */
function isLimit(limit, names) {
  const bounds = ["at_most", "at_least"].filter((bound) => isObject(limit) && bound in limit);
  const released = limit?.at_least && limit.unfilled === "release" ? ["unfilled"] : [];
  if (!bounds.length || !hasExactly(limit, ["name", "candidates", ...bounds, ...released])) return false;
  const { name, candidates, at_most: most = MAX_NUMBER, at_least: least = 0 } = limit;
  return (
    isName(name) &&
    Array.isArray(candidates) &&
    isBetween(candidates.length, least ? 0 : 1, names.length) &&
    new Set(candidates).size === candidates.length &&
    candidates.every((/** @type {string} */ candidate) => names.includes(candidate)) &&
    isBetween(most, 0, MAX_NUMBER) &&
    isBetween(least, 0, most)
  );
}

/** @param {SeatLimit[]} limits @param {string[]} names @param {number} seats */
function areLimits(limits, names, seats) {
  if (!limits.every((limit) => isLimit(limit, names))) return false;
  if (new Set(limits.map(({ name }) => name.normalize("NFC"))).size < limits.length) return false;
  /** @param {SeatLimit} minimum @param {SeatLimit} other */
  const contradict = ({ candidates, at_least: least = 0 }, other) => {
    const outside = candidates.filter((name) => !other.candidates.includes(name)).length;
    return outside + (other.at_most ?? least) < Math.min(least, candidates.length);
  };
  const minimums = limits.filter((limit) => limit.at_least);
  return (
    minimums.reduce((total, limit) => total + (limit.at_least ?? 0), 0) <= seats &&
    !minimums.some((minimum) => limits.some((other) => other !== minimum && contradict(minimum, other)))
  );
}
