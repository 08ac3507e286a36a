// @ts-check
// What the audit's worker hands to the page about each election.

import { isExposedByReentry } from "../lib/anonymity.mjs";
import { hasQuorum } from "../lib/audit/decisions.mjs";
import { isUnsigned } from "../lib/audit/election/lost-code-file.mjs";
import { allowsDoubleVotes, lostPeriods, outagesDuring } from "../lib/audit/outages.mjs";
import { unheard } from "../lib/audit/recount.mjs";
import { amendmentsBefore } from "../lib/audit/vote-links.mjs";
import { outcomesOf } from "../lib/counting/outcome.mjs";
import { fromUtf8 } from "../lib/format/bytes.mjs";
import { isNamed } from "../lib/scheme/name.mjs";

/**
 * @import { AuditState } from "../lib/audit/state.mjs"
 * @import { Election } from "../lib/audit/tables.mjs"
 * @typedef {ReturnType<typeof import("../lib/audit/report.mjs").summary>} Report
 */

/** @param {AuditState} state @param {Report} report */
export const shownElections = (state, report) =>
  report.elections.map((audited) => shown(state, audited, !report.first));

/**
 * An election's questions, and the count that was made again and is the published one.
 * @param {AuditState} state @param {Report["elections"][number]} audited @param {boolean} isRight
 */
function shown(state, audited, isRight) {
  const held = /** @type {Election} */ (state.elections.get(audited.election));
  const { eid, id: election, definition, count } = held;
  const tally = isRight && count.document.length ? JSON.parse(fromUtf8(count.document)) : null;
  const questions = definition?.questions ?? [];
  return {
    audited,
    eid,
    election,
    meeting: definition?.meeting?.id,
    openedAt: held.openedAt,
    wasRunningAtRecovery: held.status !== "cancelled" && outagesDuring(held, state.outages).length > 0,
    lostPeriods: lostPeriods(held, state.outages),
    allowsDoubleVotes: allowsDoubleVotes(held, state.outages),
    isUnsigned: isUnsigned(held),
    title: definition?.title ?? "",
    questions,
    unopposed: audited.unopposed,
    tally,
    outcome: tally && outcomesOf(questions, tally),
    decision: tally && audited.decision,
    hasQuorum: tally && hasQuorum(held),
    exposedByReentry: Boolean(tally) && !isNamed(definition) && isExposedByReentry(held.paper.entries),
    amendments: tally ? amendmentsBefore([...state.elections.values()], held) : [],
    unheard: unheard(held),
    scheme: definition?.scheme,
    k: definition?.k,
    trustees: definition?.trustees?.map(({ name }) => name) ?? [],
    corrections: audited.corrections.map((correction) => ({
      ...shownCorrection(correction),
      after_restore: correction.kind === "reissued" && held.isRepeatAfterRestore,
    })),
    at_opening: questions.map((_, at) => audited.at_opening.find(({ question }) => question === at)),
  };
}

/** As the API shows it. @param {import("../lib/audit/history.mjs").Correction} correction */
export const shownCorrection = ({ time_us: at, last_us: last, before_us: from, closes_us: to, ...rest }) => ({
  ...rest,
  at: at / 1000,
  last_at: last / 1000,
  from: from / 1000,
  to: to / 1000,
});
