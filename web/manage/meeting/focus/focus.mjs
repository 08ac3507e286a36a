// @ts-check
// The item in focus on the chair's desk. Its state chooses the card.

import { api } from "../../../ui/api.mjs";
import { ask, notice } from "../../../ui/components.mjs";
import { linkButton } from "../../../ui/controls.mjs";
import { t } from "../../../ui/i18n.mjs";
import { keyed } from "../../../ui/keyed.mjs";
import { fullText } from "../../../ui/motion.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { unopposedView } from "../../../ui/unopposed.mjs";
import { act } from "../../codes/acts.mjs";
import { isAllUnopposed } from "../../parts/next.mjs";
import { Rulings } from "../../result/rulings.mjs";
import { Annulling } from "../annulling.mjs";
import { awaitsHands } from "../business.mjs";
import { Hands } from "../hands.mjs";
import { numberOfItem } from "../item-state.mjs";
import { hasCandidates, held, isAboutMotions, isAmendable, waiting } from "../votes.mjs";
import { Adjournment } from "./adjournment.mjs";
import { cardView } from "./card.mjs";
import { endingCard } from "./ending.mjs";
import { FloorNomination } from "./floor-nomination.mjs";
import { HeldVote } from "./held-vote.mjs";
import { OpenVote } from "./open-vote.mjs";
import { WaitingVote } from "./waiting-vote.mjs";
import { lacksBindingQuorum, obstaclesIn, warningsOf } from "./warnings.mjs";
import { answeredWarning } from "./without-rivals.mjs";

/**
 * @import { Vacancy, Vote } from "../business.mjs"
 * @import { Item } from "../items.mjs"
 * @import { Card } from "./card.mjs"
 * @typedef {Omit<Card, "title" | "labels">} Content
 */

export class Focus {
  /** Only a meeting with unopposed items needs it. @type {import("./late-nominations.mjs").LateNominations | undefined} */
  #nominations;

  /**
   * @param {import("./steps.mjs").Steps} steps @param {import("../members.mjs").Members} members
   * @param {{amend: (vote: Vote) => unknown, move: (motion: Vote) => unknown, elect: (vacancy?: Vacancy) => unknown}} editing
   *   These open the editor, or the form for an amendment.
   */
  constructor(steps, members, editing) {
    const { business, controls, desk } = steps;
    this.steps = steps;
    this.desk = desk;
    this.members = members;
    this.editing = editing;
    this.hands = new Hands(controls);
    this.annulling = new Annulling(controls, (repeat) => business.choose(repeat));
    this.rulings = new Rulings(desk, () => business.loadResults(true).then(controls.refresh));
    this.adjournment = new Adjournment(steps, members);
    this.nomination = new FloorNomination(steps);
    this.waiting = new WaitingVote(this);
    this.open = new OpenVote(this);
    this.held = new HeldVote(this);
  }

  /** Throws Refused, NoAnswer. */
  async load() {
    const { business } = this.steps;
    const { lastVote, runningVote } = business;
    const vote = business.vote(business.focus);
    const withHands = runningVote ?? held(business.meeting).findLast(awaitsHands) ?? lastVote;
    const isToOpen = vote && !runningVote && this.#isWaiting(vote);
    await Promise.all([
      this.hands.load(withHands),
      this.open.load(lastVote),
      isToOpen && this.waiting.load(vote),
      this.#loadNominations(),
    ]);
  }

