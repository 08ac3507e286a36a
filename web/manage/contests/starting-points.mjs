// @ts-check
// What the short form's questions start from, and the title that a vote gets without anybody typing one.

import { t } from "../../ui/i18n.mjs";
import { newElection, newMotion, ofKind, withNominations } from "./contest.mjs";

/** @import { Contest, Subject } from "./contest.mjs" */

const MAX_TITLE = 200;

/** Changes what a question decides, and keeps what was typed. Only people can be nominated. @param {Contest} contest @param {Subject} subject */
export function withSubject(contest, subject) {
  const takesNominations = contest.nominations || contest.aside?.nominations;
  const endsNominations = takesNominations && ["things", "lists"].includes(subject);
  return ofKind(endsNominations ? withNominations(ofKind(contest, "people"), false) : contest, subject);
}

/** @param {Subject} subject */
export const newQuestion = (subject) => withSubject(newMotion(), subject);

/** Proposes the usual business of an annual vote. */
export const annualVote = () => ({
  title: t("simple.annual.title", { year: String(new Date().getFullYear()) }),
  contests: [
    newMotion(t("simple.annual.accounts")),
    newMotion(t("simple.annual.discharge")),
    newElection(t("simple.annual.chair")),
  ],
});

/** A question's text, cut to the length of a title as the nodes do it. @param {{text: string}} question */
export function titleOf({ text }) {
  const letters = [...text.trim()];
  return letters.length > MAX_TITLE ? `${letters.slice(0, MAX_TITLE - 1).join("")}…` : letters.join("");
}

/** Names a vote after its questions. @param {{text: string}[]} questions */
export function proposedTitle(questions) {
  const texts = questions.map(({ text }) => text.replace(/\s+/g, " ").trim());
  return titleOf({ text: texts.filter(Boolean).join(" · ") });
}
