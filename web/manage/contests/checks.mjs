// @ts-check
// The mistakes in a contest that can be shown at a field. The nodes check how its rules work together.

import { conditionsOf, hasSimpleMajority } from "../../lib/counting/conditions.mjs";
import { MAX_LIST_PEOPLE, MAX_OPTIONS, MOST_POINTS } from "../../lib/counting/limits.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { t } from "../../ui/i18n.mjs";
import { isCount, typedAmount, typedShare } from "./amounts.mjs";
import {
  confirmationOf,
  hasLists,
  hasUnsortedNames,
  kindOf,
  linesOf,
  linesOn,
  listsOf,
  seatsOf,
  standing,
  unlisted,
} from "./contest.mjs";
import { isInDoubt, mentionsNominee, sameKey } from "./people.mjs";
import { isFittedByNodes, pointsIn, tidyContest, tidyRules } from "./tidy.mjs";
import { tiesOf } from "./ties.mjs";

/**
 * @import { Contest, Rules } from "./contest.mjs"
 * @typedef {[part: string, field: string, message: string, values?: Record<string, string | number>]} Finding
 */

/** @param {Contest} contest */
export const mostCandidates = (contest) => (hasLists(contest) ? MAX_LIST_PEOPLE : MAX_OPTIONS);

/** @param {Contest} contest @param {number} number @returns {{part: string, field: string, text: string}[]} */
export function faultsOf(contest, number) {
  const findings = [
    ...(traitsOf(contest.method).isMotion ? inAnswers : inCandidates)(contest),
    ...(hasLists(contest) ? inLists(contest) : []),
    ...inVotes(contest),
    ...unfitParts(contest).map((part) => /** @type {Finding} */ ([part, "part", "part.unfit"])),
    ...inRules(contest),
    ...inDetails(contest),
  ];
  if (!contest.text.trim()) findings.unshift(["question", "text", "questions.text.missing"]);
  return findings.map(([part, field, message, values]) => ({
    part,
    field: field.replace(/^\w+/, `$&-${number}`),
    text: t(message, values),
  }));
}

/** @param {Contest[]} contests */
export const firstFault = (contests) => contests.flatMap(faultsOf).at(0);

/** Whether everybody who is listed can have a seat, and the same office. @param {Contest} contest */
export function isUncontested(contest) {
  const count = standing(contest).length;
  const offices = new Set(contest.rules.seat_names?.slice(0, count));
  return !contest.nominations && !hasLists(contest) && count <= seatsOf(contest) && offices.size < 2;
}

/** Whether each candidate gets a Yes/No vote, as far as that can be told without the limits. @param {Contest} contest */
export function facesYesOrNo(contest) {
  const count = standing(contest).length;
  const needsOrder = contest.write_ins > 0 || new Set(contest.rules.terms?.slice(0, count)).size > 1;
  return (
    contest.if_unopposed === "yes_no" &&
    kindOf(contest) === "people" &&
    count > 0 &&
    isUncontested(contest) &&
    !needsOrder
  );
}

/** Whether "more than half, in each group" and the like can be stated. @param {Contest} contest */
export const takesConditions = (contest) => traitsOf(contest.method).marking === "one" && seatsOf(contest) === 1;

/** Whether one round may leave it undecided. @param {Contest} contest */
export const canStayOpen = (contest) =>
  conditionsOf(contest).length > 0 || contest.rules.quota_required || tiesOf(contest) !== "lot";

const NOT_WITH_HEAPED_VOTES = ["none", "abstention_ceiling", "write_ins"];
const NOT_WITH_LISTS = [
  ...NOT_WITH_HEAPED_VOTES,
  ...["further_rounds", "terms", "seat_names", "reserves", "replacement", "shuffle", "confirmation"],
  ...["limit", "reserved"],
];

/** Tells whether the method rules out a kind of part that others allow. @param {Contest} contest @param {string} kind */
export function isRuledOut(contest, kind) {
  if (hasLists(contest)) return NOT_WITH_LISTS.includes(kind);
  return traitsOf(contest.method).repeatsMarks && NOT_WITH_HEAPED_VOTES.includes(kind);
}

