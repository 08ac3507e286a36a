// @ts-check
// A meeting's open business as the nodes state it, the results so far, and the item that the chair has in focus.

import { api } from "../../ui/api.mjs";
import { annulment } from "../../ui/corrections.mjs";
import { Component } from "../parts/component.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { isAllUnopposed } from "../parts/next.mjs";
import { itemsOf } from "./items.mjs";
import { hasCandidates, held } from "./votes.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["OpenBusinessView"]} OpenBusiness
 * @typedef {OpenBusiness["entries"][number]} Entry
 * @typedef {Schemas["ElectionView"]} Vote
 * @typedef {Schemas["ResultsView"]} Results
 * @typedef {OpenBusiness["vacancies"][number]} Vacancy
 */

/** Takes the place of an item's id while the chair looks at the end of the meeting. */
export const ENDING = "ending";

/** Returns the id of the vote or item on which the chair acts. @param {Entry} entry */
export const subjectOf = ({ vote, item }) => vote ?? item;

/** @param {Vote | undefined} vote */
export const awaitsHands = (vote) =>
  Boolean(vote?.awaits_paper && !["open", "cancelled"].includes(vote.status) && !annulment(vote));

/** Whether a ruling or a further round could still change this result. @param {Vote} vote @param {Results} results */
const canChange = (vote, { decision, questions }) =>
  hasCandidates(vote) ||
  !decision?.every(({ verdict }) => ["carried", "not_carried"].includes(verdict)) ||
  questions.some(({ rules }) => rules?.ties || rules?.further_rounds);

export class Business extends Component {
  /** @type {OpenBusiness} */
  open = { entries: [], vacancies: [] };
  /** By the id of a counted vote or an unopposed item. @type {Map<string, Results>} */
  results = new Map();
  #key = `focus:${this.desk.election.id}`;
  /** What the chair chose, and the vote that was opened last at that time. @type {{id: string, after?: string} | null} */
  #choice = IN_TAB.kept(this.#key);

  get meeting() {
    return /** @type {Schemas["MeetingView"]} */ (this.desk.meeting);
  }

  /** The vote that was opened last. @returns {Vote | undefined} */
  get lastVote() {
    return held(this.meeting).at(-1);
  }

  /** The vote that must be closed, or have its hands recorded, before the meeting can go on. */
  get runningVote() {
    const { lastVote } = this;
    return lastVote?.status === "open" || awaitsHands(lastVote) ? lastVote : undefined;
  }

  /** The ids of the votes and items that have an entry, in the order of the entries. */
  get subjects() {
    return [...new Set(this.open.entries.map(subjectOf))];
  }

  /** How many items and vacancies an ending would leave open. */
  get openCount() {
    return this.subjects.length + this.open.vacancies.length;
  }

  /** The id of what the chair chose. Every opening ends her choice, and the desk then follows the room. */
  get focus() {
    const { lastVote, meeting } = this;
    const chosen = this.#choice?.after === lastVote?.id ? this.#choice?.id : undefined;
    if (chosen && (chosen === ENDING || this.item(chosen))) return chosen;
    const repeat = lastVote && itemsOf(this.desk).find(({ repeats }) => repeats === lastVote.id);
    const reached = this.runningVote?.id ?? meeting.agenda?.debated ?? repeat?.id ?? lastVote?.id;
    return reached ?? this.subjects[0] ?? ENDING;
  }

  /** @param {string} id */
  choose(id) {
    this.#choice = { id, after: this.lastVote?.id };
    IN_TAB.keep(this.#key, this.#choice);
  }

  /** Returns what the chair normally moves on to: the first entry, or the next one if she leaves this one open. @param {string} id */
  after(id) {
    const { subjects } = this;
    const next = subjects[(subjects.indexOf(id) + 1) % subjects.length];
    return next === id ? undefined : next;
  }

  /** @param {string | null | undefined} id */
  item(id) {
    return itemsOf(this.desk).find((item) => item.id === id);
  }

  /** @param {string | null | undefined} id */
  vote(id) {
    return this.meeting.votes.find((vote) => vote.id === id);
  }

  /** @param {string} id */
  entriesOf(id) {
    return this.open.entries.filter((entry) => subjectOf(entry) === id);
  }

  /** Returns the id of a vote's first round. @param {string} id @returns {string} */
  firstRoundOf(id) {
    const earlier = this.vote(id)?.first_round;
    return earlier ? this.firstRoundOf(earlier) : id;
  }

  /** Whether the item takes no more changes. @param {string} id */
  isFixed(id) {
    const vote = this.vote(id);
    return Boolean(vote?.eid || vote?.declared_at || this.results.get(id)?.rulings?.length);
  }

  /** @param {string} id */
  vacanciesOf(id) {
    return this.open.vacancies.filter(({ vote }) => vote === id);
  }

  /** Throws Refused, NoAnswer. @param {boolean} mayBeRuled Whether a ruling may have been made since the last reading. */
  async loadResults(mayBeRuled) {
    const decided = this.meeting.votes.filter(
      (vote) => (vote.status === "tallied" && !annulment(vote)) || isAllUnopposed(vote),
    );
    /** @param {Vote} vote @returns {Promise<[string, Results]>} */
    const read = async (vote) => {
      const cached = this.results.get(vote.id);
      const isCurrent = cached && !(mayBeRuled && (vote.id === this.focus || canChange(vote, cached)));
      return [vote.id, isCurrent ? cached : await api.get(`/api/elections/${vote.id}/results`)];
    };
    this.results = new Map(await Promise.all(decided.map(read)));
  }
}
