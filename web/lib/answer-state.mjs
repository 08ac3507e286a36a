// @ts-check
// Derives what has become of an answer that a member gave the holder of her proxy: it applies, it is only advice, or
// nothing is put to a vote that it could answer. The member's form and the holder's phone both ask `answerState`.

import { blankMeansAbstain } from "./counting/conditions.mjs";
import { FORMS, STARS } from "./counting/forms.mjs";
import { perCandidate } from "./counting/list-rules.mjs";
import { traitsOf } from "./counting/traits.mjs";
import { readQuestion } from "./definitions/definition.mjs";
import { normalForm } from "./definitions/names.mjs";
import { answerOf } from "./format/proxy.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {"yes" | "no" | "abstain"} Choice
 * @typedef {(number | string)[]} BallotAnswer One question's part of a ballot.
 * @typedef {Schemas["AnswerView"]} MotionAnswer
 * @typedef {Schemas["ContestAnswerView"]} ContestAnswer
 * @typedef {MotionAnswer | ContestAnswer} Answer
 *
 * @typedef {object} Asking
 * @property {any} ballot As `readQuestion` gives it. Null for a contest that has no ballot of its own now.
 * @property {string[]} relatives The ids under which its election was asked in another form.
 * @property {string[]} [withdrawn] The names of those who have withdrawn since the vote opened.
 *
 * @typedef {Schemas["MotionView"] & Asking} Motion
 * @typedef {Omit<Schemas["ContestView"], "ballot"> & Asking & {rounds: Schemas["ContestView"][]}} Contest
 * @typedef {Motion | Contest} Item
 */

/** In the order of a motion's options. @type {Choice[]} */
export const CHOICES = ["yes", "no", "abstain"];

/** Returns a choice as a motion's ballot has it. @param {any} question @param {Choice} choice */
export const ballotAnswer = (question, choice) =>
  choice === "abstain" && blankMeansAbstain(question) ? [] : [CHOICES.indexOf(choice)];

/**
 * Lists a meeting's motions and contests in the order of its agenda.
 * @param {{motions: Schemas["MotionView"][], contests: Schemas["ContestView"][]}} agenda @returns {Item[]}
 */
export function itemsOf({ motions, contests }) {
  const motionItems = motions.map((motion) => {
    const contest = contests.find(({ id, vote }) => id === motion.contest && vote === motion.vote);
    const formerMotions = contest?.motions.filter((id) => !motions.some((other) => other.id === id)) ?? [];
    const relatives = contest ? [contest.id, ...formerMotions] : [];
    return { ...motion, ballot: { method: "motion", options: motion.options }, relatives };
  });
  const contestItems = contests.map((contest) => ({
    ...contest,
    ballot: contest.ballot && readQuestion(contest.ballot),
    relatives: contest.motions,
    rounds: contests.filter(({ id }) => id === contest.id),
  }));
  const items = [...motionItems, ...contestItems];
  if (!contests.length) return items;
  return items.sort((first, second) => first.place - second.place || (first.question ?? 0) - (second.question ?? 0));
}

/** Lists all answers of a form. @param {Schemas["DirectionsView"] | null} [form] @returns {Answer[]} */
export const answersIn = (form) => [...(form?.answers ?? []), ...(form?.contest_answers ?? [])];

/** Returns what a member wrote in her own words. Other fields repeat her answers. @param {Pick<Schemas["ProxyView"], "directions" | "instructions">} [proxy] */
export const ownText = (proxy) => proxy?.directions?.own_text ?? proxy?.instructions ?? "";

/** Returns the id of the item that was answered. @param {Answer} answer */
export const itemId = (answer) => ("motion" in answer ? answer.motion : answer.contest);

/** Returns a member's answer to an item, and those to its relatives that may be newer. @param {Item} item @param {Answer[]} answers */
export function answersOn(item, answers) {
  const directAnswers = answers.filter((answer) => itemId(answer) === item.id);
  const relatedAnswers = answers.filter((answer) => item.relatives.includes(itemId(answer)));
  // A form that leaves out `contest_answers` keeps her marks, so it can add a Yes or No beside them.
  return directAnswers.length && !("candidates" in item) ? directAnswers : [...directAnswers, ...relatedAnswers];
}

