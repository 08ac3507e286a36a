// @ts-check
// What the full editor and the simple form both require of a question.

import { t } from "../../ui/i18n.mjs";
import { conditionsFault } from "./conditions.mjs";
import { methodFault } from "./method-rules.mjs";
import { motionFault } from "./motion.mjs";
import { optionsFault } from "./options.mjs";
import { seatRulesFault } from "./seat-rules.mjs";

export const MOST_QUESTIONS = 50;

/**
 * What is wrong with a question as it is typed, or null.
 * @param {import("./methods.mjs").TypedQuestion} question @param {number} number
 */
export function questionFault(question, number) {
  if (!question.text.trim()) return { field: `text-${number}`, text: t("questions.text.missing") };
  const answersFault = question.method === "motion" ? motionFault : optionsFault;
  return (
    answersFault(question, number) ??
    conditionsFault(question, number) ??
    methodFault(question, number) ??
    seatRulesFault(question, number)
  );
}
