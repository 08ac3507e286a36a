// The organiser's home: her elections and meetings by state, and the button for a new one.

import { api, shortForm } from "../ui/api.mjs";
import { notice, progress } from "../ui/components.mjs";
import { icon, linkButton } from "../ui/controls.mjs";
import { moment, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { closing } from "./dashboard/figures.mjs";
import { unfinishedCopyNotes } from "./meeting/unfinished-copies.mjs";
import { Component } from "./parts/component.mjs";
import { electionList } from "./parts/election-list.mjs";
import { wasInvited } from "./parts/invitations.mjs";
import { kept } from "./parts/keep.mjs";
import {
  awaitsTicks,
  hasEverybodyVoted,
  holdsTheOnlyKey,
  isDeleted,
  isPaused,
  nextStep,
  votesIn,
} from "./parts/next.mjs";
import { address, NEW } from "./parts/route.mjs";
import { mayDraft } from "./parts/stages.mjs";

const REMIND_WITHIN_MS = 2 * 86_400_000;
/** The sections of the page, each with the states of its elections and meetings. */
const SECTIONS = {
  open: ["open", "running"],
  counting: ["closed", "published"],
  planned: ["draft", "frozen", "scheduled", "planned"],
  finished: ["tallied", "cancelled", "ended"],
};

export class Screen extends Component {
  /** By their ids. @type {Map<string, any>} */
  #elections = new Map();
  #meetings = [];
  /** The ids of open votes for which no invitation has been sent. */
  #uninvited = new Set();
  #next = null;
  /** Of a cluster on one's own machine: an election to look at, and everybody's mail. */
  #local = null;
  /** @type {import("./draft/from-file.mjs").FromFile | undefined} */
  #fromFile;

  async load() {
    const [{ meetings }] = await Promise.all([api.get("/api/meetings?role=organiser"), this.#more("")]);
    this.#meetings = meetings.filter(({ state, began_at: began }) => began || state !== "ended");
    if (this.#next) await this.#read("status=open"); // An open vote is never hidden among the older ones.
    const readLocal = () => api.get("/api/local").catch(() => null); // Anywhere else it is not there.
    [this.#local] = await Promise.all([readLocal(), this.#findUninvited()]);
    const whileMaking = async () => this.#local.making && readLocal();
    if (this.#local?.making) this.end = this.desk.watch(whileMaking, (local) => (this.#local = local));
  }

  async #more(cursor) {
    this.#next = await this.#read(cursor && `cursor=${cursor}`);
  }

  /** Returns the cursor of the next page. @param {string} query */
  async #read(query) {
    const { elections, next } = await shortForm(
      `/api/elections?role=organiser&limit=50${query && `&${query}`}`,
      "brief=1",
    );
    for (const election of elections) {
      if (!election.meeting && !isDeleted(election) && !election.replaced_by)
        this.#elections.set(election.id, election);
    }
    return next;
  }

  /** The page works without it. */
  #findUninvited() {
    const look = async ({ id }) => (await wasInvited(`/api/elections/${id}`)) || this.#uninvited.add(id);
    const isUntouched = ({ status, way, issued }) => status === "open" && way !== "code" && !issued;
    return Promise.allSettled([...this.#elections.values()].filter(isUntouched).map(look));
  }

  /** Makes a draft of an election file. @param {File} file */
  async openFile(file) {
    const load = async () => (this.#fromFile ??= new (await import("./draft/from-file.mjs")).FromFile(this.desk));
    if (await this.desk.try(load)) await this.#fromFile.open(file);
  }

  view() {
    const isEmpty = !this.#elections.size && !this.#meetings.length;
    if (!mayDraft() && isEmpty) return noOrganiser();
    const label = kept(NEW)?.title ? t("home.resume") : [icon("plus"), t("home.new")];
    const begin = html`<a class="button main" href=${address(NEW, "start")}>${label}</a>`;
    const more = linkButton(t("home.more"), () => this.desk.try(() => this.#more(this.#next)));
    return html`<div class="list home">
      <div class="headline"><h1>${t("manage.elections")}</h1>${mayDraft() ? begin : nothing}</div>
      ${unfinishedCopyNotes()}
      ${this.desk.problems()} ${isEmpty ? empty() : Object.keys(SECTIONS).map((name) => this.#section(name))}
      ${this.#next ? html`<p class="under">${more}</p>` : nothing} ${this.#local ? newcomer(this.#local) : nothing}
    </div>`;
  }

  /** @param {string} name */
  #section(name) {
    const elections = [...this.#elections.values()].filter(({ status }) => SECTIONS[name].includes(status));
    const meetings = this.#meetings.filter(({ state }) => SECTIONS[name].includes(state));
    const entries = [
      ...meetings.map(meetingEntry),
      ...elections.map((election) => electionEntry(election, this.#uninvited.has(election.id))),
    ];
    return entries.length
      ? html`<section><h2>${t(`overview.${name}`)}</h2>${electionList(entries)}</section>`
      : nothing;
  }
}

/** Names what the organiser should do next, if anything. */
function taskOf(election, isUninvited) {
  const { status, seat, closes_at: closes, keys_missing: keys } = election;
  const due = (key) => ({ label: t(key), isDue: true });
  if (seat === "observer" || ["draft", "tallied", "cancelled"].includes(status)) return undefined;
  if (awaitsTicks(election)) return due("paper.go");
  if (election.count_waits_for === "organiser") return due("count.start");
  if (keys) return due(holdsTheOnlyKey(election) ? "own.count" : "overview.keys");
  if (status !== "open") return undefined;
  if (isPaused(election)) return due("next.decide");
  if (isUninvited) return due("live.invitation");
  if (hasEverybodyVoted(election)) return due("live.close");
  const endsSoon = closes && Date.parse(closes) - Date.now() < REMIND_WITHIN_MS;
  return endsSoon && election.way !== "code" ? { label: t("live.reminder"), isDue: false } : undefined;
}

function electionEntry(election, isUninvited) {
  const { id, title, status, roll_size: roll } = election;
  const { screen, key, values } = nextStep(election, moment);
  const entry = { title, href: address(id, screen), task: taskOf(election, isUninvited) };
  const count = votesIn(election);
  const turnout = { count, roll, text: t("overview.voted", { count, roll }) };
  if (isPaused(election)) return { ...entry, text: t(key), turnout };
  if (status === "open") return { ...entry, text: closing(election), turnout };
  if (status === "tallied") return { ...entry, text: t("status.voted", { count, roll }) };
  if (status === "draft") return { ...entry, text: `${t("status.draft")}. ${t(key, values)}` };
  return { ...entry, text: t(key, values), turnout: SECTIONS.counting.includes(status) ? turnout : undefined };
}

function meetingEntry({ id, title, state, opens_at: opens, began_at: began, resumes_at: resumes }) {
  const time = resumes ?? began ?? opens;
  return {
    title,
    href: `#${id}`,
    text: time ? t("status.meeting", { time: moment(time) }) : t("chair.kind"),
    task: state === "running" && !resumes ? { label: t("overview.meeting.running"), isDue: false } : undefined,
  };
}

const newcomer = ({ sample, making, mailbox }) => html`
  <ul class="newcomer">
    ${making ? html`<li>${progress({ label: t("home.making", { total: making.total }), value: making.total ? making.done / making.total : undefined })}</li>` : nothing}
    ${sample ? html`<li><a href="/e/#${sample}">${t("home.sample")}</a></li>` : nothing}
    ${mailbox ? html`<li><a href="/mail/">${t("home.mail")}</a></li>` : nothing}
  </ul>
`;

const empty = () => html`
  <div class="card empty">
    <h2>${t("home.empty")}</h2>
    <ol>${["one", "two", "three"].map((step) => html`<li>${t(`home.empty.${step}`)}</li>`)}</ol>
  </div>
`;

const noOrganiser = () => html`<div class="list">
  <h1>${t("manage.entry")}</h1>
  ${notice({ kind: "warn", title: t("home.stranger", { email: api.user.email }), text: t("home.stranger.text") })}
</div>`;
