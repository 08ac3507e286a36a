// @ts-check
// A member who is signed in: present or not, and what the meeting's stream has told.

import { Log } from "../lib/client/log.mjs";
import { bestStore } from "../lib/client/store.mjs";
import { signAttendance } from "../lib/client/voting-code.mjs";
import { isNamed } from "../lib/scheme/name.mjs";
import { loadVoting } from "../lib/scheme/voter.mjs";
import { api, explain, isSignedOut, recoverFrom } from "../ui/api.mjs";
import { ask } from "../ui/components.mjs";
import { follow } from "../ui/live.mjs";
import { Work } from "../ui/work.mjs";
import { HallReader } from "./reader.mjs";
import { Round } from "./round.mjs";
import { seatView } from "./views.mjs";

/**
 * @import { Letter } from "../vote/letter.mjs"
 * @typedef {Partial<Schemas["VoteEvent"]> & {id: string, scheme?: string, questions?: Schemas["Question"][]}} Vote
 * @import { Schemas } from "#api"
 * @typedef {{marks: import("../vote/answers.mjs").Marks[], isReviewed: boolean}} Choice
 */

export class Seat extends Work {
  /** The newest event of each name. @type {{meeting?: Schemas["MeetingStatus"]} & Record<string, any>} */
  known = {};
  /** The votes that were opened, by id, in that order. @type {Map<string, Vote>} */
  held = new Map();
  /** @type {Round | null} The vote that was opened last. */
  round = null;
  /** The members of the list for whom this login votes. @type {Schemas["ElectorView"][]} */
  members = [];
  /** By member: whether they are present. Nothing for who never came. @type {Record<string, boolean>} */
  present = {};
  isLive = true;
  /** @type {import("../vote/proxy.mjs").Proxies | null} Only in a meeting that allows them. */
  proxies = null;
  /** @type {import("../ui/named-votes.mjs").NamedVotes | undefined} */
  #namedVotes;
  /** @type {Promise<unknown> | undefined} */
  #namedVotesLoading;
  /** @type {import("../lib/client/store.mjs").Store | undefined} */
  device;
  /** @type {Log | undefined} */
  log;
  reader = new HallReader(api.nodes, api);
  /** @type {Schemas["MeetingView"]["agenda"]} */
  agenda = null;
  /** Stops listening. */
  end = () => {};
  /** @type {string | null | undefined} */
  #key = null;
  /** What was marked before the last sign-in, by vote and member. @type {Map<string, Choice>} */
  earlierChoices = new Map();

