// An election for its readers, or for everybody once it is published: /e/#ID. Its state, questions and result.

import { isNamed } from "../lib/scheme/name.mjs";
import { api, explain, isOutsider, recoverFrom } from "../ui/api.mjs";
import { attachmentList } from "../ui/attachments.mjs";
import { BallotFiles } from "../ui/ballot-files.mjs";
import { roundChangeNotices } from "../ui/charts/rounds.mjs";
import { turnoutView } from "../ui/charts/turnout.mjs";
import { resultView } from "../ui/charts.mjs";
import { asWritten, notice, progress, table } from "../ui/components.mjs";
import { annulment, correctionList, replacementLabel, restoreNotice } from "../ui/corrections.mjs";
import { locale, moment, t } from "../ui/i18n.mjs";
import { listsView } from "../ui/lists.mjs";
import { fullText } from "../ui/motion.mjs";
import { NamedVotes, namedHeading } from "../ui/named-votes.mjs";
import { html, nothing, openPage } from "../ui/page.mjs";
import { worded } from "../ui/rules.mjs";
import { SignIn } from "../ui/signin.mjs";
import { linked, prose } from "../ui/text.mjs";
import { unopposedView } from "../ui/unopposed.mjs";
import { countSentence, isPaused, methodSentence, stateSentence } from "./state.mjs";

const AGAIN_MS = 20_000;
const ENDED = ["tallied", "cancelled"];

const id = location.hash.slice(1);
const state = {
  election: null,
  results: null,
  turnout: null,
  servers: 0,
  asksWho: false,
  isConcluded: false,
  wantsNames: false,
  problem: "",
};

async function load() {
  const path = `/api/elections/${id}`;
  try {
    const [election, results] = await Promise.all([api.get(path), api.get(`${path}/results`)]);
    if (election.meeting === id) return location.replace(`/meeting/#${id}`);
    Object.assign(state, { election, results, asksWho: false, problem: "" });
    page.help = { name: election.organised_by, contact: election.current_contact };
    page.title = election.title;
    if (!ENDED.includes(election.status) || results.attestations.length < state.servers) setTimeout(load, AGAIN_MS);
  } catch (error) {
    state.isConcluded = error.refusal === "UnknownElection" && (await isConcluded());
    state.asksWho = false;
    if (isOutsider(error)) await askWho(error);
    state.problem = state.asksWho ? "" : explain(error).text;
  }
  page.update();
  if (state.election) await loadMore(path);
}

/** Asks the log whether the election ended without a vote. The API then shows it only to its committee. */
async function isConcluded() {
  const record = await api.get(`/api/ledger/events?kind=ElectionCancelled&election=${id}`).catch(() => null);
  return Boolean(record?.events.some(({ meaning }) => meaning === "ElectionConcluded"));
}

/** Even in a published vote, only its readers see who voted how. @param {unknown} refusal */
function askForNames(refusal) {
  state.wantsNames = true;
  return askWho(refusal);
}

/** @param {unknown} refusal */
async function askWho(refusal) {
  const mail = new SignIn(page, signedIn);
  mail.showRefusal(refusal);
  signIn = (await letterSignIn(mail).catch((error) => void recoverFrom(error))) ?? mail;
  state.asksWho = true;
}

async function signedIn() {
  if (state.wantsNames) await namedVotes.load(id);
  await load();
}

/** A member with a voting code may have no mailbox. Null in an election without codes. @param {SignIn} mail */
async function letterSignIn(mail) {
  const { way, fingerprint } = await api.get(`/api/elections/${id}/sign-in`);
  if (!fingerprint) return null;
  const { CodeSignIn, WORDS } = await import("../ui/code-signin.mjs");
  await page.learn(WORDS);
  const letter = new CodeSignIn(page, signedIn, { election: { id, fingerprint }, mail });
  letter.isChosen = way === "code";
  return letter;
}

/** What the page can do without. */
async function loadMore(path) {
  state.turnout = await api.get(`${path}/turnout`).catch(() => null);
  state.servers = (await api.get("/api/nodes").catch(() => ({ nodes: [] }))).nodes.length;
  page.update();
}

function view() {
  if (!id) return html`<h1>${t("e.nolink")}</h1><p>${t("e.nolink.about")}</p><p><a href="/">${t("e.home")}</a></p>`;
  if (state.isConcluded) return html`<h1>${t("e.concluded")}</h1><p>${t("e.concluded.about")}</p>${timelineLink()}`;
  if (state.asksWho) return signInView();
  if (state.problem) return html`<h1>${t("e.trouble")}</h1>${notice({ kind: "bad", text: state.problem })}`;
  if (!state.election) return html`<h1>${t("e.loading")}</h1>`;
  return electionView(state.election);
}

