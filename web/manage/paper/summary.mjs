// @ts-check
// Paper ballots as a second pair of eyes compares them with the papers.

import { blankMeansAbstain } from "../../lib/counting/conditions.mjs";
import { OVERVOTED } from "../../lib/counting/forms.mjs";
import { NO_NUMBER } from "../../lib/counting/limits.mjs";
import { ballotsIn } from "../../lib/format/paper.mjs";
import { labelOf } from "../../lists/members.mjs";
import { asWritten, table } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { givesSeveral, nameOf } from "../../vote/answers.mjs";
import { cellOf, formOf, marksOf, takesTotals, typedFor } from "./typing.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Answer, Batch, QuestionCount } from "../../lib/format/paper.mjs"
 */

/**
 * Without the code file a member may have nothing but an id.
 * @param {Schemas["MemberView"]} member @returns {string}
 */
export const memberName = (member) => member.name || labelOf(member) || (member.erased ? t("named.erased") : member.id);

/** @param {any} question @param {number | string} mark @returns {string} */
export function markName(question, mark) {
  return nameOf(question, mark) ?? t(mark === OVERVOTED ? "paper.overvote" : "paper.skipped");
}

/** Names the ballots that have no valid mark. @param {any} question @param {string} cell "blank" or "spoilt" */
export const unmarkedName = (question, cell) =>
  t(cell === "blank" && blankMeansAbstain(question) ? "paper.abstain" : `paper.${cell}`);

/** A ranked or graded ballot in one line. @param {any} question @param {Answer | null} answer */
export function ballotLine(question, answer) {
  if (!answer?.length) return t(answer ? "paper.blank" : "paper.spoilt");
  if (formOf(question) === "list") return answer.map((mark, at) => `${at + 1}. ${markName(question, mark)}`).join(", ");
  /** @param {number | string} number @param {number} at */
  const given = (number, at) =>
    number === NO_NUMBER ? [] : [`${question.options[at]}: ${question.grades[number] ?? number}`];
  return answer.flatMap(given).join(", ");
}

/**
 * Whose ballots these are. A name never stands above the choices of a secret ballot.
 * @param {Schemas["PaperVoterView"][]} voters @param {boolean} isPublic As in a named vote, or with a raised hand.
 */
export function pileName(voters, isPublic) {
  const [{ weight, group, slip }] = voters;
  const count = voters.length;
  const who =
    isPublic && count === 1 && !slip ? memberName(voters[0]) : t(slip ? "slips.count" : "paper.members", { count });
  return [who, group, weight === 1 ? "" : t("paper.weight", { weight })].filter(Boolean).join(" · ");
}

/** @param {any} question @param {QuestionCount} count */
function rowsOf(question, count) {
  if (!takesTotals(question)) {
    const lines = [...count.answers, ...(count.spoilt ? [{ answer: null, ballots: count.spoilt }] : [])];
    return lines.map(({ answer, ballots }) => [asWritten(ballotLine(question, answer)), ballots]);
  }
  const typed = typedFor(question, count);
  return [
    ...marksOf(question, typed).map((mark) => [asWritten(markName(question, mark)), typed.cells[cellOf(mark)] ?? 0]),
    ...["blank", "spoilt"]
      .filter((cell) => typed.cells[cell])
      .map((cell) => [unmarkedName(question, cell), typed.cells[cell]]),
  ];
}

/** @param {import("./votes.mjs").PaperVotes} votes @param {Batch[]} batches */
export function summary({ questions, isNamed, voters }, batches) {
  const byId = new Map(voters.map((voter) => [voter.id, voter]));
  /** @param {QuestionCount} count @param {number} at */
  const countTable = (count, at) => {
    const question = questions[at];
    const label = t(givesSeveral(question) ? "paper.number" : "paper.ballots");
    const columns = [{ label: t("paper.answer") }, { label, number: true }];
    return ballotsIn(count) ? table({ caption: question.text, columns, rows: rowsOf(question, count) }) : nothing;
  };
  const piles = batches.map((batch) => {
    const members = batch.voters.flatMap((id) => byId.get(id) ?? []);
    return { name: pileName(members, isNamed), counts: batch.questions };
  });
  piles.sort((first, second) => first.name.localeCompare(second.name, undefined, { numeric: true }));
  const views = piles.map(({ name, counts }) => html`<h2>${asWritten(name)}</h2>${counts.map(countTable)}`);
  return views.length ? views : html`<p>${t("paper.none")}</p>`;
}
