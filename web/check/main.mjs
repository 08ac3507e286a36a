// Check everything: /check/#ID. The whole audit in the reader's own browser, and one's own ballot in it.

import { hex, unbase64url } from "../lib/format/bytes.mjs";
import { api, recoverFrom } from "../ui/api.mjs";
import { button, notice, progress } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing, openPage } from "../ui/page.mjs";
import { SignIn } from "../ui/signin.mjs";
import { Auditor } from "./auditor.mjs";
import { limits } from "./limits.mjs";
import {
  electionResults,
  endingNotice,
  endingOf,
  explained,
  levelList,
  meant,
  passedNotice,
  RECORD_LEVELS,
} from "./report.mjs";
import { trusted } from "./trust.mjs";

/** @type {import("../ui/code-signin.mjs").CodeSignIn | undefined} */
let signIn;
const wanted = location.hash.slice(1);
/** `answer` is what the audit came to, `ballot` what became of the reader's own. */
const state = {
  running: false,
  progress: null,
  answer: null,
  ballot: null,
  receipt: null,
  over: false,
  fromFile: "",
  fingerprint: "",
  /** The one election or meeting to check in full, in hex. Empty for all. */
  only: hex(unbase64url(wanted) ?? new Uint8Array()),
  /** Whether the download is narrowed to that one's family. */
  isNarrowed: unbase64url(wanted)?.length === 16,
  /** The sign-in, while an admin is asked for. */
  adminEntrance: null,
  /** The file that was audited, if any. */
  record: null,
  /** The size of the download, or 0 if it is not known. */
  megabytes: 0,
};

function change(news) {
  Object.assign(state, news);
  page.update();
}

async function audit(task, input, fromFile = "") {
  change({
    running: true,
    progress: null,
    answer: null,
    ballot: null,
    adminEntrance: null,
    fromFile,
    record: input.file,
  });
  const answer = await auditor.ask(task, { ...input, only: state.only });
  change({ running: false, answer });
  if (state.receipt && answer.report) await look(state.receipt);
}

/** @param {string} route */
const ledgerPath = (route) => `/api/ledger/${route}${state.isNarrowed ? `?election=${wanted}&widen=1` : ""}`;

/** Downloads the reader's extract, and audits it. The reader says who they are only if the node asks. */
async function everything() {
  const source = { nodes: api.nodes, path: ledgerPath("export") };
  await audit("nodes", source);
  const token = state.answer.refusal === "NotAuthenticated" && (await api.accessToken().catch(() => ""));
  if (token) await audit("nodes", { ...source, token });
  if (isOutsider(state.answer.refusal)) await askWho().catch(recoverFrom);
}

const isOutsider = (refusal) => ["NotAuthenticated", "InvalidToken", "NotAReader"].includes(refusal);
const isAdmin = () => Boolean(api.user?.roles.includes("admin"));

/** Audits the whole log, which only an admin gets. It asks for her login first, unless the page has it. */
async function wholeLog() {
  const token = isAdmin() && (await api.accessToken().catch(() => ""));
  if (!token) return askAdmin(false);
  state.isNarrowed = false;
  await audit("nodes", { nodes: api.nodes, path: ledgerPath("export"), token });
  if (isOutsider(state.answer.refusal)) await askWho().catch(recoverFrom);
}

/** @param {boolean} wasRefused Whether somebody has just signed in who is no admin. */
function askAdmin(wasRefused) {
  const onDone = () => (isAdmin() ? wholeLog() : askAdmin(true));
  change({ adminEntrance: { signIn: Object.assign(new SignIn(page, onDone, ""), { needsRole: true }), wasRefused } });
}

/** A member with a voting code may have no mailbox. */
async function askWho() {
  const { CodeSignIn, WORDS } = await import("../ui/code-signin.mjs");
  await page.learn(WORDS);
  signIn = new CodeSignIn(page, everything, { mail: new SignIn(page, everything) });
  page.update();
}

/** A voter's receipt is small and JSON; anything else is taken for a record. */
async function take(file) {
  if (!file || state.running) return;
  const start = await file.slice(0, 1).text();
  if (start !== "{") return audit("record", { file }, file.name);
  change({ receipt: file });
  return state.answer?.report ? look(file) : everything();
}