  /**
   * Throws NoAnswer, Refused.
   * @param {Work["page"]} page
   * @param {Schemas["MeetingView"]} meeting
   * @param {Letter | null} letter
   * @param {(seat: Seat, problem: string) => void} onEnded Asks anew who is there.
   * @param {Map<string, Choice>} choices Those of the seat that this member had before.
   */
  static async take(page, meeting, letter, onEnded, choices) {
    const seat = new Seat(page, meeting.id, letter, (problem) => onEnded(seat, problem));
    seat.earlierChoices = choices;
    (await loadVoting({ scheme: meeting.list.scheme })).prepare(); // Most votes will have the meeting's scheme.
    seat.device = await bestStore("ballots");
    seat.log = await Log.open(api.nodes, null, seat.device, api);
    seat.log.reader = seat.reader;
    seat.#take(meeting);
    if (meeting.list.proxies) await seat.readProxies();
    seat.end = follow(meeting.id, seat.#hear.bind(seat), seat.#link.bind(seat), true);
    return seat;
  }

  /**
   * @param {Work["page"]} page @param {string} id @param {Letter | null} letter
   * @param {(problem: string) => void} startOver
   */
  constructor(page, id, letter, startOver) {
    super(page);
    this.id = id;
    this.letter = letter;
    this.startOver = startOver;
  }

  /** Who voted how. Its module is loaded only for a named vote. @param {Required<Vote>} vote */
  namesIn({ id, scheme, questions }) {
    if (!isNamed({ scheme })) return "";
    this.#namedVotesLoading ??= import("../ui/named-votes.mjs").then(({ NamedVotes }) => {
      this.#namedVotes = new NamedVotes(this.page, (error) => this.startOver(explain(error).text));
      this.page.update();
    }, recoverFrom);
    return this.#namedVotes?.view(id, questions) ?? "";
  }

  /** @param {Schemas["MeetingView"]} meeting */
  #take({ list, votes, present, agenda, ...status }) {
    const voters = /** @type {Schemas["ElectorView"][]} */ (list.voters);
    this.agenda = agenda;
    this.#key = voters.find(({ id }) => id === this.letter?.voter)?.key;
    [this.members, this.present] = [this.own(voters), present];
    this.known.meeting ??= status;
    this.attachments = list.attachments;
    /** @type {[string, Vote][]} */
    const opened = votes
      .filter(({ eid }) => eid)
      .map(({ id, title, scheme }) => [id, this.held.get(id) ?? { id, title, scheme }]);
    this.held = new Map([...opened, ...this.held]);
  }

  /**
   * Without those who need another letter, and those for whom a holder votes.
   * @param {Schemas["ElectorView"][]} voters
   */
  own(voters) {
    return voters.filter(({ key, represented }) => !represented && (!key || key === this.#key));
  }

  /** Throws NoAnswer, Refused. */
  async readProxies() {
    this.proxies ??= await (await import("../vote/proxy.mjs")).Proxies.open(this.page, this.id, this, async () =>
      this.#askToLeave(),
    );
    await this.proxies.load();
  }

  /** Whether the code file was declared lost. The page says so wherever it accepts a vote without its signature. */
  get isUnsigned() {
    return Boolean(this.known.meeting?.code_file_lost_at);
  }

  /** The members who are present although they gave a proxy. Their holders get no ballot. */
  get lingering() {
    /** @param {string} id */
    const gave = (id) => this.proxies?.givenBy(id) ?? this.proxies?.offeredBy(id);
    return this.members.filter(({ id }) => this.present[id] && gave(id));
  }

  #askToLeave() {
    this.page.update();
    const [member] = this.lingering;
    if (member && !this.round?.slip) ask(`leaving-${member.id}`);
  }

  /** What is marked and not cast yet. @returns {Map<string, Choice>} */
  choices() {
    const marked = (this.round?.slips ?? []).filter((slip) => slip.marks.some(slip.kit.isAnswered));
    /** @param {Round["slips"][0]} slip */
    const choiceOf = ({ marks, screen }) => ({ marks, isReviewed: screen !== "choose" });
    return new Map([
      ...this.earlierChoices,
      ...marked.map((slip) => /** @type {const} */ ([slip.name, choiceOf(slip)])),
    ]);
  }

  /** The stream tells neither what the chair marks, nor the votes that a phone slept through. */
  async refresh() {
    this.#take(await api.get(`/api/meetings/${this.id}`));
    await this.proxies?.load();
    this.page.update();
  }

  /** @param {boolean} isLive @param {unknown} [refusal] */
  #link(isLive, refusal) {
    if (refusal) return this.startOver(explain(refusal).text);
    if (isLive && !this.isLive) api.confirm(); // A server that was away may have lost the login.
    this.isLive = isLive;
    this.page.update();
  }

  /** @param {string} name @param {any} fields */
  #hear(name, fields) {
    this.known[name] = fields;
    if (name === "opening") this.reader.hear(fields.entry);
    if (name === "vote") this.#hearOf(fields);
    this.page.update();
  }

  /** @param {Schemas["VoteEvent"]} vote */
  #hearOf(vote) {
    const [before, isNew] = [this.held.get(vote.id), this.round?.id !== vote.id];
    const sleptThrough = isNew && (vote.status !== "open" || this.round?.isUndecided);
    if (isNew) this.round = new Round(this, this.known.opening, vote, !before);
    else this.round?.hear(vote);
    /** @type {Partial<Vote>} */
    const { questions, scheme } = this.round?.definition ?? {};
    this.held.set(vote.id, { ...vote, questions, scheme });
    if (sleptThrough && !before) this.refresh().catch(() => {}); // A reload shows them too.
  }

  /** Only on a tap: a program that scans mail opens links too. @param {string} member @param {boolean} present */
  attend(member, present) {
    return this.try(async () => {
      const hasCode = this.members.some(({ id, key }) => id === member && key);
      const signed = hasCode
        ? { signature: await signAttendance(/** @type {Letter} */ (this.letter).code, this.id, member, present) }
        : {};
      await api.post(`/api/meetings/${this.id}/attendance`, { present, voter: member, ...signed });
      this.present[member] = present;
    });
  }

  /** Fetches the verdict of an earlier vote, unless the stream brought it. @param {string} id */
  async recall(id) {
    const { status, questions, scheme } = /** @type {Required<Vote>} */ (this.held.get(id));
    if (questions && ["tallied", "cancelled"].includes(status)) return;
    await this.try(async () => {
      const results = await api.get(`/api/elections/${id}/results`);
      this.held.set(id, { ...results, id, scheme, counts: results.tally?.questions });
    });
  }

  /** @param {unknown} error */
  explain(error) {
    if (isSignedOut(error)) this.startOver(explain(error).text);
    return super.explain(error);
  }

  view() {
    return seatView(this);
  }
}
