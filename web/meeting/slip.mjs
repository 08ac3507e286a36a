// One member's ballot in one vote of a meeting.

import { NoAnswer } from "../lib/client/nodes.mjs";
import { demand } from "../lib/client/reader.mjs";
import { partOf } from "../lib/client/store.mjs";
import { equal } from "../lib/format/bytes.mjs";
import { api, casting, isSignedOut } from "../ui/api.mjs";
import { t } from "../ui/i18n.mjs";
import { newestCorrection, Paper } from "../vote/paper.mjs";
import * as kit from "../vote/protocol.mjs";
import { hasBegun } from "../vote/screens.mjs";

export class Slip extends Paper {
  kit = kit;
  #voter;
  #believed = null;
  #isReviewed = false;
  /** The newest correction that was read. */
  #correctedAt = 0;
  #noticeSeen = "";
  /** Whether a cast has begun, but can still be stopped by a correction. */
  #isUnsealed = false;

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

  get own() {
    return this.shown.voters.find(({ id }) => id === this.member);
  }

  /** Goes on where this member was, by what the device keeps and a node says of the `voters`. */
  async take(voters) {
    this.shown = { voters, roll_size: this.round.vote.entitled };
    this.read(this.definition, this.own.group);
    const kept = await this.store.load(this.id);
    if (!["loading", "choose", "review"].includes(this.screen)) return;
    if (kept?.body || kept?.isCast) this.forgetChoices();
    if (kept?.recorded || kept?.isCast) [this.screen, this.recorded] = ["recorded", kept.recorded ?? null];
    else if (kept?.body) this.send();
    else if (hasBegun(this.own) && !kept) this.screen = this.canHandOver ? "elsewhere" : "voted";
    else if (this.screen === "loading") this.screen = this.#isReviewed ? "review" : "choose";
  }

  /** Begins what the cast needs, and shows a new notice or withdrawal. Nothing is used up. */
  prepare() {
    if (this.isBlank) this.#readCorrections().catch(() => {}); // The cast tries again, and tells.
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

  /** The election with every correction that the stream has told of; null if the member has no ballot in it. */
  async #readCorrections() {
    if (!(await this.#believe())) return null;
    while (this.#correctedAt < this.round.vote.corrected_at) {
      const status = await api.get(`/api/elections/${this.id}/status`);
      if (newestCorrection(status) < this.round.vote.corrected_at) throw new NoAnswer("the node is behind the stream");
      this.#take(await this.#voter.withCorrections(this.election, status), status);
    }
    return this.election;
  }

  #take(election, shown) {
    if (newestCorrection(shown) < this.#correctedAt) return;
    [this.election, this.#correctedAt] = [election, newestCorrection(shown)];
    if (election.corrected && (this.isBlank || this.#isUnsealed)) this.correct(election.corrected);
  }

  cast() {
    if (this.screen === "review") this.send();
  }

  send() {
    this.#noticeSeen = this.notice;
    return super.send();
  }

  /** Reserving the vote is tried again and again too: nobody has to tap twice. */
  async deliver() {
    const kept = await this.store.load(this.id);
    if (!kept?.body && !kept?.isCast) {
      this.#isUnsealed = true;
      const election = await this.#readCorrections();
      this.#isUnsealed = false;
      if (!election) return this.show("stopped");
      // A withdrawal of a marked candidate has led back to the ballot.
      if (this.screen !== "sending" || this.stopsForNotice(this.#noticeSeen)) return;
      if (!(await this.#voter.reserve(election))) return this.show("elsewhere");
      await this.seal(this.#voter);
    }
    await super.deliver();
    this.round.slip?.prepare();
  }

  stop(error) {
    if (isSignedOut(error)) this.startOver();
    else super.stop(error);
  }
}
