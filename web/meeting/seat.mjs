// @ts-check
// A member who is signed in: present or not, and what the meeting's stream has told.

import { bestStore } from "../lib/client/store.mjs";
import { signAttendance } from "../lib/client/voting-code.mjs";
import { isNamed } from "../lib/scheme/name.mjs";
import { loadVoting } from "../lib/scheme/voter.mjs";
import { api, explain, isSignedOut, isStranger, recoverFrom, shortForm } from "../ui/api.mjs";
import { ask } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { follow, oneAtATime, pauseMs } from "../ui/live.mjs";
import { openLog } from "../ui/open-log.mjs";
import { Work } from "../ui/work.mjs";
import { mayPass, online } from "../vote/paper.mjs";
import { announcements } from "./announcements.mjs";
import { HallReader } from "./reader.mjs";
import { Round } from "./round.mjs";
import { strangerText } from "./state.mjs";
import { seatView } from "./views.mjs";

/**
 * @import { Letter } from "../vote/letter.mjs"
 * @typedef {Partial<Schemas["VoteEvent"]> & {id: string, scheme?: string, questions?: Schemas["Question"][]}} Vote
 * @import { Schemas } from "#api"
 * @typedef {{marks: import("../vote/answers.mjs").Marks[], isReviewed: boolean}} Choice
 */

export class Seat extends Work {
  /** The newest event of each name. @type {{meeting?: Schemas["MeetingStatus"], own?: Schemas["OwnEvent"]} & Record<string, any>} */
  known = {};
  /** The votes that were opened, by id, in that order. @type {Map<string, Vote>} */
  held = new Map();
  /** @type {Round | null} The vote that was opened last. */
  round = null;
  /** The members of the list for whom this login votes. @type {Schemas["ElectorView"][]} */
  members = [];
  /** By member: whether they are present. Nothing for who never came. @type {Record<string, boolean>} */
  present = {};
  /** By member: the entry that `present` goes by. @type {Record<string, number>} */
  #markedAt = {};
  /** What was read of the meeting reflects at least this entry. */
  #readAt = 0;
  /** Whether the page knows that something has changed, and has yet to read it. */
  isStale = false;
  isAgendaShown = false;
  #hasEnded = false;
  isLive = true;
  /** @type {import("../vote/proxy.mjs").Proxies | null} Only in a meeting that allows them. */
  proxies = null;
  /** @type {import("../ui/named-votes.mjs").NamedVotes | undefined} */
  #namedVotes;
  /** @type {Promise<unknown> | undefined} */
  #namedVotesLoading;
  /** @type {import("../lib/client/store.mjs").Store | undefined} */
  device;
  /** @type {import("../lib/client/log.mjs").Log | undefined} */
  log;
  reader = new HallReader(api.nodes, api);
  /** @type {Schemas["MeetingView"]["agenda"]} */
  agenda = null;
  /** Of the newest sitting. */
  place = "";
  #unfollow = () => {};
  /** @type {string | null | undefined} */
  #key = null;
  /** What was marked before the last sign-in, by vote and member. @type {Map<string, Choice>} */
  earlierChoices = new Map();

