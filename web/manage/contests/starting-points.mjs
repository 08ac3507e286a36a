// @ts-check
// What a simple vote can start from, and the title that it gets without anybody typing one.

import { t } from "../../ui/i18n.mjs";
import { isBegun, newElection, newMotion, ofKind, subjectOf, withNominations } from "./contest.mjs";

/**
 * @import { Contest, Subject } from "./contest.mjs"
 * @typedef {Subject | "annual"} StartingPoint
 * @typedef {{title: string, contests: Contest[], aside?: {single?: Contest[], annual?: Contest[]},
 *   isAnnual?: boolean}} Draft `aside`: the questions that are not shown at present. `isAnnual`: it stays an
 *   annual vote, even with only one question left.
 */

const MAX_TITLE = 200;

/** @param {Draft} draft @returns {StartingPoint} */
export function startingPointOf({ contests, isAnnual }) {
  if (isAnnual || contests.length > 1) return "annual";
  return subjectOf(contests[0]);
}

/** The change to a draft that chooses another starting point. It loses nothing that was typed. @param {Draft} draft @param {StartingPoint} point */
export function startFrom(draft, point) {
  const aside = { ...draft.aside, [startingPointOf(draft) === "annual" ? "annual" : "single"]: draft.contests };
  const { single = [newMotion()], annual } = aside;
  if (point === "annual") {
    const contests = annual?.some(isBegun) ? annual : annualQuestions(single);
    return { contests, isAnnual: true, aside: { single } };
  }
  const [current] = single;
  const endsNominations = (current.nominations || current.aside?.nominations) && ["things", "lists"].includes(point);
  const contest = endsNominations ? withNominations(ofKind(current, "people"), false) : current;
  return { contests: [ofKind(contest, point)], isAnnual: false, aside: { annual } };
}

/** Proposes the usual business after what was typed. @param {Contest[]} contests */
const annualQuestions = (contests) => [
  ...structuredClone(contests.filter(isBegun)),
  newMotion(t("simple.annual.accounts")),
  newMotion(t("simple.annual.discharge")),
  newElection(t("simple.annual.chair")),
];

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
