// @ts-check
// What the simple form asks below a question: a motion's majority, or the options and how people answer.

import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { USUAL_SHARES } from "../contests/amounts.mjs";
import { candidateTable } from "../contests/candidates.mjs";
import { facesYesOrNo } from "../contests/checks.mjs";
import { byMethod, hasLists, kindOf, usualMethods } from "../contests/contest.mjs";
import { nominationsField, seatsField, votesField } from "../contests/parts.mjs";
import { tieSentence } from "../contests/ties.mjs";
import { menu } from "../parts/choices.mjs";

/** @import { ContestForm } from "../contests/form.mjs" */

/** Offers the usual majorities. A motion with other rules gets a link to the full editor. @param {ContestForm} form */
export function majorityField(form) {
  const [simpleMajority] = USUAL_SHARES;
  const { needs = simpleMajority, ...otherRules } = form.contest.rules;
  if (Object.keys(otherRules).length || !USUAL_SHARES.includes(needs))
    return html`<p><a href=${form.desk.addressOf("questions")}>${t("part.summary")}</a></p>`;
  const choose = (/** @type {string} */ share) => form.set({ needs: share === simpleMajority ? undefined : share });
  const options = menu("motion.needs.is", USUAL_SHARES);
  return html`<div class="halves">${form.select("needs", t("part.majority"), needs, options, choose)}</div>`;
}

/** Offers the usual methods for what is decided. @param {ContestForm} form */
export function methodFields(form) {
  const { contest } = form;
  const methods = [...new Set([...usualMethods(contest), contest.method])];
  const explanation = t(`way.${contest.method}.count`);
  const method = form.field("way", t("way"), contest.method, (name) => form.change(byMethod(contest, name)), {
    hint: explanation,
    options: menu(hasLists(contest) ? "simple.way" : "way", methods),
  });
  return [method, votesField(form)];
}

/** @param {ContestForm} form */
export const tieNote = ({ contest }) =>
  html`<p class="tie-rule soft"><strong>${t("review.tie")}</strong><br />${tieSentence(contest)}</p>`;

/** Asks for the people or things to choose among. @param {ContestForm} form */
export function optionFields(form) {
  const { contest } = form;
  const table = contest.nominations && !contest.candidates.length ? nothing : candidateTable(form, true);
  const answering = facesYesOrNo(contest)
    ? html`<p class="hint field">${t("options.yes_no")}</p>`
    : [methodFields(form), tieNote(form)];
  return html`<div class="halves">
    <div>${kindOf(contest) === "people" ? nominationsField(form) : nothing}${table}</div>
    <div>${seatsField(form)}${answering}</div>
  </div>`;
}
