// @ts-check
// What statements call options, seats and majorities, and how they give figures, which can have nine decimals.

import { traitsOf } from "../counting/traits.mjs";
import { isYesNo } from "../definitions/yes-no.mjs";
import { listed, phrase, requiredShare } from "./model.mjs";

/**
 * @import { Value } from "./model.mjs"
 * @import { Question } from "./record.mjs"
 */

const USUAL_NONE = "None of these";
const USUAL_ANSWERS = ["Yes", "No", "Abstain"];

/**
 * The key of a message that differs for people, who are elected, and things, which are chosen.
 * @param {string} key @param {Partial<Question>} question
 */
export const forSubject = (key, { rules }) => (rules?.things ? `${key}.things` : key);

/** The key of a message that speaks of either votes or shares. @param {string} key */
export const forUnit = (key, hasShares = false) => (hasShares ? `${key}.shares` : key);

/**
 * Tells whether a candidate's total is a number of shares. Where votes can be heaped, each share gives several.
 * @param {Question} question
 */
export const totalsAreShares = ({ method }, hasShares = false) => hasShares && !traitsOf(method).repeatsMarks;

/** Returns the lists, of which other methods have none. @param {Partial<Question>} question */
export const listsIn = ({ rules }) => /** @type {{name: string, candidates: string[]}[]} */ (rules?.lists ?? []);

/** @param {Question} question */
export const candidatesOf = (question) => [
  ...question.options,
  ...(question.declared ?? []),
  ...listsIn(question).map(({ name }) => name),
];

/**
 * Labels an option as an answer. The product's own words are translated, and all others stay as written.
 * @param {Question} question @param {number} option @returns {Value}
 */
export function optionName(question, option) {
  if (isYesNo(question) && option === 0) return phrase("answer.yes_for", { name: question.options[0] });
  return nameInSentence(question, option);
}

/** @param {Question} question @param {number} option @returns {Value} */
function nameInSentence(question, option) {
  const name = candidatesOf(question)[option];
  if (name === undefined) return phrase("charts.other");
  if (option === question.rules?.none_of_these) return noneLabel(question);
  const isUsual =
    traitsOf(question.method).isMotion && question.options.every((answer) => USUAL_ANSWERS.includes(answer));
  return isUsual ? phrase(`answer.${name}`) : name;
}

/** @param {Question} question @param {number[]} options */
export const optionList = (question, options) => listed(options.map((option) => nameInSentence(question, option)));

/** @param {Partial<Question>} question */
export function noneLabel(question) {
  if (isYesNo(question)) return phrase("answer.No");
  const label = question.options?.[Number(question.rules?.none_of_these)] ?? USUAL_NONE;
  return label === USUAL_NONE ? phrase("rule.none") : label;
}

/** What a voter wrote, with `?` for whatever is invisible or could turn the text around. @param {string} name */
export const tamed = (name) => name.replace(/(?!\u200c|\u200d)[\p{C}\p{Zl}\p{Zp}]/gu, "?");

/** @param {Value} text @param {Value | null} detail */
export const bracketed = (text, detail = null) =>
  detail === null ? text : phrase("charts.bracketed", { text, detail });

/**
 * A condition with its base, such as "more than half of the votes present".
 * @param {string | number} needs @param {string} of @param {boolean} inMeeting
 */
export function requirement(needs, of, inMeeting) {
  if (typeof needs === "number") return phrase("condition.number", { number: needs });
  const base = { yes_no: "counted", roll: inMeeting ? "present" : "roll" }[of] ?? of;
  return phrase(`condition.of.${base}`, { needs: requiredShare(needs) });
}

/** A figure of a count as a number. A count has weights without their point. @param {number | string} figure */
export const votesOf = (figure, decimals = 0) => Number(`${digitsOf(figure)}e-${decimals}`);

/** Without an exponent. @param {number | string} figure */
const digitsOf = (figure) =>
  typeof figure === "string" ? figure : figure.toLocaleString("en", { useGrouping: false, maximumFractionDigits: 20 });

/** As a whole number, counted in its last decimal place. @param {number | string} figure */
function inUnits(figure, decimals = 9) {
  const [whole, fraction = ""] = digitsOf(figure).split(".");
  return BigInt(whole + fraction.padEnd(decimals, "0").slice(0, decimals));
}

/**
 * Cuts off the further decimals that a transfer leaves, for which a sentence has no room.
 * @param {number | string} figure @param {number} decimals
 */
export const shortened = (figure, decimals) => votesOf(String(inUnits(figure, decimals)), decimals);

/** @param {number} votes @param {number} less */
export const difference = (votes, less) => votesOf(String(inUnits(votes) - inUnits(less)), 9);

/** Whether two fractions, each as [part, whole], are equal. @param {number[]} first @param {number[]} second */
export const isSameShare = ([a, b], [c, d]) => inUnits(a) * inUnits(d) === inUnits(c) * inUnits(b);

/**
 * A percentage to one decimal, or to as many as it takes to tell it from none, half, all, and each of the `limits`:
 * 49.97 % must not read as 50 % beside "Not carried".
 * @param {number} votes @param {number} whole @param {number[][]} [limits] Fractions, each as [part, whole].
 */
export function percentBeside(votes, whole, limits = []) {
  if (!whole) return 0;
  const share = [votes, whole];
  const others = [[0, 1], [1, 2], [1, 1], ...limits].filter((limit) => !isSameShare(limit, share));
  let scale = 10n;
  /** @param {number[]} fraction */
  const rounded = ([part, all]) => (200n * scale * inUnits(part) + inUnits(all)) / (2n * inUnits(all));
  while (others.some((limit) => rounded(limit) === rounded(share))) scale *= 10n;
  return Number(rounded(share)) / Number(scale);
}
