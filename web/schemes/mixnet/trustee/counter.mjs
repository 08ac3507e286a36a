// @ts-check
// A trustee's part in the count of one election (docs/protocol/mixnet.md, "What a trustee's program checks").

import { isAnnulled } from "../../../lib/audit/election/motions.mjs";
import { correctionsOf } from "../../../lib/audit/history.mjs";
import { votersOn } from "../../../lib/audit/roll.mjs";
import { timeLimit } from "../../../lib/client/nodes.mjs";
import { demand } from "../../../lib/client/reader.mjs";
import { alone } from "../../../lib/client/store.mjs";
import { base64url, equal, hex, unbase64url } from "../../../lib/format/bytes.mjs";
import { isInterrupted } from "../audit/opening.mjs";
import { checkSteps } from "../audit/recount.mjs";
import { countOf, definitionOf, openingOf } from "../audit/tables.mjs";
import { ensure } from "../group.mjs";
import { fingerprint } from "../keys.mjs";
import { exposedBy } from "./exposure.mjs";
import { fingerprintsOf, mixnetPath } from "./key-making.mjs";

/**
 * @import { Election } from "../../../lib/audit/tables.mjs"
 * @import { Account } from "../../../lib/client/account.mjs"
 * @import { Store } from "../../../lib/client/store.mjs"
 * @import { Step } from "../count.mjs"
 * @import { TrusteeKey } from "../trustee-key.mjs"
 * @import { Work } from "../../../lib/parallel/work.mjs"
 * @import { AuditedLog } from "./audited-log.mjs"
 *
 * @typedef {object} Review What a trustee is shown before the count. All of it comes from the audited log.
 * @property {string} title
 * @property {Uint8Array} input
 * @property {string} fingerprint That of the input.
 * @property {import("./key-making.mjs").Fingerprint} key That of the election's key, which covers this trustee's.
 * @property {{k: number, names: string[]}} trustees
 * @property {import("../../../lib/anonymity.mjs").SmallSet[]} exposed
 * @property {{weight: number, group: string, ballots: number}[]} classes
 * @property {number} voters
 * @property {number} closedBeforeMs The closing time if voting ended before it, or 0.
 * @property {number} countedBeforeMs The time for which the count was set if the organiser started it earlier, or 0.
 * @property {number} lateVoters Who was added or replaced after the opening.
 * @property {number} newCodes The voting codes that were replaced after the opening.
 * @property {boolean} isResumed It went on after a restore, which is safe only if it was never counted before.
 * @property {number} unproven The withheld entries that are older than labels, and could hide another count.
 * @property {boolean} isApproved This device has recorded the trustee's approval.
 * @property {boolean} hasTakenPart The log has a step that the trustee signed for this input.
 *
 * @typedef {(task: "read" | "check" | "shuffle" | "shares" | "send", fraction: number) => void} OnProgress
 */

const UPLOAD_MS = 120_000;

export class Counter {
  #id;
  #parties;
  /** @type {{step: Step, sent: number} | null} The step that is being sent. A lost connection does not waste it. */
  #outgoing = null;
  /** The entry of the last part that was sent. */
  #sentAt = 0;
  /** Until when another trustee has a head start with the shuffle that follows `previous`. */
  #headStart = { previous: "", until: 0 };

  /** @param {string} id @param {{account: Account, log: AuditedLog, store: Store, key: TrusteeKey}} parties */
  constructor(id, parties) {
    this.#id = id;
    this.#parties = parties;
  }

