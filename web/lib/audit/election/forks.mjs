// @ts-check
// Forks of the log: their evidence, and the elections that may have lost ballots in them.

import { sha256 } from "../../cryptography/sha256.mjs";
import { base64url, equal, hex, toBigInt } from "../../format/bytes.mjs";
import { NoteError, verifyNote } from "../../format/checkpoint.mjs";
import { headerFields, leafOf } from "../../format/entry.mjs";
import { FrameError } from "../../format/frame.mjs";
import { isIncluded, leafHash } from "../../format/merkle.mjs";
import { ensure } from "../book.mjs";
import { votingNodes } from "./nodes.mjs";

/**
 * @import { Step, Topic } from "../book.mjs"
 * @import { AuditState } from "../state.mjs"
 * @import { Election } from "../tables.mjs"
 * @typedef {{fork: string, lostAt: number, recordedAt: number, recordedUs: bigint}} RecordedFork
 */

/** @param {unknown} condition @param {string} detail */
const ensureProven = (condition, detail) => ensure(condition, "signatures", "ForkMisstated", detail);

/** Reads a header's index, and the hash of the entry before it. Throws FrameError. @param {Uint8Array} header */
function linkOf(header) {
  const { index, prevHash } = headerFields(header);
  if (index.length !== 8) throw new FrameError("a number of another length");
  return { index: Number(toBigInt(index)), prevHash };
}

/**
 * Checks that a majority signed a log with this entry. Throws Violation, FrameError, NoteError.
 * @param {AuditState} state @param {Uint8Array} header @param {Uint8Array[]} proof @param {Uint8Array} note
 */
async function ensureInCheckpoint(state, header, proof, note) {
  const { size, root } = await verifyNote(note, state.members?.origin, votingNodes(state));
  const { index } = linkOf(header);
  const isProven = index > 0 && isIncluded(leafHash(leafOf(header)), index - 1, Number(size), proof, root);
  ensureProven(isProven, "an entry is not in its checkpoint");
}

/** @param {Step<"ForkRecorded">} step */
function aForkIsRecordedOnce({ state, event }) {
  const ids = [event.lost_header, event.kept_header].map((header) => hex(sha256(header)));
  ensureProven(!state.forks.some(({ fork }) => ids.includes(fork)), "this fork was recorded before");
}

/** @param {Step<"ForkRecorded">} step */
async function aMajoritySignedBothBranches({ state, event }) {
  ensureProven(votingNodes(state).length > 1, "the signature of a lone node proves no fork");
  ensureProven(!equal(event.lost_header, event.kept_header), "both entries are the same");
  try {
    const lost = linkOf(event.lost_header);
    const kept = linkOf(event.kept_header);
    ensureProven(lost.index === kept.index && equal(lost.prevHash, kept.prevHash), "they follow different entries");
    await ensureInCheckpoint(state, event.lost_header, event.lost_proof, event.lost_note);
    await ensureInCheckpoint(state, event.kept_header, event.kept_proof, event.kept_note);
  } catch (error) {
    if (!(error instanceof FrameError || error instanceof NoteError)) throw error;
    ensureProven(false, `the evidence proves no fork: ${error.message}`);
  }
}

/** @param {Step<"ForkRecorded">} step */
function forkRecorded({ state, index, timeUs, event: { lost_header: header } }) {
  state.forks.push({ fork: hex(sha256(header)), lostAt: linkOf(header).index, recordedAt: index, recordedUs: timeUs });
}

/** @type {Topic} */
export const FORKS = {
  ForkRecorded: { rules: [aForkIsRecordedOnce, aMajoritySignedBothBranches], changes: [forkRecorded] },
};

/**
 * Tells whether people could vote between the last common entry and the record of the fork.
 * @param {Election} election @param {RecordedFork} fork
 */
function wasOpenDuring({ definition, status, openedAt, opensUs, closedAt }, { lostAt, recordedAt, recordedUs }) {
  const hadBegun = definition !== null && openedAt < recordedAt && opensUs <= recordedUs;
  const hadEnded = closedAt > 0 && closedAt < lostAt;
  return hadBegun && !hadEnded && status !== "cancelled";
}

/**
 * Reports each fork, with a finding for each of these elections that was open during it.
 * @param {AuditState} state @param {Election[]} elections
 */
export const checkForks = (state, elections) =>
  state.forks.map((fork) => {
    const ids = elections.filter((election) => wasOpenDuring(election, fork)).map(({ id }) => id);
    for (const id of ids) {
      const detail = `election ${base64url(id)} may have lost ballots, because the log forked at entry ${fork.lostAt}`;
      state.find("ballots", "OpenDuringFork", fork.recordedAt, detail);
    }
    return { fork: fork.fork, lost_at: fork.lostAt, recorded_at: fork.recordedAt, elections: ids.map(hex) };
  });
