// @ts-check
// The majorities, quorums and other conditions of a count, each with its own figures.

import { countsIn } from "../counting/condition-counts.mjs";
import { blankMeansAbstain, readShare } from "../counting/conditions.mjs";
import { traitsOf } from "../counting/traits.mjs";
import { VOID } from "./decision.mjs";
import { listed, percentage, phrase, requiredShare, state } from "./model.mjs";
import {
  bracketed,
  forSubject,
  forUnit,
  isSameShare,
  optionList,
  optionName,
  percentBeside,
  requirement,
  votesOf,
} from "./names.mjs";

/**
 * @import { Phrase, Value } from "./model.mjs"
 * @import { Count } from "./record.mjs"
 * @typedef {{inMeeting: boolean, hasShares: boolean, lacksQuorum: boolean}} Setting
 */

/** @param {boolean} isMet @param {Phrase[]} phrases */
const test = (isMet, ...phrases) => ({ isMet, phrases });

/** What was missed comes first, because it decided. @param {Count} count @param {Setting} setting */
export function thresholdStatements(count, setting) {
  const first = setting.lacksQuorum
    ? [test(false, phrase("charts.quorum.absent"))]
    : beforeRuling(count, [...majorities(count, setting)]);
  return [...first, ...quorum(count), ...abstentions(count)]
    .sort((a, b) => Number(a.isMet) - Number(b.isMet))
    .map(({ phrases }) => state("reason", "threshold", ...phrases));
}

/** @param {Count} count @param {ReturnType<typeof test>[]} tests */
function beforeRuling({ question, outcome }, tests) {
  if (outcome.verdict !== "tied" || !traitsOf(question.method).isMotion) return tests;
  return tests.map(({ isMet, phrases: [text, ...more] }) =>
    test(isMet, phrase("charts.before_ruling", { text }), ...more),
  );
}

/** @param {Count} count @param {Setting} setting */
function majorities(count, setting) {
  if (VOID.includes(count.outcome.verdict)) return [];
  if (count.outcome.conditions) return conditions(count, setting);
  if (!traitsOf(count.question.method).isMotion) return winningMajority(count, setting);
  return [...motionMajority(count, setting), ...byHeads(count), ...minimum(count, setting)];
}

/** @param {Count} count @param {Setting} setting */
function* conditions({ question, outcome: { conditions: all = [] } }, { inMeeting, hasShares }) {
  const hasHeads = all.some(({ by }) => by === "heads");
  for (const { needs, of, by, group, votes, whole, needed, met_by: metBy } of all) {
    /** @type {Value[]} */
    const scope = group ? [group] : [];
    if (hasHeads || hasShares) scope.push(phrase(`condition.by.${by}`));
    const condition = bracketed(requirement(needs, of, inMeeting), scope.length ? listed(scope, ", ") : null);
    const lines = Object.entries(votes).map(([option, figure]) =>
      listed([optionName(question, Number(option)), figure], " "),
    );
    const figures = phrase("charts.condition", { condition, votes: listed(lines, " · "), needed, whole });
    if (!metBy.length) yield test(false, figures, phrase("charts.condition.unmet"));
    else if (traitsOf(question.method).isMotion) yield test(true, figures, phrase("charts.condition.met"));
    else yield test(true, figures, phrase("charts.condition.met_by", { names: optionList(question, metBy) }));
  }
}

