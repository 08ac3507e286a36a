// The vote at hand in the room: the next one with its button, the open one with its button, and the last one's verdict.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { api } from "../../ui/api.mjs";
import { roundChangeNotices } from "../../ui/charts/rounds.mjs";
import { verdictsView } from "../../ui/charts/verdicts.mjs";
import { asWritten, button, notice, progress } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { annulment } from "../../ui/corrections.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { Withdrawals } from "../dashboard/withdrawals.mjs";
import { leavesSeatOpen } from "../draft/copy.mjs";
import { openVote } from "../draft/opening.mjs";
import { keyed } from "../keyed.mjs";
import { departedFrom, roundBody, roundFields, withdrawalButton } from "../result/next-round.mjs";
import { Rulings } from "../result/rulings.mjs";
import { hasQuorumRule, Quorums } from "../roll/quorum.mjs";
import { address } from "../route.mjs";
import { takesTurns } from "../trustee-keys.mjs";
import { Annulling } from "./annulling.mjs";
import { Closing, unfinishedNote } from "./closing.mjs";
import { Exclusions } from "./exclusions.mjs";
import { Hands } from "./hands.mjs";
import { itemsOf, showForDebate } from "./items.mjs";
import { held, putFirst, waiting, wording } from "./votes.mjs";

const names = (trustees) => trustees.map(({ name }) => name).join(", ");

const hasCandidates = ({ questions, question_ids: ids }) =>
  questions.some(({ method }, at) => !traitsOf(method).isMotion || ids?.[at]?.nominee);

const isCarried = (results) => results.decision?.[0].verdict === "carried";

const toWarnings = () => document.querySelector(".now .notice.warn")?.scrollIntoView({ block: "nearest" });

export class Voting {
  /** Of the vote that was opened last, once it is counted. */
  #counted = { id: "", results: null };
  /** Whether each earlier amendment to the next motion was carried, by its id. @type {Map<string, boolean>} */
  #carried = new Map();
  /** The newest that the stream has told. */
  turnout = { id: "", cast: 0, issued: 0 };
  /** Of the open vote, if it has any of its own. @type {Quorums | null} */
  quorums = null;

  /** @param {import("./controls.mjs").Controls} controls @param {(vote: any) => void} amend */
  constructor(controls, amend) {
    const { desk } = controls;
    this.controls = controls;
    this.desk = desk;
    this.amend = amend;
    this.exclusions = new Exclusions(desk);
    this.annulling = new Annulling(controls);
    this.withdrawals = new Withdrawals(desk, controls.refresh, () => this.#last);
    this.rulings = new Rulings(desk, () => this.#readResults(this.#counted.id));
    this.hands = new Hands(controls);
    this.closing = new Closing(desk, this.hands);
  }

  get #last() {
    return held(this.desk.meeting).at(-1);
  }

  get isOpen() {
    return this.#last?.status === "open";
  }

  /** What the last vote still needs before the meeting moves on: a ruling on its "tie", a further "round", or "". */
  get #unsettled() {
    const { desk } = this;
    const { id, results } = this.#counted;
    if (desk.isObserver || id !== this.#last?.id || !results || annulment(this.#last)) return "";
    if (results.decision?.some(({ tie }) => tie?.decidable)) return "tie";
    return leavesSeatOpen(results) && !this.#hasSecondRound(id) ? "round" : "";
  }

  #hasSecondRound(id) {
    return this.desk.meeting.votes.some((vote) => vote.first_round === id && vote.status !== "cancelled");
  }

