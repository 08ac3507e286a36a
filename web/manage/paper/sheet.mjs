// @ts-check
// The ballot paper, which only the printer shows. It is in the election's language, whatever the console's is.

import { STARS } from "../../lib/counting/forms.mjs";
import { isNamed } from "../../lib/scheme/name.mjs";
import { branding, logo } from "../../ui/branding.mjs";
import { asWritten } from "../../ui/components.mjs";
import { askWords, t } from "../../ui/i18n.mjs";
import { fullText } from "../../ui/motion.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { USUAL_NONE } from "../../ui/rules.mjs";
import { formOf, takesTotals } from "./typing.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {(key: string, values?: Record<string, string | number>) => string} Words
 */

/** @param {string} language @returns {Promise<Words>} */
export async function sheetWords(language) {
  const messages = Object.assign({}, ...(await askWords(language, ["ballot-paper", "common"])));
  messages["sheet.none"] = messages["rule.none"] ?? t("rule.none");
  return (key, values = {}) =>
    messages[`sheet.${key}`]?.replace(/\{(\w+)\}/g, (/** @type {string} */ _, /** @type {string} */ name) =>
      String(values[name]),
    ) ?? t(`sheet.${key}`, values); // A console in a single file has only its own languages.
}

/** @param {Schemas["Question"]} question @param {Words} say */
function instruction(question, say) {
  const { max_choices: count, method, rules } = question;
  if (takesTotals(question)) return count === 1 ? say("one") : say("some", { count });
  return say(formOf(question), { count, best: method === "star" ? STARS : Number(rules?.max_score ?? 10) });
}

/** @param {Schemas["Question"]} question @param {number[]} withdrawn Their options. @param {Words} say */
function lines(question, withdrawn, say) {
  const { grades = [], write_ins: writeIns = 0 } = question;
  const options = question.options.map((name, at) =>
    at === question.rules?.none_of_these && name === USUAL_NONE ? say("none") : name,
  );
  const box = html`<span class="box ${takesTotals(question) || grades.length ? "round" : ""}"></span>`;
  /** @param {string} name @param {number} at */
  const label = (name, at) =>
    withdrawn.includes(at) ? html`<s>${asWritten(name)}</s> ${say("withdrawn")}` : asWritten(name);
  if (grades.length) {
    /** @param {string} name @param {number} at */
    const row = (name, at) =>
      html`<tr><th scope="row">${label(name, at)}</th>${grades.map(() => html`<td>${box}</td>`)}</tr>`;
    const heading = (/** @type {string} */ grade) => html`<th scope="col">${asWritten(grade)}</th>`;
    return html`<table><thead><tr><td></td>${grades.map(heading)}</tr></thead><tbody>${options.map(row)}</tbody></table>`;
  }
  const written = Array(writeIns).fill(html`<li>${box}<span class="blank-line">${say("write")}</span></li>`);
  const line = (/** @type {string} */ name, /** @type {number} */ at) =>
    html`<li>${box}<span>${label(name, at)}</span></li>`;
  return html`<ul>${options.map(line)}${written}</ul>`;
}

/**
 * @param {Schemas["ElectionView"]} election @param {Words} say
 * @param {boolean} hasClasses Whether members differ in weight or group, which the committee then notes on the paper.
 */
export function ballotPaper(election, say, hasClasses) {
  const { language, title, organised_by: organisation, questions, notice } = election;
  /** @param {Schemas["Question"]} question @param {number} at */
  const part = (question, at) => html`<section>
    <h2>${questions.length > 1 ? `${at + 1}. ` : ""}${asWritten(question.text)}</h2>
    ${fullText(question.full_text)}
    <p>${question.groups?.length ? say("groups", { groups: question.groups.join(", ") }) : ""} ${instruction(question, say)}</p>
    ${lines(question, election.withdrawn?.[at] ?? [], say)}
  </section>`;
  const toFillIn = isNamed(election) ? "name" : hasClasses && "class";
  return html`<article class="ballot-paper" lang=${language} dir=${language === "ar" ? "rtl" : "ltr"}>
    <p class="letterhead">${asWritten(organisation || branding.name)}${logo()}</p>
    <h1>${say("title")}: ${asWritten(title)}</h1>
    <p>${say(isNamed(election) ? "named" : "secret")} ${say("once")}</p>
    ${toFillIn ? html`<p class="blank-line">${say(toFillIn)}</p>` : nothing}
    ${notice ? html`<p><strong>${asWritten(notice)}</strong></p>` : nothing} ${questions.map(part)}
  </article>`;
}