/** Names the parts that were set under another method. They stay until the organiser removes them. @param {Contest} contest */
export function unfitParts(contest) {
  const { rules, details } = contest;
  const parts = Object.keys(rules).map((rule) => (rule === "none_of_these" ? "none" : rule));
  if (contest.shuffle) parts.push("shuffle");
  if (contest.write_ins) parts.push("write_ins");
  if (confirmationOf(contest)) parts.push("confirmation");
  const limits = [...details.map(({ id }) => id), ...Object.keys(rules.limits ?? []).map((place) => `limit${place}`)];
  return [...parts.filter((part) => isRuledOut(contest, part)), ...(isRuledOut(contest, "limit") ? limits : [])];
}

/** @param {Contest} contest @returns {Generator<Finding>} */
function* inLists(contest) {
  const { rules } = contest;
  const names = standing(contest).map(({ name }) => sameKey(name));
  const listNames = listsOf(contest).map(({ name }) => sameKey(name));
  for (const [place, list] of listsOf(contest).entries()) {
    const where = /** @type {const} */ (["candidates", `list${place}`]);
    const key = listNames[place];
    const isEmpty = !linesOn(contest, list).some(({ name }) => name.trim());
    if (!key && !isEmpty) yield [...where, "lists.name.missing"];
    if (key && isEmpty) yield [...where, "cause.empty_list", { list: list.name }];
    if (key && listNames.indexOf(key) < place) yield [...where, "options.twice", { name: list.name }];
    if (names.includes(key)) yield [...where, "cause.list_named_as_candidate", { list: list.name }];
  }
  if (hasUnsortedNames(contest)) yield ["candidates", "option-0", "lists.names.missing"];
  else for (const { name } of unlisted(contest)) yield ["candidates", "option-0", "cause.on_no_list", { name }];
  const count = listNames.filter(Boolean).length;
  if (count > MAX_OPTIONS) yield ["candidates", "option-0", "lists.many", { count, limit: MAX_OPTIONS }];
  if (!rules.formula) yield ["formula", "formula", "formula.missing"];
  if (!rules.exhausted) yield ["exhausted", "exhausted", "exhausted.missing"];
  if (rules.exhausted === "pass_on" && rules.formula === "largest_remainder")
    yield ["exhausted", "exhausted", "exhausted.wrong"];
  if ("threshold" in rules && !typedShare(rules.threshold)) yield ["threshold", "threshold", "threshold.wrong"];
  if (rules.ties === "open") yield ["ties", "ties", "ties.open.lists"];
}

/** @param {Contest} contest @returns {Generator<Finding>} */
function* inVotes({ rules, max_choices: count }) {
  if (rules.per_candidate > count) yield ["per_candidate", "per_candidate", "per_candidate.wrong", { count }];
  if (rules.list_votes && count !== 1) yield ["list_votes", "part", "list_votes.wrong"];
}

/** @param {Contest} contest @returns {Generator<Finding>} */
function* inAnswers(contest) {
  const { candidates, nominee: name, savedText = "" } = contest;
  const hadNominee = mentionsNominee({ ...contest, text: savedText });
  if (name && hadNominee && !mentionsNominee(contest)) yield ["question", "text", "questions.text.nominee", { name }];
  const words = candidates.map(({ name }) => name.trim().toLowerCase());
  const unclear = words.findIndex((word, at) => !word || words.indexOf(word) < at);
  if (unclear >= 0) yield ["answers", `word${unclear}`, "motion.word.wrong"];
}

/** @param {Contest} contest @returns {Generator<Finding>} */
function* inCandidates(contest) {
  const [{ candidates }, count] = [tidyContest(contest), standing(contest).length];
  const where = /** @type {const} */ (["candidates", "option-0"]);
  for (const { name } of contest.candidates.filter(isInDoubt)) yield [...where, "options.who.missing", { name }];
  if (!contest.nominations && !contest.unopposed) {
    const isOffice = kindOf(contest) === "people";
    if (isOffice && contest.if_unopposed && !hasLists(contest)) {
      // A position without any lines is vacant, as after nominations that brought nobody.
      if (!count && linesOf(contest).length && contest.if_unopposed !== "elected") yield [...where, "options.nobody"];
    } else if (isOffice && !count) yield [...where, "options.nobody"];
    else if (!isOffice && candidates.length < 2) yield [...where, "options.few"];
    else if (count < seatsOf(contest) && !hasLists(contest)) yield [...where, "electing.seats.many"];
  }
  if (contest.unopposed && !isUncontested(contest))
    yield [...where, count > seatsOf(contest) ? "options.contested" : "options.contested.offices"];
  const limit = mostCandidates(contest);
  if (count > limit) yield [...where, "options.many", { count, limit }];
  const keys = candidates.map(({ name }) => sameKey(name));
  const twice = candidates.find(
    ({ nominated }, at) => !nominated && keys.indexOf(keys[at]) < keys.lastIndexOf(keys[at]),
  );
  if (twice) yield [...where, "options.twice", { name: twice.name }];
  for (const { link } of candidates)
    if (link && (URL.canParse?.(link) === false || /\s/.test(link))) yield [...where, "options.badlink", { link }];
  if (contest.candidates.some(({ id, name }) => id === contest.rules.none_of_these && !name.trim()))
    yield ["none", "none", "motion.word.wrong"];
}

