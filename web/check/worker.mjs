// The whole audit, off the page: it may take minutes, and the page goes on answering.

import { inBatches, piecesOf } from "../lib/audit/batches.mjs";
import { findBallot, NoReceipt, readReceiptFile } from "../lib/audit/lookup.mjs";
import { auditAll, NoSuchElection } from "../lib/audit/run.mjs";
import { failTransfer, send, timeLimit } from "../lib/client/nodes.mjs";
import { ExportError } from "../lib/format/export.mjs";
import { workerPool } from "../lib/parallel/worker-pool.mjs";
import { poolSize, runOnAll } from "./pool.mjs";
import { shownCorrection, shownElections } from "./shown.mjs";
import { start } from "./start.mjs";

const TOLD_MS = 250;
const PATIENCE_MS = 3_600_000;

/** By ballot scheme. @type {Record<string, ReturnType<typeof workerPool>>} */
const pools = {};

function workFor(scheme) {
  pools[scheme] ??= workerPool(() => start(`../schemes/${scheme}/worker.mjs`), poolSize());
  return { runner: pools[scheme] };
}

let state = null;
let toldAt = 0;

/** What the page hears on the way: not more often than it can show. */
function tell(step, done, total) {
  if (done < total && performance.now() - toldAt < TOLD_MS) return;
  toldAt = performance.now();
  postMessage({ step, done, total });
}

const TASKS = {
  /** Downloads the record from the first node that gives it, and audits it. */
  nodes: async ({ nodes, path, token, only }) => check(await download(nodes, path, token), only),
  /** Audits a record that the reader has. */
  record: ({ file, only }) => check(file, only),
  /** Looks for the ballot of a receipt in the record that was audited. */
  receipt: async (file) => {
    const ballot = await findBallot(state, readReceiptFile(await file.text()));
    return { ballot, isSkipped: ballot.election !== "" && !state.covers(state.elections.get(ballot.election)) };
  },
};

async function download(nodes, path, token) {
  const headers = token ? { Authorization: `Bearer ${token}` } : {};
  const response = await send(nodes, path, { headers, signal: timeLimit(PATIENCE_MS) });
  const reader = response.body.getReader();
  const next = () => reader.read().catch(failTransfer);
  const parts = [];
  let size = 0;
  for (let read = await next(); !read.done; read = await next()) {
    parts.push(new Blob([read.value])); // The browser may move it to the disk.
    size += read.value.length;
    tell("download", size, Infinity);
  }
  return new Blob(parts);
}

/** `only`: the id in hex of the one election or meeting that the reader came for. */
async function check(file, only = "", related = null) {
  const started = performance.now();
  const records = inBatches(piecesOf(file, (done, total) => tell("read", done, total)));
  const { report, state: read } = await auditAll(records, "", tell, runOnAll, [], related ?? only, workFor);
  for (const pool of Object.values(pools)) pool.close();
  const elections = shownElections(read, report);
  // A result may rest on another round or on an amendment, which was skipped.
  const isIncomplete = elections.some(
    ({ audited: { status, recounted, decision }, amendments }) =>
      status === "tallied" && recounted && (!decision || amendments.some((id) => !read.covers(read.elections.get(id)))),
  );
  if (only && !report.newer && !read.elections.has(only)) return check(file);
  if (only && isIncomplete && !related) return check(file, only, [...read.unreadable.related(only)]);
  state = read;
  return {
    report,
    hasSkipped: [...read.elections.values()].some((election) => election.definition && !read.covers(election)),
    elections,
    meetings: report.meetings.map((meeting) => ({ ...meeting, corrections: meeting.corrections.map(shownCorrection) })),
    seconds: (performance.now() - started) / 1000,
  };
}

function problemOf(error) {
  if (error instanceof ExportError) return "record";
  if (error instanceof NoReceipt) return "receipt";
  if (error instanceof NoSuchElection) return "withheld";
  return error.name === "NoAnswer" ? "unanswered" : "";
}

addEventListener("message", async ({ data: { task, input } }) => {
  try {
    postMessage({ answers: task, ...(await TASKS[task](input)) });
  } catch (error) {
    postMessage({ answers: task, problem: problemOf(error), detail: error.message, refusal: error.refusal });
  }
});
