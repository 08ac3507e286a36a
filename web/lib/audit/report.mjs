// @ts-check
// What an audit says in the end: of each election, of each meeting, and of the log as a whole.

import { hex, unhex } from "../format/bytes.mjs";
import { fingerprint } from "../format/codes.mjs";
import { NEWER } from "../format/newer.mjs";
import { decideUnopposed } from "../seating/unopposed.mjs";
import { isUnsigned } from "./election/lost-code-file.mjs";
import { countProxies } from "./election/proxies.mjs";
import { correctionsOf, countCodes, otherVerdicts } from "./history.mjs";
import { checkAttestations, paperReport, recount, unheard } from "./recount.mjs";
import { votersOn } from "./roll.mjs";
import { LEVELS } from "./state.mjs";

/**
 * @import { Run } from "./checks.mjs"
 * @import { Level } from "./life-cycle.mjs"
 * @import { AuditState } from "./state.mjs"
 * @import { Election } from "./tables.mjs"
 */

/** @param {AuditState} state @param {Election} election @param {Run} run @param {(done: number) => void} tell */
export async function reportOn(state, election, run, tell) {
  const { recounted, valid, invalid, count } = await recount(state, election, run, tell);
  const dissenting = checkAttestations(state, election);
  const { definition, scheme, voted, casts } = election;
  const published = scheme?.ballots(election).length ?? 0;
  const unused = scheme?.unused?.(election) ?? 0;
  const rejected = scheme?.rejectedSteps?.(election) ?? [];
  const issued = voted.size - election.paper.voters.size;
  const way = definition?.way ?? "mail";
  const inForce = election.rulings.filter((ruling) => !ruling.taken_back);
  const ending = endingOf(election);
  return {
    election: hex(election.id),
    eid: hex(election.eid),
    status: election.status,
    ...(ending && { ending }),
    accounting: {
      roll: votersOn(election.roll),
      issued,
      cast: casts,
      published,
      valid: recounted ? valid : null,
      invalid: recounted ? invalid : null,
      unused,
      silent: issued - Math.max(published, casts) - unused,
    },
    way,
    fingerprint: definition?.organiser_key ? hex(fingerprint(unhex(definition.organiser_key), way)) : "",
    confirmed: false,
    ...countCodes(election),
    ...countProxies(election),
    recounted,
    disputed: dissenting.length > 0,
    unheard: unheard(election),
    ...(rejected.length > 0 && { rejected_steps: rejected }),
    corrections: correctionsOf(election),
    at_opening: otherVerdicts(election, count),
    paper: paperReport(election, count),
    rulings: election.rulings,
    ...(definition &&
      election.status !== "cancelled" &&
      (definition.unopposed || election.vacancies.length > 0) && {
        unopposed: decideUnopposed(hex(election.id), definition, inForce, election.vacancies),
      }),
    decision: /** @type {import("../seating/decision.mjs").Decision[] | null} */ (null),
  };
}

/**
 * Says how an election ended without a vote. One that was opened is cancelled, whatever its entry means. The log does
 * not say whether a meeting's unopened vote was unopposed or dropped.
 * @param {Election} election
 */
function endingOf({ status, eid, meeting, isConcluded }) {
  if (status !== "cancelled" || eid.length > 0) return null;
  if (meeting) return "unopened";
  return isConcluded ? "concluded" : null;
}

/** Each meeting, with all its votes that were opened, in that order. @param {AuditState} state */
export function meetingsOf(state) {
  const all = [...state.elections.values()];
  const calledAt = (/** @type {Election} */ vote) => vote.rollCall?.index ?? 0;
  const held = all.filter(({ definition }) => definition?.meeting).sort((a, b) => calledAt(a) - calledAt(b));
  return all
    .filter((list) => list.isList)
    .map(({ id, meeting, status, roll, codes }) => {
      const votes = held.filter((vote) => vote.meeting === meeting);
      return {
        meeting: hex(id),
        title: meeting?.title ?? "",
        state: status !== "draft" ? "ended" : meeting?.title === null ? "planned" : "running",
        members: votersOn(roll),
        code_file_lost: codes.isFileLost,
        unsigned: votes.filter(isUnsigned).map((vote) => hex(vote.id)),
        votes: votes.map((vote) => hex(vote.id)),
        sittings: (meeting?.laterSittings ?? []).map(({ number, index, quorum }) => ({
          number,
          index,
          quorum,
          quorum_by: meeting?.quorumBy ?? "heads",
        })),
      };
    });
}

/** @param {AuditState} state @param {number} checkpoints @param {Awaited<ReturnType<typeof reportOn>>[]} elections */
export function summary(state, checkpoints, elections) {
  const findings = state.findings.sorted();
  const failed = new Set(findings.map((finding) => finding.level));
  const unfailed = state.tree.size > 0 ? "pass" : "not checked";
  const isForged = failed.has("chain") || findings.some(({ name }) => name === "CheckpointSignature");
  const newer = findings.length > 0 && findings[0].detail.startsWith(NEWER) && !isForged;
  const verdict = (/** @type {Level} */ level) => (newer ? "not checked" : failed.has(level) ? "fail" : unfailed);
  const { tooNew, unproven } = state;
  const { withheld } = state.completeness;
  const skipped = state.unreadable.entries
    .filter((entry) => !tooNew.includes(entry))
    .map(({ election, index }) => ({ election, index }));
  const skippedKinds = [...state.unreadable.skippedKinds.values()];
  return {
    ...(skipped.length > 0 && { skipped }),
    ...(skippedKinds.length > 0 && { skipped_kinds: skippedKinds }),
    passed: findings.length === 0 && !unproven,
    newer,
    entries: state.tree.size,
    ...(withheld > 0 && { withheld, unproven }),
    checkpoints,
    genesis: hex(state.genesis),
    root: hex(state.tree.root()),
    levels: Object.fromEntries(LEVELS.map((level) => [level, verdict(level)])),
    first: findings[0] ?? null,
    findings,
    recoveries: state.recoveries,
    elections,
    meetings: meetingsOf(state).flatMap((meeting) => {
      const list = /** @type {Election} */ (state.elections.get(meeting.meeting));
      return state.covers(list) ? [{ ...meeting, corrections: correctionsOf(list) }] : [];
    }),
  };
}
