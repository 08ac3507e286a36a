// The second verifier: audits exports with nothing but web/lib/ and WebCrypto.
//
//   node verify.mjs EXPORT... [--genesis HASH] [--organiser-key FINGERPRINT]... [--json]
//
// With --json one line a file. Exit status: 0 when all pass, 1 when one fails, 2 for wrong usage, and if none fails,
// 3 when one has no verdict, and 4 when one is incomplete.

import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { NO_EXPORT, readExport } from "../format/export.mjs";
import { NEWER } from "../format/newer.mjs";
import { audit, NoSuchElection } from "./run.mjs";

const USAGE = "usage: node verify.mjs EXPORT... [--genesis HASH] [--organiser-key FINGERPRINT]... [--json]";

/** @type {import("node:util").ParseArgsOptionsConfig} */
const OPTIONS = {
  genesis: { type: "string", default: "" },
  "organiser-key": { type: "string", multiple: true, default: [] },
  json: { type: "boolean", default: false },
};

const PASSED = 0;
const FAILED = 1;
const NO_VERDICT = 3;
const INCOMPLETE = 4;

const ENDINGS = { concluded: "concluded without a vote", unopened: "ended without being opened" };

function read() {
  try {
    const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
    const genesis = String(values.genesis);
    const typed = /** @type {string[]} */ (values["organiser-key"]);
    const organisers = typed.map((one) => one.replace(/[\s-]/g, "").toLowerCase());
    const areHashes = [...(genesis ? [genesis] : []), ...organisers].every((one) => /^[0-9a-f]{64}$/i.test(one));
    if (positionals.length && areHashes) return { genesis, organisers, json: values.json, files: positionals };
  } catch {
    // Told below.
  }
  console.error(USAGE);
  process.exit(2);
}

/** @param {import("./history.mjs").Correction[]} corrections */
function showCorrections(corrections) {
  for (const { index, kind, count } of corrections)
    console.log(`    corrected at entry ${index}: ${kind}${count ? ` ${count}` : ""}`);
}

function show(file, report) {
  console.log(`${file}: ${report.entries} entries, ${report.checkpoints} checkpoints, genesis ${report.genesis}`);
  if (report.withheld)
    console.log(
      `  this is an extract: it withholds ${report.withheld} entries about other elections and about accounts`,
    );
  for (const { level, name, index, detail } of report.findings)
    console.log(`  ${level} ${name} at entry ${index}: ${detail}`);
  for (const { index } of report.recoveries)
    console.log(`  NOTICE: recovered at entry ${index}, entries may be missing`);
  for (const fork of report.forks ?? []) console.log(`  NOTICE: forked at entry ${fork.lost_at}, entries were lost`);
  for (const { kind, first, entries } of report.skipped_kinds ?? [])
    console.log(`  NOTICE: skipped the unknown kind ${kind} (entries: ${entries}, the first is ${first})`);
  for (const { meeting, state, corrections, sittings } of report.meetings) {
    console.log(`  meeting ${meeting}: ${state}`);
    for (const { number, index, quorum, quorum_by: unit } of sittings) {
      // A dishonest leader can write any text there, and this goes to a terminal.
      const text = quorum ? `${quorum.replace(/[^ -~]/g, "?")} by ${unit}` : "those present";
      console.log(`    NOTICE: sitting ${number} was called at entry ${index}, with the quorum: ${text}`);
    }
    showCorrections(corrections);
  }
  for (const { election, status, accounting, recounted, disputed, ...more } of report.elections) {
    const numbers = Object.entries(accounting).map(([name, number]) => `${name} ${number}`);
    const state = ENDINGS[more.ending] ?? status;
    const notes = [state, recounted ? "recounted" : "not recounted", ...(disputed ? ["disputed"] : [])];
    console.log(`  election ${election}: ${[...notes, ...numbers].join(", ")}`);
    showCorrections(more.corrections.filter((one) => !one.on_list));
    for (const { question, verdict, of, voters } of more.at_opening) {
      const earlier = of === "roll" ? "voters of the opening" : "members with whom the meeting began";
      console.log(`    NOTICE: with the ${voters} ${earlier}, question ${question + 1} would have: ${verdict}`);
    }
    if (more.codes_unsigned) console.log(`    NOTICE: replaced codes NOT SIGNED with its key: ${more.codes_unsigned}`);
  }
  for (const {
    election,
    way,
    fingerprint,
    confirmed,
    codes_replaced: replaced,
    codes_added: added,
  } of report.elections) {
    const key = `key ${fingerprint} ${confirmed ? "as pinned" : "CONFIRMED BY NOBODY"}`;
    const codes = fingerprint && `, codes replaced ${replaced}, added ${added}, ${key}`;
    console.log(`  election ${election}: way ${way}${codes}`);
  }
  for (const { election, proxies_given: given, proxies_used: used } of report.elections) {
    if (given || used) console.log(`  election ${election}: proxies in force ${given}, used ${used}`);
  }
  for (const { meeting, unsigned } of report.meetings.filter((one) => one.code_file_lost)) {
    console.log(
      `  NOTICE: meeting ${meeting} went on without its code file, in the votes: ${unsigned.join(", ") || "none"}`,
    );
  }
  const rounds = report.elections.flatMap((election) => (election.rounds ?? []).flat());
  const changed = [...new Set(rounds.filter(({ changes }) => changes.length).map(({ election }) => election))];
  const reservation = changed.length ? `; but the organiser CHANGED a further round: ${changed.join(", ")}` : "";
  if (report.newer) console.log(`audit: no verdict, ${NEWER}`);
  else if (isIncomplete(report)) {
    console.log(
      `All that is shown is right. But ${report.unproven} withheld entries are older than labels, so nothing proves that ` +
        "they belong to other elections. Only the whole log settles that: ask an admin to audit it.",
    );
    console.log(`audit: incomplete${reservation}`);
  } else console.log(`audit: ${report.passed ? "PASS" : "FAIL"}${reservation}`);
}

const isIncomplete = (report) => !report.passed && !report.findings.length;

/** Reads a file, or says why it cannot. @param {string} file */
function bytesOf(file) {
  try {
    return new Uint8Array(readFileSync(file));
  } catch (error) {
    console.error(`audit: no verdict, ${file} cannot be read: ${/** @type {Error} */ (error).message}`);
    return null;
  }
}

/** Audits a file, prints the report, and returns its exit status. @param {string} file */
async function verify(file) {
  const bytes = bytesOf(file);
  if (!bytes) return NO_VERDICT;
  const report = await audit(readExport(bytes), genesis.toLowerCase(), undefined, organisers).catch((error) => {
    if (!(error instanceof NoSuchElection)) throw error;
    console.error(`audit: no verdict on ${file}: ${error.message}. Download it again, signed in as one of its readers`);
  });
  if (!report) return NO_VERDICT;
  const isNoExport = !report.entries && report.findings[0]?.detail === NO_EXPORT;
  if (json) console.log(JSON.stringify(report));
  else if (isNoExport) console.log(`audit: no verdict, ${file} is ${NO_EXPORT}`);
  else show(file, report);
  if (isNoExport || report.newer) return NO_VERDICT;
  if (isIncomplete(report)) return INCOMPLETE;
  return report.passed ? PASSED : FAILED;
}

const { files, genesis, organisers, json } = read();
const statuses = [];
for (const file of files) statuses.push(await verify(file));
process.exitCode = [FAILED, NO_VERDICT, INCOMPLETE].find((status) => statuses.includes(status)) ?? PASSED;
