// @ts-check
// One count of a question: its thresholds, withdrawals, written names and figures.

import { blankMeansAbstain, isByHeads } from "../counting/conditions.mjs";
import { traitsOf } from "../counting/traits.mjs";
import { effectOf } from "./doubts.mjs";
import { listFigures } from "./lists.mjs";
import { listed, phrase, state } from "./model.mjs";
import { difference, forUnit, optionList, optionName, shortened, tamed, totalsAreShares, votesOf } from "./names.mjs";
import { decisionOf, roundsHeld, winnersOf } from "./record.mjs";
import { thresholdStatements } from "./thresholds.mjs";
import { tieStatements } from "./ties.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Value } from "./model.mjs"
 * @import { Count, Decision, Question, ResultRecord } from "./record.mjs"
 */

const MOST_FIGURES = 12;

/** @param {ResultRecord} record @param {number} number @param {Count} count */
export function countStatements(record, number, count) {
  const decision = decisionOf(record, number);
  const hasShares = countsShares(record, count.question);
  const isLast = count.round >= roundsHeld(decision);
  const lacksQuorum = isLast && decision.verdict === "no_quorum" && count.outcome.verdict !== "no_quorum";
  const statements = [
    ...thresholdStatements(count, { inMeeting: Boolean(record.in_meeting), hasShares, lacksQuorum }),
    ...Array.from(remarks(count), (remark) => state("reason", "count", remark)),
    ...withdrawals(count, hasShares),
    ...tieStatements(record, number, count, hasShares),
    ...caption(count, decision),
    ...Array.from(stages(count, hasShares), (figures) => state("figure", "votes", figures)),
    state("figure", "total", ...totals(count, hasShares)),
    ...onPaper(record, number, count),
  ];
  return statements.map((statement) => ({ ...statement, round: count.round }));
}

/** @param {ResultRecord} record @param {Question} question */
export const countsShares = ({ poll }, question) => Boolean(poll?.has_shares) && !isByHeads(question);

/** A written name that has the most votes belongs to the verdict, which would mislead without it. @param {Count} count */
export const writtenWinners = ({ outcome }) =>
  outcome.passed_over
    .filter(({ most }) => most)
    .map(({ name, votes }) => phrase("charts.written.most", { name: tamed(name), count: votes }));

/** Tells a further count from the election's signed one. @param {Count} count @param {Decision} decision */
export function countTitle({ round, question, result: { withdrawn }, is_recount: isRecount }, decision) {
  const label = roundsHeld(decision) > 1 && phrase("decision.round", { number: round });
  const figures =
    isRecount && withdrawn && phrase("decision.recount", { names: optionList(question, withdrawn.options) });
  const title = label && figures ? phrase("charts.standing", { label, figures }) : label || figures;
  return state("figure", "heading", title || phrase("decision.by_ruling"));
}

/** @param {Count} count @param {Decision} decision */
function* caption(count, { passed_over: passed = [], lists }) {
  const names = winnersOf(count).filter((winner) => passed.some(({ name }) => name === winner));
  if (names.length && !lists) yield state("figure", "caption", phrase("decision.includes", { names: listed(names) }));
}

/** @param {Count} count */
function* remarks({ question: { rules, groups = [] }, outcome }) {
  const countBy = rules?.count_by ?? "weight";
  if (countBy !== "weight") yield phrase(`motion.count_by.${countBy}`);
  if (outcome.turnout) yield phrase("charts.groups", { groups: listed(groups), ...outcome.turnout });
  for (const { name, votes, most } of outcome.passed_over)
    if (!most) yield phrase("charts.written.many", { name: tamed(name), count: votes });
}

/** @param {Count} count @param {boolean} hasShares */
function* withdrawals({ question, outcome: { withdrawn }, is_recount: isRecount }, hasShares) {
  if (!withdrawn?.options.length) return;
  const phrases = [phrase("charts.withdrawn", { names: optionList(question, withdrawn.options) })];
  // Papers with several ticks are entered as totals, which do not tell what else a paper marked.
  const { marking, repeatsMarks, hasLists } = traitsOf(question.method);
  const hasSeveralTicks = marking === "some" || repeatsMarks;
  if (hasLists && repeatsMarks) phrases.push(phrase("charts.lists.withdrawn"));
  if (withdrawn.votes && !isRecount && !hasSeveralTicks)
    phrases.push(phrase(forUnit("charts.withdrawn.votes", hasShares), { votes: withdrawn.votes }));
  yield state("reason", "count", ...phrases);
}

/**
 * Grades, comparisons and the transfers between several seats need a table instead.
 * @param {Count} count @param {boolean} hasShares
 */
