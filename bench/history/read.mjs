// Reads an export as the check page or a trustee's page does: node read.mjs check|trustee EXPORT GENESIS ELECTION
//
// Prints the processor time, and the memory that the page still holds at the end.

import { openAsBlob } from "node:fs";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { inBatches, piecesOf } from "../../web/lib/audit/batches.mjs";
import { auditAll } from "../../web/lib/audit/run.mjs";
import { hex, unbase64url, unhex } from "../../web/lib/format/bytes.mjs";
import { AuditedLog } from "../../web/schemes/mixnet/trustee/audited-log.mjs";

const [page, path, genesis, election] = process.argv.slice(2);
const file = await openAsBlob(path);

async function check() {
  const only = hex(unbase64url(election));
  const { report, state } = await auditAll(inBatches(piecesOf(file)), genesis, undefined, undefined, [], only);
  if (!report.passed) throw new Error(`the audit failed with ${report.first.name}`);
  return state;
}

async function trustee() {
  const account = { ask: async () => new Response(ReadableStream.from(piecesOf(file))) };
  const log = new AuditedLog(account, { genesis: unhex(genesis), follow: async () => {} }, election, {});
  await log.catchUp();
  return log.state;
}

const state = await { check, trustee }[page]();
const { user, system } = process.cpuUsage();
setFlagsFromString("--expose-gc");
await runInNewContext("gc")({ execution: "async" });
runInNewContext("gc")();
const { heapUsed, arrayBuffers } = process.memoryUsage();
const figures = { entries: state.tree.size, cpu_s: (user + system) / 1e6, held_mb: (heapUsed + arrayBuffers) / 1e6 };
console.log(JSON.stringify(figures));
