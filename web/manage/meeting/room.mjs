// The chair's one screen during a meeting. All that it shows is read from the nodes, so any browser can take over.

import { isNamed } from "../../lib/scheme/name.mjs";
import { voteAnnouncement } from "../../meeting/announcements.mjs";
import { api, shortForm } from "../../ui/api.mjs";
import { ask, notice } from "../../ui/components.mjs";
import { linkButton, menuButton } from "../../ui/controls.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../component.mjs";
import { newElection } from "../contests/contest.mjs";
import { Dialog } from "../dialog.mjs";
import { prepareOpening } from "../draft/opening.mjs";
import { isAllUnopposed } from "../next.mjs";
import { ballotPaper, sheetWords } from "../paper/sheet.mjs";
import { WeightClasses } from "../roll/weight-classes.mjs";
import { address } from "../route.mjs";
import { Controls } from "./controls.mjs";
import { Editor, newVote, unsavedVote } from "./editor.mjs";
import { Floor } from "./floor.mjs";
import { Follower } from "./follower.mjs";
import { Members } from "./members.mjs";
import { Notes } from "./notes.mjs";
import { Obstacles } from "./obstacles.mjs";
import { runningOrder } from "./running-order.mjs";
import { Tellers } from "./tellers.mjs";
import { held, putFirst, unopened, waiting } from "./votes.mjs";
import { Voting } from "./voting.mjs";

/** In a large hall these events come every second. They change neither results, nor notes, nor tellers. */
const NUMBERS = ["presence", "turnout"];