/** Finds the latest ballot on which an answer bears. @param {Answer} answer @param {Item[]} items */
export const itemFor = (answer, items) => items.findLast((item) => item.ballot && answersOn(item, [answer]).length);

/** Tells whether the question still reads as when it was answered. @param {Answer} answer @param {string} text */
export const hasSameSubject = ({ subject }, text) =>
  subject.endsWith("…") ? text.startsWith(subject.slice(0, -1)) : text === subject;

/**
 * Derives the state of what a member has said on an item. If it applies, `onBallot` goes onto her ballot. For advice,
 * it is as much of her answer as the ballot still allows, which the holder may choose to follow.
 * @param {Answer[]} answers At least one, as `answersOn` gives them. @param {Item | undefined} item
 * @returns {{state: "applies" | "advice" | "gone", onBallot: BallotAnswer | null}}
 */
export function answerState(answers, item) {
  if (!item?.ballot) return { state: "gone", onBallot: null };
  const [answer] = answers;
  const isUnchanged = itemId(answer) === item.id && answer.wording === item.wording;
  if (!("candidates" in item)) {
    if (isUnchanged && "motion" in answer)
      return { state: "applies", onBallot: ballotAnswer(item.ballot, answer.answer) };
    return { state: "advice", onBallot: supportsNominee(answers, item) ? ballotAnswer(item.ballot, "yes") : null };
  }
  if ("motion" in answer) return { state: "advice", onBallot: marksForNominees(answers, item) };
  const isIntact = isUnchanged && !answer.marks.some(({ name = "" }) => hasWithdrawn(name, item));
  const marks = isIntact ? answerOf(item.ballot, item.candidates, answer.marks) : carriedOver(answer, item);
  const applies = marks && answers.length === 1 && (isIntact || holdsInRunoff(answer, item));
  return { state: applies ? "applies" : "advice", onBallot: marks && normalAnswer(item.ballot, marks) };
}

/** Writes answers that mean the same in the same way. @param {any} question @param {BallotAnswer} answer @returns {BallotAnswer} */
export function normalAnswer(question, answer) {
  const { marking, ticks } = traitsOf(question.method);
  const marks = answer.map((mark) => (typeof mark === "string" ? normalForm(mark) : mark));
  const numbers = marks.filter((mark) => typeof mark === "number").sort((first, second) => first - second);
  if (marks.every((mark) => mark === -1)) return [];
  if (ticks) return [...numbers, ...marks.filter((mark) => typeof mark === "string").sort()];
  if (marking !== "levels") return marks;
  const ranks = [...new Set(numbers.filter((rank) => rank > 0))];
  return marks.map((rank) => ranks.indexOf(Number(rank)) + 1 || -1);
}

/** @param {string} name @param {Contest} contest */
const hasWithdrawn = (name, { withdrawn = [] }) => withdrawn.some((other) => normalForm(other) === normalForm(name));

/** Tells whether a mark is a grade or points, which may as well speak against its candidate. @param {{method: string}} ballot */
const isRating = ({ method }) => ["grades", "points"].includes(traitsOf(method).marking);

/**
 * Tells whether this is a single mark for somebody who stands in a later round, against nobody new to the member.
 * @param {ContestAnswer} answer @param {Contest} contest
 */
function holdsInRunoff(answer, contest) {
  const { round, ballot, candidates } = contest;
  if (round <= answer.round || answer.marks.length !== 1 || isRating(answer)) return false;
  const [{ candidate = "", name }] = answer.marks;
  const people = candidates.filter((id, number) => id && number !== ballot.rules.none_of_these);
  const stillStands = people.includes(candidate) && ballot.candidates[candidates.indexOf(candidate)] === name;
  return stillStands && people.every((id) => answer.candidates.includes(id)) && !isReworded(answer, contest);
}

/** Tells whether a later round is known to ask something else than the member answered. @param {ContestAnswer} answer @param {Contest} contest */
function isReworded(answer, { ballot, description, rounds }) {
  if (!hasSameSubject(answer, ballot.text)) return true;
  const herRound = rounds.find(({ round }) => round === answer.round);
  if (!herRound?.ballot) return false;
  const hadSameCandidates = `${herRound.candidates}` === `${answer.candidates}`;
  if (hadSameCandidates && herRound.wording !== answer.wording) return true;
  return herRound.description !== description || readQuestion(herRound.ballot).fullText !== ballot.fullText;
}

