// @ts-check
// The audit of an export: records in, a report out. Nothing in the export is believed for being there.

import { turns } from "../client/turns.mjs";
import { base64url, hex, unhex } from "../format/bytes.mjs";
import { ExportError } from "../format/export.mjs";
import { ChainCheck } from "./chain.mjs";
import { runHere } from "./checks.mjs";
import { decisionsIn } from "./decisions.mjs";
import { checkForks } from "./election/forks.mjs";
import { EventError, isMarkedWrongly, readEvent, UnknownKind } from "./events.mjs";
import { Lookahead } from "./lookahead.mjs";
import { meetingsOf, reportOn, summary } from "./report.mjs";
import { AuditState } from "./state.mjs";
import { take } from "./topics.mjs";
import { namedElection } from "./unreadable.mjs";

/**
 * @import { Run } from "./checks.mjs"
 * @typedef {(step: "check" | "count", done: number, total: number) => void} Tell
 * @typedef {AsyncIterable<{records: Iterable<any>}>} Batches
 */

/** An extract is sound, but lacks what was asked for. So there is no verdict. */
export class NoSuchElection extends Error {}

/**
 * Audits records (see `readExport`). Throws NoSuchElection.
 * @param {Iterable<any>} records
 * @param {string} [pinned] The hash of the genesis in hex, or empty.
 * @param {Tell} [tell] Hears how far it is.
 * @param {string[]} [organisers] Fingerprints in hex that the auditor knows to be an organiser's.
 */
export const audit = async (records, pinned, tell, organisers) =>
  (await auditAll(records, pinned, tell, runHere, organisers)).report;

/**
 * The same, with `state`, all that was read of the log.
 * @param {Iterable<any> | Batches} records Batches need less memory: see `inBatches`.
 * @param {string} [pinned]
 * @param {Tell} [tell]
 * @param {Run} [run] Does the jobs that take most of the time.
 * @param {string[]} [organisers]
 * @param {string | string[]} [only] The ids in hex of elections or meetings. The whole log is still read, but the keys,
 *   ballots and counts of other elections are not checked, and the report leaves those elections out. Unrelated ones
 *   that a newer version wrote are skipped.
 * @param {AuditState["workFor"]} [workFor]
 */
export async function auditAll(
  records,
  pinned = "",
  tell = () => {},
  run = runHere,
  organisers = [],
  only = "",
  workFor = () => ({}),
) {
  const state = new AuditState(only);
  state.workFor = workFor;
  const chain = new ChainCheck(state, pinned);
  await readAll(records, state, chain, run);
  await state.settle(run, (done, total) => tell("check", done, total));
  requireShown(state);
  for (const { level, name, index, detail } of state.tooNew) state.find(level, name, index, detail);
  for (const id of state.elections.keys()) if (state.unreadable.affecting(id).length) state.elections.delete(id);
  const covered = [...state.elections.values()].filter((election) => !election.isList && state.covers(election));
  const sizes = covered.map((election) => election.scheme?.ballots(election).length ?? 0);
  const total = sizes.reduce((sum, size) => sum + size, 0);
  const elections = [];
  let counted = 0;
  for (const [at, election] of covered.entries()) {
    elections.push(await reportOn(state, election, run, (done) => tell("count", counted + done, total)));
    counted += sizes[at];
  }
  const unsigned = new Set(meetingsOf(state).flatMap((meeting) => meeting.unsigned));
  const decisions = decisionsIn(state);
  for (const election of elections) {
    Object.assign(election, decisions.get(election.election));
    election.confirmed = organisers.includes(election.fingerprint) && !unsigned.has(election.election);
  }
  for (const known of new Set(organisers)) {
    if (state.tooNew.length || elections.some((election) => election.fingerprint === known)) continue;
    state.find("signatures", "OrganiserKeyDiffers", state.tree.size, `no election has the fingerprint ${known}`);
  }
  const forks = checkForks(state, covered);
  return { report: { ...summary(state, chain.checkpoints, elections), ...(forks.length > 0 && { forks }) }, state };
}

/** Throws NoSuchElection if a sound extract lacks an election that was asked for, or withholds all. @param {AuditState} state */
function requireShown({ completeness, findings, only }) {
  if (!completeness.withheld || findings.total) return;
  const missing = only.find((id) => !completeness.shows(id));
  if (missing) throw new NoSuchElection(`this extract does not show the election ${base64url(unhex(missing))}`);
  if (completeness.isEmpty) throw new NoSuchElection("this extract withholds every election");
}

/** @param {Iterable<any> | Batches} records @param {AuditState} state @param {ChainCheck} chain @param {Run} run */
async function readAll(records, state, chain, run) {
  let end = null;
  let isExport = true;
  try {
    for await (const batch of Symbol.asyncIterator in records ? records : [{ records }]) {
      if (state.waiting.length) await state.settle(run);
      state.forgetOthers();
      await readRecords(batch.records, state, chain, (record) => {
        end = record;
      });
    }
  } catch (error) {
    if (!(error instanceof ExportError)) throw error;
    state.find("structure", "MalformedExport", state.tree.size + 1, error.message);
    isExport = state.tree.size > 0;
  }
  if (isExport) chain.end(end);
}

/**
 * Reads records into the state. A program that follows a growing log calls it again with each batch. Throws ExportError.
 * @param {Iterable<any>} records @param {AuditState} state @param {ChainCheck} chain @param {(end: any) => void} [onEnd]
 */
export async function readRecords(records, state, chain, onEnd = () => {}) {
  const turn = turns();
  let hasEnded = false;
  state.records = new Lookahead(records);
  for (const record of state.records) {
    if (hasEnded) return state.find("structure", "ExportGoesOn", state.tree.size + 1, "a record follows the end");
    hasEnded = record.type === "end";
    if (hasEnded) onEnd(record);
    else if (record.type === "checkpoint") chain.checkpoint(record.note);
    else if (record.type === "withheld") chain.withheld(record.leaf);
    else await takeEntry(state, await chain.entry(record.header, record.public));
    await turn();
  }
}

/** @param {AuditState} state @param {any} entry Null if its payload cannot be believed. */
async function takeEntry(state, entry) {
  const index = state.tree.size; // Of a log put together from pieces, the header may say otherwise.
  if (entry === null || state.unreadable.skips(entry, index)) return;
  let event;
  try {
    event = readEvent(entry);
  } catch (error) {
    if (!(error instanceof EventError || error instanceof UnknownKind)) throw error;
    if (error instanceof UnknownKind) {
      const election = namedElection(entry.publicPart);
      state.unreadable.add({ level: "structure", name: "UnknownKind", index, detail: error.message, election });
    } else state.findBrokenRule("structure", "MalformedEvent", index, error.message);
    return;
  }
  if (isMarkedWrongly(entry.kind, event)) {
    const detail = "it says that no count depends on it, which its kind does not declare";
    state.findBrokenRule("structure", "NotSkippable", index, detail);
  }
  const election = event.election && state.elections.get(hex(event.election));
  const { timeUs, digest, hash, kind } = entry;
  await take({ state, index, timeUs, digest, hash, kind, event, election });
}
