// @ts-check
// The answers of many members to one question, as their holder reads them.

import { hasSameSubject } from "../lib/answer-state.mjs";
import { traitsOf } from "../lib/counting/traits.mjs";
import { isFilledIn, totalsOf } from "../lib/directed-ballots.mjs";
import { asWritten, notice } from "../ui/components.mjs";
import { locale, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { answerLine, ballotLine } from "./answer-words.mjs";
import { FEW } from "./batch.mjs";

/** @import { Direction, Group } from "../lib/directed-ballots.mjs" */

/** Says what a member has answered. @param {any} question @param {Direction} direction */
export function directionSentence(question, direction) {
  const { given, onBallot } = direction;
  if (!given.length) return t("holder.left");
  if (onBallot && isFilledIn(direction)) return t("holder.answered", { answer: ballotLine(question, onBallot) });
  if (direction.answer && hasSameSubject(given[0], question.text))
    return t("holder.advice", { answer: answerLine(given[0], question) });
  const sentences = given.map((answer) =>
    "marks" in answer
      ? t("holder.advice.ballot", { answer: answerLine(answer) })
      : t("holder.advice.question", {
          answer: answerLine(answer, direction.answer && question),
          question: answer.subject,
        }),
  );
  return sentences.join(" · ");
}

/** Says why these groups' answers are only advice. @param {Group[]} groups */
export function adviceReasons(groups) {
  const keys = new Set(groups.map(({ isOnAmended }) => (isOnAmended ? "holder.amendment" : "holder.reworded")));
  return [...keys].map((key) => notice({ kind: "warn", text: t(key) }));
}

/** Folds a list of more than a few different answers. @param {number} count @param {unknown} list */
export const foldedAnswers = (count, list) =>
  count > FEW ? html`<details><summary>${t("holder.different", { count })}</summary>${list}</details>` : list;

/** Shows how many votes each answer or candidate gets, and their joint weight if that differs. @param {any} question @param {Group[]} groups */
export function answerTotals(question, groups) {
  const { isMotion, ticks } = traitsOf(question.method);
  const isWeighted = groups.some(({ members }) => members.some(({ weight }) => weight !== 1));
  const lines = totalsOf(question, groups).map(
    ({ answer, count, weight }) => html`<div><dt>${asWritten(ballotLine(question, answer))}</dt>
      <dd><strong>${count.toLocaleString(locale())}</strong>
        ${isWeighted ? html`<span class="soft small">${t("holder.weight", { weight })}</span>` : nothing}</dd></div>`,
  );
  const list = html`<dl class="answer-totals ${isMotion ? "" : "in-rows"}">${lines}</dl>`;
  return ticks ? list : foldedAnswers(lines.length, list);
}