  async #loadNominations() {
    if (!this.steps.business.meeting.votes.some(isAllUnopposed)) return;
    const { LateNominations } = await import("./late-nominations.mjs");
    this.#nominations ??= new LateNominations(this.steps);
  }

  /** @param {Vote} vote */
  #isWaiting(vote) {
    return waiting(this.steps.business.meeting).includes(vote);
  }

  view() {
    const { business } = this.steps;
    const item = business.item(business.focus);
    const { adjourned_at: adjournedAt } = business.meeting;
    if (adjournedAt && (item || !business.openCount))
      return keyed("recess", cardView(this.adjournment.card(adjournedAt)));
    if (!item) return keyed(business.focus, cardView(endingCard(this.steps, this.adjournment)));
    return keyed(item.id, cardView({ title: item.title, labels: this.#labels(item), ...this.#content(item) }));
  }

  /** @param {Item} item */
  #labels({ id, amends, repeats }) {
    const { business } = this.steps;
    const vote = business.vote(id);
    const motion = business.item(amends);
    const kind = vote
      ? t(hasCandidates(vote) || !vote.questions.length ? "desk.election" : "desk.motion")
      : t("agenda.item.plain");
    return [
      numberOfItem(business, id),
      motion ? t("meeting.amends", { title: motion.title }) : kind,
      business.vote(repeats)?.eid ? t("meeting.repeat") : "",
    ];
  }

  /** @param {Item} item @returns {Content} */
  #content(item) {
    const vote = this.steps.business.vote(item.id);
    if (!vote) return this.#discussion(item);
    if (vote.status === "open") return this.open.card(vote);
    if (this.#isWaiting(vote)) return this.waiting.card(vote);
    return isAllUnopposed(vote) && vote.status !== "cancelled" ? this.#unopposed(vote) : this.held.card(vote);
  }

  /** @param {Vote} vote */
  amendLink(vote) {
    if (this.desk.isObserver) return nothing;
    if (isAmendable(vote)) return linkButton(t("desk.move"), () => this.editing.move(vote));
    if (isAboutMotions(vote)) return nothing;
    return [this.nomination.view(vote), linkButton(t("chair.amend"), () => this.editing.amend(vote))];
  }

  /** Draws what the chair can do to a motion without a vote. It scrolls with the wording, to leave room for warnings. @param {Vote} vote */
  motionLinks(vote) {
    if (this.desk.isObserver || !isAboutMotions(vote)) return nothing;
    return html`<div class="tools">${linkButton(t("desk.correct"), () => this.editing.amend(vote))}
      ${vote.first_round ? nothing : this.#dropLink(vote)}</div>`;
  }

  /** @param {Item} item @returns {Content} */
  #discussion({ id, text }) {
    const { steps } = this;
    const { business, controls } = steps;
    const isShown = business.meeting.agenda?.debated === id;
    const body = fullText(text);
    if (isShown || business.runningVote || !business.entriesOf(id).length) {
      const tag = isShown ? { text: t("agenda.shown") } : undefined;
      return { tag, body, tools: steps.showing(id), buttons: steps.onward(id) };
    }
    return {
      body,
      buttons: [controls.button(t("agenda.show"), () => steps.show(id), "main"), steps.onward(id, "plain")],
    };
  }

  /** @param {Vote} vote @returns {Content} */
  #unopposed(vote) {
    const { steps, rulings } = this;
    const { business, controls } = steps;
    const results = business.results.get(vote.id);
    const body = html`${fullText(vote.description)} ${unopposedView(results ?? vote)}`;
    const ruling = results ? rulings.link(results, vote) : nothing;
    const status = results ? rulings.status(results) : nothing;
    const isDue = business.entriesOf(vote.id).length > 0;
    const isFixed = business.isFixed(vote.id);
    const nominating = results && isFixed ? this.#nominations?.view(vote, results) : nothing;
    if (vote.declared_at) {
      const tag = { text: t("desk.tag.declared"), kind: /** @type {const} */ ("good") };
      return {
        tag,
        body,
        warnings: [status, results && nominating === nothing ? this.held.vacancies(vote, results) : nothing],
        tools: [ruling, this.#dropLink(vote)],
        buttons: [steps.onward(vote.id), nominating],
      };
    }
    const declare = async () => {
      business.choose(vote.id);
      await api.post(`/api/elections/${vote.id}/declare`, { version: vote.version });
    };
    const entries = business.entriesOf(vote.id);
    const lacksQuorum = warningsOf(entries, "no_quorum").length > 0;
    const isBarred = lacksBindingQuorum(steps, entries);
    const obstacles = obstaclesIn(entries).map((obstacle) => this.waiting.obstacles.notice(obstacle, vote));
    const mayDeclare = isDue && !isBarred && !business.runningVote;
    return {
      tag: { text: t(isDue ? "desk.tag.undeclared" : "agenda.no_vote") },
      body,
      warnings: [
        status,
        obstacles,
        answeredWarning(steps, vote),
        steps.runningNotice(),
        lacksQuorum
          ? notice({ kind: "warn", text: t(isBarred ? "refused.NoQuorum" : "desk.declare.inquorate") })
          : nothing,
      ],
      tools: [isFixed ? nothing : this.amendLink(vote), ruling, this.#dropLink(vote)],
      buttons: mayDeclare
        ? [controls.button(t("desk.declare"), declare, "main"), nominating, steps.later(vote.id)]
        : [steps.onward(vote.id), nominating],
    };
  }

  /** Draws the link that drops an item, which also undoes its declaration. Waiting amendments fall with their motion. @param {Vote} vote */
  #dropLink(vote) {
    const { desk, steps } = this;
    if (desk.isObserver) return nothing;
    const drop = async () => {
      for (const item of this.#withAmendments(vote)) await act(desk, "cancel", {}, item);
    };
    const text = t(isAboutMotions(vote) ? "desk.drop.motion" : "desk.drop.text");
    const question = steps.controls.question("desk.drop", text, drop);
    return [linkButton(t("desk.drop"), () => ask("desk.drop")), question];
  }

  /** Lists the waiting amendments to a vote, and then the vote. @param {Vote} vote @returns {Vote[]} */
  #withAmendments(vote) {
    const { business } = this.steps;
    const amendments = waiting(business.meeting).filter(({ id }) => business.item(id)?.amends === vote.id);
    return [...amendments.flatMap((amendment) => this.#withAmendments(amendment)), vote];
  }
}
