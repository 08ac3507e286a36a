// @ts-check
// Works out what the members' answers mean for the ballots that their holder has in one vote of a meeting.
//
// Answers are compared with the signed definition, whatever the servers say of the vote's wording.

import { answerState, answersIn, answersOn, CHOICES, itemId, itemsOf, normalAnswer, ownText } from "./answer-state.mjs";
import { isFor } from "./counting/conditions.mjs";
import { traitsOf } from "./counting/traits.mjs";
import { base64url } from "./format/bytes.mjs";
import { contestWordingHash, wordingHash } from "./format/proxy.mjs";
import { isNamed } from "./scheme/name.mjs";

export { ballotAnswer } from "./answer-state.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Answer, BallotAnswer, Choice, Item } from "./answer-state.mjs"
 * @import { Answers } from "./client/casting.mjs"
 * @typedef {Schemas["ProxyHand"] & Partial<Schemas["ElectorView"]>} Member
 *
 * @typedef {object} Direction What a member has said about one question.
 * @property {number} question Its number in the definition.
 * @property {Answer[]} given Her answers that bear on it. Empty if she has left it to the holder.
 * @property {Choice | null} answer Her choice, if the question is a motion that she has answered in any wording.
 * @property {boolean} isAdvice
 * @property {boolean} [isOnAmended] The question is an amendment, and `given` has her answers to what it amends.
 * @property {BallotAnswer | null} onBallot See `answerState`.
 *
 * @typedef {object} ProxyBallot
 * @property {Member} member
 * @property {Direction[]} directions One for each question that she is asked.
 * @property {string} text What she wrote in her own words.
 *
 * @typedef {Direction & {key: string, members: Member[]}} Group The members who said the same about one question.
 * @typedef {Record<string, Answers[number] | undefined>} Decisions The holder's answer for a group, by its key.
 * @typedef {{key: string, question: number, groups: Group[]}} Decision The groups for which the holder marks one answer.
 *
 * @typedef {object} Handling How the holder deals with the advice on one question.
 * @property {boolean} follows She follows it as far as the ballot allows.
 * @property {boolean} separates She decides for each different answer, however many there are.
 *
 * @typedef {object} Pile Members whose hands the desk counts together.
 * @property {number} weight Of each member.
 * @property {string} group
 * @property {Member[]} members
 * @property {Record<string, number>} hands By a motion's choice. In an election, by the JSON of an answer in `totalsOf`.
 */

/** More different pieces of advice than this share one decision, unless the holder separates them. */
const MOST_DECISIONS = 3;

/**
 * Returns the ballots of the members whom a holder votes for, each with its member's directions.
 * @param {{id: string, definition: any, withdrawn?: Record<number, string[]>}} vote With its signed definition, as
 *   `readDefinition` gives it, and the names of those who have withdrawn from each question.
 * @param {Schemas["MotionView"][]} motions The meeting's.
 * @param {Member[]} members
 * @param {(member: string) => Schemas["ProxyView"] | undefined} proxyOf
 * @param {Schemas["ContestView"][]} contests The meeting's.
 * @returns {ProxyBallot[]}
 */
export function proxyBallots({ id, definition, withdrawn = {} }, motions, members, proxyOf, contests) {
  /** @type {any[]} */
  const questions = definition.questions;
  const agenda = itemsOf({ motions, contests });
  const items = questions.map((ballot, number) => {
    const item = agenda.find(({ vote, question }) => vote === id && question === number);
    return item && asSigned({ ...item, ballot, withdrawn: withdrawn[number] }, definition);
  });
  return members.map((member) => {
    const proxy = proxyOf(member.id);
    const numbers = [...questions.keys()].filter((number) => isFor(questions[number], member.group));
    const directions = numbers.map((number) => directionOn(number, items[number], answersIn(proxy?.directions)));
    return { member, directions, text: ownText(proxy) };
  });
}

