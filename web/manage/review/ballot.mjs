// @ts-check
// The ballot in the review: every question with its names, and under it the rules that will decide it.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { attachmentList } from "../../ui/attachments.mjs";
import { asWritten } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { listsView } from "../../ui/lists.mjs";
import { fullText } from "../../ui/motion.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { answersTo } from "../../ui/rules.mjs";
import { prose } from "../../ui/text.mjs";
import { namedNotice } from "../../vote/marking.mjs";
import { about } from "../../vote/question.mjs";
import { announcedRules } from "./announced-rules.mjs";

/**
 * @typedef {import("#api").Schemas["Question"]} Question
 * @typedef {(name: string) => unknown} ChangeLink
 */

/** Lists the statements, links and photos that voters get with the names. @param {Question} question */
function statements(question) {
  if (!question.about?.length) return nothing;
  const entries = question.about.map(({ text, link, photo }, option) => {
    if (!(text || link || photo)) return nothing;
    return html`<li>${photo ? html`<img class="photo" src=${photo} alt="" />` : nothing}
      <strong>${asWritten(question.options[option])}</strong><div>${about(question, option)}</div></li>`;
  });
  return html`<details><summary>${t("review.statements")}</summary><ul class="stack">${entries}</ul></details>`;
}

/** @param {Question} question @param {number} number @param {string[][]} announcement @param {ChangeLink} changeLink */
function questionSection(question, number, announcement, changeLink) {
  const names = answersTo(question).map((name) => html`<li>${asWritten(name)}</li>`);
  const { marking, hasLists } = traitsOf(question.method);
  const options = html`<ul class="reviewed-options ${marking === "one" ? "" : "several"}">${names}</ul>`;
  const rules = announcement.map(([term, text]) => html`<div><dt>${term}</dt><dd>${text}</dd></div>`);
  return html`<section class="reviewed-question">
    <span class="soft" aria-hidden="true">${number}</span>
    <div>
      <div class="split"><h3>${asWritten(question.text)}</h3>${changeLink(t("questions.number", { number }))}</div>
      ${fullText(question.full_text)}
      ${hasLists ? listsView(question) : options}
      ${statements(question)}
      <dl class="reviewed-rules">${rules}</dl>
    </div>
  </section>`;
}

/** Shows what stands above the questions, if there is anything. @param {import("../desk.mjs").Desk} desk */
function introduction({ page, election, draft }) {
  const parts = [
    namedNotice(draft),
    draft.description ? prose(draft.description) : nothing,
    draft.one_office ? html`<p>${t("rule.one_office")}</p>` : nothing,
    election.attachments?.length ? attachmentList(page, election.id, election.attachments) : nothing,
  ];
  return parts.some((part) => part !== nothing) ? html`<div class="reviewed-introduction">${parts}</div>` : nothing;
}

/**
 * @param {import("../desk.mjs").Desk} desk @param {import("./rule-effects.mjs").Review} review
 * @param {ChangeLink} changeLink @param {import("./electorate.mjs").Electorate} electorate
 */
export function ballotPanel(desk, { questions, question_ids: ids }, changeLink, electorate) {
  if (!questions.length) return nothing;
  const isOwnTitle = questions.length === 1 && questions[0].text === desk.draft.title.trim();
  /** @param {number} position */
  const isAboutNominee = (position) => {
    const contest = desk.draft.contests.find(({ id }) => id === ids[position]?.contest);
    return Boolean(contest && (contest.nominee || !traitsOf(contest.method).isMotion));
  };
  const sections = questions.map((question, position) =>
    questionSection(question, position + 1, announcedRules(question, isAboutNominee(position), electorate), changeLink),
  );
  const hasNames = questions.some((_, position) => isAboutNominee(position));
  return html`<section class="panel reviewed-ballot">
    <div class="split">
      <h2>${isOwnTitle ? t("review.ballot") : asWritten(desk.draft.title)}</h2>
      ${hasNames ? html`<span class="soft">${t("review.read")}</span>` : nothing}
    </div>
    ${introduction(desk)}
    ${sections}
  </section>`;
}
