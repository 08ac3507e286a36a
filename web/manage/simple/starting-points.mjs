// @ts-check
// What a simple vote can start from, and the title that it gets without anybody typing one.

import { t } from "../../ui/i18n.mjs";
import { blankQuestion, ofKind } from "../questions/methods.mjs";

/**
 * @typedef {"motion" | "people" | "annual"} StartingPoint
 * @typedef {{title: string, questions: any[], aside?: Partial<Record<StartingPoint, any[]>>}} Draft
 *   `aside`: what was typed under the other starting points.
 */

const MAX_TITLE = 200;

export const motion = (text = "") => ofKind({ ...blankQuestion(), text }, "yesno", t("kind.yesno.options").split("|"));

export const election = (text = "") => ({ ...blankQuestion(), text, method: "plurality" });

/** Whether nothing of it was typed. A motion comes with its answers. @param {any} question */
export const isUntouched = ({ text, kind, options, full_text: wording }) =>
  ![text, wording, ...(kind === "yesno" ? [] : options)].some((typed) => typed?.trim());

/** @param {Draft} draft @returns {StartingPoint} */
export function startingPointOf({ questions }) {
  if (questions.length > 1) return "annual";
  return questions[0].kind === "yesno" ? "motion" : "people";
}

/** The change to a draft that chooses another starting point. It loses nothing that was typed. @param {Draft} draft @param {StartingPoint} point */
export function startFrom(draft, point) {
  const before = startingPointOf(draft);
  const typed = before === "annual" ? [] : draft.questions.filter((question) => !isUntouched(question));
  const fresh = {
    motion: () => [motion(typed[0]?.text)],
    people: () => [election(typed[0]?.text)],
    annual: () => [
      ...structuredClone(typed),
      motion(t("simple.annual.accounts")),
      motion(t("simple.annual.discharge")),
      election(t("simple.annual.chair")),
    ],
  };
  const earlier = draft.aside?.[point];
  const questions = earlier && !earlier.every(isUntouched) ? earlier : fresh[point]();
  return { questions, aside: { ...draft.aside, [before]: draft.questions, [point]: undefined } };
}

/** A single question is its own title. @param {Draft} draft */
export function proposedTitle({ questions }) {
  if (questions.length > 1) return t("simple.annual.title", { year: String(new Date().getFullYear()) });
  const letters = [...questions[0].text.trim().replace(/\s+/g, " ")];
  return letters.length > MAX_TITLE ? `${letters.slice(0, MAX_TITLE - 1).join("")}…` : letters.join("");
}
