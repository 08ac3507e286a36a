// @ts-check
// The card before the end of a meeting: what is still open, and what would become of it.

import { asWritten, button, notice } from "../../../ui/components.mjs";
import { icon, linkButton } from "../../../ui/controls.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { proxyWarning } from "./proxy-warnings.mjs";
import { lacksBindingQuorum } from "./warnings.mjs";

/** @import { Steps } from "./steps.mjs" */

/** @param {Steps} steps @param {string} id @param {string} state @param {string} fate */
function line(steps, id, state, fate) {
  const item = steps.business.item(id);
  if (!item) return nothing;
  return html`<li>
    <div><strong>${item.number ? `${item.number}. ` : nothing}${asWritten(item.title)}</strong>
      <p class="soft">${state}</p><p class="fate">${icon("warning")}${fate}</p>
      ${proxyWarning(steps.business.entriesOf(id), "members_answered")}</div>
    ${button(t("desk.ending.go"), { onClick: () => steps.goTo(id) })}
  </li>`;
}

/** @param {Steps} steps @param {import("./adjournment.mjs").Adjournment} adjournment @returns {import("./card.mjs").Card} */
export function endingCard(steps, adjournment) {
  const { business, desk } = steps;
  const { subjects, meeting } = business;
  const kinds = subjects.map((id) => business.entriesOf(id)[0].kind);
  const entries = subjects.map((id, number) => {
    const kind = kinds[number];
    const isDropped = kind === "declare" && lacksBindingQuorum(steps, business.entriesOf(id));
    return line(steps, id, t(`desk.left.${kind}`), t(isDropped ? "desk.fate.inquorate" : `desk.fate.${kind}`));
  });
  const vacancies = business.open.vacancies.map(({ vote, seats }) =>
    line(steps, vote, t("desk.left.vacant", { count: seats }), t("desk.fate.vacant")),
  );
  const electsWithoutQuorum =
    kinds.includes("declare") && meeting.presence.has_quorum === false && !desk.election.needs_quorum;
  const mayMove = !(desk.isObserver || business.runningVote) && meeting.presence.has_quorum !== false;
  const move = mayMove ? linkButton(t("sitting.move"), adjournment.move) : nothing;
  const isDone = !subjects.length;
  const onward = isDone ? nothing : steps.onward("");
  const first = meeting.adjourned_at ? adjournment.resume() : onward;
  return {
    labels: [t(meeting.adjourned_at ? "meeting.adjourned" : "desk.ending.before")],
    title: t(isDone ? "desk.ending.done" : "desk.ending.open", { count: business.openCount }),
    body: html`<ul class="left-open">${entries}${vacancies}</ul>
      <p class="soft">${t(isDone ? "desk.ending.done.text" : "desk.ending.text")}</p>`,
    warnings: [
      steps.runningNotice(),
      electsWithoutQuorum ? notice({ kind: "warn", text: t("chair.end.inquorate") }) : nothing,
    ],
    tools: meeting.adjourned_at ? adjournment.sittingLink() : move,
    buttons:
      desk.isObserver || business.runningVote
        ? first
        : [
            first,
            steps.end(isDone && !meeting.adjourned_at ? "main" : "plain"),
            meeting.adjourned_at ? nothing : adjournment.buttons(),
          ],
  };
}
