// @ts-check
// A draft in a few rows. Each says what holds or what is missing, and leads to the screen that changes it.

import { countSentence } from "../../e/state.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { isYesNo } from "../../lib/definitions/yes-no.mjs";
import { isNamed } from "../../lib/scheme/name.mjs";
import { asWritten } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { listSentences, majoritySentence, worded } from "../../ui/rules.mjs";
import { hasLists, listsOf, savedContest } from "../contests/contest.mjs";
import { questionOf } from "../contests/tidy.mjs";
import { closing } from "../dashboard/figures.mjs";
import { keptList } from "../parts/keep.mjs";
import { holdsTheOnlyKey } from "../parts/next.mjs";

/**
 * @import { Contest } from "../contests/contest.mjs"
 * @import { Desk, Election } from "../desk.mjs"
 * @import { Step } from "../parts/next.mjs"
 * @typedef {{screen?: string, label: string, text: unknown, action?: string, control?: unknown}} Row Its link leads to
 *   `screen`, and says `action` or else "Change". A row without a screen may have a `control` in that place.
 */

/** Its text, any special majority or lists, and who is left in a further round. @param {Contest} contest @param {boolean} isFurtherRound */
function contestLine(contest, isFurtherRound) {
  const question = questionOf(contest);
  const notes = [];
  if (isYesNo(question)) notes.push(t("rule.yes_no", { name: question.options[0] }));
  else if (isFurtherRound && !traitsOf(contest.method).isMotion)
    notes.push(t("second.between", { names: worded(question).options.join(", ") }));
  if (["needs", "of", "conditions"].some((rule) => rule in contest.rules)) notes.push(majoritySentence(question));
  if (hasLists(contest)) {
    const names = listsOf(contest).map(({ name }) => name);
    notes.push(asWritten(names.filter(Boolean).join(" · ")), ...listSentences({ formula: contest.rules.formula }));
  }
  return html`<div>${asWritten(contest.text)} ${notes.map((note) => html`<div class="small soft">${note}</div>`)}</div>`;
}

/** @param {Desk} desk @returns {Row} */
export function questionsRow({ election }) {
  const text = (election.contests ?? []).map((contest) =>
    contestLine(savedContest(contest), Boolean(election.first_round)),
  );
  return { screen: "questions", label: t("stage.questions"), text };
}

/** @param {Desk} desk @returns {Row} */
export function votersRow({ election }) {
  const facts = [t("open.voters", { count: election.roll_size })];
  if (election.way !== "mail") facts.push(t(`codes.way.${election.way}`));
  if (election.paper) facts.push(t("stage.paper"));
  if (election.proxies && !election.meeting) facts.push(t("stage.proxies"));
  if (keptList(election.id)) facts.push(t("summary.list"));
  return { screen: "voters", label: t("stage.voters"), text: facts.join(" · ") };
}

/** When voting will begin, or null if it begins at once. @param {{opens_at: string | null}} draft */
export const laterOpening = ({ opens_at: opens }) => (opens && Date.parse(opens) > Date.now() ? opens : null);

/** @param {Desk} desk @returns {Row} */
export function datesRow({ election, draft }) {
  const opens = laterOpening(draft);
  const waitsForPapers = draft.paper && !election.meeting;
  const sentences = [
    opens && t("open.opens", { time: moment(opens, draft) }),
    closing(draft),
    (!waitsForPapers || draft.counts_at) &&
      countSentence({ ...election, count_waits: draft.count_waits, counts_at: draft.counts_at }),
    waitsForPapers && t("publish.paper.hint"),
    draft.count_waits && !draft.counts_at && election.organiser_key && t("count.code_file"),
  ];
  return { screen: "dates", label: t("stage.dates"), text: sentences.filter(Boolean).join(" ") };
}

/** @param {Election} election */
function secrecySentence(election) {
  const count = election.trustees.filter(({ node }) => !node).length;
  if (isNamed(election)) return t("summary.named");
  if (!count) return t(election.way === "code" ? "summary.codes" : "summary.no_trustees");
  return holdsTheOnlyKey(election) ? t("own.only") : t("trustees.needed", { needed: election.keys_needed, count });
}

/** @param {Desk} desk @returns {Row} */
export function secrecyRow({ election, isCorrecting }) {
  return { screen: isCorrecting ? "" : "trustees", label: t("summary.secrecy"), text: secrecySentence(election) };
}

/** @param {Desk} desk @returns {Row} */
export function documentsRow({ election, isCorrecting }) {
  const names = election.attachments.map(({ name }) => name).join(" · ");
  const text = names ? asWritten(names) : t("summary.none");
  return { screen: isCorrecting ? "" : "documents", label: t("summary.documents"), text };
}

/** @param {Desk} desk @returns {Row} */
export function nominationsRow({ election }) {
  const positions = (election.contests ?? []).filter(({ nominations }) => nominations).map(({ text }) => text);
  return { screen: "nominations", label: t("stage.nominations"), text: asWritten(positions.join(" · ")) };
}

/** @param {Desk} desk @param {string} screen @param {string} name */
export const changeLink = (desk, screen, name, action = "") =>
  html`<a class="change" href=${desk.addressOf(screen)} aria-label=${action ? `${action}: ${name}` : t("open.change.of", { name })}>${action || t("open.change")}</a>`;

/** @param {Desk} desk @param {Row[]} rows @param {Step[]} faults What is missing. Each is shown in the row of its screen. */
export function summaryRows(desk, rows, faults) {
  /** @param {Row} row */
  const line = ({ screen, label, text, action, control = nothing }) => {
    const fault = faults.find((step) => step.screen === screen);
    const content = fault
      ? html`<span class="tag warn">${t("summary.missing")}</span> ${t(fault.key, fault.values)}`
      : text;
    const link = screen ? changeLink(desk, screen, label, action) : control;
    return html`<div><dt>${label}</dt><dd>${content}</dd>${link === nothing ? nothing : html`<dd>${link}</dd>`}</div>`;
  };
  return html`<dl class="card summary">${rows.map(line)}</dl>`;
}
