// @ts-check
// A contest as it is typed. It has the API's form, except that a number or a share may still be any text.

import { CONDITIONS, SEAT_RULES } from "../../lib/counting/conditions.mjs";
import { MOST_POINTS } from "../../lib/counting/limits.mjs";
import { methodsWith, traitsOf } from "../../lib/counting/traits.mjs";
import { t } from "../../ui/i18n.mjs";
import { LIST_RULES, tidyRules } from "./tidy.mjs";
import { serversTies } from "./ties.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Omit<Schemas["DraftCandidate"], "details"> & {id: string, name: string, details?: Record<string, string>,
 *   typedOver?: string, isRespelled?: boolean}} Candidate `typedOver` is the earlier name, until the organiser has said who
 *   is meant. `isRespelled`: the answer was that it is the same person.
 * @typedef {{id: string, label: string, at_most: string | number, at_least: string | number, sitting: string[],
 *   unfilled?: "release"}} Detail A column of the candidates' table. Unless `at_least` is 0, candidates are ticked in it.
 * @typedef {Record<string, any>} Rules
 * @typedef {{name: string, candidates: string[]}} CandidateList It has its candidates' ids, in their order.
 * @typedef {{id: string, text: string, method: string, candidates: Candidate[], max_choices: number, rules: Rules,
 *   grades: string[], write_ins: number, full_text: string, shuffle: boolean, groups: string[], details: Detail[],
 *   nominations: Record<string, any> | null, unopposed: boolean, if_unopposed?: "yes_no" | "elected" | "ballot",
 *   yes_no?: Record<string, any>, nominee?: string, aside?: Contest, followsDefaultTies?: boolean,
 *   previousMethod?: string, savedText?: string}} Contest `savedText`: the question about its nominee before it was edited.
 *   `aside` is what it was before it became a motion, or stopped being one. `followsDefaultTies`: unless its rules state
 *   one, it has the server's rule for ties. Otherwise it was stored with the lot.
 * @typedef {"motion" | "people" | "things"} Kind
 * @typedef {Kind | "lists"} Subject What the organiser says is decided. Lists are a way to elect people.
 */

export const MOST_CONTESTS = 50;
/** The longest statement, in characters. */
export const MAX_STATEMENT = 12_000;

/** Those that are made for one seat or for several come first, and the first is proposed. @param {number} seats */
export function methodsFor(seats) {
  const isSeveral = seats > 1;
  const transferring = methodsWith(({ transfers, quota }) => transfers && Boolean(quota) === isSeveral);
  const unfitting = isSeveral ? ["one"] : ["votes", "list"];
  const others = methodsWith(
    ({ transfers, isMotion, marking }) => !transfers && !isMotion && !unfitting.includes(marking),
  );
  return [...transferring, ...others];
}

/** @type {Record<Subject, string[]>} */
const USUAL_METHODS = {
  motion: ["motion"],
  people: ["plurality", "approval", "irv", "stv"],
  things: ["plurality", "approval", "irv", "stv", "borda"],
  lists: ["closed_list", "open_list"],
};

/** Lists the methods that most organisers want, the commonest first. @param {Contest} contest @param {Subject} subject */
export const usualMethods = (contest, subject = subjectOf(contest)) =>
  USUAL_METHODS[subject].filter((method) => subject === "lists" || methodsFor(seatsOf(contest)).includes(method));

export const newId = () => crypto.randomUUID().slice(0, 8);
/** @returns {Candidate} */
export const newCandidate = (name = "") => ({ id: newId(), name });
export const emptyLines = () => [newCandidate(), newCandidate(), newCandidate()];

/** @param {{rules: Rules}} contest @returns {number} */
export const seatsOf = ({ rules }) => rules.seats ?? 1;
/** @param {{method: string, rules?: Rules}} contest @returns {Kind} */
export const kindOf = ({ method, rules = {} }) =>
  traitsOf(method).isMotion ? "motion" : rules.things ? "things" : "people";
