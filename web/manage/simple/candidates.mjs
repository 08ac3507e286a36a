// @ts-check
// An election of people on the simple form: the candidates, the number of seats, and how people answer.

import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { candidateTable } from "../contests/candidates.mjs";
import { facesYesOrNo } from "../contests/checks.mjs";
import { byMethod, hasLists, methodsFor, seatsOf } from "../contests/contest.mjs";
import { seatsField } from "../contests/parts.mjs";
import { tieSentence } from "../contests/ties.mjs";

const USUAL_METHODS = ["irv", "stv", "plurality", "approval"];

/** @param {import("../contests/form.mjs").ContestForm} form */
export function candidateFields(form) {
  const { contest, desk } = form;
  if (hasLists(contest)) return html`<p><a href=${desk.addressOf("questions")}>${t("lists.edit")}</a></p>`;
  const methods = methodsFor(seatsOf(contest)).filter((name) => USUAL_METHODS.includes(name));
  const method = form.field("way", t("way"), contest.method, (name) => form.change(byMethod(contest, name)), {
    hint: t(`way.${contest.method}.count`),
    options: [...new Set([...methods, contest.method])].map((name) => [name, t(`way.${name}`)]),
  });
  const tie = html`<p class="tie-rule soft"><strong>${t("review.tie")}</strong><br />${tieSentence(contest)}</p>`;
  const answering = facesYesOrNo(contest) ? html`<p class="hint">${t("options.yes_no")}</p>` : [method, tie];
  return html`<div class="halves"><div>${candidateTable(form, true)}</div><div>${seatsField(form)}${answering}</div></div>`;
}
