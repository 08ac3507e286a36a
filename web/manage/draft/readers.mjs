// @ts-check
// Who will be able to read a vote. That depends on the server, and not on the audience of the result page.

import { isForMembers } from "../../ui/api.mjs";
import { parts, t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { kindOf } from "../contests/contest.mjs";
import { lacksCandidates, needsNoVote } from "../parts/next.mjs";
import { NEW } from "../parts/route.mjs";

const FORMER_MEMBERS = "/help/guide/erasing#former-members";

let forMembers = false;

/** Call it before `readersRow` and `audienceWords`. Throws Refused, NoAnswer. */
export async function readReaders() {
  forMembers = await isForMembers();
}

/**
 * Says who can read what, as a row of the summary or the review.
 * @param {{contact?: string, audience?: string, contests?: {method: string, rules?: Record<string, any>}[]}} draft
 * @param {import("../desk.mjs").Election} [election] Not given for a meeting.
 * @returns {import("./summary-rows.mjs").Row}
 */
export function readersRow({ contact, audience = "everyone", contests = [] }, election) {
  const isWithoutVote = election && election.id !== NEW && needsNoVote(election) && !lacksCandidates(election);
  if (isWithoutVote) return { label: t("readers"), text: t("results.committee_only") };
  const readers = forMembers ? "readers.members" : "readers.anybody";
  const link = html`<a href=${FORMER_MEMBERS} target="_blank" hreflang="en" title=${t("readers.former.end")}>${t("readers.former.link")}</a>`;
  const former = forMembers ? parts("readers.former", { link }) : "";
  const candidates = contests.some((contest) => kindOf(contest) === "people") ? t("readers.candidates") : "";
  const resultPage =
    audience === "everyone" ? "" : t("readers.result_page", { audience: audienceWords(audience).label });
  // A correction's address has no room for the name of a field.
  const screen = election && (election.basis ? "about" : "about/audience");
  return {
    screen,
    label: t("readers"),
    text: html`${t(contact ? `${readers}.contact` : readers)} ${candidates} ${former} ${resultPage}`,
  };
}

/**
 * Describes an audience of the result page. On a server for members, none of them reaches beyond the members.
 * @param {string} audience
 */
export function audienceWords(audience) {
  const name = forMembers ? `members.${audience}` : audience;
  return {
    label: t(`about.audience.${name}`),
    hint: t(`about.audience.${forMembers ? "members" : audience}.hint`),
  };
}