/** @param {Contest} contest @returns {Subject} */
export const subjectOf = (contest) => (hasLists(contest) ? "lists" : kindOf(contest));
/** Those with a line in the table, which "none of these" has not. @param {Contest} contest */
export const linesOf = ({ candidates, rules }) => candidates.filter(({ id }) => id !== rules.none_of_these);
/** @param {Contest} contest */
export const standing = (contest) => linesOf(contest).filter(({ name }) => name.trim());
/** @param {{method: string}} contest */
export const hasLists = ({ method }) => traitsOf(method).hasLists;
/** @param {{rules: Rules}} contest @returns {CandidateList[]} */
export const listsOf = ({ rules }) => rules.lists ?? [];
/** Returns a list's lines in its order. @param {Contest} contest @param {CandidateList} list */
export function linesOn(contest, list) {
  const lines = new Map(linesOf(contest).map((line) => [line.id, line]));
  return list.candidates.flatMap((id) => lines.get(id) ?? []);
}
/** Returns the named candidates whom no list has. @param {Contest} contest */
export function unlisted(contest) {
  const members = new Set(listsOf(contest).flatMap(({ candidates }) => candidates));
  return standing(contest).filter(({ id }) => !members.has(id));
}
/** Tells whether names were typed before lists were chosen, and may be those of lists or of people. @param {Contest} contest */
export const hasUnsortedNames = (contest) =>
  hasLists(contest) && !listsOf(contest).length && standing(contest).length > 0;
/** @param {Contest} contest */
export const hasNamedList = (contest) => listsOf(contest).some(({ name }) => name.trim());
/** Returns the rules that make up its quorum, with undefined for those that it lacks. @param {Contest} contest @returns {Rules} */
export const quorumRules = ({ rules: { quorum, quorum_by, quorum_of } }) => ({ quorum, quorum_by, quorum_of });
/** The rules that only its Yes/No votes have. @param {Contest} contest */
export const confirmationOf = (contest) => (contest.nominations ?? contest).yes_no?.rules;
/** Whether anything was typed. A motion comes with its answers. @param {Contest} contest */
export const isBegun = (contest) =>
  Boolean(
    contest.text.trim() ||
      contest.full_text.trim() ||
      hasNamedList(contest) ||
      (!traitsOf(contest.method).isMotion && standing(contest).length),
  );

/** With all that the API leaves out. @param {any} saved @returns {Contest} */
export function typedContest(saved) {
  const { nominations, details = [], rules = {}, method, default_ties: _, ...rest } = structuredClone(saved);
  const { details: asked = details, ...terms } = nominations ?? {};
  const empty = { text: "", candidates: [], max_choices: 0, grades: [], write_ins: 0, full_text: "", groups: [] };
  return {
    id: newId(),
    shuffle: false,
    unopposed: false,
    followsDefaultTies: true,
    ...empty,
    ...rest,
    ...(rest.nominee && { savedText: rest.text }),
    rules,
    method: method || methodsFor(seatsOf({ rules }))[0],
    nominations: nominations ? terms : null,
    details: asked.map((/** @type {Detail} */ detail) => ({ ...detail, id: detail.id || detail.label })),
  };
}

/** Reads a contest of a saved draft, with the defaults that the server will give it. @param {Schemas["DraftContest"]} saved @returns {Contest} */
export function savedContest(saved) {
  const contest = typedContest(saved);
  if (saved.continues !== undefined) return { ...contest, followsDefaultTies: false }; // It has those of its first round.
  const followsDefaultTies = Boolean(saved.default_ties || contest.rules.ties) || !serversTies(contest);
  const hasRivals = standing(contest).length > seatsOf(contest);
  return { ...(hasRivals ? withDefaultIfUnopposed(contest) : contest), followsDefaultTies };
}

/** @param {Contest} contest @returns {Contest} */
function withDefaultIfUnopposed(contest) {
  const rule = /** @type {Contest["if_unopposed"]} */ (traitsOf(contest.method).defaultIfUnopposed);
  return rule ? { if_unopposed: rule, ...contest } : contest;
}

export const newElection = (text = "") =>
  withDefaultIfUnopposed(typedContest({ text, method: "plurality", candidates: emptyLines() }));

export const usualAnswers = () => [...t("kind.motion.options").split("|"), t("motion.abstain.option")];

export const newMotion = (text = "", answers = usualAnswers()) =>
  typedContest({ text, method: "motion", candidates: answers.map((answer) => newCandidate(answer)) });

/** A rule that is set to undefined is removed. @param {Rules} rules @param {Rules} changes @returns {Rules} */
export const withRules = (rules, changes) =>
  Object.fromEntries(Object.entries({ ...rules, ...changes }).filter(([, value]) => value !== undefined));

/** Changes what is decided, and keeps the question, the names and the quorum. @param {Contest} contest @param {Subject} kind @returns {Contest} */
export function ofKind(contest, kind) {
  const { id, text, full_text, groups, aside } = contest;
  const other = aside ?? (kind === "motion" ? newMotion() : newElection());
  const isAlike = (kind === "motion") === traitsOf(contest.method).isMotion;
  const switched = isAlike
    ? contest
    : { ...other, id, text, full_text, groups, aside: { ...contest, aside: undefined } };
  const changed = withFittingMethod(switched, kind);
  const things = kind === "things" || undefined;
  return { ...changed, rules: withRules(changed.rules, { ...quorumRules(contest), things }) };
}

