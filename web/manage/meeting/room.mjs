// The chair's one screen during a meeting. All that it shows is read from the nodes, so any browser can take over.

import { api } from "../../ui/api.mjs";
import { ask, asWritten, button, dialog, notice } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { follow } from "../../ui/live.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { prepareOpening } from "../opening.mjs";
import { nameIn, readProxies } from "../proxy-list.mjs";
import { address } from "../route.mjs";
import { WeightClasses } from "../weight-classes.mjs";
import { Floor } from "./floor.mjs";
import { Notes } from "./items.mjs";
import { Members } from "./members.mjs";
import { held, heldList, waiting } from "./votes.mjs";
import { Voting } from "./voting.mjs";

export class Screen {
  #isLive = true;
  #isLeft = false;
  /** @type {Promise<unknown>} */
  #reading = Promise.resolve();
  /** The reading that waits for the one under way. @type {Promise<unknown> | null} */
  #queued = null;
  #unfollow = () => {};
  /** The proxies that their holders have not accepted yet. @type {{member: any, holder: any}[]} */
  #offers = [];

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.voting = new Voting(desk, this.#refresh);
    this.members = new Members(desk, this.#refresh);
    this.floor = new Floor(desk);
    this.notes = new Notes(desk);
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
  }

  end() {
    this.#isLeft = true;
    this.#unfollow();
  }

  /** The beat of the clock, too, has all read again: that mends a reading that failed. */
  #hear(name, fields) {
    const hasOtherHands = name === "turnout" && fields.on_paper !== this.voting.hands.count;
    if (name !== "turnout" || this.voting.quorums || hasOtherHands) this.#refresh().catch(() => {});
    if (name !== "turnout") return;
    this.voting.turnout = fields;
    this.desk.page.update();
  }

  /** One reading at a time, so that an older answer never replaces a newer one. Throws Refused, NoAnswer. */
  #refresh = () => {
    this.#queued ??= this.#reading.then(() => {
      this.#queued = null;
      return this.#read();
    });
    this.#reading = this.#queued.catch(() => {});
    return this.#queued;
  };

  async #read() {
    const { desk } = this;
    const meeting = this.#isLeft ? null : await api.get(desk.meetingPath);
    if (this.#isLeft) return;
    desk.meeting = meeting;
    if (meeting.state === "ended") return desk.go("minutes");
    await this.#loadParts();
    desk.page.update();
  }

  #loadParts() {
    const { meeting } = this.desk;
    const [next] = meeting.state === "running" ? waiting(meeting) : [];
    const forNextVote = this.voting.isOpen ? [] : [this.classes.load(next), this.#loadOffers()];
    const opening = prepareOpening(this.desk, next ?? this.desk.election);
    return Promise.all([this.voting.load(), this.members.load(), opening, ...forNextVote]);
  }

  async #loadOffers() {
    this.#offers = (await readProxies(this.desk))?.offers ?? [];
  }

  view() {
    const { desk } = this;
    return html`
      <h1>${asWritten(desk.meeting.title)}</h1>
      ${this.#isLive ? nothing : notice({ kind: "warn", text: t("chair.offline") })}
      ${desk.meeting.state === "planned" ? this.#planned() : this.#running()}
    `;
  }

  #planned() {
    const { desk } = this;
    const { opens_at: opens, presence } = desk.meeting;
    const begin = () => desk.try(() => api.post(`${desk.meetingPath}/begin`, {}).then(this.#refresh));
    const figures = { members: presence.members, votes: waiting(desk.meeting).length };
    return html`
      <p class="lead">${opens ? html`${moment(opens)}<br />` : nothing}${t("chair.planned", figures)}</p>
      ${presence.members ? nothing : notice({ kind: "warn", text: html`<a href=${address(desk.election.id, "voters")}>${t("next.voters")}</a>` })}
      ${this.classes.secrecy()} ${this.#addresses()} <p>${t("chair.begin.text")}</p> ${desk.problems()}
      ${desk.isObserver ? nothing : html`<div class="actions">${button(t("chair.begin"), { kind: "main", busy: desk.busy, onClick: begin })}</div>`}
    `;
  }

  #running() {
    const { desk } = this;
    const earlier = held(desk.meeting).filter(({ status }) => status !== "open");
    const [vote] = waiting(desk.meeting);
    const exposed = vote && desk.meeting.presence.present ? this.classes.secrecy({ present: true, vote }) : nothing;
    return html`
      ${this.#presence()} ${this.voting.view(html`${this.voting.hands.withoutPhone(this.members.roll)} ${this.members.lingering()} ${this.#unaccepted()} ${exposed}`)} ${desk.problems()} ${desk.isObserver ? nothing : this.floor.view()}
      ${this.notes.view(!this.voting.isOpen)}
      ${this.#addresses()} ${this.#lostFile()} ${desk.isObserver || this.voting.isOpen || this.voting.hands.count ? nothing : this.#ending()}
      ${this.members.view()} ${heldList(earlier)}
    `;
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

  #ending() {
    const { desk } = this;
    const [title, count] = [t("chair.end"), waiting(desk.meeting).length];
    const text = `${t("chair.end.text")} ${count ? t("chair.end.left", { count }) : ""}`;
    const onYes = () => desk.try(() => api.post(`${desk.meetingPath}/end`, {}).then(this.#refresh));
    return html`<div class="actions">${button(title, { busy: desk.busy, onClick: () => ask("end") })}</div>
      ${dialog({ id: "end", title, text, kind: "danger", yes: title, no: t("chair.back"), onYes })}`;
  }
}
