// The votes of a meeting: which wait, how they are put into order, and how one is shown to the chair.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { isNamed } from "../../lib/scheme/name.mjs";
import { api } from "../../ui/api.mjs";
import { asWritten } from "../../ui/components.mjs";
import { annulment } from "../../ui/corrections.mjs";
import { t } from "../../ui/i18n.mjs";
import { listsView } from "../../ui/lists.mjs";
import { fullText } from "../../ui/motion.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { answersTo, conditions } from "../../ui/rules.mjs";
import { unopposedView } from "../../ui/unopposed.mjs";
import { isAllUnopposed } from "../parts/next.mjs";
import { address } from "../parts/route.mjs";
import { onlyFor } from "../questions/groups.mjs";

export const unopened = ({ votes }) => votes.filter(({ status }) => ["draft", "frozen"].includes(status));

/** Without those that need no vote. @returns {import("#api").Schemas["ElectionView"][]} */
export const waiting = (meeting) => unopened(meeting).filter((vote) => !isAllUnopposed(vote));

export const held = ({ votes }) => votes.filter(({ eid }) => eid);

/** @param {import("#api").Schemas["ElectionView"]} vote */
export const hasCandidates = ({ questions, question_ids: ids }) =>
  questions.some(({ method }, number) => !traitsOf(method).isMotion || ids?.[number]?.nominee);

/** Whether it has only motions. @param {import("#api").Schemas["ElectionView"]} vote */
export const isAboutMotions = (vote) => !(hasCandidates(vote) || isAllUnopposed(vote));

/** Whether another vote can amend it. @param {import("#api").Schemas["ElectionView"]} vote */
export const isAmendable = (vote) => vote.questions.length === 1 && isAboutMotions(vote);

/** For adding a vote. It says whether it is named only if the meeting's votes are otherwise. */
export const ownNaming = ({ election }, { named = election.named }) => (named === election.named ? {} : { named });

/** These come next. Throws Refused, NoAnswer. @param {import("../desk.mjs").Desk} desk */
export async function putFirst(desk, votes) {
  desk.meeting = await api.put(`${desk.meetingPath}/agenda`, { votes: votes.map(({ id }) => id) });
}

/** Of an election. "" for a motion. @param {import("#api").Schemas["Question"]} question */
export function seatsAndMethod({ method, rules, max_choices: marks }) {
  if (traitsOf(method).isMotion) return "";
  const places = t(rules?.things ? "agenda.winners" : "agenda.seats", { count: rules?.seats ?? 1 });
  return `${places} ${t(`method.${method}`, { count: marks })}`;
}

/** All that members will be asked. */
export function wording({ title, description, questions, scheme, unopposed = [], vacancies = [] }) {
  const hasLists = ({ method }) => traitsOf(method).hasLists;
  const answers = (question) => html`${asWritten(answersTo(question).join(" · "))}<br />`;
  const asked = (question) => html`
    ${onlyFor(question)} ${title.startsWith(question.text) ? nothing : html`<p class="label">${asWritten(question.text)}</p>`} ${fullText(question.full_text)}
    ${hasLists(question) ? listsView(question) : nothing}
    <p class="soft">${hasLists(question) ? nothing : answers(question)}${seatsAndMethod(question)} ${conditions(question, true)}</p>
  `;
  const named = isNamed({ scheme }) ? html`<p><span class="tag">${t("vote.named")}</span></p>` : nothing;
  return html`${named}${description ? html`<p>${asWritten(description)}</p>` : nothing}${questions.map(asked)}${unopposedView({ unopposed, vacancies })}`;
}

/** Of a vote that is not `waiting`. @param {import("#api").Schemas["ElectionView"]} vote */
export function stateOf(vote) {
  if (vote.status === "draft") return t("agenda.no_vote");
  return t(annulment(vote) ? "agenda.annulled" : `status.${vote.status}`);
}

/** Each leads to its whole result. */
export function heldList(votes) {
  const line = (vote) => html`
    <li><div><a href=${address(vote.id, "results")}>${asWritten(vote.title)}</a></div><span class="tag">${stateOf(vote)}</span></li>
  `;
  return votes.length
    ? html`<section class="card held"><h2>${t("chair.held")}</h2><ul class="people">${votes.map(line)}</ul></section>`
    : nothing;
}