/** Checks the other elections too. */
function widen() {
  Object.assign(state, { only: "", isNarrowed: false });
  return state.fromFile ? audit("record", { file: state.record }, state.fromFile) : everything();
}

async function look(file) {
  const { ballot, problem, isSkipped } = await auditor.ask("receipt", file);
  const mayBeWithheld = ballot?.election === "" && state.isNarrowed && !state.fromFile;
  if (isSkipped || mayBeWithheld) return widen();
  change({ ballot: ballot ?? { found: problem === "receipt" ? "unread" : "other", title: "" }, receipt: null });
}

function view() {
  return html`
    <h1>${t(wanted ? "verify" : "check.title")}</h1>
    ${state.answer ? nothing : html`<p>${t("check.about")} ${state.megabytes && !state.fromFile ? t("check.size", { size: state.megabytes }) : nothing}</p>`}
    ${state.running ? running() : state.answer ? outcome(state.answer) : begin()}
    ${state.running ? nothing : drop()}
  `;
}

const begin = () =>
  html`<div class="actions">${button(t("check.start"), { kind: "main", onClick: everything })}</div>${scope(null)}`;

/** What the check shows, beside what it cannot show. */
const scope = (report, checked = []) => html`
  <div class="scope"><section><h2>${t("check.shows")}</h2>${levelList(report)}</section>${limits(t("check.cannot"), checked)}</div>
`;

/** The same for an election without a count, of which only the record can be checked. */
const recordScope = (report) => html`
  <div class="scope">
    <section><h2>${t("check.shows")}</h2>${levelList(report, "", RECORD_LEVELS)}</section>
    <section class="limits"><h2>${t("check.cannot")}</h2><ul><li>${t("check.cannot.page")}</li></ul></section>
  </div>
`;

function running() {
  const { step = "download", done = 0, total = 0 } = state.progress ?? {};
  const known = Number.isFinite(total) && total > 0;
  const label = known ? t(`check.${step}`, { done, total }) : t("check.download", { size: (done / 1e6).toFixed(1) });
  return html`${progress({ label, value: known ? done / total : undefined })}${levelList(null, step)}<p class="hint">${t("check.stay")}</p>`;
}

function outcome({ report, elections, meetings, hasSkipped, seconds, problem, detail, refusal }) {
  if (isOutsider(refusal)) {
    const text = t(refusal === "NotAReader" ? "refused.NotAReader" : "check.members");
    if (state.adminEntrance) return adminOffer();
    return html`${notice({ text })}${signIn?.view()}${refusal === "NotAReader" ? adminOffer() : nothing}`;
  }
  if (!report) {
    const retry = html`<div class="actions">${button(t("check.again"), { kind: "main", onClick: everything })}</div>`;
    const title = t(problem === "unanswered" ? "error.unanswered" : `check.problem.${problem || "bug"}`);
    return html`${notice({ kind: "bad", title, text: problem ? "" : detail })}${retry}`;
  }
  const ending = report.passed && endingOf(elections, meetings, wanted);
  // The results of other elections must not stand in for one that has none.
  const subjects = ending ? meant(elections, wanted) : elections;
  const isIncomplete = Boolean(report.unproven) && !report.first;
  const isFaultless = report.passed || isIncomplete;
  const opened = isFaultless && ending !== "voteless" ? subjects.filter(({ eid }) => eid.length > 0) : [];
  const mayLackVotes = meant(elections, wanted).some((election) => election.wasRunningAtRecovery);
  const recoveryNotice = ({ index }) =>
    mayLackVotes
      ? notice({ kind: "warn", text: t("check.recovered", { index }) })
      : notice({ text: t("check.recovered.unaffected", { index }) });
  const headline = ending ? endingNotice(ending) : passedNotice(meant(opened, wanted), mayLackVotes);
  const took = t("check.took", {
    entries: report.entries,
    count: Math.ceil(seconds),
    source: state.fromFile || location.host,
  });
  return html`
    ${report.passed ? headline : explained(report)}
    ${isIncomplete ? adminOffer() : nothing}
    ${report.recoveries.map(recoveryNotice)}
    ${report.passed && report.forks ? notice({ text: t("check.forked") }) : nothing}
    ${state.ballot ? ballotNotice(state.ballot) : nothing}
    ${mayLackVotes && state.ballot?.found === "missing" ? html`<p>${t("ballot.missing.restored")}</p>` : nothing}
    ${ending ? recordScope(report) : scope(report, meant(opened, wanted))}
    ${isFaultless ? electionResults(subjects, meetings, wanted) : nothing}
    ${trusted(meant(opened, wanted), state.fingerprint, (fingerprint) => change({ fingerprint }))}
    ${report.skipped ? html`<p class="soft">${t("check.skipped.newer")}</p>` : nothing}
    ${report.skipped_kinds ? html`<p class="soft">${t("check.skipped.kinds", { kinds: report.skipped_kinds.map(({ kind }) => kind).join(", ") })}</p>` : nothing}
    ${hasSkipped ? html`<p class="soft">${t("check.skipped")}</p><p>${button(t("check.others"), { onClick: widen })}</p>` : nothing}
    ${report.withheld ? extractNote(report, hasSkipped) : nothing}
    <details><summary>${t("check.details")}</summary>
      <p class="small">${took} ${t("check.compare")}</p>
      <dl><dt>${t("check.genesis")}</dt><dd><code>${report.genesis}</code></dd><dt>${t("check.root")}</dt><dd><code>${report.root}</code></dd></dl>
      <p><a href="/log/">${t("check.servers")}</a></p>
    </details>
  `;
}

