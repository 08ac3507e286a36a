// @ts-check
// Holds the times of entries against those of the members' cosignatures (section 4).

const AHEAD_S = 300n;
const BEHIND_S = 3600n;
/** The leader does not read its clock for these. */
const UNTIMED = ["Genesis", "NodeAdded", "NodeRemoved", "NodeKeyRotated", "ClusterRecovered", "MembersAnnounced"];

/** Takes entries and checkpoints in their order. Times are in whole seconds. */
export class TimeCheck {
  #term = 0n;
  /** Of all cosignatures so far: after a clock has jumped ahead, the times of entries stay there. */
  #latest = 0n;
  /** Of the cosignatures of the newest checkpoint. */
  #earliest = 0n;
  /** @type {[number, bigint][]} Place and time since that checkpoint, whenever the time rose. */
  #rising = [];
  #datedBack = 0;

  /** @param {import("./state.mjs").AuditState} state */
  constructor(state) {
    this.state = state;
  }

  /** @param {{kind: string, term: bigint, timeUs: bigint}} entry @param {number} place */
  entry({ kind, term, timeUs }, place) {
    const time = timeUs / 1_000_000n;
    if (time > (this.#rising.at(-1)?.[1] ?? -1n)) this.#rising.push([place, time]);
    if (kind === "ClockSetBack") this.#earliest = 0n;
    // After an outage, a checkpoint may be signed long after the entries that follow it were appended.
    if (term !== this.#term) [this.#term, this.#datedBack] = [term, 0];
    else if (time < this.#earliest - BEHIND_S && !UNTIMED.includes(kind)) this.#datedBack ||= place;
  }

  /** @param {bigint[]} times Those of the members' cosignatures of a checkpoint over all entries so far. */
  checkpoint(times) {
    if (!times.length) return;
    this.#latest = times.reduce((a, b) => (a > b ? a : b), this.#latest);
    this.#earliest = times.reduce((a, b) => (a < b ? a : b));
    const [ahead] = this.#rising.find(([, time]) => time > this.#latest + AHEAD_S) ?? [];
    const find = this.state.find.bind(this.state, "signatures");
    if (ahead) find("DatedAhead", ahead, "it is dated after every cosignature of its checkpoint");
    if (this.#datedBack) find("DatedBack", this.#datedBack, "it is dated before the checkpoint that it follows");
    [this.#rising, this.#datedBack] = [[], 0];
  }
}
