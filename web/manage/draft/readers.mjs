// @ts-check
// The row "Readers" of a summary or the review: who can read the vote.

import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { kindOf } from "../contests/contest.mjs";
import { lacksCandidates, needsNoVote } from "../parts/next.mjs";
import { isPublished } from "../parts/readers.mjs";
import { NEW } from "../parts/route.mjs";

/**
 * @param {import("../parts/readers.mjs").Readers} readers
 * @param {{method: string, rules?: Record<string, any>}[]} contests
 * @returns {import("./summary-rows.mjs").Row}
 */
export function readersRow(readers, contests) {
  const { election } = readers.desk;
  const label = t("readers");
  const isWithoutVote = election.id !== NEW && needsNoVote(election) && !lacksCandidates(election);
  if (isWithoutVote && !isPublished(election)) return { label, text: t("results.committee_only") };
  const isPublic = isPublished(election) || !readers.isLogForMembers;
  const hasCandidates = contests.some((contest) => kindOf(contest) === "people");
  const candidates = isPublic && hasCandidates ? t("readers.candidates") : "";
  const text = html`${readers.pagesSentence()} ${readers.logSentence()} ${candidates}`;
  return { label, text, control: readers.link() };
}
