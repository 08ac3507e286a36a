// The chair's one screen during a meeting. All that it shows is read from the nodes, so any browser can take over.

import { voteAnnouncement } from "../../meeting/announcements.mjs";
import { api, NoAnswer } from "../../ui/api.mjs";
import { ask, asWritten, button, dialog, notice } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { follow, oneAtATime, pauseMs } from "../../ui/live.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { blankQuestion } from "../methods.mjs";
import { prepareOpening } from "../opening.mjs";
import { nameIn, readProxies } from "../proxy-list.mjs";
import { address } from "../route.mjs";
import { WeightClasses } from "../weight-classes.mjs";
import { Editor, typedVote } from "./editor.mjs";
import { Floor } from "./floor.mjs";
import { Members } from "./members.mjs";
import { Notes } from "./notes.mjs";
import { Obstacles } from "./obstacles.mjs";
import { runningOrder } from "./running-order.mjs";
import { SlipPrinter } from "./slips.mjs";
import { Tellers } from "./tellers.mjs";
import { putFirst, waiting } from "./votes.mjs";
import { Voting } from "./voting.mjs";

export class Screen {
  #isLive = true;
  #isLeft = false;
  /** Whether the newest reading failed. */
  #isBehind = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #retry;
  /** The newest vote, as the stream tells it. */
  #vote = null;
  /** While a vote is amended, or an election is taken from the floor. @type {Editor | null} */
  #editor = null;
  #unfollow = () => {};
  /** The proxies that their holders have not accepted yet. @type {{member: any, holder: any}[]} */
  #offers = [];

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.voting = new Voting(desk, this.#refresh, (vote) => this.#amend(vote));
    this.members = new Members(desk, this.#refresh);
    this.obstacles = new Obstacles(desk);
    this.floor = new Floor(desk);
    this.notes = new Notes(desk);
    this.tellers = new Tellers(desk);
    this.slips = new SlipPrinter(desk);
    this.classes = new WeightClasses(desk);
  }

  async load() {
    const { desk } = this;
    await this.#loadParts();
    const onLink = (isLive, refusal) => {
      this.#isLive = isLive;
      if (refusal) desk.problem = desk.explain(refusal);
      desk.page.update();
    };
    this.#unfollow = follow(desk.election.id, (name, fields) => this.#hear(name, fields), onLink);
    document.addEventListener("visibilitychange", this.#lookAgain);
  }

  #lookAgain = () => document.hidden || this.#catchUp();

  end() {
    document.removeEventListener("visibilitychange", this.#lookAgain);
    this.#isLeft = true;
    this.#unfollow();
  }

  /** The beat of the clock, too, has all read again: offers and noted hands are not in the log. */
  #hear(name, fields) {
    if (name === "vote") this.#vote = fields;
    const hasOtherHands = name === "turnout" && fields.on_paper !== this.voting.hands.count;
    if (name !== "turnout" || this.voting.quorums || hasOtherHands) this.#catchUp();
    if (name !== "turnout") return;
    this.voting.turnout = fields;
    this.desk.page.update();
  }

  /** Throws Refused, NoAnswer. */
  #refresh = oneAtATime(() => this.#read());

  async #catchUp() {
    const failure = await this.#refresh().catch((error) => error);
    const [wasBehind, isBehind] = [this.#isBehind, failure instanceof NoAnswer];
    this.#isBehind = isBehind;
    clearTimeout(this.#retry);
    if (isBehind && !this.#isLeft) this.#retry = setTimeout(() => this.#catchUp(), pauseMs(1));
    if (isBehind !== wasBehind) this.desk.page.update();
  }

  async #read() {
    const { desk } = this;
    const meeting = this.#isLeft ? null : await api.get(desk.meetingPath);
    if (this.#isLeft) return;
    const { stage } = this.voting;
    desk.meeting = meeting;
    desk.take(meeting.list);
    if (meeting.state === "ended") return desk.go("minutes");
    if (stage !== this.voting.stage) document.querySelector(".room-vote .scrolls")?.scrollTo(0, 0);
    await this.#loadParts();
    desk.page.update();
  }

  #loadParts() {
    const { meeting } = this.desk;
    const [next] = meeting.state === "running" ? waiting(meeting) : [];
    const forNextVote = this.voting.isOpen
      ? []
      : [this.classes.load(next), meeting.state === "planned" && this.obstacles.load()];
    const opening = prepareOpening(this.desk, next ?? this.desk.election);
    return Promise.all([
      this.voting.load(),
      this.members.load(),
      this.#loadProxies(),
      this.notes.load(),
      this.tellers.load(),
      opening,
      ...forNextVote,
    ]);
  }

  async #loadProxies() {
    const { offers = [], proxies = [] } = (await readProxies(this.desk)) ?? {};
    [this.#offers, this.members.proxies] = [offers, proxies];
  }

  announcements() {
    const questions = this.desk.meeting.votes.find(({ id }) => id === this.#vote?.id)?.questions;
    return [voteAnnouncement(this.#vote, questions)];
  }

  /** Also adds a candidate from the floor. */
  #amend(vote) {
    this.#edit(typedVote(this.desk.meeting, vote));
  }

  #electFromFloor() {
    const before = new Set(this.desk.meeting.votes.map(({ id }) => id));
    const typed = { ...typedVote(this.desk.meeting), questions: [blankQuestion()] };
    this.#edit(typed, async () => {
      const added = waiting(this.desk.meeting).filter(({ id }) => !before.has(id));
      if (added.length) await putFirst(this.desk, added.slice(-1));
    });
  }

  #edit(typed, afterwards = async () => {}) {
    const { desk } = this;
    this.#editor = new Editor(desk, typed, async () => {
      await desk.try(() => this.#refresh().then(afterwards));
      this.#editor = null;
      desk.page.turn();
    });
    desk.page.turn();
  }

