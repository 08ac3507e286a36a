// What an audit found, in words for people.

import { hex, unbase64url } from "../lib/format/bytes.mjs";
import { traitsOf } from "../schemes/index.mjs";
import { isolated } from "../ui/charts/words.mjs";
import { earlierRulesNotice, questionResult, storiesOf } from "../ui/charts.mjs";
import { asWritten, notice } from "../ui/components.mjs";
import { correctionList } from "../ui/corrections.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { unopposedView } from "../ui/unopposed.mjs";
import { recordOf } from "./record.mjs";

export const RECORD_LEVELS = ["structure", "chain", "signatures"];
const LEVELS = [...RECORD_LEVELS, "ballots", "count"];
/** Which levels a step of the audit is about. */
const UNDER_WAY = { read: ["structure", "chain"], check: ["signatures", "ballots"], count: ["count"] };
const MOST_SHOWN = 5;

/** An id as in an address, in hex. */
const named = (wanted) => hex(unbase64url(wanted) ?? new Uint8Array());

/** The five things that are checked, with their state: before the report, those that `step` is about are under way. */
export function levelList(report, step = "", levels = LEVELS) {
  const active = UNDER_WAY[step] ?? [];
  const reached = active.length ? LEVELS.indexOf(active[0]) : 0;
  // If entries are missing or changed, the rest proves nothing about ballots and counts.
  const isDamaged = UNDER_WAY.read.some((level) => report?.levels[level] === "fail");
  const hasLostEntries = report?.findings.some(({ name }) => name === "OpenDuringFork");
  const stateOf = (level, at) => {
    if (hasLostEntries && UNDER_WAY.read.includes(level)) return "failed"; // It is neither complete nor unchanged.
    if (report?.levels[level] === "fail") return "failed";
    if (level === "structure" && (report?.recoveries?.length || report?.unproven)) return "unknown"; // Entries may be missing.
    if (report)
      return report.levels[level] === "pass" && (!isDamaged || UNDER_WAY.read.includes(level)) ? "passed" : "waiting";
    return active.includes(level) ? "active" : at < reached ? "read" : "waiting";
  };
  const one = (level, at) => {
    const state = stateOf(level, at);
    return html`<li class=${state}><strong>${t(`level.${level}`)}</strong> <span class="unseen">${t(`level.is.${state}`)}</span></li>`;
  };
  return html`<ol class="levels">${levels.map(one)}</ol>`;
}

/** Where a finding is. In a damaged record, nobody can say whose entry it was. */
const place = ({ level, index, led_by: node }) =>
  node && !["structure", "chain"].includes(level) ? t("check.entry.by", { index, node }) : t("check.entry", { index });

/** The first failure in plain words, what to do, and the findings for who can read them. */
export function explained({ first, findings, newer, unproven }) {
  if (newer) return notice({ kind: "warn", text: t("check.newer") });
  if (!first)
    return notice({
      kind: "warn",
      title: t("check.incomplete"),
      text: t("check.incomplete.about", { number: unproven }),
    });
  const line = (finding) =>
    html`<li><code>${finding.level} ${finding.name}</code> ${place(finding)}: ${finding.detail}</li>`;
  const details = html`<details><summary>${t("failed.details", { count: findings.length })}</summary><div class="findings"><ul>${findings.slice(0, MOST_SHOWN).map(line)}</ul></div></details>`;
  if (findings.every(({ name }) => name === "OpenDuringFork"))
    return html`${notice({ kind: "bad", title: t("charts.forked.title"), text: t("charts.forked") })}${details}`;
  return html`
    ${notice({ kind: "bad", title: t(`failed.${first.level}`), text: t(`failed.${first.level}.about`) })}
    <h2>${t("failed.do")}</h2>
    <ol>${["again", "other", "tell"].map((what) => html`<li>${t(`failed.do.${what}`)}</li>`)}</ol>
    ${details}
  `;
}

/** The headline. It is a warning if a recovery may have lost votes, or if a round was not held as announced. */
export function passedNotice(elections, isRecovered = false) {
  const contests = elections.flatMap(({ audited }) => audited?.rounds ?? []);
  const changed = contests.flatMap((rounds) =>
    rounds.flatMap(({ changes }, at) =>
      changes.length ? `${isolated(rounds[0].text)} – ${t("rounds.changed", { number: at + 1 })}` : [],
    ),
  );
  const title = [...new Set(changed), ...(isRecovered ? [t("check.passed.recovered")] : [])].join(" · ");
  if (isRecovered) return notice({ kind: "warn", title });
  return notice({ kind: title ? "warn" : "good", title: title || t("check.passed"), text: t("check.passed.about") });
}

