// @ts-check
// Works out what the members' answers mean for the ballots that their holder has in one vote of a meeting.
//
// An answer fills a ballot in only if it was given to the wording of the signed definition. Any other is advice.

import { blankMeansAbstain, isFor } from "./counting/conditions.mjs";
import { base64url } from "./format/bytes.mjs";
import { wordingHash } from "./format/proxy.mjs";
import { isNamed } from "./scheme/name.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Answers } from "./client/casting.mjs"
 * @typedef {Schemas["ProxyHand"] & Partial<Schemas["ElectorView"]>} Member
 * @typedef {"yes" | "no" | "abstain"} Answer
 *
 * @typedef {object} Direction What a member has said about one question.
 * @property {number} question Its number in the definition.
 * @property {Answer | null} answer Null if she has left it to the holder.
 * @property {boolean} isAdvice She answered another wording.
 *
 * @typedef {object} ProxyBallot
 * @property {Member} member
 * @property {Direction[]} directions One for each question that she is asked.
 * @property {string} text What she wrote in her own words.
 *
 * @typedef {Direction & {key: string, members: Member[]}} Group The members who said the same about one question.
 * @typedef {Record<string, Answers[number] | undefined>} Decisions The holder's answer for a group, by its key.
 *
 * @typedef {object} Pile Members whose hands the desk counts together.
 * @property {number} weight Of each member.
 * @property {string} group
 * @property {Member[]} members
 * @property {Record<Answer, number>} hands
 */

/** In the order of a motion's options. @type {Answer[]} */
export const ANSWERS = ["yes", "no", "abstain"];

/**
 * Returns the ballots of the members whom a holder votes for, each with its member's directions.
 * @param {{id: string, definition: any}} vote With its signed definition, as `readDefinition` gives it.
 * @param {{id: string, vote: string, question: number}[]} motions The meeting's.
 * @param {Member[]} members
 * @param {(member: string) => Schemas["ProxyView"] | undefined} proxyOf
 * @returns {ProxyBallot[]}
 */
export function proxyBallots({ id, definition }, motions, members, proxyOf) {
  /** @type {any[]} */
  const questions = definition.questions;
  const subjects = questions.map((question, number) => ({
    number,
    motion: motions.find((motion) => motion.vote === id && motion.question === number)?.id,
    wording: base64url(wordingHash(definition, question)),
  }));
  /** @param {Member} member */
  const ballotOf = (member) => {
    const proxy = proxyOf(member.id);
    const asked = subjects.filter(({ number }) => isFor(questions[number], member.group));
    const directions = asked.map(({ number, motion, wording }) => {
      const given = proxy?.directions?.answers.find((answer) => answer.motion === motion);
      return { question: number, answer: given?.answer ?? null, isAdvice: Boolean(given && given.wording !== wording) };
    });
    // Beside `directions`, the `instructions` only repeat them for older programs.
    const text = proxy?.directions ? proxy.directions.text : proxy?.instructions;
    return { member, directions, text: text ?? "" };
  };
  return members.map(ballotOf);
}

/** Tells whether the member has answered any question of this vote, in whatever wording. @param {ProxyBallot} ballot */
export const isDirected = ({ directions }) => directions.some(({ answer }) => answer);

/** Tells whether the member's answer goes onto her ballot. Otherwise the holder decides. @param {Direction} direction */
export const isFilledIn = ({ answer, isAdvice }) => Boolean(answer) && !isAdvice;

/** @param {Direction} direction */
const keyOf = ({ question, answer, isAdvice }) => `${question} ${isAdvice ? "advice" : "answer"} ${answer}`;

/** Returns an answer as a ballot has it. @param {any} question @param {Answer} answer */
export const ballotAnswer = (question, answer) =>
  answer === "abstain" && blankMeansAbstain(question) ? [] : [ANSWERS.indexOf(answer)];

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
  const rank = ({ answer, isAdvice }) =>
    answer ? ANSWERS.indexOf(answer) + (isAdvice ? ANSWERS.length : 0) : 2 * ANSWERS.length;
  return [...groups.values()].sort((first, second) => first.question - second.question || rank(first) - rank(second));
}

/**
 * Fills a ballot in. A question that is still the holder's to decide has null.
 * @param {any} definition @param {ProxyBallot} ballot @param {Decisions} [decisions]
 * @returns {(Answers[number] | null)[]}
 */
export function fillIn(definition, { directions }, decisions = {}) {
  return /** @type {any[]} */ (definition.questions).map((question, number) => {
    const direction = directions.find((asked) => asked.question === number);
    if (!direction) return [];
    if (direction.answer && !direction.isAdvice) return ballotAnswer(question, direction.answer);
    return decisions[keyOf(direction)] ?? null;
  });
}

/**
 * Returns the member's answers that a ballot with these `answers` would go against. Advice is not among them.
 * @param {any} definition @param {ProxyBallot} ballot @param {Answers} answers
 */
export function departures(definition, ballot, answers) {
  const filled = fillIn(definition, ballot);
  return ballot.directions.filter(
    ({ question }) => filled[question] && `${filled[question]}` !== `${answers[question]}`,
  );
}

/**
 * Returns the hands to announce for one question, as the desk asks for them: by weight and group, and in a named vote
 * by member. Only answers that are filled in count.
 * @param {any} definition @param {ProxyBallot[]} ballots @param {number} question
 */
export function handTotals(definition, ballots, question) {
  /** @type {Map<string, Pile>} */
  const piles = new Map();
  for (const { member, directions } of ballots) {
    const direction = directions.find((asked) => asked.question === question);
    if (!direction?.answer || direction.isAdvice) continue;
    const { id, weight, group } = member;
    const key = isNamed(definition) ? id : `${weight} ${group}`;
    const pile = piles.get(key) ?? { weight, group, members: [], hands: { yes: 0, no: 0, abstain: 0 } };
    pile.members.push(member);
    pile.hands[direction.answer] += 1;
    piles.set(key, pile);
  }
  return [...piles.values()];
}
