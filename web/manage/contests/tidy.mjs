// @ts-check
// Brings what was typed into the form that the API wants, and into a question for the editor's preview.

import { conditionsOf, readShare, SHORT_FORM } from "../../lib/counting/conditions.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { tidyText } from "../../ui/tidy.mjs";
import { typedAmount } from "./amounts.mjs";
import { tiesOf } from "./ties.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Condition } from "../../lib/counting/conditions.mjs"
 * @import { Candidate, CandidateList, Contest, Rules } from "./contest.mjs"
 */

/** In a question these rules hold the number of an option. All others hold names. */
const NUMBERED_RULES = ["none_of_these", "drop_in_round_1"];
/** A last round that `repeats` is stated this many times in all. */
const MOST_ROUNDS = 20;
/** The editor keeps these under any method, but only saves them with one that has lists. */
export const LIST_RULES = ["lists", "formula", "exhausted", "threshold", "larger_first"];

/** @param {Condition} condition @returns {Condition} */
export function tidyCondition({ needs, of, by, group }) {
  const amount = typedAmount(needs);
  return { needs: typeof amount === "number" ? amount : amount.replace(/^(?!>)/, ">="), of, by, group };
}

/** @param {Condition} condition */
function asksAtLeastHalf({ needs }) {
  const share = readShare(needs);
  return Boolean(share && !share.isMore && share.part + share.part === share.whole);
}

/**
 * Uses the short form where it means the same. In it a tied motion always fails.
 * @param {string} method @param {Rules} rules @param {string[]} allowed The rules of the short form that may be used.
 * @returns {Rules}
 */
function withShortMajority(method, rules, allowed = SHORT_FORM) {
  if (!rules.conditions) return rules;
  const [{ conditions: _, ...others }, conditions] = [rules, conditionsOf({ method, rules }).map(tidyCondition)];
  const { needs, of, by } = conditions[0];
  const usual = traitsOf(method).isMotion ? "yes_no" : "counted";
  const short = {
    needs,
    of: of === usual ? undefined : of,
    count_by: conditions.some((other) => other.by !== by) ? "both" : by === "heads" ? by : undefined,
    min_yes: conditions.find((other) => typeof other.needs === "number")?.needs,
  };
  const given = Object.entries(short).filter(([, value]) => value);
  const isShort =
    typeof needs === "string" &&
    !(traitsOf(method).isMotion && !rules.ties && conditions.some(asksAtLeastHalf)) &&
    given.every(([rule]) => allowed.includes(rule) && (traitsOf(method).isMotion || ["needs", "of"].includes(rule))) &&
    JSON.stringify(conditionsOf({ method, rules: short })) === JSON.stringify(conditions);
  if (isShort) return { ...others, ...Object.fromEntries(given) };
  /** @param {Condition} condition */
  const stated = ({ needs, of, by, group }) => ({
    needs,
    ...(typeof needs === "string" && of !== usual && { of }),
    ...(by === "heads" && { by }),
    ...(group && { group }),
  });
  return { ...others, conditions: conditions.map(stated) };
}

/** @param {string | number[]} typed @returns {number[]} */
export const pointsIn = (typed) =>
  (String(typed).match(/[^\s,;]+/g) ?? []).map((points) => Number(typedAmount(points)));

/** @param {Pick<Contest, "method" | "rules">} contest @returns {Rules} */
export function tidyRules({ method, rules: { repeats, ...typed } }) {
  const rules = { ...withShortMajority(method, typed) };
  if (!traitsOf(method).hasLists) for (const rule of LIST_RULES) delete rules[rule];
  for (const rule of ["quorum", "option_quorum", "reserves", "threshold"])
    if (rule in rules) rules[rule] = typedAmount(rules[rule]);
  for (const rule of ["terms", "seat_names"])
    if (rule in rules)
      rules[rule] = Array.from({ length: rules.seats ?? 1 }, (_, seat) => tidyText(typed[rule][seat] ?? ""));
  if ("points" in rules) rules.points = pointsIn(rules.points);
  // A round's short form leaves `count_by` and `min_yes` in force.
  const allowed = rules.count_by || rules.min_yes ? [] : ["needs", "of"];
  if (rules.further_rounds)
    rules.further_rounds = rules.further_rounds.map((/** @type {Rules} */ round) =>
      withShortMajority(method, round, allowed),
    );
  while (repeats && rules.further_rounds.length < MOST_ROUNDS) rules.further_rounds.push(rules.further_rounds.at(-1));
  return rules;
}