/** Changes between methods with and without lists, back to the earlier one if it still fits. @param {Contest} contest @param {Subject} kind */
function withFittingMethod(contest, kind) {
  if (hasLists(contest) === (kind === "lists")) return contest;
  const methods = usualMethods(contest, kind);
  const method = methods.find((name) => name === contest.previousMethod) ?? methods[0];
  return { ...byMethod(contest, method), previousMethod: contest.method };
}

/** Lets members nominate the candidates, or no longer. Typed names stay. @param {Contest} contest @param {boolean} isOn @returns {Contest} */
export function withNominations(contest, isOn) {
  const typedLines = contest.candidates.filter(({ name, nominated }) => name.trim() && !nominated);
  const candidates = isOn || standing(contest).length ? typedLines : [...emptyLines(), ...typedLines];
  return { ...contest, nominations: isOn ? {} : null, unopposed: false, candidates };
}

/** @type {Record<string, (traits: import("../../lib/counting/traits.mjs").Traits) => boolean>} */
const ONLY_FOR = {
  needs: ({ takesMajority }) => takesMajority,
  of: ({ takesMajority }) => takesMajority,
  conditions: ({ marking }) => marking === "one",
  quota_required: ({ quota }) => quota === "fixed",
  replacement: ({ independentTotals }) => !independentTotals,
  per_candidate: ({ repeatsMarks }) => repeatsMarks,
  none_of_these_eliminated: () => false,
};

/**
 * Changes the method, and keeps the rules that mean the same with the new one. The lists stay too, for a change back.
 * @param {Contest} contest @param {string} method @returns {Contest}
 */
export function byMethod(contest, method) {
  if (method === contest.method) return contest;
  const traits = traitsOf(method);
  /** @param {string} rule */
  const fits = (rule) => ONLY_FOR[rule]?.(traits) ?? ["seats", ...CONDITIONS, ...SEAT_RULES].includes(rule);
  const rules = Object.fromEntries(Object.entries(tidyRules(contest)).filter(([rule]) => fits(rule)));
  if (rules.none_of_these && traits.transfers) rules.none_of_these_eliminated = true;
  if (traits.sumsScores) rules.max_score = 10;
  for (const rule of LIST_RULES) if (rule in contest.rules) rules[rule] = contest.rules[rule];
  const grades = traits.marking === "grades" ? t("way.grades").split("|") : [];
  const changed = { ...contest, method, rules, grades, max_choices: proposedChoices(contest, method) };
  if (!traits.hasLists || hasLists(contest) || hasNamedList(contest)) return changed;
  return standing(contest).length ? { ...changed, rules: { ...rules, lists: [] } } : withEmptyLists(changed, ["", ""]);
}

/** Proposes a tick or a vote for each seat, but one vote for an open list. @param {Contest} contest @param {string} method */
function proposedChoices(contest, method) {
  const traits = traitsOf(method);
  if (!traits.repeatsMarks) return traits.marking === "some" && seatsOf(contest) > 1 ? seatsOf(contest) : 0;
  return traits.hasLists ? 1 : Math.min(seatsOf(contest), MOST_POINTS);
}

/** Replaces all lines by lists with these names, each with one empty line. @param {Contest} contest @param {string[]} names @returns {Contest} */
export function withEmptyLists(contest, names) {
  const lines = names.map(() => newCandidate());
  const lists = names.map((name, place) => ({ name, candidates: [lines[place].id] }));
  const answers = contest.candidates.filter(({ id }) => id === contest.rules.none_of_these);
  return { ...contest, candidates: [...lines, ...answers], rules: { ...contest.rules, lists } };
}

/** A ranking stays a ranking, and voters keep one tick for each seat. @param {Contest} contest @param {number} seats */
export function withSeats(contest, seats) {
  const { method, max_choices: ticks } = contest;
  const changed = { ...contest, rules: withRules(contest.rules, { seats: seats > 1 ? seats : undefined }) };
  if (hasLists(contest)) return changed;
  if (traitsOf(method).repeatsMarks)
    return ticks === seatsOf(contest) ? { ...changed, max_choices: proposedChoices(changed, method) } : changed;
  if (!methodsFor(seats).includes(method))
    return byMethod(changed, traitsOf(method).ticks ? "approval" : methodsFor(seats)[0]);
  const isUsual = traitsOf(method).marking === "some" && ticks === (contest.rules.seats ?? 0);
  return isUsual ? { ...changed, max_choices: changed.rules.seats ?? 0 } : changed;
}
