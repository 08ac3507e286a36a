// @ts-check
// A member's answers for the holder of her proxy, as a request has them (section 7).

import { base64url, unbase64url } from "../format/bytes.mjs";
import { contestsDigest, directing, directingContests, directionsDigest } from "../format/proxy.mjs";
import { instructionsFor, tidyInstructions } from "./instructions.mjs";

/**
 * @typedef {{motion: string, wording: string, answer: "yes" | "no" | "abstain"}} Answer
 * @typedef {{contest: string, wording: string, marks: import("../format/proxy.mjs").Mark[]}} ContestAnswer
 * @typedef {{member: {id: string}, holder: {id: string}, turn: number, contests_directed?: boolean}} GivenProxy
 * @typedef {{answers: Answer[], text: string, contest_answers?: ContestAnswer[]}} Form
 */

/** @param {string} text */
const bytesOf = (text) => /** @type {Uint8Array} */ (unbase64url(text));

/**
 * Returns the answers to contests as they are sent, or null if the form neither has nor withdraws any.
 * @param {GivenProxy} proxy @param {Form} form
 */
function contestAnswersOf(proxy, { contest_answers: answers }) {
  if (!answers || !(answers.length || proxy.contests_directed)) return null;
  return answers.map(sentMarks);
}

/** @param {Answer} answer */
const sentAnswer = ({ motion, wording, answer }) => ({ motion, wording, answer });

/** @param {ContestAnswer} answer */
const sentMarks = ({ contest, wording, marks }) => ({ contest, wording, marks });

/** Builds the body for a proxy that is only offered, which nobody signs. @param {Form} form */
export const offeredForm = ({ answers, text, contest_answers: contestAnswers = [] }) => ({
  answers: answers.map(sentAnswer),
  text: tidyInstructions(text),
  contest_answers: contestAnswers.map(sentMarks),
});

/**
 * Builds the query and the body. With a `key`, they are signed.
 * @param {string} meeting @param {GivenProxy} proxy @param {Form} form
 * @param {{sign: (message: Uint8Array) => Promise<Uint8Array>} | null} key
 */
export async function directionsFor(meeting, proxy, form, key) {
  const text = tidyInstructions(form.text);
  const answers = form.answers.map(sentAnswer);
  const contestAnswers = contestAnswersOf(proxy, form);
  const body = { answers, text, ...(contestAnswers && { contest_answers: contestAnswers }) };
  if (!key) return { query: "", body };
  const salt = crypto.getRandomValues(new Uint8Array(32));
  const motions = answers.map((answer) => ({
    ...answer,
    motion: bytesOf(answer.motion),
    wording: bytesOf(answer.wording),
  }));
  const contests = contestAnswers?.map((answer) => ({
    ...answer,
    contest: bytesOf(answer.contest),
    wording: bytesOf(answer.wording),
  }));
  const digest = directionsDigest(salt, text, motions);
  const list = bytesOf(meeting);
  const voter = bytesOf(proxy.member.id);
  const holder = bytesOf(proxy.holder.id);
  const message = contests
    ? directingContests(list, voter, holder, proxy.turn, contestsDigest(digest, contests))
    : directing(list, voter, holder, proxy.turn, digest);
  const signature = base64url(await key.sign(message));
  return { query: `?signature=${signature}`, body: { ...body, salt: base64url(salt) } };
}

/**
 * Builds the request for a whole form. One without answers is sent as plain instructions.
 * `route` is the end of its path.
 * @param {string} election @param {Parameters<typeof directionsFor>[1]} proxy
 * @param {Parameters<typeof directionsFor>[2]} form @param {Parameters<typeof directionsFor>[3]} key
 */
export async function formRequest(election, proxy, form, key) {
  const hasAnswers = form.answers.length > 0 || contestAnswersOf(proxy, form) !== null;
  const { query, body } = await (hasAnswers
    ? directionsFor(election, proxy, form, key)
    : instructionsFor(election, proxy, form.text, key));
  return { route: `${hasAnswers ? "directions" : "instructions"}${query}`, body };
}