  /**
   * Throws NoAnswer, Refused.
   * @param {Work["page"]} page
   * @param {{meeting: Schemas["MeetingView"], readAt: number}} read The meeting, as of that entry or a later one.
   * @param {Letter | null} letter
   * @param {(seat: Seat, problem: string) => void} onEnded Asks anew who is there.
   * @param {Map<string, Choice>} choices Those of the seat that this member had before.
   */
  static async take(page, { meeting, readAt }, letter, onEnded, choices) {
    const seat = new Seat(page, meeting.id, letter, (problem) => onEnded(seat, problem));
    seat.earlierChoices = choices;
    (await loadVoting({ scheme: meeting.list.scheme })).prepare(); // Most votes will have the meeting's scheme.
    seat.device = await bestStore("ballots");
    seat.log = await openLog(api.nodes, seat.device, api);
    seat.log.reader = seat.reader;
    seat.#take(meeting, readAt);
    if (meeting.list.proxies) await seat.readProxies();
    seat.#unfollow = follow(meeting.id, seat.#hear.bind(seat), seat.#link.bind(seat), "events?seldom=1&own=1");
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

  /** Stops listening. */
  end() {
    this.#hasEnded = true;
    this.#unfollow();
    this.proxies?.end();
  }

  /** Who voted how. Its module is loaded only for a named vote. @param {Required<Vote>} vote */
  namesIn({ id, scheme, questions }) {
    if (!isNamed({ scheme })) return "";
    this.#namedVotesLoading ??= import("../ui/named-votes.mjs").then(async ({ NamedVotes }) => {
      await /** @type {any} */ (this.page).learn("election");
      this.#namedVotes = new NamedVotes(this.page, (error) => this.startOver(explain(error).text));
      this.page.update();
    }, recoverFrom);
    return this.#namedVotes?.view(id, questions) ?? "";
  }

  /** @param {Schemas["MeetingView"]} meeting @param {number} readAt */
  #take({ list, votes, opened_votes: titles, present, agenda, sittings, ...status }, readAt) {
    const voters = /** @type {Schemas["ElectorView"][]} */ (list.voters);
    this.agenda = agenda;
    this.place = sittings?.at(-1)?.place ?? agenda?.place ?? "";
    this.#key = voters.find(({ id }) => id === this.letter?.voter)?.key;
    [this.members, this.#readAt] = [this.own(voters), readAt];
    for (const { id } of this.members) if (!(id in this.#markedAt)) this.#mark(id, present[id] ?? null, -1);
    this.known.meeting ??= status;
    this.attachments = list.attachments;
    const named = titles ?? votes.filter(({ eid }) => eid);
    const repeats = new Map(agenda?.items.map((item) => [item.id, item.repeats]));
    /** @type {[string, Vote][]} */
    const opened = named.map(({ id, title, scheme }) => [
      id,
      this.held.get(id) ?? { id, title, scheme, repeats: repeats.get(id) },
    ]);
    this.held = new Map([...opened, ...this.held]);
  }

  /** The stream and the answer to a tap may come in either order. @param {string} member @param {boolean | null} isPresent @param {number} at */
  #mark(member, isPresent, at) {
    if (at < this.#markedAt[member]) return;
    this.#markedAt[member] = at;
    if (isPresent === null) delete this.present[member];
    else this.present[member] = isPresent;
  }

  get isHere() {
    return this.members.some(({ id }) => this.present[id]);
  }

  /** @param {string} member */
  isMarkedGoneByChair(member) {
    return !this.present[member] && Boolean(this.known.own?.members.find(({ id }) => id === member)?.by_committee);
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
    const onChange = async () => this.#askToLeave();
    this.proxies ??= await (await import("../vote/proxy.mjs")).Proxies.open(this.page, this.id, this, onChange);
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

  get #showsProxyForm() {
    return this.members.some(({ id }) => this.proxies?.givenBy(id) ?? this.proxies?.offeredBy(id));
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

  /** Reads all that a reload would, and keeps trying until it has. Never throws. */
  catchUp() {
    const asked = ++this.#catchUps;
    this.isStale = true;
    return this.#readUntilAnswered().then(() => {
      this.isStale &&= asked !== this.#catchUps;
      this.page.update();
    });
  }

  #catchUps = 0;

  #readUntilAnswered = oneAtATime(async () => {
    for (let failures = 0; !this.#hasEnded; failures++) {
      try {
        return await this.#read();
      } catch (error) {
        if (!mayPass(error)) return this.#refused(error);
        recoverFrom(error);
        await online(Math.max(error.waitS ?? 0, pauseMs(failures) / 1000));
      }
    }
  });

  async #read() {
    const readAt = api.seenIndex;
    const meeting = await shortForm(`/api/meetings/${this.id}`, "votes=titles");
    this.#take(meeting, readAt);
    if (!this.members.length) return this.startOver(strangerText());
    if (meeting.list.proxies || this.proxies) await this.readProxies();
    await this.round?.readAgain();
  }

  /** @param {unknown} error */
  #refused(error) {
    this.startOver(isStranger(error) ? strangerText() : explain(error).text);
  }

  /** @param {boolean} isLive @param {unknown} [refusal] */
  #link(isLive, refusal) {
    if (refusal) return this.#refused(refusal);
    if (isLive) for (const key of ["error.offline", "error.server", "error.unanswered"]) this.dismiss(t(key));
    if (isLive && !this.isLive) api.confirm(); // A server that was away may have lost the login.
    this.isLive = isLive;
    this.page.update();
  }

  /** @param {string} name @param {any} fields */
  #hear(name, fields) {
    const before = this.known[name];
    this.known[name] = fields;
    if (name === "own") this.#hearOfOwn(fields, before);
    if (name === "agenda" && before) this.#hearOfAgenda(fields, before);
    if (name === "meeting" && before && fields.resumes_at && fields.resumes_at !== before.resumes_at) this.#readPlace();
    if (name === "opening") this.reader.hear(fields.entry);
    if (name === "vote") this.#hearOf(fields);
    if (name === "turnout" && this.round?.hasOutdatedWarning(fields)) this.catchUp();
    this.page.update();
  }

  /** @param {Schemas["VoteEvent"]} vote */
  #hearOf(vote) {
    const [before, isNew] = [this.held.get(vote.id), this.round?.id !== vote.id];
    if (isNew) this.round = new Round(this, this.known.opening, vote, !before);
    else this.round?.hear(vote);
    /** @type {Partial<Vote>} */
    const { questions, scheme } = this.round?.definition ?? {};
    this.held.set(vote.id, { ...vote, questions, scheme });
    if (this.held.size < (vote.number ?? 0))
      this.catchUp(); // The phone slept through a vote.
    else if (this.#showsProxyForm && before?.status === "open" && vote.status !== "open")
      setTimeout(() => this.catchUp(), pauseMs(0));
  }

  /** @param {Schemas["OwnEvent"]} own @param {Schemas["OwnEvent"] | undefined} before */
  #hearOfOwn(own, before) {
    for (const { id, present, marked_at: at } of own.members) this.#mark(id, present, at);
    const isOffList = this.members.some((member) => !own.members.some(({ id }) => id === member.id));
    const hasOtherOffers = `${own.offers}` !== `${before?.offers ?? this.proxies?.offerIds ?? []}`;
    if (own.changed_at > this.#readAt || isOffList || hasOtherOffers || this.round?.isOutdatedBy(own.voted))
      this.catchUp();
  }

  /** @param {Schemas["AgendaEvent"]} agenda @param {Schemas["AgendaEvent"]} before */
  #hearOfAgenda(agenda, before) {
    // Not the whole hall at once.
    if (this.known.meeting?.resumes_at) this.#readPlace();
    else if (
      this.isAgendaShown ||
      this.#showsProxyForm ||
      this.proxies?.holdsAnswers ||
      agenda.settings !== before.settings
    )
      setTimeout(() => this.catchUp(), pauseMs(0));
  }

  /** The stream leaves the place out, because outsiders can follow it too. */
  #readPlace() {
    this.place = "";
    setTimeout(() => this.catchUp(), pauseMs(0));
  }

  /** Only on a tap: a program that scans mail opens links too. @param {string} member @param {boolean} present */
  attend(member, present) {
    return this.try(async () => {
      const hasCode = this.members.some(({ id, key }) => id === member && key);
      const signed = hasCode
        ? { signature: await signAttendance(/** @type {Letter} */ (this.letter).code, this.id, member, present) }
        : {};
      const { index } = await api.post(`/api/meetings/${this.id}/attendance`, { present, voter: member, ...signed });
      this.#mark(member, present, index);
    });
  }

  /** Fetches the verdict of an earlier vote, which may have been annulled since. @param {string} id */
  async recall(id) {
    const { scheme, repeats, motion } = /** @type {Required<Vote>} */ (this.held.get(id));
    await this.try(async () => {
      const results = await api.get(`/api/elections/${id}/results`);
      const counts = /** @type {Vote["counts"]} */ (results.tally?.questions);
      const ballots = results.tally?.ballots;
      this.held.set(id, { ...results, id, scheme, repeats, motion, counts, ballots });
    });
  }

  /** @param {unknown} error */
  explain(error) {
    if (isSignedOut(error)) this.startOver(explain(error).text);
    return super.explain(error);
  }

  announcements() {
    return announcements(this);
  }

  view() {
    return seatView(this);
  }
}