/**
 * Says how the election `wanted` ended, if it ended without a count. A meeting that opened no vote is "voteless".
 * @param {any[]} elections As the worker shows them.
 * @param {any[]} meetings
 * @param {string} wanted
 * @returns {"concluded" | "unopened" | "cancelled" | "voteless" | null}
 */
export function endingOf(elections, meetings, wanted) {
  if (meetings.some(({ meeting }) => meeting === named(wanted))) {
    return elections.some(({ meeting, eid }) => meeting === named(wanted) && eid.length > 0) ? null : "voteless";
  }
  const report = elections.find(({ election }) => hex(election) === named(wanted))?.audited;
  return report?.status === "cancelled" ? (report.ending ?? "cancelled") : null;
}

/** The headline for an election that ended without a count. @param {string} ending */
export function endingNotice(ending) {
  if (ending === "voteless") return notice({ title: t("check.intact") });
  if (ending === "cancelled") return notice({ title: t("check.intact"), text: t("state.cancelled") });
  return notice({ title: t("check.without_vote"), text: ending === "concluded" ? t("check.unopposed") : "" });
}

/** The election `wanted` (as in its address) alone where it is among these, else all of them. */
export function meant(elections, wanted) {
  const name = named(wanted);
  const own = elections.filter(({ election, meeting }) => hex(election) === name || meeting === name);
  return own.length ? own : elections;
}

/** The results as they were counted again, and the corrections. */
export function electionResults(elections, meetings, wanted) {
  const meeting = meetings.find((one) => one.meeting === named(wanted));
  if (meeting) return meetingResults(meeting, elections);
  const counted = elections.filter(({ tally, corrections }) => tally || corrections.length);
  const shown = meant(counted, wanted);
  if (!shown.length) return nothing;
  return html`<h2>${t("check.result")}</h2>${shown.map((election) => result(election, elections))}`;
}

/** Every vote that was opened, in that order, also one without a result. */
function meetingResults({ title, votes, corrections, sittings }, elections) {
  const held = votes
    .map((vote) => elections.find(({ election }) => hex(election) === vote))
    .map((vote) => ({ ...vote, corrections: vote.corrections.filter((one) => !one.on_list) }));
  return html`
    <h2>${title ? asWritten(title) : t("check.result")}</h2>
    <p>${t("check.meeting", { count: votes.length })}</p>
    ${sittings.map(({ number, quorum, quorum_by: unit }) => html`<p>${t(`check.sitting.${quorum ? unit : "present"}`, { number, quorum })}</p>`)}
    ${correctionList(corrections)}
    ${held.map((vote) => html`${result(vote, elections)}${vote.tally ? nothing : html`<p class="soft">${t("check.uncounted")}</p>`}`)}
  `;
}

/** A title that is its first question stands in that question's result. */
function result(election, elections) {
  const { title, unheard, questions, tally, corrections, scheme, trustees, audited } = election;
  const record = tally && recordOf(election, elections);
  return html`
  ${tally && title === questions[0].text ? nothing : html`<h3>${asWritten(title)}</h3>`}
  ${tally ? storiesOf(record).map((story) => questionResult(story, { brief: true })) : nothing}
  ${tally ? earlierRulesNotice({ ...audited, questions }) : nothing}
  ${tally ? unopposedView(record, t("check.unopposed")) : nothing}
  ${tally ? proofs(traitsOf({ scheme }).trust, trustees, audited) : nothing}
  ${unheard.map((node) => html`<p class="soft">${t("check.unheard", { node })}</p>`)}
  ${correctionList(corrections)}
`;
}

/** What was checked beside the count, and which wrong steps the servers refused on the way. */
function proofs({ proven = "" }, trustees, { rejected_steps: rejected = [] }) {
  if (!proven) return nothing;
  const line = ({ index, author }) =>
    html`<p class="soft">${t("check.rejected", { index, name: trustees[author - 1] ?? t("check.rejected.servers") })}</p>`;
  return html`<p class="soft">${t(proven)}</p>${rejected.map(line)}`;
}