  get #recordName() {
    return `input of ${this.#id} for ${hex(this.#parties.key.signingKey)}`;
  }

  /** The election's entries that break a rule, as far as the log has been read. */
  get warnings() {
    const own = this.#parties.log.state.warnings.filter(({ election }) => election === hex(unbase64url(this.#id)));
    return own.map(({ name, index }) => `${name}, entry ${index}`);
  }

  /**
   * The election, or null unless the log shows that its count is under way. That of an annulled vote is not.
   * @param {OnProgress} onProgress
   */
  async #election(onProgress) {
    const { log } = this.#parties;
    await log.catchUp((fraction) => onProgress("read", fraction));
    const election = log.state.elections.get(hex(unbase64url(this.#id)));
    if (election?.status !== "published" || isAnnulled(election)) return null;
    // A server names a meeting's votes, and the audit checks ballots only in the elections that it covers.
    demand(log.state.covers(election), "the election is no vote of this meeting");
    demand(definitionOf(election).scheme === "mixnet", "the election has another ballot scheme");
    ensure(!isInterrupted(log.state, election), "ElectionInterrupted");
    ensure(Date.now() >= countsAtMs(election) || isCountedEarly(election), "CountedTooEarly");
    return election;
  }

  /** Whether the trustee has approved this input. Throws MixError if they approved another. @param {Uint8Array} input */
  async #isApproved(input) {
    const approved = await this.#parties.store.load(this.#recordName);
    ensure(!approved || equal(approved, input), "SecondInput");
    return Boolean(approved);
  }

  /**
   * Null until the count has started. Throws MixError, Untrusted, Refused, NoAnswer.
   * @param {OnProgress} onProgress @returns {Promise<Review | null>}
   */
  async review(onProgress) {
    const election = await this.#election(onProgress);
    if (!election) return null;
    const [{ keys }, { input, sizes, steps }] = [openingOf(election), countOf(election)];
    const { title, decimals = 0, mixnet } = definitionOf(election);
    const number = this.#parties.key.numberIn(keys.attempt);
    const prints = fingerprintsOf(keys);
    return {
      ...{ title, input, fingerprint: fingerprint(input), voters: votersOn(election.roll) },
      key: prints[number - 1] ?? prints[0],
      trustees: { k: keys.attempt.k, names: keys.attempt.trustees.map(({ name }) => name) },
      exposed: exposedBy(election, this.#parties.log.state.elections),
      classes: mixnet.classes.map(({ weight, group = "" }, index) => ({
        ...{ weight: weight / 10 ** decimals, group },
        ballots: sizes[index],
      })),
      ...irregularities(election),
      unproven: this.#parties.log.state.unproven,
      isApproved: await this.#isApproved(input),
      hasTakenPart: steps.some(({ author }) => author === number),
    };
  }

  /** Binds this trustee to the input, for good. Throws MixError. @param {Review} review */
  approve({ input }) {
    return alone(this.#recordName, async () => {
      if (!(await this.#isApproved(input))) await this.#parties.store.save(this.#recordName, input);
    });
  }

  /**
   * Checks the shuffles so far and, if the trustee has approved the input, sends the step that is due from them.
   * Throws as `review`, and the reason of `signal`.
   * @param {OnProgress} onProgress @param {AbortSignal} [signal] @returns {Promise<boolean>} Whether it sent a step.
   */
  async contribute(onProgress, signal) {
    const election = await this.#election(onProgress);
    const { log, key } = this.#parties;
    if (!election || log.state.tree.size < this.#sentAt) return false;
    const [{ keys, pending }, count] = [openingOf(election), countOf(election)];
    const holder = key.holder(keys);
    // The log may grow meanwhile, so everything below is about this one state of the count.
    const isBlocked = [...pending.values()].some(
      ({ step }) => step.kind === "shuffle" || step.author === holder.number,
    );
    /** @param {Parameters<OnProgress>[0]} task @returns {Work} */
    const work = (task) => ({ ...log.state.workFor("mixnet"), onProgress: (fraction) => onProgress(task, fraction) });
    const wrong = await checkSteps(
      election,
      work("check"),
      ({ kind, author }, isAccepted) => isAccepted && kind === "shuffle" && author !== holder.number,
    );
    ensure(!wrong, wrong?.fault ?? "");
    const kind = count.phase;
    if (!kind || isBlocked || !count.isDue(kind, holder.number) || !(await this.#isApproved(count.input))) return false;
    if (this.#outgoing?.step.kind !== kind || !equal(this.#outgoing.step.previous, count.previous)) {
      if (kind === "shuffle" && (await this.#givesWay(count.previous))) return false;
      onProgress(kind, 0);
      this.#outgoing = { step: (await count.make(kind, holder, { ...work(kind), signal })).step, sent: 0 };
    }
    if (kind === "shares" && !(await this.#election(() => {}))) return false; // It was annulled meanwhile.
    await this.#send(this.#outgoing, onProgress);
    return true;
  }

  /** Whether another trustee is known to be making the shuffle after this one. @param {string | null} previous */
  isWaitingAfter(previous) {
    return previous === this.#headStart.previous && performance.now() < this.#headStart.until;
  }

  /** Announces a shuffle, unless another trustee has. The count works without an answer. @param {Uint8Array} previous */
  async #givesWay(previous) {
    const turn = await this.#parties.account.post(`${mixnetPath(this.#id)}/turn`, {}).catch(() => ({ wait_ms: 0 }));
    this.#headStart = { previous: base64url(previous), until: performance.now() + turn.wait_ms };
    return turn.wait_ms > 0;
  }

  /** @param {{step: Step, sent: number}} outgoing @param {OnProgress} onProgress */
  async #send(outgoing, onProgress) {
    const { kind, author, previous, parts } = outgoing.step;
    try {
      for (; outgoing.sent < parts.length; outgoing.sent++) {
        onProgress("send", outgoing.sent / parts.length);
        const { data, signature } = parts[outgoing.sent];
        const body = {
          ...{ kind, author, previous: base64url(previous), part: outgoing.sent },
          ...{ data: base64url(data), signature: base64url(signature) },
        };
        const options = { signal: timeLimit(UPLOAD_MS) };
        const answer = await this.#parties.account.ask("POST", `${mixnetPath(this.#id)}/parts`, body, {}, options);
        this.#sentAt = (await answer.json()).index;
      }
      this.#outgoing = null;
    } catch (/** @type {any} */ error) {
      if (error.refusal) this.#outgoing = null;
      throw error;
    }
  }
}

/** The time until which the count waits, or 0. @param {Election} election */
const countsAtMs = (election) =>
  Number(/** @type {{counts_us?: number}} */ (election.definition).counts_us ?? 0) / 1000;

/** @param {Election} election */
const isCountedEarly = ({ history }) => history.corrections.some(({ kind }) => kind === "counted_early");

/** What a trustee should know was not as announced. The time is this device's own. @param {Election} election */
function irregularities(election) {
  const corrections = correctionsOf(election).filter(({ on_list: isOnList }) => !isOnList);
  /** @param {string[]} kinds */
  const total = (...kinds) => corrections.reduce((sum, { kind, count }) => sum + (kinds.includes(kind) ? count : 0), 0);
  const closesMs = election.meeting ? 0 : election.closesUs / 1000;
  const isEarly = Date.now() < closesMs || corrections.some(({ kind }) => kind === "closed_early");
  return {
    closedBeforeMs: isEarly ? closesMs : 0,
    countedBeforeMs: isCountedEarly(election) ? countsAtMs(election) : 0,
    lateVoters: total("voters_added", "voters_replaced"),
    newCodes: total("codes_replaced"),
    isResumed: election.resumedAt > 0,
  };
}