  view() {
    const { desk } = this;
    if (this.#editor) return html`<div class="amending">${this.#editor.view()}</div>`;
    const title = html`<h1>${asWritten(desk.meeting.title)}</h1>`;
    const offline = this.#isLive && !this.#isBehind ? nothing : notice({ kind: "warn", text: t("chair.offline") });
    return desk.meeting.state === "planned"
      ? html`${title} ${offline} ${this.#planned()}`
      : this.#running(title, offline);
  }

  #planned() {
    const { desk } = this;
    const { opens_at: opens, presence } = desk.meeting;
    const begin = () => desk.try(() => api.post(`${desk.meetingPath}/begin`, {}).then(this.#refresh));
    const figures = { members: presence.members, votes: waiting(desk.meeting).length };
    return html`
      <p class="lead">${opens ? html`${moment(opens)}<br />` : nothing}${t("chair.planned", figures)}</p>
      ${presence.members ? nothing : notice({ kind: "warn", text: html`<a href=${address(desk.election.id, "voters")}>${t("next.voters")}</a>` })}
      ${this.obstacles.view()} ${this.classes.secrecy()} ${this.#addresses()} ${this.tellers.view()} <p>${t("chair.begin.text")}</p> ${desk.problems()}
      ${desk.isObserver ? nothing : html`<div class="actions">${button(t("chair.begin"), { kind: "main", busy: desk.busy, onClick: begin })}</div>`}
    `;
  }

  #running(title, offline) {
    const { desk } = this;
    const [vote] = waiting(desk.meeting);
    const exposed = vote && desk.meeting.presence.present ? this.classes.secrecy({ present: true, vote }) : nothing;
    const { roll } = this.members;
    const withoutPhone = vote ? this.voting.hands.withoutPhone(roll, this.slips.button(vote, roll)) : nothing;
    const warnings = html`${withoutPhone} ${this.members.lingering()} ${this.#unaccepted()} ${exposed}`;
    const election = button(t("chair.floor.election"), { onClick: () => this.#electFromFloor() });
    const mayEnd = !(desk.isObserver || this.voting.isOpen || this.voting.hands.count);
    const isEndNext = mayEnd && this.voting.isFinished && !desk.meeting.adjourned_at;
    return html`${this.slips.sheet}<div class="room">
      <div class="room-head">${title} ${this.#presence()}</div>
      <section class="room-vote" aria-label=${t("chair.vote")}><div class="scrolls" tabindex="0">
        ${offline} ${desk.problems()} ${desk.meeting.adjourned_at ? this.#adjourned() : this.voting.view(warnings)}
        ${isEndNext ? this.#ending(true) : nothing}
      </div></section>
      <section class="room-people scrolls" tabindex="0" aria-label=${t("chair.who")}>
        ${this.members.view()}
      </section>
      <section class="room-agenda scrolls" tabindex="0" aria-label=${t("stage.agenda")}>
        ${runningOrder(desk, this.notes, this.voting.isOpen)}
        ${desk.isObserver ? nothing : html`${this.floor.view()} <p>${election}</p>`}
        ${this.tellers.view()} ${this.#addresses()} ${this.#lostFile()} ${mayEnd && !isEndNext ? this.#ending(false) : nothing}
      </section>
    </div>`;
  }

  /** A member who offered a proxy and went home has no ballot until it is accepted. */
  #unaccepted() {
    const { desk } = this;
    if (!this.#offers.length) return nothing;
    const names = this.#offers.map(({ member }) => nameIn(desk.codes.file, member)).join(", ");
    const text = html`${asWritten(names)}<br /><a href=${address(desk.election.id, "proxies")}>${t("chair.offers.text")}</a>`;
    return notice({ kind: "warn", title: t("chair.offers", { count: this.#offers.length }), text });
  }

  #presence() {
    const { presence, quorum_by: by } = this.desk.meeting;
    const { present, members, present_weight: weight, members_weight: whole, has_quorum: hasQuorum } = presence;
    const isWeighted = whole !== members || weight !== present;
    const quorum = t(`chair.quorum.${hasQuorum ? "reached" : "missed"}.${by}`, { ...presence, weight, whole });
    const isInQuorum = hasQuorum !== null && by === "weight";
    return html`<p class="presence" role="status">
      <strong>${t("chair.presence", { present, members })}</strong>
      ${presence.represented ? html`<span>${t("chair.presence.represented", presence)}</span>` : nothing}
      ${isWeighted && !isInQuorum ? html`<span>${t("chair.presence.weight", { weight, whole })}</span>` : nothing}
      ${hasQuorum === null ? nothing : html`<span class="tag ${hasQuorum ? "good" : "warn"}">${quorum}</span>`}
    </p>`;
  }

  #addresses() {
    const { id, trustees } = this.desk.election;
    const line = (key, path) => {
      const link = new URL(`${path}#${id}`, document.baseURI).href;
      return html`<p>${t(key)}<br /><a href=${link} target="_blank" translate="no">${link}</a></p>`;
    };
    return html`<section class="card addresses">
      ${line("chair.address", "/meeting/")} ${trustees.length ? line("chair.address.trustees", "/trustee/") : nothing}
      <a class="button" href="/meeting/screen/#${id}" target="_blank">${t("chair.projector")}</a>
    </section>`;
  }

  /** It is offered only while the file is not open on this page. */
  #lostFile() {
    const { desk } = this;
    const { way, code_file_lost_at: lost } = desk.meeting;
    if (lost) return notice({ kind: "warn", text: t("chair.lost.done", { time: moment(lost) }) });
    if (way === "mail" || desk.codes.file || desk.isObserver) return nothing;
    const [title, text] = [t("chair.lost"), ["text", "public"].map((part) => html`<p>${t(`chair.lost.${part}`)}</p>`)];
    const onYes = () => desk.try(() => api.post(`${desk.meetingPath}/code-file-lost`, {}).then(this.#refresh));
    return html`<p>${button(title, { kind: "quiet", onClick: () => ask("lost") })}</p>
      ${dialog({ id: "lost", title, text, kind: "danger", yes: t("chair.lost.yes"), no: t("chair.back"), onYes })}`;
  }

  #adjourned() {
    const { desk } = this;
    const onClick = () => desk.try(() => api.post(`${desk.meetingPath}/resume`, {}).then(this.#refresh));
    const resume = button(t("chair.resume"), { kind: "main", busy: desk.busy, onClick });
    return html`${notice({ text: t("chair.adjourned", { time: moment(desk.meeting.adjourned_at) }) })}
      ${desk.isObserver ? nothing : html`<div class="actions next-action">${resume}</div>`}`;
  }

  #adjourning() {
    const { desk } = this;
    if (desk.meeting.adjourned_at) return nothing;
    const title = t("chair.adjourn");
    const onYes = () => desk.try(() => api.post(`${desk.meetingPath}/adjourn`, {}).then(this.#refresh));
    return html`${button(title, { busy: desk.busy, onClick: () => ask("adjourn") })}
      ${dialog({ id: "adjourn", title, text: t("chair.adjourn.text"), yes: title, no: t("chair.back"), onYes })}`;
  }

  /** @param {boolean} isNext */
  #ending(isNext) {
    const { desk } = this;
    const [title, count] = [t("chair.end"), waiting(desk.meeting).length];
    const text = `${t("chair.end.text")} ${count ? t("chair.end.left", { count }) : ""}`;
    const onYes = () => desk.try(() => api.post(`${desk.meetingPath}/end`, {}).then(this.#refresh));
    const end = button(title, { kind: isNext ? "main" : undefined, busy: desk.busy, onClick: () => ask("end") });
    return html`<div class="actions ${isNext ? "next-action" : ""}">${end}${this.#adjourning()}</div>
      ${dialog({ id: "end", title, text, kind: "danger", yes: title, no: t("chair.back"), onYes })}`;
  }
}
