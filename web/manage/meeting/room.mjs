// The chair's one screen during a meeting. All that it shows is read from the nodes, so any browser can take over.

import { voteAnnouncement } from "../../meeting/announcements.mjs";
import { api, shortForm } from "../../ui/api.mjs";
import { ask, button, notice } from "../../ui/components.mjs";
import { menuButton } from "../../ui/controls.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { newElection } from "../contests/contest.mjs";
import { Component } from "../parts/component.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { address } from "../parts/route.mjs";
import { WeightClasses } from "../roll/weight-classes.mjs";
import { awaitsHands, Business, ENDING } from "./business.mjs";
import { Controls } from "./controls.mjs";
import { Editor, newVote, unsavedVote } from "./editor.mjs";
import { Floor } from "./floor.mjs";
import { Focus } from "./focus/focus.mjs";
import { Steps } from "./focus/steps.mjs";
import { warningsOf } from "./focus/warnings.mjs";
import { Follower } from "./follower.mjs";
import { Members } from "./members.mjs";
import { Notes } from "./notes.mjs";
import { Obstacles } from "./obstacles.mjs";
import { presenceView, roomSees } from "./room-side.mjs";
import { runningOrder } from "./running-order.mjs";
import { Tellers } from "./tellers.mjs";
import { held, isAboutMotions, putFirst, waiting } from "./votes.mjs";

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
  /** It is loaded when it is first opened. @type {import("./projector.mjs").Projector | null} */
  #projector = null;
  /** The item that the agenda was last scrolled to. */
  #revealed = "";
  controls = new Controls(this.desk, this.#refresh);
  business = new Business(this.desk);
  steps = new Steps(this.controls, this.business, () => this.notes.follow());
  members = new Members(this.controls);
  focus = new Focus(this.steps, this.members, {
    amend: (vote) => this.#edit({ id: vote.id }),
    move: (motion) => this.floor.open(motion.id),
    elect: (vacancy) => this.#addElection(vacancy),
  });
  obstacles = new Obstacles(this.desk);
  floor = new Floor(this.steps);
  notes = new Notes(this.desk);
  tellers = new Tellers(this.desk);
  addresses = new Dialog(this.desk, "addresses");
  classes = new WeightClasses(this.desk);

  async load() {
    const { desk } = this;
    this.business.open = await this.#readOpenBusiness();
    await this.#loadParts();
    const typed = unsavedVote(desk);
    if (typed?.isFromDesk) this.#editor = await this.#editorFor(typed);
    this.#follower.start(desk.election.id, (name, fields) => this.#hear(name, fields));
    // The tellers' counts have no event, and the room waits for them.
    this.#unwatch = desk.watch(async () => held(desk.meeting).some(awaitsHands) && this.#follower.catchUp());
  }

  end() {
    this.#unwatch();
    this.#follower.end();
  }

  /** The beat of the clock, too, has all read again: offers, noted hands and tellers have no event. */
  #hear(name, fields) {
    if (name === "vote") this.#vote = fields;
    this.#readsAll ||= !NUMBERS.includes(name);
    const hasOtherHands = name === "turnout" && fields.on_paper !== this.focus.hands.count;
    const isComplete = name === "turnout" && fields.cast + fields.on_paper >= this.business.lastVote?.roll_size;
    const awaitsHolder = warningsOf(this.business.open.entries, "directed_uncast").length > 0;
    if (name !== "turnout" || this.focus.open.quorums || hasOtherHands || isComplete || awaitsHolder)
      this.#follower.catchUp();
    if (name !== "turnout") return;
    this.focus.open.turnout = fields;
    this.desk.page.update();
  }

  #readOpenBusiness() {
    return api.get(`${this.desk.meetingPath}/open-business`);
  }

  async #read() {
    const { desk, business } = this;
    if (this.#follower.hasEnded) return;
    const [meeting, open] = await Promise.all([shortForm(desk.meetingPath, "votes=brief"), this.#readOpenBusiness()]);
    if (this.#follower.hasEnded) return;
    this.#readsAll ||= JSON.stringify(open) !== JSON.stringify(business.open);
    desk.meeting = meeting;
    business.open = open;
    desk.take(meeting.list);
    // The minute-taker may be in the middle of a sentence when the chair ends the meeting.
    if (meeting.state === "ended")
      return document.activeElement?.matches("#notes textarea") ? desk.page.update() : desk.go("minutes");
    await this.#loadParts();
    desk.page.update();
    this.#revealFocus();
  }

  #loadParts() {
    const readsAll = this.#readsAll;
    this.#readsAll = false;
    const isPlanned = this.desk.meeting.state === "planned";
    const always = isPlanned
      ? [this.obstacles.load()]
      : [this.business.loadResults(readsAll), this.focus.load(), this.members.load()];
    const seldom = readsAll ? [this.notes.load(), this.tellers.load(), this.classes.load()] : [];
    return Promise.all([...always, ...seldom]).catch((error) => {
      this.#readsAll ||= readsAll;
      throw error;
    });
  }

  onShown() {
    this.#revealFocus();
  }

  /** Scrolls a long agenda to the item in focus. On a phone the agenda does not scroll by itself, and nothing moves. */
  #revealFocus() {
    const list = document.querySelector("#items");
    const line = /** @type {HTMLElement | null} */ (document.querySelector("#items [aria-current]"));
    if (!list || !line || this.#revealed === this.business.focus) return;
    this.#revealed = this.business.focus;
    if (list.scrollHeight > list.clientHeight) line.scrollIntoView({ block: "nearest" });
  }

  announcements() {
    const questions = this.desk.meeting.votes.find(({ id }) => id === this.#vote?.id)?.questions;
    return [voteAnnouncement(this.#vote, questions, this.focus.open.turnout)];
  }

  /** It only reads, so it need not wait for the desk's other work. */
  async #edit(typed) {
    const { desk } = this;
    desk.problem = null;
    await this.#editorFor({ ...typed, isFromDesk: true }).then((editor) => (this.#editor = editor), desk.report);
    desk.page.update();
    document.getElementById("amending")?.focus();
  }

  /** Opens the editor for an election from the floor. @param {import("./business.mjs").Vacancy} [fills] */
  #addElection(fills) {
    const { business } = this;
    const vacancies = business.open.vacancies.filter(({ vote }) => business.isFixed(vote));
    return this.#edit({ ...newVote(this.desk.meeting, [newElection(fills?.title)]), vacancies, fills });
  }

  async #editorFor(typed) {
    const { desk } = this;
    const editor = new Editor(desk, typed, async (added) => {
      if (added) this.business.choose(added.id);
      await this.controls.run(async () => added && putFirst(desk, [added]));
      this.#editor = null;
      desk.page.turn();
    });
    await editor.load();
    return editor;
  }

  /** It takes the place of the vote, so that the agenda and the attendance stay in view. */
  #amending() {
    const { meeting } = this.desk;
    const vote = meeting.votes.find(({ id }) => id === this.#editor.vote.id);
    const isTooLate = vote && held(meeting).includes(vote);
    return html`<div class="amending card">
      <h2 id="amending" tabindex="-1">${vote ? t(isAboutMotions(vote) ? "desk.correct.of" : "chair.amend.of", vote) : t("chair.floor.election")}</h2>
      ${isTooLate ? notice({ kind: "warn", text: t("refused.NotADraft") }) : nothing} ${this.#editor.form()}</div>`;
  }

  view() {
    const { desk } = this;
    const offline = this.#follower.warning();
    return desk.meeting.state === "planned" ? html`${offline} ${this.#planned()}` : this.#running(offline);
  }

  #planned() {
    const { desk } = this;
    const { presence } = desk.meeting;
    const figures = { members: presence.members, votes: waiting(desk.meeting).length };
    return html`
      <p class="lead">${t("chair.planned", figures)}</p>
      ${presence.members ? nothing : notice({ kind: "warn", text: html`<a href=${address(desk.election.id, "voters")}>${t("next.voters")}</a>` })}
      ${this.obstacles.view()} ${this.classes.choiceCard()} ${this.classes.secrecyLine()} <p>${t("chair.begin.text")}</p> ${desk.problems()}
      <div class="actions">${this.controls.button(t("chair.begin"), this.steps.post("begin"), "main")}
        ${this.tellers.dialog.button(this.tellers.label)}</div>
      <section class="card addresses">${this.#addresses()} ${this.#projectorButton()}</section> ${this.tellers.view()}
    `;
  }

  #running(offline) {
    const { desk, business, steps } = this;
    const mayAdd = !(desk.isObserver || this.#editor) && desk.meeting.state === "running";
    const ending = button(t("desk.ending"), { id: "open-ending", onClick: () => steps.goTo(ENDING) });
    // The slip must stand before all that the printer leaves out.
    return html`${this.focus.waiting.slip}<div class="room">
      <section class="room-vote" aria-label=${t("chair.vote")}>
        ${offline} ${this.#lostFile()} ${this.#middle()} ${this.focus.adjournment.dialogs()} ${this.notes.viewOne(business.focus)}
      </section>
      <section class="room-agenda" aria-label=${t("stage.agenda")}>
        ${runningOrder(business, steps.goTo)}
        <div class="room-actions">${mayAdd ? [this.floor.view(this.classes.decimals), ending] : nothing} ${this.#menu(mayAdd)}</div>
      </section>
      <section class="room-side" aria-label=${t("chair.who")}>
        <h2>${t("chair.who")}</h2>${presenceView(desk.meeting)} ${this.#editor ? nothing : this.focus.adjournment.remedies()}
        <div class="room-people" tabindex="0" role="group" aria-label=${t("chair.show.all")}>${this.members.view()}</div>
        ${roomSees(business, Boolean(this.#vote?.show_of_hands))} ${this.#projectorButton()}
      </section>
    </div>`;
  }

  #middle() {
    const { desk } = this;
    if (this.#editor) return this.#amending();
    if (desk.meeting.state === "ended") return notice({ text: t("refused.MeetingEnded") });
    return html`${desk.problems()} ${this.focus.view()}`;
  }

  /** @param {boolean} mayAdd */
  #menu(mayAdd) {
    const { desk, tellers, addresses } = this;
    const items = [
      mayAdd && { label: t("chair.floor.election"), onClick: () => this.#addElection() },
      (!desk.isObserver || desk.election.proxies) && { label: t("stage.proxies"), href: desk.addressOf("proxies") },
      tellers.dialog.menuItem(tellers.label),
      addresses.menuItem(t("chair.addresses")),
      this.#mayReportLostFile && { label: t("chair.lost"), onClick: () => ask("chair.lost") },
    ];
    return html`${menuButton({ id: "more", label: t("menu.more"), groups: [items] })} ${tellers.view()}
      ${addresses.view(t("chair.addresses"), html`<div class="addresses">${this.#addresses()}</div>`)}`;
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

  /** An observer gets no link, and opens the screen with her own login. */
  #projectorButton() {
    const { desk } = this;
    const label = t("chair.projector");
    if (desk.isObserver)
      return html`<a class="button" href="/meeting/screen/#${desk.election.id}" target="_blank">${label}</a>`;
    const open = async () => {
      const { Projector } = await import("./projector.mjs");
      this.#projector ??= new Projector(desk);
      await this.#projector.open();
    };
    return html`${button(label, { id: "open-projector", onClick: () => desk.try(open) })} ${this.#projector?.view()}`;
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
    return this.controls.question("chair.lost", text, this.steps.post("code-file-lost"), t("chair.lost.yes"));
  }
}
