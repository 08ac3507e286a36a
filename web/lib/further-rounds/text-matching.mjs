// @ts-check
// Finds the contests that a further round continues, in a log of version 0.4 or earlier, which does not record them.

import { candidatesOf } from "../counting/seat-rules.mjs";
import { traitsOf } from "../counting/traits.mjs";

/**
 * @import { Question } from "../seating/contest.mjs"
 * @import { Decision } from "../seating/decision-types.mjs"
 * @typedef {{place: number, question: Question}} EarlierContest
 */

/**
 * Returns for each question the place of the earlier one that it continues. None is continued twice.
 * @param {Question[]} questions @param {Question[]} earlierQuestions
 * @param {() => Decision[]} decide Decides the earlier questions. Of two with the same text, an unsettled one comes first.
 * @returns {(number | undefined)[]}
 */
export function matchByText(questions, earlierQuestions, decide) {
  const hasTwins = new Set(earlierQuestions.map(({ text }) => text)).size < earlierQuestions.length;
  const order = hasTwins ? unsettledFirst(decide()) : [...earlierQuestions.keys()];
  let freeContests = order.map((place) => ({ place, question: earlierQuestions[place] }));
  const places = [];
  for (const question of questions) {
    const match = bestMatch(question, freeContests);
    freeContests = freeContests.filter((contest) => contest !== match);
    places.push(match?.place);
  }
  return places;
}

/** @param {Decision} decision */
const isUnsettled = ({ open_seats, verdict }) => open_seats > 0 || ["tied", "undecided"].includes(verdict);

/** Lists the places, beginning with those that are not settled. @param {Decision[]} decisions */
function unsettledFirst(decisions) {
  const places = [...decisions.keys()];
  const unsettledPlaces = places.filter((place) => isUnsettled(decisions[place]));
  return [...unsettledPlaces, ...places.filter((place) => !unsettledPlaces.includes(place))];
}

/**
 * Finds the contest with the same text, or else the only one that shares a candidate with the question.
 * @param {Question} question @param {EarlierContest[]} contests @returns {EarlierContest | undefined}
 */
function bestMatch(question, contests) {
  const { isMotion } = traitsOf(question.method);
  const ofSameKind = contests.filter((contest) => traitsOf(contest.question.method).isMotion === isMotion);
  const withSameText = ofSameKind.filter((contest) => contest.question.text === question.text);
  const withSharedCandidate = ofSameKind.filter((contest) => shareACandidate(contest.question, question));
  if (withSameText.length)
    return withSameText.find((contest) => withSharedCandidate.includes(contest)) ?? withSameText[0];
  return withSharedCandidate.length === 1 ? withSharedCandidate[0] : undefined;
}

/** @param {Question} first @param {Question} second */
function shareACandidate(first, second) {
  const names = [...candidatesOf(first).values()];
  return [...candidatesOf(second).values()].some((name) => names.includes(name));
}
