// @ts-check
// Chooses between a Yes/No vote and no vote for candidates who have no rivals.

import { api } from "../../../ui/api.mjs";
import { notice } from "../../../ui/components.mjs";
import { linkButton } from "../../../ui/controls.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { facesYesOrNo } from "../../contests/checks.mjs";
import { Edit } from "../../draft/edit.mjs";
import { Stopped } from "../../parts/prompt.mjs";
import { proxyWarning } from "./proxy-warnings.mjs";

/**
 * @import { Contest } from "../../contests/contest.mjs"
 * @import { Review } from "../../review/rule-effects.mjs"
 * @import { Steps } from "./steps.mjs"
 */

/** Lists the contests that have a question on the ballot. @param {Edit} edit */
const contestsOnBallot = ({ draft, election }) =>
  draft.contests.filter(({ id }) => election.question_ids?.some(({ contest }) => contest === id));

/** Names the candidates of these contests who could win another office. @param {Review} review @param {string} vote @param {Contest[]} contests */
function standingTwice({ one_office: hasOneOffice, people }, vote, contests) {
  const candidacies = hasOneOffice ? people.flat() : [];
  const mentions = candidacies.filter(
    ({ election, contest }) => election === vote && contests.some(({ id }) => id === contest),
  );
  return [...new Set(mentions.map(({ text }) => text))];
}

/** Throws Stopped, Refused, NoAnswer. @param {Edit} edit @param {Contest[]} contests @param {"elected" | "yes_no"} rule */
function saveRule(edit, contests, rule) {
  for (const contest of edit.draft.contests) {
    if (contests.some(({ id }) => id === contest.id)) contest.if_unopposed = rule;
  }
  edit.typed();
  return edit.save();
}

/** A candidate who needs a vote after all gets her Yes and No back. @param {Edit} edit @param {Contest[]} contests */
async function electWithoutVote(edit, contests) {
  await saveRule(edit, contests, "elected");
  if (!edit.election.questions.length) return;
  await saveRule(edit, contests, "yes_no");
  throw new Stopped(t("desk.no_vote.refused"));
}

/** Warns that members have answered an item that is to have no vote, and offers one. @param {Steps} steps @param {{id: string}} item */
export function answeredWarning({ business, controls, desk }, { id }) {
  const putToVote = async () => {
    const edit = new Edit(await api.get(`/api/elections/${id}`));
    await saveRule(edit, edit.draft.contests, "yes_no");
  };
  const link = linkButton(t("desk.no_vote.yes_no"), () => controls.run(putToVote));
  return proxyWarning(
    business.entriesOf(id),
    "members_answered",
    desk.isObserver || business.isFixed(id) ? nothing : link,
  );
}

/**
 * Draws the button that does without the vote, or the reason why the vote is needed.
 * @param {Steps} steps @param {{edit: Edit, review: Review} | null | undefined} findings
 * @returns {{action?: unknown, reason?: unknown}}
 */
export function withoutRivals({ business, controls }, findings) {
  if (!findings) return {};
  const { edit, review } = findings;
  const { id: vote, question_ids: questions } = edit.election;
  const contests = contestsOnBallot(edit);
  /** @param {Contest[]} some */
  const reasonFor = (some) => {
    const names = standingTwice(review, vote, some).join(", ");
    return names && t("desk.no_vote.barred", { names });
  };
  const lackingNo = contests.filter(
    (contest) => contest.if_unopposed === "elected" && facesYesOrNo({ ...contest, if_unopposed: "yes_no" }),
  );
  if (reasonFor(lackingNo)) {
    const link = linkButton(t("desk.no_vote.yes_no"), () => controls.run(() => saveRule(edit, lackingNo, "yes_no")));
    return {
      reason: notice({ kind: "warn", title: t("desk.no_vote.lacks_no"), text: html`${reasonFor(lackingNo)} ${link}` }),
    };
  }
  if (!(contests.length && contests.every(facesYesOrNo) && questions?.every(({ nominee }) => nominee))) return {};
  if (reasonFor(contests)) return { reason: notice({ text: reasonFor(contests) }) };
  const elect = () => {
    business.choose(vote);
    return electWithoutVote(edit, contests);
  };
  const reason = proxyWarning(business.entriesOf(vote), "members_answered");
  return { action: controls.button(t("desk.no_vote"), elect), reason };
}