/** Gives an item the wording that was signed. Only a signed further round is one. @param {Item} item @param {any} definition @returns {Item} */
function asSigned(item, definition) {
  const hash =
    "candidates" in item
      ? contestWordingHash(definition, item.ballot, item.candidates)
      : wordingHash(definition, item.ballot);
  const round = definition.first_round ? item.round : 1;
  return { ...item, wording: base64url(hash), description: definition.description ?? "", round };
}

/** @param {number} question @param {Item | undefined} item @param {Answer[]} answers All of one member. @returns {Direction} */
function directionOn(question, item, answers) {
  const given = item ? answersOn(item, answers) : [];
  const [first] = given;
  if (!first) return unanswered(question, item, answers);
  const { state, onBallot } = answerState(given, item);
  const answer = "motion" in first && first.motion === item?.id ? first.answer : null;
  return { question, given, answer, isAdvice: state !== "applies", onBallot };
}

/**
 * Returns the direction on a question that a member has not answered. At an amendment, her answer to the motion is advice.
 * Nothing follows from it for the ballot: who is against a levy may well be for lowering it.
 * @param {number} question @param {Item | undefined} item @param {Answer[]} answers @returns {Direction}
 */
function unanswered(question, item, answers) {
  const amended = item && "amends" in item ? item.amends : [];
  const given = amended.flatMap((motion) => answers.filter((answer) => itemId(answer) === motion));
  const isAdvice = given.length > 0;
  return { question, given, answer: null, isAdvice, onBallot: null, ...(isAdvice && { isOnAmended: true }) };
}

/** Tells whether the member has answered any question of this vote, in whatever form. @param {ProxyBallot} ballot */
export const isDirected = ({ directions }) => directions.some(({ given }) => given.length);

/** Tells whether the member's answer goes onto her ballot. Otherwise the holder decides. @param {Direction} direction */
export const isFilledIn = ({ given, isAdvice }) => given.length > 0 && !isAdvice;

/** Returns what an answer says, without the order in which boxes were ticked. @param {Answer} answer */
function contentOf(answer) {
  if ("motion" in answer) return [answer.motion, answer.answer];
  const marks = answer.marks.map(({ name, value }) => `${name} ${value}`);
  return [
    answer.method,
    answer.grades,
    answer.max_points,
    traitsOf(answer.method).marking === "order" ? marks : marks.sort(),
  ];
}

/** @param {Direction} direction */
function keyOf({ question, given, answer, isAdvice, onBallot }) {
  // The same Yes may have been given to different questions, for example about two candidates in turn.
  const choice = answer && isAdvice ? `${answer} ${given[0].subject}` : answer;
  const content = choice ?? JSON.stringify(isAdvice ? [given.map(contentOf), onBallot] : onBallot);
  return `${question} ${isAdvice ? "advice" : "answer"} ${content}`;
}

/**
 * Returns the groups of equal answers, question by question: those that are filled in, then advice, then no answer.
 * @param {ProxyBallot[]} ballots
 */
export function groupsOf(ballots) {
  /** @type {Map<string, Group>} */
  const groups = new Map();
  for (const { member, directions } of ballots) {
    for (const direction of directions) {
      const key = keyOf(direction);
      if (!groups.has(key)) groups.set(key, { ...direction, key, members: [] });
      groups.get(key)?.members.push(member);
    }
  }
  /** @param {Group} group */
  const rank = ({ given: [first], isAdvice }) => {
    if (!first) return 2 * CHOICES.length;
    return CHOICES.indexOf("motion" in first ? first.answer : "abstain") + (isAdvice ? CHOICES.length : 0);
  };
  return [...groups.values()].sort((first, second) => first.question - second.question || rank(first) - rank(second));
}

/**
 * Works out what the holder has to decide on one question, and which advice she can simply follow.
 * @param {Group[]} groups All of that question. @param {Handling} handling
 * @returns {{followable: Group[], canSeparate: boolean, decisions: Decision[]}}
 */