  /** @param {boolean} mayBeRuled Whether somebody else's ruling may have changed the decision since it was read. */
  async load(mayBeRuled) {
    await Promise.all([this.#loadQuorums(), this.hands.load(this.#last), this.#loadRound(), this.#loadReview()]);
    if (!this.isOpen) await this.exclusions.load();
    const { id, status } = this.#last ?? {};
    if (status === "tallied" && (mayBeRuled || id !== this.#counted.id)) await this.#readResults(id);
    for (const amendment of this.#amendmentsOf(waiting(this.desk.meeting)[0]))
      if (amendment.id !== id && (mayBeRuled || !this.#carried.has(amendment.id)))
        this.#carried.set(amendment.id, isCarried(await api.get(`/api/elections/${amendment.id}/results`)));
  }

  /** Those that were counted, and not annulled. */
  #amendmentsOf(motion) {
    const ids = itemsOf(this.desk).flatMap(({ id, amends }) => (motion && amends === motion.id ? id : []));
    return held(this.desk.meeting).filter(
      (vote) => ids.includes(vote.id) && vote.status === "tallied" && !annulment(vote),
    );
  }

  /** The next vote if it is a further round, with the changes that the agenda leaves out. */
  #round = null;

  async #loadRound() {
    const [next] = waiting(this.desk.meeting);
    this.#round = next?.first_round && !this.isOpen ? await api.get(`/api/elections/${next.id}`) : null;
  }

  /** Only a vote on candidates needs it. @type {import("../review/meeting-vote.mjs").MeetingVoteReview | undefined} */
  #review;

  async #loadReview() {
    const [next] = waiting(this.desk.meeting);
    if (!next || this.isOpen || next.first_round || !hasCandidates(next)) return;
    const { MeetingVoteReview } = await import("../review/meeting-vote.mjs");
    this.#review ??= new MeetingVoteReview(this.desk);
    await this.#review.load(next);
  }

  async #readResults(id) {
    this.#counted = { id, results: await api.get(`/api/elections/${id}/results`) };
  }

  async #loadQuorums() {
    const election = this.#last;
    const isWatched = this.isOpen && hasQuorumRule(election);
    const quorums = isWatched ? new Quorums({ election, path: `/api/elections/${election.id}` }) : null;
    await quorums?.load();
    this.quorums = quorums;
  }

  /** Whether the last vote's hands or slips have yet to be recorded. */
  get awaitsHands() {
    const last = this.#last;
    return Boolean(last?.awaits_paper) && !this.isOpen && last.status !== "cancelled" && !annulment(last);
  }

  /**
   * @param {unknown} warnings What the chair should know before the next vote opens.
   * @param {boolean} isUnconfirmed Whether its ballot waits for the nominations, so that it cannot open.
   */
  view(warnings, isUnconfirmed) {
    const [last, [next]] = [this.#last, waiting(this.desk.meeting)];
    const rulings = (last?.id === this.#counted.id && this.#counted.results.rulings) || [];
    const lastView = last ? keyed(last.id, [this.#lastView(last), this.annulling.view(last, rulings)]) : nothing;
    if (this.isOpen || this.awaitsHands || this.annulling.isUnderWay) return [lastView];
    return [
      lastView,
      this.#nextItem(),
      next ? this.#next(next, warnings, isUnconfirmed) : html`<p>${t("chair.agenda.empty")}</p>`,
    ];
  }

  #lastView(vote) {
    if (this.awaitsHands) return this.#card("chair.last", vote, this.hands.entering());
    if (!this.isOpen) return this.#closed(vote);
    return html`${this.#open(vote)} ${this.quorums?.view()} ${this.hands.view(this.closing.button(vote, true))}
      ${this.desk.meeting.code_file_lost_at ? nothing : this.withdrawals.view()}`;
  }

  /** Whether every vote on the agenda is counted and settled. */
  get isFinished() {
    const last = this.#last;
    return Boolean(last) && last.id === this.#counted.id && !this.#unsettled && !waiting(this.desk.meeting).length;
  }

  /** Changes whenever the column shows something else at its top. */
  get stage() {
    return `${this.#last?.id} ${this.#last?.status}`;
  }

  /** A report or a greeting that comes before the next vote. */
  #nextItem() {
    const { desk } = this;
    const items = itemsOf(desk);
    const reached = items.findLastIndex(({ id }) => id === this.#last?.id || id === desk.meeting.agenda.debated);
    const item = items[reached + 1];
    const isVoteShown = waiting(desk.meeting).some(({ id }) => id === desk.meeting.agenda?.debated);
    if (!item || item.is_vote || isVoteShown || desk.isObserver) return nothing;
    return html`<p class="next-item">${this.controls.button(t("chair.item", item), () => showForDebate(desk, item.id))}</p>`;
  }

  #card(label, vote, content) {
    return html`<section class="card now"><p class="example-title">${t(label)}</p><h2>${asWritten(vote.title)}</h2>${content}</section>`;
  }

  #next(vote, warnings, isUnconfirmed) {
    const { desk, controls } = this;
    const { present } = desk.meeting.presence;
    const keyless = takesTurns(vote) ? [] : vote.trustees.filter(({ status }) => status === "invited");
    const open = () => desk.trusteeKeys.requireCompared(vote).then(() => openVote(desk, vote));
    const label = this.exclusions.from(vote.id).length ? t("agenda.open") : t("chair.open", { count: present });
    const isShown = desk.meeting.agenda?.debated === vote.id;
    const go = html`${controls.button(label, open, this.#unsettled ? "plain" : "main")}
      ${controls.button(t(isShown ? "agenda.hide" : "agenda.show"), () => showForDebate(desk, isShown ? null : vote.id))}`;
    const doubts = html`
      ${this.#round?.id === vote.id ? (this.#outdatedRound(this.#round) ?? roundChangeNotices(this.#round)) : nothing}
      ${present ? nothing : notice({ text: t("chair.nobody") })}
      ${this.exclusions.quorum.view(vote.id)} ${vote.first_round ? nothing : this.#review?.view(vote, controls.refresh)}
      ${keyless.length ? notice({ kind: "warn", title: t("chair.keys.make", { names: names(keyless) }), text: t("chair.keys.make.text") }) : nothing}
      ${desk.trusteeKeys.waiting(vote)} ${desk.isObserver || desk.trusteeKeys.isCompared(vote) ? nothing : desk.trusteeKeys.comparison(vote)}
    `;
    const amending = t(hasCandidates(vote) ? "chair.amend.candidates" : "chair.amend");
    const amend = desk.isObserver
      ? nothing
      : html`<p class="aside">${linkButton(amending, () => this.amend(vote))}</p>`;
    // Where the buttons stay in sight while the card scrolls, they say what they are for.
    const reminder = html`<p class="reminder" data-title="${t("chair.next")} · ${vote.title}">
      ${linkButton(t("chair.warnings"), toWarnings)}</p>`;
    const mayOpen = present && !desk.isObserver && !isUnconfirmed && !this.#review?.nearMatchIn(vote);
    return this.#card(
      "chair.next",
      vote,
      html`${wording(vote)} ${this.#amendmentNotes(vote)} ${amend} ${this.exclusions.view(vote)} ${doubts} ${warnings} ${mayOpen ? html`<div class="actions ${this.#unsettled ? "" : "next-action"}">${reminder}${go}</div>` : nothing}`,
    );
  }

  /** An amendment that was carried does not rewrite its motion. */
  #amendmentNotes(vote) {
    return this.#amendmentsOf(vote)
      .filter(({ id }) => (id === this.#counted.id ? isCarried(this.#counted.results) : this.#carried.get(id)))
      .map(({ title }) => notice({ kind: "warn", title, text: t("chair.amends.carried") }));
  }

  #open(vote) {
    const { desk } = this;
    const told = this.turnout.id === vote.id ? this.turnout : vote;
    const [cast, issued] = [Math.max(vote.cast, told.cast), Math.max(vote.issued, told.issued)];
    const voted = cast + this.hands.count;
    const label = t("chair.turnout", { cast: voted, count: vote.roll_size });
    const bar = progress({ label, value: voted, max: vote.roll_size });
    const actions = html`<div class="actions next-action">${bar} ${this.closing.button(vote, false)}</div> ${this.closing.dialog}`;
    // The note stands below the buttons, which must not move while ballots come in.
    const content = html`${wording(vote)} ${desk.isObserver ? bar : actions} ${unfinishedNote(issued - cast)}`;
    return this.#card("chair.running", vote, content);
  }

  #closed(vote) {
    if (annulment(vote))
      return this.#card("chair.last", vote, notice({ title: t("charts.annulled"), text: asWritten(annulment(vote)) }));
    if (vote.id !== this.#counted.id) return this.#card("chair.last", vote, this.#uncounted(vote));
    const { results } = this.#counted;
    return html`${verdictsView(results)} ${leavesSeatOpen(results) ? this.#secondRound(vote) : nothing}
      ${this.rulings.view(results, vote)} ${this.#unsettled === "tie" ? this.#toRuling() : nothing}`;
  }

  #toRuling() {
    const onClick = () => this.rulings.open();
    return html`<div class="actions next-action">${button(t("chair.tie"), { kind: "main", onClick })}</div>`;
  }

  #uncounted(vote) {
    const { id, status, keys_missing: count, trustees } = vote;
    if (status === "cancelled") return notice({ text: t("chair.void.done") });
    if (!count || trustees.some(({ node }) => node)) return this.#counting(vote);
    const never = html`<a href=${address(id, "results")}>${t("chair.keys.never")}</a>`;
    if (takesTurns(vote)) return this.desk.trusteeKeys.waiting(vote, never);
    const late = names(trustees.filter((one) => one.status !== "released"));
    const text = html`${t("chair.keys.release", { names: late })} ${never}`;
    return notice({ kind: "warn", title: t("next.keys", { count }), text });
  }

