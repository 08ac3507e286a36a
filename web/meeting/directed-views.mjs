// @ts-check
// A holder's directed ballots on one screen, and a member's answers beside a ballot that is marked separately.

import { groupsOf, isFilledIn } from "../lib/directed-ballots.mjs";
import { isNamed } from "../lib/scheme/name.mjs";
import { attachmentList } from "../ui/attachments.mjs";
import { asWritten, button, dialog, notice } from "../ui/components.mjs";
import { parts, t } from "../ui/i18n.mjs";
import { fullText } from "../ui/motion.mjs";
import { html, nothing } from "../ui/page.mjs";
import { prose } from "../ui/text.mjs";
import { namedNotice, organisersNotice, secrecySentence } from "../vote/marking.mjs";
import { answerTotals, directionSentence } from "./answer-totals.mjs";
import { memberName, someNames } from "./batch.mjs";
import { backgroundView, isTitledByQuestion } from "./debate.mjs";
import { decisionsView } from "./decision-views.mjs";

/**
 * @import { Direction, Group, ProxyBallot } from "../lib/directed-ballots.mjs"
 * @import { Holder } from "./holder.mjs"
 * @import { Round } from "./round.mjs"
 * @import { Slip } from "./slip.mjs"
 */

/** More members' texts than this are folded. */
const MOST_TEXTS = 2;

/** @param {Holder} holder */
export function directedView(holder) {
  const { round, waiting } = holder;
  const { definition, seat } = round;
  const [slip] = waiting;
  const ballots = holder.ballotsOf(waiting);
  const members = ballots.map(({ member }) => member);
  const groups = groupsOf(ballots);
  const numbers = [...new Set(groups.map(({ question }) => question))];
  const unexposed = members.find(({ exposure }) => !exposure);
  const count = waiting.length;
  return html`<div class="directed">
    <h1>${t("holder.title")}</h1>
    ${progressNotice(holder)} ${backgroundView(round.vote)}
    ${isTitledByQuestion(definition.title, definition.questions) ? nothing : html`<h2><bdi>${definition.title}</bdi></h2>`}
    ${definition.description ? html`<div class="intro">${prose(definition.description)}</div>` : nothing}
    ${attachmentList(seat.page, round.id, definition.attachments)}
    ${organisersNotice(slip)} ${namedNotice(definition)} ${exposureWarning(round, members)} ${textsView(round, ballots)}
    ${numbers.map((number) => questionCard(holder, number, groups))}
    ${membersView(holder)}
    ${slip.store.lasts ? nothing : notice({ kind: "warn", text: t("vote.volatile") })}
    ${unexposed ? html`<p class="soft secrecy">${secrecySentence(definition, unexposed)}</p>` : nothing}
    <p><strong>${t("vote.final")}</strong></p>
    <div class="actions">${button(t("holder.cast", { count }), { kind: "main", onClick: () => holder.cast() })}</div>
  </div>`;
}

/** Names the members whose ballots are not secret. @param {Round} round @param {ProxyBallot["member"][]} members */
function exposureWarning(round, members) {
  const exposed = isNamed(round.definition) ? [] : members.filter(({ exposure }) => exposure);
  return exposed.length
    ? notice({ kind: "warn", title: t("holder.exposed"), text: someNames(round, exposed) })
    : nothing;
}

/** Says how far the holder had come before a reload. @param {Holder} holder */
function progressNotice(holder) {
  const slips = holder.round.slips.filter((slip) => holder.isDirected(slip));
  const done = slips.filter(({ screen }) => screen === "recorded").length;
  return done ? notice({ text: t("meeting.progress", { done, count: slips.length }) }) : nothing;
}

/** Shows what members wrote besides their answers. @param {Round} round @param {ProxyBallot[]} ballots */
export function textsView(round, ballots) {
  const texts = ballots
    .filter(({ text }) => text)
    .map(({ member, text }) =>
      notice({
        title: `${t("proxy.instructions")} · ${memberName(round, member)}`,
        text: html`<span class="text" dir="auto">${text}</span>`,
      }),
    );
  if (texts.length <= MOST_TEXTS) return texts;
  return html`<details><summary>${t("holder.texts", { count: texts.length })}</summary>${texts}</details>`;
}

/** @param {Holder} holder @param {number} number @param {Group[]} allGroups */
function questionCard(holder, number, allGroups) {
  const question = holder.round.definition.questions[number];
  const groups = allGroups.filter((group) => group.question === number);
  const withdrawn = holder.withdrawn[number]?.join(", ");
  const reinstated = holder.reinstated[number]?.join(", ");
  const filled = groups.filter(isFilledIn);
  return html`<section class="question card" id="question-${number}">
    <h2><bdi>${question.text}</bdi></h2>
    ${fullText(question.fullText)}
    ${withdrawn ? html`<p>${parts("vote.withdrawn", { names: asWritten(withdrawn) })}</p>` : nothing}
    ${reinstated ? notice({ kind: "warn", text: t("vote.reinstated", { names: reinstated }) }) : nothing}
    ${filled.length ? html`<p class="hint">${t("holder.filled")}</p>${answerTotals(question, filled)}` : nothing}
    ${decisionsView(holder, number, groups)}
  </section>`;
}

/** Lists each member with her answers, as the way to her own ballot. @param {Holder} holder */
function membersView(holder) {
  const { round } = holder;
  /** @param {Slip} slip */
  const line = (slip) => {
    const [{ member, directions }] = holder.ballotsOf([slip]);
    const answers = directions.map((direction) =>
      directionSentence(round.definition.questions[direction.question], direction),
    );
    const weight = member.weight === 1 ? [] : [t("holder.weight", { weight: member.weight })];
    return html`<li>${button(asWritten(memberName(round, member)), { kind: "quiet", onClick: () => round.turnTo(slip) })}
      <span class="soft small">${[...answers, ...weight].join(" · ")}</span></li>`;
  };
  return html`<details><summary>${t("holder.separately")}</summary><ul class="answered">${holder.waiting.map(line)}</ul></details>`;
}

/** Shows a member's answers, with the question that comes before a cast against them. @param {Holder} holder @param {Slip} slip */
export function directionsView(holder, slip) {
  const { round } = holder;
  const [{ member, directions }] = holder.ballotsOf([slip]);
  /** @param {Direction} direction */
  const line = (direction) => {
    const question = round.definition.questions[direction.question];
    const subject = directions.length > 1 ? html`<bdi>${question.text}</bdi> – ` : nothing;
    return html`<span class="whose-line">${subject}${directionSentence(question, direction)}</span>`;
  };
  const name = memberName(round, member);
  return html`${notice({ title: name, text: directions.filter(({ given }) => given.length).map(line) })}
    ${dialog({
      id: "departing",
      title: t("holder.depart", { name }),
      text: html`<p>${holder.departures(slip).map(line)}</p>`,
      yes: t("holder.depart.yes"),
      no: t("vote.cancel"),
      kind: "danger",
      onYes: () => slip.isBlank && slip.send(),
    })}`;
}
