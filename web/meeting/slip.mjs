// One member's ballot in one vote of a meeting.

import { NoAnswer } from "../lib/client/nodes.mjs";
import { demand } from "../lib/client/reader.mjs";
import { partOf } from "../lib/client/store.mjs";
import { equal } from "../lib/format/bytes.mjs";
import { isNamed } from "../lib/scheme/name.mjs";
import { api, casting, isSignedOut } from "../ui/api.mjs";
import { ask } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { worded } from "../ui/rules.mjs";
import { nameOf, namesLine } from "../vote/answers.mjs";
import { newestCorrection, Paper } from "../vote/paper.mjs";
import * as kit from "../vote/protocol.mjs";
import { hasBegun } from "../vote/screens.mjs";

export class Slip extends Paper {
  kit = kit;
  /** What this page has cast in a named vote, in words. A secret vote is never shown again. */
  namedAnswer = "";
  /** Whether the member votes again, because a restore has lost the ballot that this device had a receipt for. */
  replacesLostBallot = false;
  #voter;
  #believed = null;
  #isReviewed = false;
  /** The newest correction that was read. */
  #correctedAt = 0;
  #noticeSeen = "";
  /** @type {Record<number, string[]>} */
  #withdrawnSeen = {};
  /** Whether a cast has begun, but can still be stopped by a correction. */
  #isUnsealed = false;
  /** Whether it has unsealed marks. A ballot that is sealed already is then another tab's. */
  #hasNewMarks = false;

  /** Among several `members` no receipt outlives the page: see `storeOf`. @param {import("./round.mjs").Round} round */
  constructor(round, { id, group }, members) {
    const { page, device, log, letter, startOver } = round.seat;
    super(page, round.id, () => startOver(t("refused.InvalidToken")));
    this.round = round;
    this.member = id;
    this.store = members.length > 1 ? kit.storeOf(device, id) : partOf(device, `of ${id}`);
    this.scheme = round.scheme;
    this.#voter = new round.scheme.Voter(api, log, this.store, casting);
    Object.assign(this.#voter, { member: id, code: letter?.code ?? "", leavesCopy: false });
    const earlier = round.seat.earlierChoices.get(this.name);
    round.seat.earlierChoices.delete(this.name);
    if (earlier) [this.marks, this.#isReviewed] = [earlier.marks, earlier.isReviewed];
    this.read(round.definition, group);
  }

  async voter() {
    return this.#voter;
  }

  /** Whether it waits for the member. */
  get isBlank() {
    return this.isMarking && this.asked.length > 0;
  }

  /** @override */
  get wasInterrupted() {
    return hasBegun(this.own);
  }

  get own() {
    return this.shown.voters.find(({ id }) => id === this.member);
  }

  /** Goes on where this member was, by what the device keeps and a node says of the `voters`. */
  async take(voters) {
    this.shown = { voters, roll_size: this.round.vote.entitled, round_changes: this.round.shown?.round_changes };
    this.read(this.definition, this.own.group);
    if (this.#isSent) return;
    const { kept, isLost } = await this.#checkKeptVote();
    if (this.#isSent) return;
    const isUntried = this.screen === "loading" || this.isMarking;
    this.isOnPaper = this.own.on_paper;
    if (kept?.body || kept?.isCast) this.forgetChoices();
    if (kept?.recorded || kept?.isCast) this.wasSealed ||= this.isMarking;
    this.recorded = kept?.recorded ?? null;
    if (isLost) this.screen = this.isOnPaper ? "voted" : "lost";
    else if (kept?.recorded || kept?.isCast) this.screen = "recorded";
    else if (this.isOnPaper) this.screen = "voted";
    else if (kept?.body && isUntried) this.send();
    else if (kept?.body) return;
    else if (hasBegun(this.own) && !this.#mayFinish(kept)) this.screen = this.canHandOver ? "elsewhere" : "voted";
    else if (!this.isMarking && (isUntried || !hasBegun(this.own)))
      this.screen = this.#isReviewed ? "review" : "choose";
  }

  get #isSent() {
    return ["sending", "recorded"].includes(this.screen);
  }

  /** Compares what the device has of this vote with the log, and forgets a lost ballot that the member can replace. */
  async #checkKeptVote() {
    const kept = await this.store.load(this.id);
    const isOfOtherOpening = kept?.eid && !equal(kept.eid, this.round.eid);
    const isLost = !isOfOtherOpening && (await this.#voter.isLost(this.id));
    // A lost blind credential stays valid, so its owner must not get a second one.
    const isReplaceable = isLost ? !this.canHandOver && this.round.isOpen : kept?.isCast;
    if (!isOfOtherOpening && !(isReplaceable && !hasBegun(this.own))) return { kept, isLost };
    await this.store.remove(this.id);
    this.replacesLostBallot ||= Boolean(kept.recorded);
    return { kept: undefined, isLost: false };
  }

  /** Whether it may have been this device that began the vote. */
  #mayFinish(kept) {
    return this.canHandOver && Boolean(kept?.wasRequested || this.scheme.isReserved(kept));
  }

  /** The ballot is no longer this login's, so nothing more is sent. */
  withdraw() {
    this.forgetChoices();
    this.screen = "stopped";
  }

  /** Begins what the cast needs, and shows a new notice or withdrawal. Nothing is used up. */
  async prepare() {
    if (this.isBlank) await this.#readCorrections().catch(() => {}); // The cast tries again, and tells.
  }

  #believe() {
    this.#believed ??= (async () => {
      await this.round.ready;
      const { shown, slips, eid } = this.round;
      if (!shown || !slips.includes(this)) return null;
      this.#voter.acceptsUnsigned = this.round.seat.isUnsigned;
      const election = await this.#voter.believe(this.id, { ...shown, weight: this.own.weight, group: this.own.group });
      demand(equal(election.eid, eid), "the log has another vote than the one that was shown");
      await this.#voter.begin(election);
      this.scheme.prepare();
      this.#take(election, shown);
      return election;
    })().catch((error) => {
      this.#believed = null;
      throw error;
    });
    return this.#believed;
  }

