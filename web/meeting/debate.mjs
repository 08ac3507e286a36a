// @ts-check
// What the chair shows to the room before a vote, or in place of one: on phones and on the projector.

import { traitsOf } from "../lib/counting/traits.mjs";
import { asWritten } from "../ui/components.mjs";
import { locale, parts, t } from "../ui/i18n.mjs";
import { listsView } from "../ui/lists.mjs";
import { fullText } from "../ui/motion.mjs";
import { html, nothing } from "../ui/page.mjs";
import { conditions, worded } from "../ui/rules.mjs";

/** @import { Schemas } from "#api" */

/**
 * A question as the room reads it.
 * @param {Schemas["Question"] & {fullText?: string}} question From a draft, or from a definition.
 */
export const askedView = (question) => html`
  <h2><bdi>${question.text}</bdi></h2>
  ${fullText(question.fullText ?? question.full_text)}
  ${traitsOf(question.method).isMotion ? nothing : candidatesView(question)}
  <p class="hint">${seatsSentence(question)} ${conditions(question, true)}</p>`;

/** @param {Schemas["Question"]} question */
function candidatesView(question) {
  if (traitsOf(question.method).hasLists) return listsView(question);
  const names = worded(question).options.map((/** @type {string} */ name) => html`<li>${asWritten(name)}</li>`);
  return html`<ul class="options">${names}</ul>`;
}

/** One seat goes without saying, as on the ballot. @param {Schemas["Question"]} question */
const seatsSentence = ({ rules }) => (Number(rules?.seats) > 1 ? t("vote.seats", { count: Number(rules?.seats) }) : "");

/** Whether a vote's title only repeats its first question. @param {string} title @param {{text: string}[]} questions */
export const isTitledByQuestion = (title, [first]) => first?.text.startsWith(title.replace(/…$/, ""));

/** Says that a vote is an amendment. @param {string | undefined} title That of its motion. */
export const amendsView = (title) =>
  title ? html`<p class="soft amends">${parts("meeting.amends", { title: asWritten(title) })}</p>` : nothing;

/** Says what a vote's own words do not: that it is a repeat, or an amendment. @param {{repeats?: string | null, motion?: string}} vote */
export const backgroundView = ({ repeats, motion }) =>
  html`${repeats ? html`<p><span class="tag">${t("meeting.repeat")}</span></p>` : nothing}${amendsView(motion)}`;

/** @param {string[]} names */
export const electedSentence = (names) => t("vote.unopposed", { names: new Intl.ListFormat(locale()).format(names) });

/** @param {Schemas["ElectedOfficers"]} officers */
const electedView = ({ position, names }) => html`
  <p class="soft debated">${asWritten(position)}</p>
  <h2 class="declared">${electedSentence(names)}</h2>`;

/** Shows the item under discussion, or those whom the chair has declared elected. @param {Required<Schemas["DebateEvent"]>} debate */
export function debateView({ title, text, questions, elected = [], motion }) {
  if (elected.length) return elected.map(electedView);
  return html`
    <p class="soft debated">${t("meeting.debate")}</p>
    ${amendsView(motion)}
    ${isTitledByQuestion(title, questions) ? nothing : html`<h2><bdi>${title}</bdi></h2>`}
    ${fullText(text)} ${questions.map(askedView)}`;
}