function signInView() {
  const [title, reason] = state.wantsNames ? ["named.list", "named.members"] : ["e.signin", "e.signin.about"];
  return html`<div class="column">
    <h1>${t(title)}</h1>
    ${signIn.isWaiting ? nothing : html`<p>${t(reason)}</p>`}
    <div class="card">${signIn.view()}</div>
  </div>`;
}

function electionView(election) {
  return html`
    <header class="about">
      ${election.organised_by ? html`<p class="soft">${election.organised_by}</p>` : nothing}
      <h1>${asWritten(election.title)}</h1>
      ${lead(election)}
      ${isNamed(election) && !needsNoVote(election) ? html`<p>${t("e.named")}</p>` : nothing}
      ${warnings(election)} ${roundChangeNotices(election)}
      ${election.first_round ? html`<p><a href="/e/#${election.first_round}">${t("e.first")}</a></p>` : nothing}
      ${election.second_round && election.second_round_status !== "draft" ? html`<p><a href="/e/#${election.second_round}">${t("e.second")}</a></p>` : nothing}
      ${mainButton(election)}
      ${lines(election.description)} ${attachmentList(page, id, election.attachments)}
    </header>
    ${state.results.tally ? resultView(state.results, { servers: state.servers }) : unopposedView(state.results)}
    ${election.status === "tallied" ? html`<p><a href="/check/#${id}">${t("e.check")}</a></p>` : nothing}
    ${isNamed(election) && election.status === "tallied" ? namedVotes.view(id, election.questions, namedHeading(id, state.results)) : nothing}
    ${needsNoVote(election) ? timelineLink() : sides(election)}
    ${correctionList(election.corrections)}
    ${election.status === "tallied" ? [accounting(state.results.accounting), ballotFiles.view(id, election.questions)] : nothing}
    ${needsNoVote(election) ? nothing : ballot(election)}
  `;
}

/** Every position is unopposed or vacant, so there is no ballot, no turnout and no time for voting. */
const needsNoVote = (election) => !election.questions.length && state.results.unopposed?.length > 0;

const timelineLink = () => html`<p><a href="/log/#${id}">${t("e.timeline")}</a></p>`;

const sides = (election) => html`
  <div class="sides">
    <section><h2>${t("e.turnout")}</h2>${turnout(election)}</section>
    <section><h2>${t("e.dates")}</h2>${dates(election)}${plannedCount(election)}${timelineLink()}</section>
    ${trustees(election)}
  </div>
`;

/** Where the election stands. During the count, a bar shows how many ballots are opened. */
function lead(election) {
  const { status, opened, published } = election;
  // Where no vote is needed, the result says it all. The status ends as "cancelled", although that result stands.
  if (needsNoVote(election)) return nothing;
  if (annulment(election)) return html`<p class="lead">${t("charts.annulled")}</p>`;
  if (status === "tallied") return nothing;
  if (status !== "published" || !opened) return html`<p class="lead">${stateSentence(election)}</p>`;
  return progress({ label: t("state.counting"), value: opened / published });
}

function warnings(election) {
  const { status, notice: text, countable } = election;
  const said = html`<span class="lines" dir="auto">${text}</span>`;
  return html`${restoreNotice(election)}
    ${text && ["scheduled", "open"].includes(status) ? notice({ title: t("corrected.shown"), text: said }) : nothing}
    ${countable || ENDED.includes(status) ? nothing : notice({ kind: "warn", text: t("corrected.uncountable") })}`;
}

/** Paragraphs, as the organiser typed them. */
const lines = (text) =>
  text
    .split("\n")
    .filter(Boolean)
    .map((line) => html`<p>${linked(line)}</p>`);

function mainButton(election) {
  const { status, voters, replaced_by: replacement } = election;
  const link = (address, label, kind = "main") => html`<a class="button ${kind}" href=${address}>${label}</a>`;
  // A restore leaves the repeat as a draft. The cancelled vote's booth says so, and leads on once it is open.
  const onward = election.after_restore === "cancelled" ? id : replacement;
  if (replacement) return html`<div class="actions">${link(`/vote/#${onward}`, replacementLabel(election))}</div>`;
  // Whoever comes here from "Your vote is recorded" must not be asked to vote again.
  const hasVoted = voters?.length && voters.every((voter) => voter.credential_issued);
  const toBallot =
    hasVoted || isPaused(election) ? link(`/vote/#${id}`, t("e.vote.own"), "") : link(`/vote/#${id}`, t("e.vote"));
  if (status === "open")
    return html`<div class="actions">${toBallot}${link(`/check/#${id}`, t("e.check.open"), "quiet")}</div>`;
  return nothing;
}

function turnout({ cast, roll_size: roll, on_paper: onPaper, meeting }) {
  const now = { at: new Date().toISOString(), cast };
  const points = state.turnout?.points.length ? state.turnout.points : [now];
  const { status } = state.election;
  return turnoutView({
    points: { open: [...points, now], tallied: [now] }[status] ?? points, // A result has the figure without the curve.
    roll,
    onPaper,
    inMeeting: Boolean(meeting),
  });
}

