// @ts-check
// What statements call options, seats and majorities.

import { traitsOf } from "../counting/traits.mjs";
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

/** @param {Question} question */
export const candidatesOf = ({ options, declared = [] }) => [...options, ...declared];

/**
 * The product's own words are translated, and all others stay as they were written.
 * @param {Question} question @param {number} option @returns {Value}
 */
export function optionName(question, option) {
  const name = candidatesOf(question)[option];
  if (name === undefined) return phrase("charts.other");
  if (option === question.rules?.none_of_these) return noneLabel(question);
  const isUsual =
    traitsOf(question.method).isMotion && question.options.every((answer) => USUAL_ANSWERS.includes(answer));
  return isUsual ? phrase(`answer.${name}`) : name;
}

/** @param {Question} question @param {number[]} options */
export const optionList = (question, options) => listed(options.map((option) => optionName(question, option)));

/** @param {Partial<Question>} question */
export function noneLabel({ options, rules }) {
  const label = options?.[Number(rules?.none_of_these)] ?? USUAL_NONE;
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