function* stages(count, hasShares) {
  const { question, outcome } = count;
  const { transfers } = traitsOf(question.method);
  const deciding = outcome.rounds[outcome.round - 1];
  if (deciding.unit === "options_beaten" || question.grades?.length) return;
  const isInShares = totalsAreShares(question, hasShares) && deciding.unit === "votes";
  const unit = phrase(isInShares ? "charts.shares" : `charts.${deciding.unit}`);
  if (outcome.lists) {
    yield listFigures(count, unit);
    return;
  }
  // In a recount, those who are left out have passed their votes on.
  if (transfers) yield stage(count, outcome.rounds[0], count.is_recount ? unit : phrase("charts.first_preferences"));
  if (!transfers || (deciding.round > 1 && (question.rules?.seats ?? 1) === 1)) yield stage(count, deciding, unit);
}

/** @param {Count} count @param {Schemas["RoundOutcome"]} stage @param {Value} unit */
function stage({ question, outcome, is_recount: isRecount }, { round, standing }, unit) {
  const isNumbered = round > 1 || (isRecount && traitsOf(question.method).transfers);
  const label = isNumbered ? listed([phrase("charts.round", { round }), unit], " · ") : unit;
  const digits = Math.max(3, outcome.decimals ?? 0);
  /** @type {Value[]} */
  const figures = standing
    .slice(0, MOST_FIGURES)
    .map(({ option, votes }) => listed([optionName(question, option), shortened(votes, digits)], ": "));
  if (standing.length > MOST_FIGURES) figures.push("…");
  return phrase("charts.standing", { label, figures: listed(figures, " · ") });
}

/**
 * The blank votes, without those that name only candidates who are not in the count.
 * @param {Pick<Count, "question" | "outcome">} count
 */
export const leftBlank = ({ question, outcome: { blank, withdrawn } }) =>
  withdrawn && !traitsOf(question.method).keepsLostVotes ? difference(blank, withdrawn.votes) : blank;

/**
 * The count has spoilt papers among the blank votes, and knows their number but not their weight.
 * @param {Count} count @param {boolean} hasShares
 */
function* totals(count, hasShares) {
  const { paper, counted } = count.outcome;
  const spoilt = paper?.spoilt ?? 0;
  const isSeparable = !spoilt || paper?.votes === paper?.ballots;
  const blank = difference(leftBlank(count), isSeparable ? spoilt : 0);
  const unit = hasShares ? ".shares" : traitsOf(count.question.method).marking === "one" ? "" : ".ballots";
  yield phrase(`charts.counted${unit}`, { count: counted });
  if (traitsOf(count.question.method).repeatsMarks)
    yield phrase("charts.given", { count: count.outcome.rounds[0].whole });
  if (blank && isSeparable && blankMeansAbstain(count.question))
    yield phrase(forUnit("charts.abstained", hasShares), { votes: blank });
  else if (blank) yield phrase(`charts.blank${unit}`, { count: blank });
  if (spoilt) yield phrase(isSeparable ? "charts.spoilt" : "charts.paper.spoilt", { count: spoilt });
  if (count.invalid) yield phrase("charts.invalid", { count: count.invalid });
}

/** @param {ResultRecord} record @param {number} number @param {Count} count */
function* onPaper(record, number, { question, result, outcome: { paper, decimals }, is_own: isOwn }) {
  if (!paper) return;
  const influence = (isOwn && record.basis?.[number]?.paper) || "unknown";
  const hasShares = countsShares(record, question);
  const count = hasShares ? paper.ballots : paper.votes;
  const ballots = traitsOf(question.method).repeatsMarks ? phrase("charts.ballots", { count }) : count;
  const votes = hasShares ? phrase("charts.with_shares", { ballots, shares: paper.votes }) : ballots;
  // Elsewhere `paperStatements` says it once for all questions.
  if (record.in_meeting) yield state("figure", "paper", phrase("decision.paper", { votes }));
  // If all voted on paper, it goes without saying that the papers decided.
  const isPart = paper.votes < votesOf(result.ballots, decimals);
  const effect = isOwn && isPart ? [effectOf(influence)] : [];
  yield state(
    "figure",
    "trust",
    phrase(record.in_meeting ? "charts.paper" : "charts.paper.ballots", { votes }),
    ...effect,
  );
}

/**
 * Says once for a whole election that its figures include the paper ballots.
 * It gives no number if some figures are those of another round, which had its own.
 * @param {ResultRecord} record
 */
export function paperStatements({ tally, basis = [], in_meeting: inMeeting }) {
  const count = tally?.paper?.ballots;
  if (!count || inMeeting) return [];
  if (basis.some(({ counts = [] }) => counts.some(({ is_own: isOwn }) => !isOwn)))
    return [state("figure", "paper", phrase("charts.paper.included.rounds"))];
  return [state("figure", "paper", phrase("charts.paper.included", { count }))];
}