/** Says that an extract was checked, and offers more of the log. */
const extractNote = ({ withheld, unproven }, hasSkipped) => html`
  <p class="soft">${t("check.extract", { number: withheld })}</p>
  ${state.isNarrowed && !state.fromFile && !hasSkipped ? html`<p>${button(t("check.widen"), { onClick: widen })}</p>` : nothing}
  ${unproven || (state.isNarrowed && !state.fromFile) ? nothing : adminOffer()}
`;

function adminOffer() {
  if (!state.adminEntrance) return html`<p>${button(t("check.admin"), { onClick: wholeLog })}</p>`;
  const { signIn, wasRefused } = state.adminEntrance;
  const refusal = wasRefused && signIn.asksAddress ? notice({ kind: "warn", text: t("refused.403") }) : nothing;
  return html`<div class="card"><h2>${t("check.admin")}</h2>${refusal}${signIn.view()}</div>`;
}

const KINDS = { counted: "good", published: "good", recorded: "good", missing: "bad", other: "bad", unread: "warn" };

const ballotNotice = ({ found, title }) =>
  notice({ kind: KINDS[found], title: t(`ballot.${found}`), text: t(`ballot.${found}.about`, { title }) });

function drop() {
  const over = (is) => (event) => {
    event.preventDefault();
    if (state.over !== is) change({ over: is });
  };
  const dropped = (event) => {
    over(false)(event);
    take(event.dataTransfer.files[0]);
  };
  return html`
    <section class="drop ${state.over ? "over" : ""}" @dragover=${over(true)} @dragleave=${over(false)} @drop=${dropped}>
      <h2>${t("check.own")}</h2>
      <p>${t("check.own.about")}</p>
      <label class="button">${t("check.pick")}<input class="unseen" type="file" @change=${({ target }) => take(target.files[0])} /></label>
    </section>
  `;
}

const page = await openPage({
  areas: ["check", "trust", "election", "charts", "corrections"],
  guide: "/help/reference/audit",
  view,
});
const auditor = new Auditor((told) => change({ progress: told }));
// Whom to ask is shown only to those who may see the election.
const about = (path) => api.get(path).catch(() => null);
about(ledgerPath("export/size")).then((size) => size && change({ megabytes: Math.ceil(size.bytes / 1e5) / 10 }));
const id = encodeURIComponent(wanted);
const election = wanted && ((await about(`/api/elections/${id}`)) ?? (await about(`/api/meetings/${id}/status`)));
if (election) {
  page.help = { name: election.organised_by, contact: election.contact };
  page.update();
}
