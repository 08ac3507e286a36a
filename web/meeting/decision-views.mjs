// @ts-check
// Asks a holder to decide one question for the members whose answers are only advice, and for those who gave none.

import { ballotAnswer, CHOICES } from "../lib/answer-state.mjs";
import { traitsOf } from "../lib/counting/traits.mjs";
import { asWritten, choice } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { answerOf, isAnswered, marksOf, withWrittenName } from "../vote/answers.mjs";
import { normalForm } from "../vote/protocol.mjs";
import { questionView } from "../vote/question.mjs";
import { adviceReasons, answerTotals, directionSentence, foldedAnswers } from "./answer-totals.mjs";
import { ballotLine } from "./answer-words.mjs";
import { someNames } from "./batch.mjs";

/**
 * @import { Decision, Group, Handling } from "../lib/directed-ballots.mjs"
 * @import { Holder } from "./holder.mjs"
 * @import { Round } from "./round.mjs"
 */

/** @param {Group[]} groups */
const membersOf = (groups) => groups.flatMap(({ members }) => members);

/** @param {Holder} holder @param {number} number Of the question. @param {Group[]} groups All of that question. */
export function decisionsView(holder, number, groups) {
  const { round } = holder;
  const advice = groups.filter(({ isAdvice }) => isAdvice);
  const { followable, canSeparate, decisions } = holder.planFor(number, groups);
  const handling = holder.handlingOf(number);
  /** @param {keyof Handling} name @param {string} label */
  const option = (name, label) =>
    choice({
      name: `${name}-${number}`,
      value: name,
      type: "checkbox",
      label,
      checked: handling[name],
      onChange: (/** @type {boolean} */ isOn) => holder.handle(number, { ...handling, [name]: isOn }),
    });
  const following = () => html`<div class="decision">
    ${option("follows", t("holder.follow", { count: membersOf(followable).length }))}
    ${handling.follows ? [answerTotals(round.definition.questions[number], followable), adviceList(round, followable)] : nothing}
  </div>`;
  return html`${adviceReasons(advice)}
    ${followable.length ? following() : nothing}
    ${canSeparate ? html`<div class="decision">${option("separates", t("holder.each"))}</div>` : nothing}
    ${decisions.map((decision, place) => decisionView(holder, decision, `${number}-${place}`))}`;
}

/** Lists different answers, each with the members who gave it. @param {Round} round @param {Group[]} groups */
export function adviceList(round, groups) {
  const lines = groups.map(
    (group) => html`<li><span>${directionSentence(round.definition.questions[group.question], group)}</span>
      <span class="soft small">${someNames(round, group.members, Infinity)}</span></li>`,
  );
  return foldedAnswers(groups.length, html`<ul class="answered">${lines}</ul>`);
}

/** @param {Holder} holder @param {Decision} decision @param {string} name Tells its fields from all others. */
function decisionView(holder, decision, name) {
  const { round } = holder;
  const { groups } = decision;
  const question = round.definition.questions[decision.question];
  const members = membersOf(groups);
  const error = holder.errors[decision.key];
  const isShared = groups.length > 1;
  return html`<fieldset class="decision" tabindex="-1">
    <legend>${isShared ? t("holder.together", { count: members.length }) : directionSentence(question, groups[0])}</legend>
    ${isShared ? adviceList(round, groups) : html`<p class="hint">${someNames(round, members)}</p>`}
    ${error ? html`<p class="error" role="alert">${t(error)}</p>` : nothing}
    ${(traitsOf(question.method).isMotion ? motionChoices : contestBallot)(holder, decision, name)}
  </fieldset>`;
}

/** @param {Holder} holder @param {Decision} decision @param {string} name */
function motionChoices(holder, decision, name) {
  const question = holder.round.definition.questions[decision.question];
  const marks = holder.marksFor(decision);
  const choices = CHOICES.map((value) => {
    const onBallot = ballotAnswer(question, value);
    return choice({
      name: `decision-${name}`,
      value,
      label: asWritten(ballotLine(question, onBallot)),
      checked: isAnswered(marks) && `${answerOf(question, marks, normalForm)}` === `${onBallot}`,
      onChange: () => holder.mark(decision, marksOf(question, onBallot)),
    });
  });
  return html`<div class="answers">${choices}</div>`;
}

/** @param {Holder} holder @param {Decision} decision @param {string} name */
function contestBallot(holder, decision, name) {
  const { round } = holder;
  const [slip] = holder.waiting;
  const question = round.definition.questions[decision.question];
  const marks = holder.marksFor(decision);
  /** @param {string} candidate */
  const onWrite = (candidate) => {
    const withName = withWrittenName(question, marks, candidate, normalForm);
    if (withName) holder.mark(decision, withName);
    else holder.errors[decision.key] = "vote.add.full";
    round.seat.page.update();
    return withName !== null;
  };
  return questionView({
    question,
    number: name,
    marks,
    error: "",
    seed: slip.orderSeed,
    withdrawn: holder.withdrawn[decision.question],
    statements: slip.corrected?.statements?.[decision.question],
    inMeeting: true,
    isBare: true,
    onChange: (next) => holder.mark(decision, next),
    onWrite,
  });
}
