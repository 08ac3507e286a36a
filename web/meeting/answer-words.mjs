// @ts-check
// A member's answers in words, for herself and for her holder.

import { CHOICES } from "../lib/answer-state.mjs";
import { traitsOf } from "../lib/counting/traits.mjs";
import { marksOf } from "../lib/format/proxy.mjs";
import { has, t } from "../ui/i18n.mjs";
import { answersTo, worded } from "../ui/rules.mjs";

/** @import { Answer, BallotAnswer, Choice, ContestAnswer } from "../lib/answer-state.mjs" */

const USUAL_OPTIONS = { yes: "Yes", no: "No", abstain: "Abstain" };

/** Names a choice as the motion's ballot does. @param {Choice} choice @param {string[]} [options] */
export function choiceLabel(choice, options = []) {
  const option = options[CHOICES.indexOf(choice)] ?? USUAL_OPTIONS[choice];
  return options.every((name) => has(`answer.${name}`)) || !options.includes(option) ? t(`answer.${option}`) : option;
}

/** Writes marks on one line, as in "1. Ada, 2. Bo". @param {Pick<ContestAnswer, "method" | "grades" | "marks">} answer */
function marksLine({ method, grades, marks }) {
  const { marking } = traitsOf(method);
  const order =
    marking === "levels" ? [...marks].sort((first, second) => Number(first.value) - Number(second.value)) : marks;
  const entries = order.map(({ name, value }, place) => {
    if (marking === "order" || marking === "levels") return `${value ?? place + 1}.\u00a0${name}`;
    if (marking === "grades" || marking === "points") return `${name}: ${grades[Number(value)] ?? value}`;
    return Number(value) > 1 ? `${name} ×${value}` : name;
  });
  return entries.join(", ") || t("vote.blank");
}

/** Words an answer as the member gave it. @param {Answer} answer @param {any} [question] The one on which it bears. */
export function answerLine(answer, question) {
  if ("marks" in answer) return marksLine(answer);
  return choiceLabel(answer.answer, traitsOf(question?.method).isMotion ? question.options : []);
}

/** Words what is marked on a ballot. @param {any} question @param {BallotAnswer} answer @returns {string} */
export function ballotLine(question, answer) {
  if (traitsOf(question.method).isMotion) return answersTo(question)[Number(answer[0] ?? CHOICES.indexOf("abstain"))];
  const { options } = worded(question);
  const marks = marksOf(question, question.candidates, answer).map((mark) => ({
    ...mark,
    name: options[question.options.indexOf(mark.name)] ?? mark.name,
  }));
  return marksLine({ ...question, marks });
}
