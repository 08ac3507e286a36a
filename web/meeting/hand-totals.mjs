// @ts-check
// What a holder announces for her members at a show of hands.

import { CHOICES } from "../lib/answer-state.mjs";
import { traitsOf } from "../lib/counting/traits.mjs";
import { groupsOf, handTotals, isDirected, isFilledIn } from "../lib/directed-ballots.mjs";
import { isNamed } from "../lib/scheme/name.mjs";
import { asWritten, table } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { fullText } from "../ui/motion.mjs";
import { html, nothing } from "../ui/page.mjs";
import { adviceReasons, answerTotals } from "./answer-totals.mjs";
import { ballotLine, choiceLabel } from "./answer-words.mjs";
import { memberName, someNames } from "./batch.mjs";
import { adviceList } from "./decision-views.mjs";
import { textsView } from "./directed-views.mjs";

/**
 * @import { Group, Pile, ProxyBallot } from "../lib/directed-ballots.mjs"
 * @import { Round } from "./round.mjs"
 */

/** @param {Round} round @param {ProxyBallot[]} ballots Those that go by hand. */
export function handsView(round, ballots) {
  if (!ballots.some(isDirected)) return nothing;
  const numbers = new Set(groupsOf(ballots).map(({ question }) => question));
  const hasOwnVote = round.slips.some(({ own }) => !own.as_proxy);
  return html`<section class="card hand-totals">
    <h2>${t("holder.hands")}</h2>
    ${[...numbers].map((number) => questionTotals(round, ballots, number))}
    ${textsView(round, ballots)}
    ${hasOwnVote ? html`<p class="hint">${t("holder.hands.own")}</p>` : nothing}
  </section>`;
}

/** @param {Round} round @param {ProxyBallot[]} ballots @param {number} number */
function questionTotals(round, ballots, number) {
  const { definition } = round;
  const question = definition.questions[number];
  const groups = groupsOf(ballots).filter((group) => group.question === number);
  const filled = groups.filter(isFilledIn);
  const piles = handTotals(definition, ballots, number);
  const isOnePile = !isNamed(definition) && piles.every(({ weight, group }) => weight === 1 && !group);
  const advice = groups.filter(({ isAdvice }) => isAdvice);
  /** @param {Group} group */
  const leftToHolder = ({ members }) => html`<p><strong>${t("holder.left")} (${members.length})</strong>
    <span class="whose-line soft">${someNames(round, members, Infinity)}</span></p>`;
  return html`
    ${definition.questions.length > 1 ? html`<h3><bdi>${question.text}</bdi></h3>` : nothing}
    ${advice.length ? fullText(question.fullText) : nothing}
    ${filled.length ? answerTotals(question, filled) : nothing}
    ${groups.filter(({ given }) => !given.length).map(leftToHolder)}
    ${isOnePile || !filled.length ? nothing : isNamed(definition) ? byName(round, question, filled) : byPile(round, question, piles)}
    ${advice.length ? adviceView(round, question, advice) : nothing}`;
}

/** Lists the advice, and what following it would add to the totals. @param {Round} round @param {any} question @param {Group[]} groups */
function adviceView(round, question, groups) {
  const followable = groups.filter(({ onBallot }) => onBallot);
  const count = followable.flatMap(({ members }) => members).length;
  return html`${adviceReasons(groups)} ${adviceList(round, groups)}
    ${count ? html`<details><summary>${t("holder.follow", { count })}</summary>${answerTotals(question, followable)}</details>` : nothing}`;
}

/** In a named vote, the desk asks for each member's answer. @param {Round} round @param {any} question @param {Group[]} groups */
const byName = (round, question, groups) =>
  groups.map(
    ({ onBallot, members }) => html`<p><strong>${asWritten(ballotLine(question, onBallot ?? []))}</strong>
      <span class="whose-line">${someNames(round, members, Infinity)}</span></p>`,
  );

/** @param {Round} round @param {any} question @param {Pile[]} piles */
function byPile(round, question, piles) {
  /** The desk names a member who is alone in her pile. @param {Pile} pile */
  const pileName = ({ members, group, weight }) =>
    [members.length === 1 && memberName(round, members[0]), group, t("holder.weight", { weight })]
      .filter(Boolean)
      .join(" · ");
  /** @param {[string, number]} hands */
  const line = ([answer, count]) =>
    html`<li>${asWritten(ballotLine(question, JSON.parse(answer)))} <strong>${count}</strong></li>`;
  /** @param {Pile} pile */
  const list = (pile) =>
    html`<h3>${asWritten(pileName(pile))}</h3><ul class="answered">${Object.entries(pile.hands).map(line)}</ul>`;
  if (!traitsOf(question.method).isMotion) return piles.map(list);
  return table({
    caption: t("holder.hands.piles"),
    columns: [
      { label: "" },
      ...CHOICES.map((answer) => ({ label: choiceLabel(answer, question.options), number: true })),
    ],
    rows: piles.map((pile) => [asWritten(pileName(pile)), ...CHOICES.map((answer) => pile.hands[answer])]),
  });
}
