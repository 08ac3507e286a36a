// What is signed to give a proxy, to direct it, or to take it back (section 7). `turn` says how often the member's
// proxy was given or taken back before.

import { traitsOf } from "../counting/traits.mjs";
import { concat, hex, u64, utf8 } from "./bytes.mjs";
import { frame, frameHash } from "./frame.mjs";

export const giving = (election, voter, holder, turn) => frame("proxy-given", election, voter, holder, u64(turn));
export const takingBack = (election, voter, holder, turn) =>
  frame("proxy-taken-back", election, voter, holder, u64(turn));

export const instructionsDigest = (salt, text) => frameHash("instructions", salt, utf8(text));
export const instructing = (election, voter, holder, turn, digest) =>
  frame("proxy-instructions", election, voter, holder, u64(turn), digest);

/**
 * Hashes the words of a motion, so that an answer can name the wording that its member saw.
 * @param {{description?: string}} vote
 * @param {{text: string, fullText?: string, options: string[]}} question
 */
export function wordingHash({ description }, { text, fullText, options }) {
  const words = [description ?? "", text, fullText ?? ""].map((part) => utf8(part));
  return frameHash("motion-wording", ...words, frame("motion-options", ...options.map((option) => utf8(option))));
}

/** @param {Uint8Array} salt @param {string} text @param {{motion: Uint8Array, wording: Uint8Array, answer: string}[]} answers */
export function directionsDigest(salt, text, answers) {
  const fields = answers.map(({ motion, wording, answer }) => concat(motion, wording, utf8(answer)));
  return frameHash("directions", salt, utf8(text), ...fields);
}

export const directing = (election, voter, holder, turn, digest) =>
  frame("proxy-directions", election, voter, holder, u64(turn), digest);
export const holderCommitment = (salt, holder) => frameHash("named-holder", salt, holder);

/**
 * In what follows, a `question` is as `readQuestion` gives it, and `ids` has an id for each of its `candidates`.
 * @typedef {{candidate?: string, name?: string, value?: number | null}} Mark Without a candidate, the name is written in.
 */

/** @param {(string | number)[]} values */
const part = (values) => frame("contest-part", ...values.map((value) => utf8(String(value))));

/** @param {Uint8Array[]} parts */
const unordered = (parts) =>
  frame("contest-part", ...parts.sort((first, second) => (hex(first) < hex(second) ? -1 : 1)));

/**
 * Hashes all that a member relies on when she marks a ballot. The candidates' order counts only within a list.
 * @param {{description?: string}} vote @param {any} question @param {string[]} ids
 */
export function contestWordingHash({ description }, question, ids) {
  const { text, fullText, candidates, other, method, grades, maxChoices, writeIns, rules } = question;
  return frameHash(
    "contest-wording",
    part([description ?? "", text, fullText ?? ""]),
    unordered(candidates.flatMap((name, number) => (number === other ? [] : [part([ids[number] ?? "", name])]))),
    unordered((rules.lists ?? []).map((list) => part([list.name, ...list.candidates]))),
    part([method, rules.seats ?? 1]),
    part([rules.max_score ?? 0, ...grades, ...(rules.points ?? [])]),
    part([maxChoices, writeIns, rules.per_candidate ?? 0, rules.list_votes ? 1 : 0]),
  );
}

/** @param {{method: string}} question */
const numbersEachOption = ({ method }) => ["levels", "grades", "points"].includes(traitsOf(method).marking);

/**
 * Turns a ballot's answer to a question into marks.
 * @param {any} question @param {string[]} ids @param {(number | string)[]} answer
 * @returns {Required<Mark>[]}
 */
export function marksOf(question, ids, answer) {
  const mark = (number, value) => ({ candidate: ids[number], name: question.candidates[number], value });
  if (numbersEachOption(question)) return answer.flatMap((value, number) => (value === -1 ? [] : mark(number, value)));
  const { repeatsMarks } = traitsOf(question.method);
  return [...new Set(answer)].flatMap((choice) => {
    if (typeof choice === "string") return { candidate: "", name: choice, value: null };
    return choice < 0 ? [] : mark(choice, repeatsMarks ? answer.filter((vote) => vote === choice).length : null);
  });
}

/**
 * Turns marks into a ballot's answer. Returns null if somebody who is marked does not stand.
 * @param {any} question @param {string[]} ids @param {Mark[]} marks
 * @returns {(number | string)[] | null}
 */
export function answerOf(question, ids, marks) {
  if (marks.some(({ candidate }) => candidate && !ids.includes(candidate))) return null;
  if (!marks.length) return [];
  const values = new Map(marks.map(({ candidate, value }) => [candidate, value]));
  if (numbersEachOption(question)) return ids.map((id) => values.get(id) ?? -1);
  if (traitsOf(question.method).repeatsMarks)
    return ids.flatMap((id, number) => Array(values.has(id) ? (values.get(id) ?? 1) : 0).fill(number));
  return marks.map(({ candidate, name = "" }) => (candidate ? ids.indexOf(candidate) : name));
}

/** @param {Mark} mark */
const framedMark = ({ candidate = "", name = "", value = null }) =>
  frame("contest-mark", utf8(candidate), utf8(candidate ? "" : name), value === null ? new Uint8Array() : u64(value));

/**
 * Hashes a whole form. `directions` is the salted digest of its text and its answers to motions.
 * @param {Uint8Array} directions @param {{contest: Uint8Array, wording: Uint8Array, marks: Mark[]}[]} answers
 */
export function contestsDigest(directions, answers) {
  const fields = answers.map(({ contest, wording, marks }) =>
    frame("contest-answer", contest, wording, ...marks.map(framedMark)),
  );
  return frameHash("contest-directions", directions, ...fields);
}

export const directingContests = (election, voter, holder, turn, digest) =>
  frame("proxy-contests", election, voter, holder, u64(turn), digest);