/** @param {Contest} contest @param {Rules} rules @param {string} part @param {string} prefix @returns {Generator<Finding>} */
function* inMajority(contest, rules, part, prefix) {
  const mayList = takesConditions(contest) || part === "confirmation";
  for (const [at, { needs, by, group }] of conditionsOf({ method: contest.method, rules }).entries()) {
    if (!typedShare(needs) && !(mayList && isCount(needs))) yield [part, `${prefix}share${at}`, "motion.share.wrong"];
    if (!mayList && (at || group || by === "heads")) yield [part, `${prefix}needs${at}`, "majority.single"];
    if (group && contest.groups.length && !contest.groups.includes(group))
      yield [part, `${prefix}group${at}`, "majority.outsiders"];
  }
}

/** @param {Contest} contest @returns {Generator<Finding>} */
function* inRules(contest) {
  const { method, rules } = contest;
  const tidy = tidyRules(contest);
  yield* inMajority(contest, rules, "majority", "");
  yield* inMajority(contest, confirmationOf(contest) ?? {}, "confirmation", "");
  for (const [at, round] of (rules.further_rounds ?? []).entries())
    yield* inMajority(contest, round, "further_rounds", `round${at}`);
  if (rules.further_rounds && !canStayOpen(contest)) yield ["further_rounds", "rounds", "rounds.needless"];
  if ("quorum" in rules && !isCount(rules.quorum) && !typedShare(rules.quorum))
    yield ["quorum", "quorum", "motion.quorum.wrong"];
  if (tidy.count_by === "heads" && rules.quorum_by === "weight")
    yield ["quorum", "quorum_by", "agenda.count_by.quorum"];
  if (traitsOf(method).isMotion && rules.ties && !hasSimpleMajority({ method, rules: tidy }))
    yield ["ties", "ties", "electing.ties.wrong"];
  if ("reserves" in rules && !isCount(rules.reserves)) yield ["reserves", "reserves", "contest.number"];
  if ("option_quorum" in rules && !isCount(rules.option_quorum))
    yield ["default_option", "option_quorum", "contest.number"];
  if ("default_option" in rules && !tidyContest(contest).rules.default_option)
    yield ["default_option", "default_option", "electing.default.wrong"];
  for (const rule of ["terms", "seat_names"])
    if (tidy[rule]?.includes("")) yield [rule, `${rule}${tidy[rule].indexOf("")}`, "contest.every_seat"];
  const points = pointsIn(rules.points ?? [1]);
  const isFalling = points.every((worth, rank) => worth >= 0 && worth <= (points[rank - 1] ?? MOST_POINTS));
  const isTooLong =
    "points" in rules && !isFittedByNodes(contest) && points.length > tidyContest(contest).candidates.length;
  if (!isFalling || !points[0] || isTooLong) yield ["points", "points", "electing.points.wrong"];
}

/** @param {Contest} contest @returns {Generator<Finding>} */
function* inDetails(contest) {
  let reserved = 0;
  for (const { id, label, at_most: most, at_least: least } of contest.details) {
    const namesake = contest.details.find((other) => other.label.trim() === label.trim());
    const seats = least === 0 ? most : least;
    if (!label.trim() || namesake?.id !== id) yield [id, "label", "seating.wrong.name"];
    if (!isCount(seats) && (least !== 0 || !contest.nominations || typedAmount(most)))
      yield [id, "bound", "contest.number"];
    reserved += Number(typedAmount(least));
    if (least !== 0 && reserved > seatsOf(contest)) yield [id, "bound", "seating.wrong.seats"];
  }
}
