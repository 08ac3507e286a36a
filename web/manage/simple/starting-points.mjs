// @ts-check
// What a simple vote can start from, and the title that it gets without anybody typing one.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { t } from "../../ui/i18n.mjs";
import { isBegun, newElection, newMotion } from "../contests/contest.mjs";

/**
 * @import { Contest } from "../contests/contest.mjs"
 * @typedef {"motion" | "people" | "annual"} StartingPoint
 * @typedef {{title: string, contests: Contest[], aside?: Partial<Record<StartingPoint, Contest[]>>,
 *   isAnnual?: boolean}} Draft `aside`: what was typed under the other starting points. `isAnnual`: it stays an
 *   annual vote, even with only one question left.
 */

const MAX_TITLE = 200;

/** @param {Draft} draft @returns {StartingPoint} */
export function startingPointOf({ contests, isAnnual }) {
  if (isAnnual || contests.length > 1) return "annual";
  return traitsOf(contests[0].method).isMotion ? "motion" : "people";
}

/** The change to a draft that chooses another starting point. It loses nothing that was typed. @param {Draft} draft @param {StartingPoint} point */
export function startFrom(draft, point) {
  const before = startingPointOf(draft);
  const typed = before === "annual" ? [] : draft.contests.filter(isBegun);
  const fresh = {
    motion: () => [newMotion(typed[0]?.text)],
    people: () => [newElection(typed[0]?.text)],
    annual: () => [
      ...structuredClone(typed),
      newMotion(t("simple.annual.accounts")),
      newMotion(t("simple.annual.discharge")),
      newElection(t("simple.annual.chair")),
    ],
  };
  const earlier = draft.aside?.[point];
  const contests = earlier?.some(isBegun) ? earlier : fresh[point]();
  return {
    contests,
    isAnnual: point === "annual",
    aside: { ...draft.aside, [before]: draft.contests, [point]: undefined },
  };
}

/** A question's text, cut to the length of a title as the nodes do it. @param {{text: string}} question */
export function titleOf({ text }) {
  const letters = [...text.trim()];
  return letters.length > MAX_TITLE ? `${letters.slice(0, MAX_TITLE - 1).join("")}…` : letters.join("");
}

/** A single question is its own title. @param {{text: string}[]} questions */
export function proposedTitle(questions) {
  if (questions.length > 1) return t("simple.annual.title", { year: String(new Date().getFullYear()) });
  return titleOf({ text: questions[0]?.text.replace(/\s+/g, " ") ?? "" });
}
