// @ts-check
// What a vote asks and how it is decided, as the chair reads it out.

import { traitsOf } from "../../../lib/counting/traits.mjs";
import { isYesNo } from "../../../lib/definitions/yes-no.mjs";
import { isNamed } from "../../../lib/scheme/name.mjs";
import { asWritten } from "../../../ui/components.mjs";
import { t } from "../../../ui/i18n.mjs";
import { listsView } from "../../../ui/lists.mjs";
import { fullText } from "../../../ui/motion.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { answersTo, quorumSentence, seatSentences, winningSentences } from "../../../ui/rules.mjs";
import { unopposedView } from "../../../ui/unopposed.mjs";
import { tieSentence } from "../../contests/ties.mjs";
import { onlyFor } from "../../questions/groups.mjs";
import { seatsAndMethod } from "../votes.mjs";

/**
 * @import { Vote } from "../business.mjs"
 * @typedef {import("#api").Schemas["Question"]} Question
 */

/** @param {Question} question */
function tieRule(question) {
  if (isYesNo(question)) return t("desk.tie.nobody");
  if (!traitsOf(question.method).isMotion) return tieSentence(question);
  return t(question.rules?.ties === "decide" ? "desk.tie.casting" : "desk.tie.fails");
}

/** @param {Vote} vote @param {Question} question @param {boolean} exposesSome Some voters stand out by weight or group. */
function factsView(vote, question, exposesSome) {
  const secrecy = exposesSome ? "secrecy.title" : "desk.facts.secret";
  const needs = [
    seatsAndMethod(question),
    ...winningSentences(question, true, true),
    quorumSentence(question.rules ?? {}),
    vote.procedural ? t("sitting.procedural") : "",
    ...seatSentences(question, true),
  ];
  return html`<dl class="now-facts">
    <div><dt>${t("desk.facts.rule")}</dt><dd>${needs.filter(Boolean).join(" ")}</dd></div>
    <div><dt>${t("desk.facts.tie")}</dt><dd>${tieRule(question)}</dd></div>
    <div><dt>${t("desk.facts.phones")}</dt><dd>${t(isNamed(vote) ? "vote.named" : secrecy)}</dd></div>
  </dl>`;
}

/** Draws the rules of a vote that has only one question, which can then stay in sight. @param {Vote} vote @param {boolean} exposesSome */
export const soleFacts = (vote, exposesSome) =>
  vote.questions.length === 1 ? factsView(vote, vote.questions[0], exposesSome) : nothing;

/** @param {Vote} vote @param {{hasFacts: boolean, exposesSome?: boolean}} options */
export function ballotView(vote, { hasFacts, exposesSome = false }) {
  /** @param {Question} question */
  const questionView = (question) => html`${onlyFor({ groups: question.groups })}
    ${vote.title.startsWith(question.text) ? nothing : html`<p class="now-question">${asWritten(question.text)}</p>`}
    ${fullText(question.full_text)}
    ${traitsOf(question.method).hasLists ? listsView(question) : html`<p class="now-answers">${asWritten(answersTo(question).join(" · "))}</p>`}
    ${hasFacts ? factsView(vote, question, exposesSome) : nothing}`;
  return html`${vote.description ? html`<p class="lines">${asWritten(vote.description)}</p>` : nothing}
    ${vote.questions.map(questionView)} ${unopposedView({ unopposed: vote.unopposed, vacancies: vote.vacancies })}`;
}