/** @param {Count} count @param {Setting} setting */
function* motionMajority(count, { inMeeting, hasShares }) {
  const { question, result, outcome } = count;
  const [{ whole, standing }] = outcome.rounds;
  const written = String(question.rules?.needs ?? ">1/2");
  const limit = readShare(written);
  if (!whole) yield test(false, phrase("charts.yes.none"));
  if (!whole || !limit) return;
  const [yes, no] = standing.map(({ votes }) => Number(votes));
  const needs = requiredShare(written);
  const of = question.rules?.of ?? "yes_no";
  // The outcome's `needed` is the highest of all thresholds, so it may be that of `min_yes`.
  const needed = votesOf(countsIn(question, result)[0].needed, outcome.decimals);
  const fraction = [limit.part, limit.whole];
  const isAtLimit = isSameShare([yes, whole], fraction);
  const isEndless = isAtLimit && (1000 * limit.part) % limit.whole; // No percentage says "exactly two thirds".
  const share = isEndless ? fraction.join("/") : percentage(percentBeside(yes, whole, [fraction]));
  const isTie = isAtLimit && 2 * limit.part === limit.whole && !limit.isMore && yes === no && yes < needed;
  const rule = isTie ? phrase("charts.yes.tie") : phrase("charts.yes.needed", { needs });
  const byShares = hasShares || Boolean(outcome.heads);
  if (of === "roll" && inMeeting) {
    yield test(yes >= needed, phrase(forUnit("charts.yes.present", byShares), { yes, whole, needed, needs }));
  } else if (of === "roll" || of === "members") {
    yield test(yes >= needed, phrase(forUnit(`charts.yes.${of}`, byShares), { share }), rule);
  } else {
    const key = forUnit("charts.yes", byShares);
    yield test(
      yes >= needed,
      phrase(of === "yes_no" && hasAbstentions(count) ? `${key}.abstentions` : key, { share }),
      rule,
    );
  }
}

/** @param {Count} count */
const hasAbstentions = ({ question, outcome: { blank, paper, rounds } }) =>
  blankMeansAbstain(question) ? blank > (paper?.spoilt ?? 0) : Boolean(rounds[0].standing[2].votes);

/** @param {Count} count */
function* byHeads({ outcome: { heads } }) {
  if (heads) yield test(heads.yes >= heads.needed, phrase("charts.by.heads", { ...heads }));
}

/** @param {Count} count @param {Setting} setting */
function* minimum({ question, outcome: { heads, rounds } }, { hasShares }) {
  const least = question.rules?.min_yes;
  if (typeof least !== "number") return;
  const isMet = Number(rounds[0].standing[0].votes) >= least && (!heads || heads.yes >= least);
  yield test(
    isMet,
    phrase(forUnit("charts.yes.minimum", hasShares && !heads), { count: least }),
    phrase(isMet ? "charts.condition.met" : "charts.condition.unmet"),
  );
}

/** @param {Count} count @param {Setting} setting */
function* winningMajority({ question, outcome: { needed, rounds, round, verdict } }, { inMeeting, hasShares }) {
  if (needed === null || !question.rules?.needs) return;
  const rule = String(question.rules.needs);
  const of = String(question.rules.of ?? "counted");
  const needs = of === "counted" ? requiredShare(rule) : requirement(rule, of, inMeeting);
  const key = hasShares ? "charts.majority.shares" : forSubject("charts.majority", question);
  const text = phrase(key, { needed, whole: rounds[round - 1].whole, needs });
  yield test(verdict !== "no_majority", text);
}

/** @param {Count} count */
function* quorum({ question, outcome }) {
  if (!outcome.quorum) return;
  const { by, reached, needed: least } = outcome.quorum;
  // "More than half" says more than "500.001".
  const needed = by === "weight" ? requiredShare(String(question.rules?.quorum)) : least;
  const turnout = phrase(`charts.quorum.${by}`, { count: reached });
  yield test(reached >= least, phrase(reached >= least ? "charts.quorum" : "charts.quorum.not", { turnout, needed }));
}

/** @param {Count} count */
function* abstentions({ result, outcome }) {
  if (!result.abstentions) return;
  const votes = votesOf(result.abstentions.votes, outcome.decimals);
  const ceiling = votesOf(result.abstentions.ceiling, outcome.decimals);
  yield test(votes < ceiling, phrase("charts.abstentions", { votes, ceiling }));
}
