// The organiser's home: her elections and meetings by state, each with its turnout and the next thing to do.

import { api, shortForm } from "../ui/api.mjs";
import { button, notice, progress } from "../ui/components.mjs";
import { moment, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { staySignedIn } from "./account/staying.mjs";
import { Component } from "./component.mjs";
import { closing, turnoutShare } from "./dashboard/figures.mjs";
import { wasInvited } from "./dashboard/invitations.mjs";
import { FromFile } from "./draft/from-file.mjs";
import { kept } from "./draft/keep.mjs";
import { hasEverybodyVoted, holdsTheOnlyKey, isDeleted, nextStep, votesIn } from "./next.mjs";
import { API_KEYS, ARCHIVE, address, NEW, NEW_MEETING, SUCCESSOR } from "./route.mjs";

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
  fromFile = new FromFile(this.desk);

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

  view() {
    const mayBegin = api.user.roles.includes("organiser");
    const isEmpty = !this.#elections.size && !this.#meetings.length;
    if (!mayBegin && isEmpty) return noOrganiser();
    const begin = html`<div class="tools"><a class="button main" href=${address(NEW, "start")}>${t(kept(NEW)?.title ? "home.resume" : "home.new")}</a>
      <a class="button quiet" href="#${NEW_MEETING}">${t("chair.new")}</a>${this.fromFile.view()}</div>`;
    const more = button(t("home.more"), { onClick: () => this.desk.try(() => this.#more(this.#next)) });
    return html`<div class="home">
      <div class="headline"><h1>${t("manage.elections")}</h1>${mayBegin ? begin : nothing}</div>
      ${this.desk.problems()} ${isEmpty ? empty() : Object.keys(SECTIONS).map((name) => this.#section(name))}
      ${this.#next ? more : nothing} ${this.#local ? newcomer(this.#local) : nothing}
      <p><a href=${ARCHIVE}>${t("archive")}</a></p>
      ${mayBegin ? html`<p><a href=${API_KEYS}>${t("apikeys.title")}</a></p><p><a href=${SUCCESSOR}>${t("handover")}</a></p>` : nothing}
      ${api.user.roles.includes("admin") ? html`<p><a href="/branding/">${t("branding.title")}</a></p><p><a href="/ops/erase/">${t("erase.person")}</a></p>` : nothing} ${staySignedIn()}
    </div>`;
  }

  /** @param {string} name */
  #section(name) {
    const elections = [...this.#elections.values()].filter(({ status }) => SECTIONS[name].includes(status));
    const meetings = this.#meetings.filter(({ state }) => SECTIONS[name].includes(state));
    if (!elections.length && !meetings.length) return nothing;
    const lines = [...meetings.map(meetingLine), ...elections.map((one) => line(one, this.#uninvited.has(one.id)))];
    return html`<section><h2>${t(`overview.${name}`)}</h2><ul class="elections">${lines}</ul></section>`;
  }
}

/** What the link to an election offers, and whether that waits for the organiser. @returns {[string, boolean]} */
function task(election, isUninvited) {
  const { status, seat, closes_at: closes, keys_missing: keys } = election;
  if (status === "tallied" || election.concluded) return ["live.results", false];
  if (seat === "observer" || status === "cancelled") return ["overview.view", false];
  if (status === "draft") return ["overview.continue", false];
  if (election.count_waits_for === "organiser") return ["count.start", true];
  if (keys) return [holdsTheOnlyKey(election) ? "own.count" : "overview.keys", true];
  if (status !== "open") return ["overview.view", false];
  if (isUninvited) return ["live.invitation", true];
  if (hasEverybodyVoted(election)) return ["live.close", true];
  const endsSoon = closes && Date.parse(closes) - Date.now() < REMIND_WITHIN_MS;
  return [endsSoon && election.way !== "code" ? "live.reminder" : "overview.follow", false];
}

function line(election, isUninvited) {
  const { id, title, status, roll_size: roll } = election;
  const { screen, key, values } = nextStep(election, moment);
  const [label, isDue] = task(election, isUninvited);
  const hasTurnout = ["open", "closed", "published", "tallied"].includes(status);
  const voted = t("overview.voted", { count: votesIn(election), roll, share: turnoutShare(election) });
  return html`
    <li>
      <a href=${address(id, screen)}>
        <div><strong><bdi>${title}</bdi></strong><span class="soft">${status === "open" ? closing(election) : t(key, values)}</span></div>
        ${hasTurnout ? html`<div class="progress">${voted}<progress aria-hidden="true" max=${roll} value=${votesIn(election)}></progress></div>` : nothing}
        <span class="next-step ${isDue ? "due" : ""}">${t(label)}</span>
      </a>
    </li>
  `;
}

const meetingLine = ({ id, title, state, opens_at: opens, began_at: began }) => html`
  <li>
    <a href="#${id}">
      <div><strong><bdi>${title}</bdi></strong>
        <span class="soft">${t("chair.kind")} ${began || opens ? moment(began ?? opens) : nothing} · ${t(`chair.state.${state}`)}</span></div>
      <span class="next-step">${t(`overview.meeting.${state}`)}</span>
    </a>
  </li>
`;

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