  /**
   * Returns the election with every correction that the page has heard of, or null if the member has no ballot in it.
   * A stream can stall unnoticed, so a cast also `asksServer`, unless its batch has just done so.
   */
  async #readCorrections({ asksServer = false } = {}) {
    if (!(await this.#believe())) return null;
    if (asksServer) await this.#askForCorrections();
    while (this.#correctedAt < this.round.correctedAt) await this.#askForCorrections();
    return this.election;
  }

  async #askForCorrections() {
    const status = await api.get(`/api/elections/${this.id}/status`);
    if (newestCorrection(status) < this.round.correctedAt) throw new NoAnswer("the node lacks the newest correction");
    if (newestCorrection(status) <= this.#correctedAt) return;
    this.#take(await this.#voter.withCorrections(this.election, status), status);
  }

  #take(election, shown) {
    if (newestCorrection(shown) < this.#correctedAt) return;
    [this.election, this.#correctedAt] = [election, newestCorrection(shown)];
    this.round.holder?.takeWithdrawals(election.corrected?.withdrawn ?? {}, this.#correctedAt);
    if (election.corrected && (this.isBlank || this.#isUnsealed)) this.correct(election.corrected);
    this.round.hearOfCorrection(this.#correctedAt);
  }

  /** A batch keeps its screen, whose heading is read out only once. @override */
  turnPage() {
    if (this.round.batch) this.page.update();
    else super.turnPage();
  }

  /** A ballot that is being marked stays on the screen, whatever answers arrive from members. */
  mark(number, marks) {
    this.round.chosen = this;
    super.mark(number, marks);
  }

  cast() {
    if (this.screen !== "review") return;
    if (this.round.holder?.departures(this).length) ask("departing");
    else this.send();
  }

  /** Casts marks that were made on another screen, unless they are for a candidate who has withdrawn since. */
  async castWith(marks, noticeSeen, withdrawnSeen) {
    this.marks = [...marks];
    if (this.unmarkWithdrawn()) this.show("choose");
    else await this.send(noticeSeen, withdrawnSeen);
  }

  send(noticeSeen = this.notice, withdrawnSeen = this.corrected?.withdrawn ?? {}) {
    this.#hasNewMarks ||= this.isMarking;
    this.#noticeSeen = noticeSeen;
    this.#withdrawnSeen = withdrawnSeen;
    return super.send();
  }

  /** Reserving the vote is tried again and again too: nobody has to tap twice. */
  async deliver() {
    const kept = await this.store.load(this.id);
    if (kept?.body || kept?.isCast) this.wasSealed ||= this.#hasNewMarks;
    else {
      this.#isUnsealed = true;
      const election = await this.#readCorrections({ asksServer: !this.round.batch || this.isOffline });
      this.#isUnsealed = false;
      if (!election) return this.show("stopped");
      // If a marked candidate has withdrawn, or one stands again, the voter is back at the ballot.
      if (this.screen !== "sending" || this.stopsForNotice(this.#noticeSeen)) return;
      if (this.stopsForReinstated(this.#withdrawnSeen)) return;
      if (this.canHandOver) await this.#voter.keep(this.id, { wasRequested: true });
      if (!(await this.seal(this.#voter, election))) return this.show("elsewhere");
      this.#hasNewMarks = false;
    }
    await super.deliver();
    this.round.prepare();
  }

  isRecorded(recorded) {
    const [question, ...others] = this.asked.map((number) => worded(this.definition.questions[number]));
    const chosen = this.marks[this.asked[0]]?.chosen ?? [];
    if (isNamed(this.definition) && !others.length && !this.wasSealed)
      this.namedAnswer = namesLine(chosen.map((mark) => nameOf(question, mark)));
    super.isRecorded(recorded);
  }

  async stop(error) {
    if (isSignedOut(error)) return this.startOver();
    // The proxy was taken back just now. The page will say so as soon as it has read that.
    if (error.refusal === "NotOnRoll" && this.own.as_proxy) await this.round.seat.catchUp();
    super.stop(error);
  }
}
