// The votes of a meeting: which wait, how they are put into order, and how one is shown to the chair.

import { blankMeansAbstain } from "../../lib/counting/conditions.mjs";
import { isNamed } from "../../lib/scheme/name.mjs";
import { api } from "../../ui/api.mjs";
import { asWritten } from "../../ui/components.mjs";
import { annulment } from "../../ui/corrections.mjs";
import { t } from "../../ui/i18n.mjs";
import { fullText } from "../../ui/motion.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { conditions, worded } from "../../ui/rules.mjs";
import { unopposedView } from "../../ui/unopposed.mjs";
import { onlyFor } from "../questions/groups.mjs";
import { address } from "../route.mjs";

export const unopened = ({ votes }) => votes.filter(({ status }) => ["draft", "frozen"].includes(status));

/** Without those that need no vote, because their positions are unopposed or vacant. */
export const waiting = (meeting) =>
  unopened(meeting).filter((vote) => vote.questions.length || !(vote.unopposed?.length || vote.vacancies?.length));

export const held = ({ votes }) => votes.filter(({ eid }) => eid);

/** For adding a vote. It says whether it is named only if the meeting's votes are otherwise. */
export const ownNaming = ({ election }, { named = election.named }) => (named === election.named ? {} : { named });

/** These come next. Throws Refused, NoAnswer. @param {import("../desk.mjs").Desk} desk */
export async function putFirst(desk, votes) {
  desk.meeting = await api.put(`${desk.meetingPath}/agenda`, { votes: votes.map(({ id }) => id) });
}

const answersTo = (question) => [
  ...worded(question).options,
  ...(blankMeansAbstain(question) ? [t("motion.abstain.option")] : []),
];

/** All that members will be asked. */
export function wording({ title, description, questions, scheme, unopposed = [], vacancies = [] }) {
  const question = (one) => html`
    ${onlyFor(one)} ${title.startsWith(one.text) ? nothing : html`<p class="label">${asWritten(one.text)}</p>`} ${fullText(one.full_text)}
    <p class="soft">${asWritten(answersTo(one).join(" · "))}<br />${conditions(one, true)}</p>
  `;
  const named = isNamed({ scheme }) ? html`<p><span class="tag">${t("vote.named")}</span></p>` : nothing;
  return html`${named}${description ? html`<p>${asWritten(description)}</p>` : nothing}${questions.map(question)}${unopposedView({ unopposed, vacancies })}`;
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
    ? html`<section class="roll"><h2>${t("chair.held")}</h2><ul class="people">${votes.map(line)}</ul></section>`
    : nothing;
}
