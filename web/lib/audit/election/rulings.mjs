// @ts-check
// Rulings after the count: a tie is decided, or a candidate accepts, declines, is ineligible or resigns (section 7).

import { isRecounted } from "../../counting/conditions.mjs";
import { candidatesOf } from "../../counting/seat-rules.mjs";
import { traitsOf } from "../../counting/traits.mjs";
import { fromUtf8 } from "../../format/bytes.mjs";
import { SEAT_KEEPING } from "../../seating/decision-types.mjs";
import { finishingOrder } from "../../seating/finishing-order.mjs";
import { ensure } from "../book.mjs";
import { definitionOf } from "../tables.mjs";
import { isAnnulled } from "./motions.mjs";

/**
 * @import { Step, Topic } from "../book.mjs"
 * @import { Election } from "../tables.mjs"
 */

const MAX_RULINGS = 1000;

/** @param {Step<"RulingMade" | "NomineeRulingMade" | "TieConceded" | "UnopposedRulingMade">} step */
function anOrganiserRulesWithAReason({ event, election }) {
  const isOwn = event.reason && election.isOrganisedBy(event.by);
  ensure(isOwn, "count", "RuledWrongly", "a ruling needs an organiser and a reason");
  ensure(!isAnnulled(election), "count", "RuledWrongly", "the vote was annulled");
  const isNext = event.number === election.rulings.length + 1 && event.number <= MAX_RULINGS;
  ensure(isNext, "count", "RuledWrongly", "rulings are numbered in order");
}

/** @param {Step<"UnopposedRulingMade">} step */
function theElectionWasNotOpened({ election }) {
  ensure(!election.definition, "count", "RuledWrongly", "the election was opened");
}

/** @param {Step<"ElectionOpened">} step */
function whatWasSettledWithoutAVoteIsNotOpened({ election }) {
  const isSettled = election.rulings.length > 0 || election.isDeclared;
  ensure(!isSettled, "count", "RuledWrongly", "the election was settled without a vote, so it cannot be opened");
}

/** @param {Step<"RulingMade" | "NomineeRulingMade" | "TieConceded">} step */
function theQuestionExists({ event, election }) {
  const { questions, unopposed = [] } = definitionOf(election);
  ensure(event.question < questions.length + unopposed.length, "count", "RuledWrongly", "there is no such question");
}

/** @param {Step<"RulingMade" | "NomineeRulingMade" | "TieConceded" | "UnopposedRulingMade">} step */
function aCandidateAcceptsOrLeaves({ event, election }) {
  if (event.kind === "tie") return;
  const { questions, unopposed = [] } = definitionOf(election);
  const question = questions[event.question];
  const names = question ? [...candidatesOf(question).values()] : unopposed[event.question - questions.length].names;
  const nominee = election.nominees[event.question];
  const isCandidate = event.candidates.length === 1 && (nominee ? [nominee] : names).includes(event.candidates[0]);
  ensure(isCandidate, "count", "RuledWrongly", "it must name one candidate of the question");
  const saysMore =
    event.chosen.length > 0 || (event.new_vote && (SEAT_KEEPING.includes(event.kind) || !question || nominee));
  ensure(!saysMore, "count", "RuledWrongly", "the rules say who moves up");
  const isListVacancy = event.new_vote && traitsOf(question.method).hasLists;
  ensure(!isListVacancy, "count", "RuledWrongly", "a seat that was won by a list goes to its next candidate");
  const canHaveTie = question && !nominee && election.fixed;
  ensure(event.kind !== "conceded" || canHaveTie, "count", "RuledWrongly", "it can have no tie about terms");
}

