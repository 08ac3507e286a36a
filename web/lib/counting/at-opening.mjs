// @ts-check
// Whether a verdict would be another one with the roll of the opening, or the members with which a meeting began.

import { baseOf, countCondition, countsIn, entitled, spareVotes } from "./condition-counts.mjs";
import { conditionsOf, fewest, readShare } from "./conditions.mjs";
import { motionVerdict } from "./motion.mjs";
import { traitsOf } from "./traits.mjs";

/**
 * @typedef {{voters: number, weight: number}} Electorate
 * @typedef {NonNullable<ReturnType<typeof readShare>>} Share
 * @typedef {{quorum?: number | string, quorum_of?: string, of?: string, count_by?: string, needs?: string,
 *   none_of_these?: number}} Rules
 * @typedef {{method: string, options: string[], declared: string[], groups?: string[], rules: Rules}} Question
 * @typedef {{verdict: string, winners: number[], rounds: {votes: Record<string, number>}[], whole: number,
 *   quorum: {by: string, reached: number}, decimals?: number}} Result `quorum` and `whole` only where the rules need them.
 */

/**
 * @param {{questions: Question[], meeting?: unknown}} definition
 * @param {{questions: Result[]}} count Its count document.
 * @param {Map<string, Electorate>} earlier The electorate of each group then.
 * @returns {{question: number, verdict: string, of: string, voters: number}[]} Only those that differ.
 */
export function verdictsAtOpening({ questions, meeting }, count, earlier) {
  return questions.flatMap((question, at) => {
    const people = entitled(question, earlier);
    const verdict = otherVerdict(question, count.questions[at], earlier, Boolean(meeting));
    return verdict ? [{ question: at, verdict, of: meeting ? "members" : "roll", voters: people.voters }] : [];
  });
}

/**
 * "" if it is the same. In a meeting, the roll is those present, who stay as they are.
 * @param {Question} question @param {Result} result @param {Map<string, Electorate>} groups @param {boolean} inMeeting
 */
function otherVerdict(question, result, groups, inMeeting) {
  const people = entitled(question, groups);
  const { quorum, quorum_of: quorumOf } = question.rules;
  const hasQuorum = result.verdict !== "no_quorum";
  const isShare = typeof quorum === "string" && (!inMeeting || quorumOf === "members");
  const wouldHaveQuorum = isShare
    ? result.quorum.reached >=
      fewest(/** @type {Share} */ (readShare(quorum)), result.quorum.by === "heads" ? people.voters : people.weight)
    : hasQuorum;
  if (!wouldHaveQuorum) return hasQuorum ? "no_quorum" : "";
  if (result.verdict === "undecided") return "";
  const bases = inMeeting ? ["members"] : ["roll", "members"];
  const counts = countsIn(question, result).map((count) => {
    if (!bases.includes(count.of)) return count;
    const whole = baseOf(count, result, { roll: entitled(question, groups, count.group) });
    return countCondition(question, count, count.votes, whole, result.decimals);
  });
  if (traitsOf(question.method).isMotion) {
    const verdict = motionVerdict(question, counts);
    const other = verdict === "carried" ? verdict : "not_carried";
    return [verdict, other].includes(result.verdict) ? "" : other;
  }
  if (!hasQuorum) return "quorum";
  return conditionsOf(question).some(({ of }) => bases.includes(of)) ? otherMajority(question, result, counts) : "";
}

/** @param {Question} question @param {Result} result @param {import("./conditions.mjs").ConditionCount[]} counts */
function otherMajority({ rules, options, declared }, { winners, verdict }, counts) {
  const qualified = Object.keys(counts[0].votes)
    .map(Number)
    .filter((option) => spareVotes(counts, option) >= 0);
  if (winners.some((winner) => !qualified.includes(winner))) return "no_majority";
  const isOther = (/** @type {number} */ option) =>
    option < options.length + declared.length && option !== rules.none_of_these && !winners.includes(option);
  return qualified.some(isOther) && verdict === "no_majority" ? "majority" : "";
}