/** Tells whether the member voted for the candidate who now stands for Yes or No. @param {Answer[]} answers @param {Motion} motion */
function supportsNominee(answers, { candidate }) {
  const answer = answers.find((other) => "marks" in other);
  if (!answer || !(traitsOf(answer.method).ticks || traitsOf(answer.method).marking === "order")) return false;
  const favourites = traitsOf(answer.method).ticks ? answer.marks : answer.marks.slice(0, answer.seats);
  return favourites.some(({ name }) => name === candidate?.name);
}

/** Marks the candidates to whom the member said Yes before they had rivals. @param {Answer[]} answers @param {Contest} contest */
function marksForNominees(answers, contest) {
  const nominees = answers.flatMap((answer) =>
    "motion" in answer && answer.answer === "yes" ? (contest.nominees[answer.motion] ?? []) : [],
  );
  const marks = nominees.map(({ id, name }) => ({ candidate: id, name, value: null }));
  const ticks = marks.length ? carriedOver({ method: "approval", marks, grades: [], max_points: 0 }, contest) : null;
  return ticks && normalAnswer(contest.ballot, ticks);
}

/** Returns the most points that one candidate can be given, or 0. @param {any} question @returns {number} */
export function maxPoints({ method, rules }) {
  const { marking, hasFinalists } = traitsOf(method);
  if (marking !== "points") return 0;
  return hasFinalists ? STARS : (rules.max_score ?? 10);
}

/**
 * Moves the marks for those who still stand onto a changed ballot. Returns null if none is left, or if that takes a guess.
 * @param {Pick<ContestAnswer, "method" | "marks" | "grades" | "max_points">} answer @param {Contest} contest
 * @returns {BallotAnswer | null}
 */
function carriedOver(answer, contest) {
  const { ballot, candidates: ids } = contest;
  if (!answer.marks.length) return [];
  const remaining = answer.marks.filter(({ name = "" }) => !hasWithdrawn(name, contest));
  // A candidate under another name may be respelled, or somebody else.
  if (remaining.some(({ candidate = "", name }) => ids.includes(candidate) && !ballot.candidates.includes(name)))
    return null;
  const standing = remaining
    .map((mark) => ({ ...mark, candidate: ids[ballot.candidates.indexOf(mark.name)] }))
    .filter(({ candidate }) => candidate);
  const marks = standing.length ? inMarkingOf(ballot, { ...answer, marks: standing }) : null;
  const onBallot = marks && answerOf(ballot, ids, marks);
  return onBallot && /** @type {any} */ (FORMS)[ballot.method].isAnswer(ballot, onBallot) ? onBallot : null;
}

/** Restates marks in a ballot's way of marking, if they mean the same there. @param {any} ballot @param {Parameters<typeof carriedOver>[0]} answer */
function inMarkingOf(ballot, answer) {
  const { marks } = answer;
  const before = traitsOf(answer.method).marking;
  const now = traitsOf(ballot.method).marking;
  if (isRating(answer) || isRating(ballot)) {
    const hasSameGrades = JSON.stringify(answer.grades) === JSON.stringify(ballot.grades);
    return before === now && hasSameGrades && answer.max_points === maxPoints(ballot) ? marks : null;
  }
  if (now === "levels" && (before === now || marks.length === 1)) {
    const ranks = normalAnswer(
      ballot,
      marks.map(({ value }) => value ?? 1),
    );
    return marks.map((mark, place) => ({ ...mark, value: Number(ranks[place]) }));
  }
  if (now === "votes" && (before === now || ballot.maxChoices === 1))
    return marks.map((mark) => ({ ...mark, value: Math.min(mark.value ?? 1, perCandidate(ballot)) }));
  if (now === "votes" || now === "levels") return null;
  if (before === "order" && ["order", "one"].includes(now)) return marks.slice(0, ballot.maxChoices);
  return before === now || marks.length === 1 ? marks.map((mark) => ({ ...mark, value: null })) : null;
}
