// @ts-check
// The next round that a contest's rules announce. The port of `next_round.py`, without the statements.

import { METHODS } from "../counting/index.mjs";
import { candidatesOf, labelRule, termsOf, withMajorityOf } from "../counting/seat-rules.mjs";
import { traitsOf } from "../counting/traits.mjs";
import { Contest } from "../seating/contest.mjs";

/**
 * @import { Question } from "../seating/contest.mjs"
 * @import { Decision } from "../seating/decision-types.mjs"
 * @import { SeatLimit } from "../counting/seat-rules.mjs"
 */

const REPEATED = ["no_quorum", "undecided"];
const NOT_AGAIN = ["none_of_these", "drop_in_round_1", "max_skipped_ranks"];

/** @param {Decision} decision */
const ordersTerms = ({ seats, runoff, ties }) =>
  seats.some(({ name }) => runoff.includes(name)) &&
  ties.some(({ about, decidable }) => about === "terms" && !decidable);
/** @param {Decision} decision */
const isRunoff = (decision) => ["no_majority", "tied"].includes(decision.verdict) || ordersTerms(decision);

/** Whether a further round would have something to decide. @param {Contest[]} counts @param {Decision} decision */
export function canContinue(counts, decision) {
  const { method, rules } = counts[counts.length - 1].question;
  const { verdict, ties } = decision;
  if (traitsOf(method).isMotion)
    return verdict === "not_carried" ? "further_rounds" in rules : ["tied", ...REPEATED].includes(verdict);
  if (traitsOf(method).hasLists) return false;
  if (verdict === "waiting" || ties.some(({ about, decidable }) => decidable && about === "runoff")) return false;
  return decision.open_seats > 0 || ordersTerms(decision);
}

/** The candidates of these rounds, without Schulze's default option. @param {Contest[]} counts */
export const standingIn = (counts) => [
  ...new Set(
    counts.flatMap(({ question }) =>
      [...candidatesOf(question).values()].filter((name) => name !== question.rules.default_option),
    ),
  ),
];

/** Who stands in the next round. @param {Contest[]} counts @param {Decision} decision */
export function announcedField(counts, decision) {
  const going = isRunoff(decision) ? decision.runoff : decision.eligible;
  const [latest, all] = [counts.slice(-1), counts].map((own) => standingIn(own).filter((name) => going.includes(name)));
  return REPEATED.includes(decision.verdict) && latest.length ? latest : all;
}

/**
 * The question of the next round between these candidates. Rules that no longer apply may be empty.
 * @param {Contest[]} counts @param {Decision} decision @param {string[]} names @returns {Question}
 */
export function ballotFor(counts, decision, names) {
  const [first, latest] = [counts[0].question, counts[counts.length - 1].question];
  if (traitsOf(latest.method).isMotion)
    return decision.verdict === "not_carried" ? { ...latest, rules: nextRules(latest) } : latest;
  const model = isRunoff(decision) || REPEATED.includes(decision.verdict) ? latest : first;
  const rules = isRunoff(decision) ? nextRules(model) : { ...model.rules };
  for (const rule of NOT_AGAIN) delete rules[rule];
  const { none_of_these: none, default_option: fallback, ratios = {}, points = [] } = model.rules;
  const options = [...new Set([...names, ...[...candidatesOf(model).values()].filter((name) => name === fallback)])];
  const atStake = ordersTerms(decision) ? 0 : decision.open_seats;
  const open = atStake || 1;
  const seats = Math.min(open, options.length);
  if (none !== undefined) rules.none_of_these = options.push(model.options[none]) - 1;
  const holders = decision.seats.map(({ name }) => name);
  const terms = openTerms(first, decision);
  Object.assign(rules, {
    seats: Math.max(1, seats),
    limits: atStake ? limitsAmong(allLimits(counts), options, holders, seats) : [],
    terms: [],
    seat_names: [],
    [labelRule(first)]: terms.length >= seats ? terms.slice(0, seats) : [],
    ratios: Object.fromEntries(Object.entries(ratios).filter(([name]) => options.includes(name))),
    points: points.slice(0, options.length),
  });
  const { text, fullText } = latest;
  const maxChoices = choices(model, open, options.length);
  if ("per_candidate" in rules) rules.per_candidate = Math.min(rules.per_candidate, maxChoices);
  return { ...model, text, fullText, options, candidates: options, declared: [], writeIns: 0, maxChoices, rules };
}

