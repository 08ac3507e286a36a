// @ts-check
// Whether a verdict would be another one with the roll of the opening, or the members with which a meeting began.

import { isFor, readShare } from "./conditions.mjs";
import { doubleMajority } from "./heads.mjs";
import { carriedOrNot, fewest } from "./motion.mjs";

/**
 * @typedef {{voters: number, weight: number}} Electorate
 * @typedef {NonNullable<ReturnType<typeof readShare>>} Share
 * @typedef {{quorum?: number | string, quorum_of?: string, of?: string, count_by?: string, needs?: string,
 *   none_of_these?: number}} Rules
 * @typedef {{method: string, options: string[], declared: string[], groups?: string[], rules: Rules}} Question
 * @typedef {{verdict: string, winners: number[], rounds: {votes: Record<string, number>}[], whole: number,
 *   quorum: {by: string, reached: number}, heads?: Result}} Result `quorum` and `whole` only where the rules need them.
 */

/**
 * @param {{questions: Question[], meeting?: unknown}} definition
 * @param {{questions: Result[]}} count Its count document.
 * @param {Map<string, Electorate>} earlier The electorate of each group then.
 * @returns {{question: number, verdict: string, of: string, voters: number}[]} Only those that differ.
 */
export function verdictsAtOpening({ questions, meeting }, count, earlier) {
  return questions.flatMap((question, at) => {
    const people = { voters: 0, weight: 0 };
    for (const [group, { voters, weight }] of earlier) {
      if (isFor(question, group))
        Object.assign(people, { voters: people.voters + voters, weight: people.weight + weight });
    }
    const verdict = otherVerdict(question, count.questions[at], people, Boolean(meeting));
    return verdict ? [{ question: at, verdict, of: meeting ? "members" : "roll", voters: people.voters }] : [];
  });
}

/**
 * "" if it is the same. In a meeting, the roll is those present, who stay as they are.
 * @param {Question} question @param {Result} result @param {Electorate} people @param {boolean} inMeeting
 */
function otherVerdict(question, result, people, inMeeting) {
  const { quorum, quorum_of: quorumOf, of } = question.rules;
  const hasQuorum = result.verdict !== "no_quorum";
  const isShare = typeof quorum === "string" && (!inMeeting || quorumOf === "members");
  const wouldHaveQuorum = isShare
    ? result.quorum.reached >=
      fewest(/** @type {Share} */ (readShare(quorum)), result.quorum.by === "heads" ? people.voters : people.weight)
    : hasQuorum;
  if (!wouldHaveQuorum) return hasQuorum ? "no_quorum" : "";
  if (result.verdict === "undecided") return "";
  const isOfThem = of === "members" || (of === "roll" && !inMeeting);
  if (question.method === "motion") {
    /** @param {Result} counted @param {number} whole */
    const again = (counted, whole) => carriedOrNot(question, counted, isOfThem ? whole : counted.whole);
    const decided = again(result, question.rules.count_by === "heads" ? people.voters : people.weight);
    const { verdict } = result.heads ? doubleMajority(decided, again(result.heads, people.voters)) : decided;
    const other = verdict === "carried" ? verdict : "not_carried";
    return [verdict, other].includes(result.verdict) ? "" : other;
  }
  if (!hasQuorum) return "quorum";
  return isOfThem ? otherMajority(question, result, people.weight) : "";
}

/** @param {Question} question @param {Result} result @param {number} whole */
function otherMajority({ rules, options, declared }, { rounds, winners, verdict }, whole) {
  const needed = Math.max(1, fewest(/** @type {Share} */ (readShare(rules.needs)), whole));
  const { votes } = rounds[rounds.length - 1];
  if (winners.some((winner) => votes[winner] < needed)) return "no_majority";
  const isOther = (/** @type {number} */ option) =>
    option < options.length + declared.length && option !== rules.none_of_these && !winners.includes(option);
  const wouldPass = Object.keys(votes).some((option) => isOther(Number(option)) && votes[option] >= needed);
  return wouldPass && verdict === "no_majority" ? "majority" : "";
}