/** @param {Step<"RulingMade" | "NomineeRulingMade" | "TieConceded" | "UnopposedRulingMade">} step */
function aTieIsDecidedAmongTheTied({ event, election }) {
  if (event.kind !== "tie") return;
  const { candidates: tied, chosen } = event;
  const isAllowed = definitionOf(election).questions[event.question]?.rules.ties === "decide";
  ensure(isAllowed, "count", "TieDecidedWrongly", "the question's rules let no ruling decide a tie");
  const areDistinct = [tied, chosen].every((names) => new Set(names).size === names.length);
  const isChoice = chosen.length > 0 && chosen.length < tied.length && chosen.every((name) => tied.includes(name));
  // Ties arise in many more places under the current rules, so only the decision can tell.
  const isJudgedLater = election.fixed && !traitsOf(definitionOf(election).questions[event.question].method).isMotion;
  const areTied =
    isJudgedLater || possibleTies(election, event.question).some((level) => tied.every((name) => level.includes(name)));
  const isRight = !event.new_vote && areDistinct && isChoice && areTied;
  ensure(isRight, "count", "TieDecidedWrongly", "it must choose some of those who are tied");
}

/**
 * The names that are tied in the count. All of them where a recount may have found other ties.
 * @param {Election} election @param {number} number @returns {string[][]}
 */
function possibleTies(election, number) {
  const { questions, one_office: oneOffice, first_round: firstRound } = definitionOf(election);
  const question = questions[number];
  const names = candidatesOf(question);
  try {
    const result = JSON.parse(fromUtf8(election.count.document)).questions[number];
    if (traitsOf(question.method).isMotion) return result.verdict === "tied" ? [question.options.slice(0, 2)] : [];
    const { qualified, openTie = [] } = finishingOrder(question, result, [...question.candidates.keys()]);
    const leavesOut = election.rulings.length > 0 || question.rules.limits || oneOffice || firstRound;
    if (leavesOut && (isRecounted(question) || traitsOf(question.method).inRounds)) return [[...names.values()]];
    return [...qualified, openTie].map((tier) => tier.flatMap((option) => names.get(option) ?? []));
  } catch {
    return []; // Only a false count is malformed, and the recount reports that.
  }
}

/** @param {Step<"RulingMade" | "NomineeRulingMade" | "TieConceded" | "UnopposedRulingMade">} step */
function rulingMade({ index, event, election }) {
  const { question, kind, candidates, chosen, new_vote, reason } = event;
  election.rulings.push({ index, question, kind, candidates, chosen, new_vote, reason, taken_back: "" });
}

/** @param {Step<"RulingTakenBack" | "UnopposedRulingTakenBack">} step */
function aRulingInForceIsTakenBackWithAReason({ event, election }) {
  const isInForce = election.rulings[event.number - 1]?.taken_back === "";
  ensure(isInForce, "count", "RulingTakenBackWrongly", "no such ruling is in force");
  const isOwn = event.reason && election.isOrganisedBy(event.by);
  ensure(isOwn, "count", "RulingTakenBackWrongly", "taking a ruling back needs an organiser and a reason");
}

/** @param {Step<"RulingTakenBack" | "UnopposedRulingTakenBack">} step */
function rulingTakenBack({ index, event, election }) {
  election.takenBackAt.set(election.rulings[event.number - 1].index, index);
  election.rulings[event.number - 1].taken_back = event.reason;
}

const AFTER_COUNT = {
  rules: [anOrganiserRulesWithAReason, theQuestionExists, aCandidateAcceptsOrLeaves, aTieIsDecidedAmongTheTied],
  changes: [rulingMade],
};
const TAKING_BACK = { rules: [aRulingInForceIsTakenBackWithAReason], changes: [rulingTakenBack] };

/** @type {Topic} */
export const RULINGS = {
  RulingMade: AFTER_COUNT,
  NomineeRulingMade: AFTER_COUNT,
  TieConceded: AFTER_COUNT,
  RulingTakenBack: TAKING_BACK,
  UnopposedRulingMade: { rules: [anOrganiserRulesWithAReason, theElectionWasNotOpened], changes: [rulingMade] },
  UnopposedRulingTakenBack: TAKING_BACK,
  ElectionOpened: { rules: [whatWasSettledWithoutAVoteIsNotOpened] },
};
