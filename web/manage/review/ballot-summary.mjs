// @ts-check
// A long ballot in brief: every question and every name, with each rule said once for the questions that share it.

import { methodSentence } from "../../e/state.mjs";
import { attachmentList } from "../../ui/attachments.mjs";
import { asWritten } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { fullText } from "../../ui/motion.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { answersTo } from "../../ui/rules.mjs";
import { prose } from "../../ui/text.mjs";
import { namedNotice } from "../../vote/marking.mjs";

/** @typedef {import("#api").Schemas["Question"]} Question */

/** @param {Question} question */
function ruleOf(question) {
  const count = Number(question.rules?.seats ?? 1);
  return `${count > 1 ? t("vote.seats", { count }) : ""} ${methodSentence(question)}`;
}

/** @param {Question} question @param {number} number @param {Question[]} all */
function row(question, number, all) {
  const { text, groups = [], full_text: wording } = question;
  const isNewRule = !number || ruleOf(all[number - 1]) !== ruleOf(question);
  return html`${isNewRule ? html`<p class="hint">${ruleOf(question)}</p>` : nothing}
    <div class="summary-row"><strong>${asWritten(text)}</strong>
      ${groups.length ? html`<span class="soft">${t("groups.only", { names: groups.join(", ") })}</span>` : nothing}
        ${asWritten(answersTo(question).join(" · "))} ${fullText(wording)}</div>`;
}

/** @param {import("../desk.mjs").Desk} desk @param {Question[]} questions */
export function ballotSummary({ page, election, draft }, questions) {
  const { id, attachments } = election;
  const { description, one_office: oneOffice } = draft;
  return html`<section class="card ballot-summary"><h2>${t("open.ballot")}</h2>
    ${namedNotice(draft)} ${description ? prose(description) : nothing}
    ${oneOffice ? html`<p>${t("rule.one_office")}</p>` : nothing} ${attachmentList(page, id, attachments)}
    ${questions.map(row)}
  </section>`;
}