/** When it really opened and closed, where it has; else when it will. */
function dates({ status, opens_at: opens, closes_at: closes, opened_at: opened, closed_at: closed }) {
  const { began, ended } = state.results;
  const first = began ?? (opened && state.turnout?.points[0]?.at);
  const begun = first && !(Date.parse(opens) > Date.parse(first)) ? first : opens;
  const line = (label, time) =>
    html`<div><dt>${label}</dt><dd>${time ? moment(time, state.election) : t("e.byhand")}</dd></div>`;
  const neverCloses = status === "cancelled" && !closed;
  const closing = neverCloses ? nothing : line(t(closed ? "e.closed" : "e.closes"), ended ?? closes);
  return html`<dl>${line(t(opened && status !== "scheduled" ? "e.opened" : "e.opens"), begun)}${closing}</dl>`;
}

const plannedCount = (election) =>
  election.count_waits && ["scheduled", "open"].includes(election.status)
    ? html`<p>${countSentence(election)}</p>`
    : nothing;

/** Only people are named. The check page says whom an election has to trust. */
function trustees({ trustees: holders, keys_needed: needed }) {
  if (!holders.some(({ node, enrolled_at: at }) => at && !node)) return nothing;
  return html`<section><h2>${t("e.trustees")}</h2>
    <p>${t("e.trustees.needed", { count: needed, all: holders.length })}</p>
    <ul>${holders.map(({ name }) => html`<li>${name}</li>`)}</ul></section>`;
}

/** Where every vote went. */
function accounting({ roll, issued, cast, published, valid, invalid, unused, silent, on_paper }) {
  const unfinished = issued === cast ? {} : { unused, silent };
  const figures = { roll, issued: issued === cast ? null : issued, cast, published, valid, invalid, ...unfinished };
  const label = (name) => (name === "on_paper" && !state.election.meeting ? "charts.paper.only" : `e.count.${name}`);
  const rows = Object.entries({ ...figures, on_paper: on_paper || null })
    .filter(([, count]) => count !== null)
    .map(([name, count]) => [t(label(name)), count.toLocaleString(locale())]);
  const columns = [{ label: t("e.count.what") }, { label: t("e.count.many"), number: true }];
  return html`
    <details class="card"><summary>${t("e.count")}</summary>${table({ caption: t("e.count.caption"), columns, rows })}</details>
  `;
}

/** Draws the ballot. A result has the questions and names already, so it folds away the texts and rules. */
function ballot(election) {
  if (!state.results.tally) return html`<h2>${t("e.questions")}</h2>${questions(election)}`;
  return html`<details class="card"><summary>${t("e.questions")}</summary>${questions(election)}</details>`;
}

function questions({ questions: asked, withdrawn, statements = [], one_office: oneOffice, meeting }) {
  const option = (question, number) => (name, at) => {
    const { text = "", link = "", photo } = question.about?.[at] ?? {};
    const late = statements.find((statement) => statement.question === number && statement.option === at);
    const texts = [text, late && `${t("e.statement.late")} ${late.text}`].filter(Boolean);
    const title = link ? html`<a href=${link} rel="noopener noreferrer">${asWritten(name)}</a>` : asWritten(name);
    return html`<li>${photo ? html`<img class="photo" src=${photo} alt="" />` : nothing}<strong>${title}</strong>${withdrawn[number].includes(at) ? html` <span class="tag warn">${t("e.withdrawn")}</span>` : nothing}${texts.map((part) => html`<div>${prose(part)}</div>`)}</li>`;
  };
  const candidates = (question, number) => {
    const lines = worded(question).options.map(option(question, number));
    if (question.rules?.lists) return listsView(question, (name) => lines[question.options.indexOf(name)]);
    return html`<ul class="options">${lines}</ul>`;
  };
  const one = (question, number) => html`
    <section class="card"><h3>${asWritten(question.text)}</h3>${fullText(question.full_text)}<p class="hint">${methodSentence(question, Boolean(meeting))}</p>
      ${candidates(question, number)}</section>
  `;
  return html`${oneOffice ? html`<p>${t("rule.one_office")}</p>` : nothing}${asked.map(one)}`;
}

const page = await openPage({
  readsOnly: true,
  areas: ["election", "charts", "corrections"],
  guide: "/help/guide/counting",
  wide: true,
  view,
});
/** @type {SignIn | import("../ui/code-signin.mjs").CodeSignIn} */
let signIn;
const ballotFiles = new BallotFiles(page);
const namedVotes = new NamedVotes(page, askForNames);

addEventListener("hashchange", () => location.reload());
if (id) await load();