export class Screen extends Component {
  #follower = new Follower(this.desk.page, () => this.#read(), this.desk.report);
  /** Throws Refused, NoAnswer. */
  #refresh = this.#follower.refresh;
  #unwatch = () => {};
  /** Whether the next reading includes what `NUMBERS` do not change. */
  #readsAll = true;
  /** The newest vote, as the stream tells it. */
  #vote = null;
  /** While a vote is amended, or an election is taken from the floor. @type {Editor | null} */
  #editor = null;
  /** The paper slip, while the browser prints it. It must stand before all that the printer leaves out. @type {unknown} */
  #slip = nothing;
  controls = new Controls(this.desk, this.#refresh);
  voting = new Voting(this.controls, (vote) => this.#edit({ id: vote.id }));
  members = new Members(this.controls);
  obstacles = new Obstacles(this.desk);
  floor = new Floor(this.desk);
  notes = new Notes(this.desk);
  tellers = new Tellers(this.desk);
  addresses = new Dialog(this.desk, "addresses");
  classes = new WeightClasses(this.desk);

  async load() {
    const { desk } = this;
    await this.#loadParts();
    const typed = unsavedVote(desk);
    if (typed?.isFromDesk) this.#editor = await this.#editorFor(typed);
    this.#follower.start(desk.election.id, (name, fields) => this.#hear(name, fields));
    // The tellers' counts have no event, and the room waits for them.
    this.#unwatch = desk.watch(async () => this.voting.awaitsHands && this.#follower.catchUp());
  }

  end() {
    this.#unwatch();
    this.#follower.end();
  }

  /** The beat of the clock, too, has all read again: offers, noted hands and tellers have no event. */
  #hear(name, fields) {
    if (name === "vote") this.#vote = fields;
    this.#readsAll ||= !NUMBERS.includes(name);
    const hasOtherHands = name === "turnout" && fields.on_paper !== this.voting.hands.count;
    if (name !== "turnout" || this.voting.quorums || hasOtherHands) this.#follower.catchUp();
    if (name !== "turnout") return;
    this.voting.turnout = fields;
    this.desk.page.update();
  }

  async #read() {
    const { desk } = this;
    const meeting = this.#follower.hasEnded ? null : await shortForm(desk.meetingPath, "votes=brief");
    if (this.#follower.hasEnded) return;
    const { stage } = this.voting;
    desk.meeting = meeting;
    desk.take(meeting.list);
    // The minute-taker may be in the middle of a sentence when the chair ends the meeting.
    if (meeting.state === "ended")
      return document.activeElement?.matches("#notes textarea") ? desk.page.update() : desk.go("minutes");
    if (stage !== this.voting.stage && !this.#editor) document.querySelector(".room-vote .scrolls")?.scrollTo(0, 0);
    await this.#loadParts();
    desk.page.update();
  }

  #loadParts() {
    const { meeting } = this.desk;
    const [next] = meeting.state === "running" ? waiting(meeting) : [];
    const obstacles = () =>
      meeting.state === "planned" ? this.obstacles.load() : this.obstacles.loadInSession(next, this.#readsAll);
    const forNextVote = this.voting.isOpen ? [] : [this.classes.load(next), obstacles()];
    const opening = prepareOpening(this.desk, next ?? this.desk.election);
    const readsAll = this.#readsAll;
    this.#readsAll = false;
    const seldom = readsAll ? [this.notes.load(), this.tellers.load()] : [];
    const always = [this.voting.load(readsAll), this.members.load(), opening];
    return Promise.all([...always, ...seldom, ...forNextVote]).catch((error) => {
      this.#readsAll ||= readsAll;
      throw error;
    });
  }

  announcements() {
    const questions = this.desk.meeting.votes.find(({ id }) => id === this.#vote?.id)?.questions;
    return [voteAnnouncement(this.#vote, questions)];
  }

  /** It only reads, so it need not wait for the desk's other work. */
  async #edit(typed) {
    const { desk } = this;
    desk.problem = null;
    await this.#editorFor({ ...typed, isFromDesk: true }).then((editor) => (this.#editor = editor), desk.report);
    desk.page.update();
    document.getElementById("amending")?.focus();
  }

  async #editorFor(typed) {
    const { desk } = this;
    const editor = new Editor(desk, typed, async (added) => {
      await desk.try(() => (added ? putFirst(desk, [added]) : Promise.resolve()).finally(this.#refresh));
      this.#editor = null;
      desk.page.turn();
      document.querySelector(".room-vote .scrolls")?.scrollTo(0, 0);
    });
    await editor.load();
    return editor;
  }

  /** It takes the place of the vote, so that the agenda and the attendance stay in view. */
  #amending() {
    const { meeting } = this.desk;
    const vote = meeting.votes.find(({ id }) => id === this.#editor.vote.id);
    const isTooLate = vote && held(meeting).includes(vote);
    return html`<div class="amending">
      <h2 id="amending" tabindex="-1">${vote ? t("chair.amend.of", vote) : t("chair.floor.election")}</h2>
      ${isTooLate ? notice({ kind: "warn", text: t("refused.NotADraft") }) : nothing} ${this.#editor.form()}</div>`;
  }

  view() {
    const { desk } = this;
    const offline = this.#follower.warning();
    return desk.meeting.state === "planned" ? html`${offline} ${this.#planned()}` : this.#running(offline);
  }

  /** @param {string} name As in the meeting's routes. */
  #step = (name) => () => api.post(`${this.desk.meetingPath}/${name}`, {});

  #planned() {
    const { desk } = this;
    const { presence } = desk.meeting;
    const figures = { members: presence.members, votes: waiting(desk.meeting).length };
    return html`
      <p class="lead">${t("chair.planned", figures)}</p>
      ${presence.members ? nothing : notice({ kind: "warn", text: html`<a href=${address(desk.election.id, "voters")}>${t("next.voters")}</a>` })}
      ${this.obstacles.view()} ${this.classes.secrecy()} <p>${t("chair.begin.text")}</p> ${desk.problems()}
      <div class="actions">${this.controls.button(t("chair.begin"), this.#step("begin"), "main")}
        ${this.tellers.dialog.button(this.tellers.label)}</div>
      <section class="card addresses">${this.#addresses()} ${this.#projector()}</section> ${this.tellers.view()}
    `;
  }

  #running(offline) {
    const { desk } = this;
    const [vote] = waiting(desk.meeting);
    const exposed = vote && desk.meeting.presence.present ? this.classes.secrecy({ present: true, vote }) : nothing;
    const { roll } = this.members;
    const withoutPhone = vote ? this.voting.hands.withoutPhone(roll, this.#printSlips(vote)) : nothing;
    const warnings = html`${this.obstacles.confirmation()} ${this.obstacles.holder(vote)} ${withoutPhone} ${this.members.warnings()} ${exposed}`;
    const mayAdd = !(desk.isObserver || this.#editor) && desk.meeting.state === "running";
    const current = desk.meeting.agenda?.debated ?? held(desk.meeting).at(-1)?.id;
    const mayEnd = mayAdd && !(this.voting.isOpen || this.voting.hands.count);
    const isEndNext = mayEnd && this.voting.isFinished && !desk.meeting.adjourned_at;
    const atHand = () => this.#recess() ?? this.voting.view(warnings, this.obstacles.unconfirmed.includes(vote));
    return html`${this.#slip}<div class="room">
      ${this.#presence()}
      <section class="room-vote" aria-label=${t("chair.vote")}><div class="scrolls" tabindex="0">
        ${offline} ${this.#editor ? this.#amending() : html`${desk.problems()} ${atHand()}`}
        ${isEndNext ? this.#ending(true) : nothing}
      </div></section>
      <section class="room-people scrolls" tabindex="0" aria-label=${t("chair.who")}>
        <h2>${t("chair.who")}</h2>${this.members.view()}
      </section>
      <section class="room-agenda scrolls" tabindex="0" aria-label=${t("stage.agenda")}>
        ${runningOrder(desk, this.voting.isOpen)} ${this.notes.viewOne(current)}
        <p>${this.#projector()}</p>
        <div class="room-actions">${mayAdd ? this.floor.view(this.classes.decimals) : nothing} ${this.#menu(mayAdd)}</div>
        ${this.#lostFile()} ${mayEnd && !isEndNext ? this.#ending(false) : nothing}
      </section>
    </div>`;
  }

  /** @param {boolean} mayAdd */
  #menu(mayAdd) {
    const { desk, tellers, addresses } = this;
    const elect = () => this.#edit(newVote(desk.meeting, [newElection()]));
    const items = [
      mayAdd && { label: t("chair.floor.election"), onClick: elect },
      tellers.dialog.menuItem(tellers.label),
      addresses.menuItem(t("chair.addresses")),
      this.#mayReportLostFile && { label: t("chair.lost"), onClick: () => ask("chair.lost") },
    ];
    return html`${menuButton({ id: "more", label: t("menu.more"), groups: [items] })} ${tellers.view()}
      ${addresses.view(t("chair.addresses"), html`<div class="addresses">${this.#addresses()}</div>`)}`;
  }

  #printSlips(vote) {
    const { desk, members } = this;
    if (isNamed(vote) || desk.isObserver) return nothing;
    const prepare = async () => (this.#slip = ballotPaper(vote, await sheetWords(vote.language), members.roll));
    const putAway = desk.updating(() => (this.#slip = nothing));
    const onClick = async () => {
      if (!(await desk.try(prepare))) return;
      addEventListener("afterprint", putAway, { once: true });
      print();
    };
    return linkButton(t("slips.print"), onClick);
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
    return [
      line("chair.address", "/meeting/"),
      trustees.length ? line("chair.address.trustees", "/trustee/") : nothing,
    ];
  }

  #projector() {
    return html`<a href="/meeting/screen/#${this.desk.election.id}" target="_blank">${t("chair.projector")}</a>`;
  }

  /** Only while the file is not open on this page. */
  get #mayReportLostFile() {
    const { meeting, codes, isObserver } = this.desk;
    return !(meeting.way === "mail" || meeting.code_file_lost_at || codes.file || isObserver);
  }

  #lostFile() {
    const { code_file_lost_at: lost } = this.desk.meeting;
    if (lost) return notice({ kind: "warn", text: t("chair.lost.done", { time: moment(lost) }) });
    if (!this.#mayReportLostFile) return nothing;
    const text = ["text", "public"].map((part) => html`<p>${t(`chair.lost.${part}`)}</p>`);
    return this.controls.question("chair.lost", text, this.#step("code-file-lost"), t("chair.lost.yes"));
  }

  /** Null while the meeting is in session. */
  #recess() {
    const { state, adjourned_at: adjourned } = this.desk.meeting;
    if (state === "ended") return notice({ text: t("refused.MeetingEnded") });
    if (!adjourned) return null;
    return html`${notice({ text: t("chair.adjourned", { time: moment(adjourned) }) })}
      <div class="actions next-action">${this.controls.button(t("chair.resume"), this.#step("resume"), "main")}</div>`;
  }

  /** The end of the meeting settles the items that need no vote, whether or not the chair has called them. */
  #unopposed() {
    const { meeting } = this.desk;
    const items = unopened(meeting).filter(isAllUnopposed);
    if (!items.length) return nothing;
    return html`<p>${t("chair.end.unopposed", { titles: items.map(({ title }) => title).join(" · ") })}</p>
      ${meeting.presence.has_quorum === false ? notice({ kind: "warn", text: t("chair.end.inquorate") }) : nothing}`;
  }

  /** @param {boolean} isNext */
  #ending(isNext) {
    const { controls, desk } = this;
    const count = waiting(desk.meeting).length;
    const text = html`<p>${t("chair.end.text")} ${count ? t("chair.end.left", { count }) : ""}</p>${this.#unopposed()}`;
    const end = controls.confirmed("chair.end", text, this.#step("end"), isNext ? "main" : "plain");
    const adjourn = controls.confirmed("chair.adjourn", t("chair.adjourn.text"), this.#step("adjourn"));
    return html`<div class="actions ${isNext ? "next-action" : ""}">${end}${desk.meeting.adjourned_at ? nothing : adjourn}</div>`;
  }
}