export function planOf(groups, { follows, separates }) {
  const advice = groups.filter(({ isAdvice }) => isAdvice);
  const rest = advice.filter(({ onBallot }) => !(follows && onBallot));
  const canSeparate = rest.length > MOST_DECISIONS;
  const adviceSets = canSeparate && !separates ? [rest] : rest.map((group) => [group]);
  const freeSets = groups.filter(({ given }) => !given.length).map((group) => [group]);
  const decisions = [...adviceSets, ...freeSets].map((set) => ({
    key: set.map(({ key }) => key).join(),
    question: set[0].question,
    groups: set,
  }));
  return { followable: advice.filter(({ onBallot }) => onBallot), canSeparate, decisions };
}

/**
 * Fills a ballot in. A question that is still the holder's to decide has null.
 * @param {any} definition @param {ProxyBallot} ballot @param {Decisions} [decisions]
 * @returns {(Answers[number] | null)[]}
 */
export function fillIn(definition, { directions }, decisions = {}) {
  return /** @type {any[]} */ (definition.questions).map((_, number) => {
    const direction = directions.find((asked) => asked.question === number);
    if (!direction) return [];
    if (isFilledIn(direction)) return direction.onBallot;
    return decisions[keyOf(direction)] ?? null;
  });
}

/**
 * Returns the member's answers that a ballot with these `answers` would go against. Advice is not among them.
 * @param {any} definition @param {ProxyBallot} ballot @param {Answers} answers
 */
export function departures(definition, ballot, answers) {
  return ballot.directions.filter(isFilledIn).filter(({ question, onBallot }) => {
    const answer = normalAnswer(definition.questions[question], answers[question]);
    return JSON.stringify(answer) !== JSON.stringify(onBallot);
  });
}

/** Splits an answer into what is added up: each tick, or else the whole of it. @param {any} question @param {BallotAnswer | null} answer */
function countedParts(question, answer) {
  if (!answer) return [];
  return traitsOf(question.method).ticks && answer.length ? answer.map((mark) => [mark]) : [answer];
}

/** Adds up what these groups put on their ballots: ticks by candidate, and other answers where they are equal. @param {any} question @param {Group[]} groups */
export function totalsOf(question, groups) {
  /** @type {Map<string, {answer: BallotAnswer, count: number, weight: number}>} */
  const totals = new Map();
  for (const { onBallot, members } of groups) {
    for (const answer of countedParts(question, onBallot)) {
      const key = JSON.stringify(answer);
      const total = totals.get(key) ?? { answer, count: 0, weight: 0 };
      total.count += members.length;
      total.weight += members.reduce((sum, { weight }) => sum + weight, 0);
      totals.set(key, total);
    }
  }
  /** @param {BallotAnswer} answer */
  const place = ([mark]) => (typeof mark === "number" ? mark : question.candidates.length);
  return [...totals.values()].sort((first, second) => place(first.answer) - place(second.answer));
}

/**
 * Returns the hands to announce for one question, as the desk asks for them: by weight and group, and in a named vote
 * by member. Only answers that are filled in count.
 * @param {any} definition @param {ProxyBallot[]} ballots @param {number} number
 */
export function handTotals(definition, ballots, number) {
  const question = definition.questions[number];
  /** @type {Map<string, Pile>} */
  const piles = new Map();
  for (const { member, directions } of ballots) {
    const direction = directions.find((asked) => asked.question === number);
    if (!direction || !isFilledIn(direction)) continue;
    const { id, weight, group } = member;
    const key = isNamed(definition) ? id : `${weight} ${group}`;
    /** @type {Pile} */
    const pile = piles.get(key) ?? {
      weight,
      group,
      members: [],
      hands: direction.answer ? { yes: 0, no: 0, abstain: 0 } : {},
    };
    pile.members.push(member);
    for (const part of countedParts(question, direction.onBallot)) {
      const hand = direction.answer ?? JSON.stringify(part);
      pile.hands[hand] = (pile.hands[hand] ?? 0) + 1;
    }
    piles.set(key, pile);
  }
  return [...piles.values()];
}