  /** With one office each, results are published in the order of their votes. */
  #counting({ waits_for_vote: id }) {
    const earlier = this.desk.meeting.votes.find((vote) => vote.id === id);
    if (!earlier) return progress({ label: t("next.counting") });
    const text = html`${t("chair.waits.text")} <a href=${address(id, "results")}>${t("chair.waits.link")}</a>`;
    return notice({ kind: "warn", title: t("chair.waits", { title: earlier.title }), text });
  }

  /** Somebody has withdrawn since the round was prepared, so the rules may let another candidate go on. */
  #outdatedRound(round) {
    const { id, results } = this.#counted;
    const name = round.first_round === id && departedFrom(round, results);
    if (!name || this.desk.isObserver) return null;
    const prepare = () => act(this.desk, "cancel", {}, round).then(() => leavesSeatOpen(results) && this.#addRound(id));
    return html`${notice({ kind: "warn", text: t("chair.round.outdated", { name }) })}
      <p>${this.controls.button(t("chair.round.again"), prepare)}</p>`;
  }

  async #addRound(id) {
    await putFirst(this.desk, [await api.post(`/api/elections/${id}/second-round`, roundBody(id))]);
  }

  #secondRound({ id, first_round: isFurther }) {
    const { desk } = this;
    if (desk.isObserver) return nothing;
    if (this.#hasSecondRound(id)) return withdrawalButton(this.#counted.results);
    const isNext = this.#unsettled === "round";
    const add = () => this.#addRound(id);
    return html`${roundFields(desk, id, this.#counted.results)}
      <div class="actions ${isNext ? "next-action" : ""}">${this.controls.button(t(isFurther ? "chair.further" : "chair.second"), add, isNext ? "main" : "plain")}</div>`;
  }
}