/** Each reference to a candidate is replaced, or dropped if there is no replacement. @param {Rules} rules @param {(key: any, rule: string) => any} replace @returns {Rules} */
function translated({ limits = [], ratios = {}, ...others }, replace) {
  const rules = { ...others };
  for (const rule of [...NUMBERED_RULES, "default_option"].filter((name) => name in rules)) {
    rules[rule] = replace(rules[rule], rule);
    if (rules[rule] === undefined) delete rules[rule];
  }
  if (rules.lists)
    rules.lists = /** @type {CandidateList[]} */ (rules.lists)
      .map(({ name, candidates }) => ({
        name: tidyText(name),
        candidates: candidates.flatMap((key) => replace(key, "lists") ?? []),
      }))
      .filter(({ name, candidates }) => name || candidates.length);
  const kept = limits
    .map((/** @type {Rules} */ limit) => ({
      ...limit,
      candidates: limit.candidates.flatMap((/** @type {string} */ key) => replace(key, "limits") ?? []),
    }))
    .filter((/** @type {Rules} */ limit) => limit.candidates.length || limit.at_least || "at_most" in limit);
  const pairs = Object.entries(ratios).map(([key, ratio]) => [replace(key, "ratios"), ratio]);
  const compared = pairs.filter(([key]) => key !== undefined && key !== rules.default_option);
  return {
    ...rules,
    ...(kept.length && { limits: kept }),
    ...(compared.length && { ratios: Object.fromEntries(compared) }),
  };
}

/** @param {Candidate} candidate @param {string[]} columns */
function tidyCandidate(
  { name, statement = "", link = "", details = {}, typedOver: _, isRespelled: __, ...rest },
  columns,
) {
  const answers = columns.map((id) => [id, tidyText(details[id] ?? "")]).filter(([, answer]) => answer);
  return {
    ...rest,
    name: tidyText(name),
    statement: tidyText(statement),
    link: link.trim().replace(/^(?!https?:|$)/i, "https://"),
    details: Object.fromEntries(answers),
  };
}

/** Whether its ballot shrinks to those who stand, while the contest keeps its numbers. @param {Contest & {continues?: number}} contest */
export const isFittedByNodes = ({ nominations, unopposed, if_unopposed: rule, rules, continues }) =>
  Boolean(nominations || unopposed || (rule && !rules.things && continues === undefined));

/** Trimmed, and without empty lines. @param {Contest} contest @returns {Contest} */
export function tidyContest({
  aside: _aside,
  followsDefaultTies: _ties,
  previousMethod: _method,
  savedText: _text,
  ...contest
}) {
  const details = contest.details.map((detail) => ({
    ...detail,
    label: tidyText(detail.label),
    at_most: typedAmount(detail.at_most) || 0,
    at_least: typedAmount(detail.at_least) || 0,
    sitting: detail.sitting.map(tidyText).filter(Boolean),
  }));
  const columns = details.map(({ id }) => id);
  const candidates = contest.candidates.map((own) => tidyCandidate(own, columns)).filter(({ name }) => name);
  const ids = new Set(candidates.map(({ id }) => id));
  const rules = translated(tidyRules(contest), (key) => (ids.has(key) ? key : undefined));
  const { rules: confirming, ...yesNo } = (contest.nominations ?? contest).yes_no ?? {};
  if (confirming) yesNo.rules = tidyRules({ method: "motion", rules: confirming });
  const { pointsByRank, repeatsMarks, hasLists } = traitsOf(contest.method);
  const most = pointsByRank && rules.points ? rules.points.length : contest.max_choices;
  return {
    ...contest,
    text: tidyText(contest.text),
    full_text: tidyText(contest.full_text),
    candidates,
    rules,
    max_choices:
      repeatsMarks || isFittedByNodes(contest) ? most : Math.min(most, candidates.length + contest.write_ins),
    details: contest.nominations ? [] : details,
    nominations: contest.nominations && { ...contest.nominations, details, yes_no: yesNo },
    ...(contest.yes_no && { yes_no: contest.nominations ? undefined : yesNo }),
    ...(hasLists && { if_unopposed: undefined, yes_no: undefined }),
  };
}

/** Its question on the ballot, but for the limits that follow from details. @param {Contest} typed @returns {Schemas["Question"]} */
export function questionOf(typed) {
  const { candidates, max_choices: most, rules, ...contest } = tidyContest(typed);
  const { text, method, grades, write_ins, full_text, shuffle, groups } = contest;
  const listed = candidates.filter(({ declared }) => !declared);
  const about = listed.map(({ statement = "", link = "", photo }) => ({
    text: statement,
    link,
    ...(photo && { photo }),
  }));
  const names = new Map(candidates.map(({ id, name }) => [id, name]));
  /** @param {string} key @param {string} rule */
  const reference = (key, rule) =>
    NUMBERED_RULES.includes(rule) ? listed.findIndex(({ id }) => id === key) : names.get(key);
  const { marking, repeatsMarks } = traitsOf(method);
  const ties = tiesOf(typed);
  const usual = ["one", "list"].includes(marking) ? 1 : listed.length;
  return {
    text,
    method: /** @type {Schemas["Question"]["method"]} */ (method),
    options: listed.map(({ name }) => name),
    max_choices: repeatsMarks ? most : Math.min(most, listed.length + write_ins) || usual,
    rules: { ...(ties !== "lot" && { ties }), ...translated(rules, reference) },
    grades,
    write_ins,
    declared: candidates.filter(({ declared }) => declared).map(({ name }) => name),
    about: about.some((entry) => entry.text || entry.link || entry.photo) ? about : [],
    full_text,
    groups,
    ...(shuffle && { shuffle }),
  };
}
