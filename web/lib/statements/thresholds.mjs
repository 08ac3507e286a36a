// @ts-check
// The majorities, quorums and other conditions of a count, each with its own figures.

import { countsIn } from "../counting/condition-counts.mjs";
import { blankMeansAbstain, fewest, readShare } from "../counting/conditions.mjs";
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
 * @typedef {import("#api").Schemas["ConditionOutcome"]} ConditionOutcome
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
function* conditions(count, { inMeeting, hasShares }) {
  const { question } = count;
  const all = asInTheRules(count);
  const hasHeads = all.some(({ by }) => by === "heads");
  for (const { needs, of, by, group, votes, whole, needed, met_by: metBy, explanation } of all) {
    /** @type {Value[]} */
    const scope = group ? [group] : [];
    if (hasHeads || hasShares) scope.push(phrase(`condition.by.${by}`));
    const condition = bracketed(requirement(needs, of, inMeeting), scope.length ? listed(scope, ", ") : null);
    const lines = Object.entries(votes).map(([option, figure]) =>
      listed([optionName(question, Number(option)), figure], " "),
    );
    const figures = phrase("charts.condition", { condition, votes: listed(lines, " · "), needed, whole });
    if (!metBy.length) yield test(false, figures, ...explanation, phrase("charts.condition.unmet"));
    else if (traitsOf(question.method).isMotion)
      yield test(true, figures, ...explanation, phrase("charts.condition.met"));
    else yield test(true, figures, phrase("charts.condition.met_by", { names: optionList(question, metBy) }));
  }
}

/**
 * Returns each condition, with the sentence that it needs if the count asked for one vote more than its share.
 * Where another condition fails an even split anyway, that vote decides nothing, and the figure is exactly half.
 * @param {Count} count
 */
function asInTheRules({ question, result, outcome: { conditions: all = [], decimals } }) {
  const counts = countsIn(question, result);
  return all.map((condition, at) => {
    const figures = counts[at];
    if (!isRaised(figures)) return { ...condition, explanation: [] };
    if (!evenSplitFails(condition, all)) return { ...condition, explanation: [phrase("charts.yes.tie")] };
    const half = figures.needed - 1;
    const needed = votesOf(half, condition.by === "heads" ? 0 : decimals);
    return { ...condition, needed, met_by: figures.votes[0] >= half ? [0] : [], explanation: [] };
  });
}

/**
 * Tells whether the count asked for one vote more than the share, so that a tie fails.
 * @param {{needs: string | number, whole: number, needed: number}} figures
 */
function isRaised({ needs, whole, needed }) {
  const share = readShare(needs);
  return share !== null && needed > Math.max(1, fewest(share, whole));
}

/**
 * Tells whether one of `all` fails every even split of the votes that this condition counts.
 * @param {ConditionOutcome} condition @param {ConditionOutcome[]} all
 */
function evenSplitFails({ by, group }, all) {
  const shares = all.filter((other) => other.by === by && other.group === group).map(({ needs }) => readShare(needs));
  return shares.some((share) => share && fewest(share, 2) > 1); // One vote of two is not enough.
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
  const [figures] = countsIn(question, result);
  const needed = votesOf(figures.needed, outcome.decimals);
  const fraction = [limit.part, limit.whole];
  const isAtLimit = isSameShare([yes, whole], fraction);
  const isEndless = isAtLimit && (1000 * limit.part) % limit.whole; // No percentage says "exactly two thirds".
  const share = isEndless ? fraction.join("/") : percentage(percentBeside(yes, whole, [fraction]));
  const isTie = isAtLimit && 2 * limit.part === limit.whole && !limit.isMore && yes === no && yes < needed;
  const rule = isTie ? phrase("charts.yes.tie") : phrase("charts.yes.needed", { needs });
  const byShares = hasShares || Boolean(outcome.heads);
  if (of === "roll" && inMeeting) {
    const present = phrase(forUnit("charts.yes.present", byShares), { yes, whole, needed, needs });
    const explanation = isRaised(figures) ? [phrase("charts.yes.tie")] : [];
    yield test(yes >= needed, present, ...explanation);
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