/** It uses up the first of the `further_rounds`. @param {Question} question @returns {Record<string, any>} */
function nextRules(question) {
  const [announced = {}, ...later] = question.rules.further_rounds ?? [];
  return { ...withMajorityOf(announced, question), further_rounds: later };
}

/**
 * The rounds so far, as if the new candidates of this question had always been in the limits that it gives them.
 * @param {Contest[]} counts @param {Question} held @returns {Contest[]}
 */
export function withNewcomers(counts, held) {
  const known = standingIn(counts);
  /** @type {SeatLimit[]} */
  const stated = held.rules.limits ?? [];
  const limits = allLimits(counts).map((limit) => {
    const members = stated.find(({ name }) => name === limit.name)?.candidates ?? [];
    return { ...limit, candidates: [...limit.candidates, ...members.filter((name) => !known.includes(name))] };
  });
  const latest = counts[counts.length - 1];
  const question = { ...latest.question, rules: { ...latest.question.rules, limits } };
  const { result, lot, ballots, bindingResult, nominee } = latest;
  return [...counts.slice(0, -1), new Contest(question, result, lot, ballots, bindingResult !== result, nominee)];
}

/** Each with the bounds that it first had, and with its candidates of all rounds. @param {Contest[]} counts */
function allLimits(counts) {
  /** @type {Map<string, SeatLimit>} */
  const limits = new Map();
  for (const limit of counts.flatMap(({ question }) => question.rules.limits ?? [])) {
    const known = limits.get(limit.name) ?? limit;
    limits.set(limit.name, { ...known, candidates: [...new Set([...known.candidates, ...limit.candidates])] });
  }
  return [...limits.values()];
}

/**
 * What is left of the limits when those `standing` compete for the other `seats`.
 * @param {SeatLimit[]} limits @param {string[]} standing @param {string[]} seated @param {number} seats
 */
function limitsAmong(limits, standing, seated, seats) {
  /** @param {SeatLimit} limit */
  const left = ({ candidates }, bound = Infinity) =>
    Math.max(0, bound - seated.filter((name) => candidates.includes(name)).length);
  let unreserved = seats;
  return limits.flatMap((limit) => {
    const candidates = limit.candidates.filter((name) => standing.includes(name));
    const possible = limits.map(
      (cap) => candidates.filter((name) => !cap.candidates.includes(name)).length + left(cap, cap.at_most),
    );
    const least = Math.min(left(limit, limit.at_least ?? 0), candidates.length, unreserved, ...possible);
    unreserved -= least;
    const bounds = {
      ...(limit.at_most !== undefined && { at_most: left(limit, limit.at_most) }),
      ...(limit.at_most === undefined && limit.at_least && { at_least: 0 }),
      ...(least > 0 && { at_least: least, ...(limit.unfilled && { unfilled: limit.unfilled }) }),
    };
    return candidates.length && Object.keys(bounds).length ? [{ name: limit.name, candidates, ...bounds }] : [];
  });
}

/** @param {Question} question @param {Decision} decision */
function openTerms(question, { seats }) {
  const terms = [...(termsOf(question) ?? [])];
  for (const { term } of seats) if (term && terms.includes(term)) terms.splice(terms.indexOf(term), 1);
  return terms;
}

/** Where a voter had a mark for each seat, that stays so. @param {Question} question @param {number} seats @param {number} options */
function choices({ method, maxChoices, rules }, seats, options) {
  if (METHODS[/** @type {keyof typeof METHODS} */ (method)].form !== "list") return options;
  const { marking, repeatsMarks } = traitsOf(method);
  const marks = ["some", "votes"].includes(marking) && maxChoices === (rules.seats ?? 1) ? seats : maxChoices;
  return repeatsMarks ? marks : Math.min(marks, options);
}
