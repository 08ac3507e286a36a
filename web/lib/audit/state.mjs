// @ts-check
// What the checks of an audit share: the log so far, the elections in it, and what was found.

import { hex } from "../format/bytes.mjs";
import { keyHash } from "../format/frame.mjs";
import { Tree } from "../format/merkle.mjs";
import { NEWER } from "../format/newer.mjs";
import { Completeness } from "./completeness.mjs";
import { FINISHED } from "./life-cycle.mjs";
import { Lookahead } from "./lookahead.mjs";
import { Listing, NO_BYTES } from "./tables.mjs";
import { Unreadable } from "./unreadable.mjs";

/**
 * @import { Job, Run } from "./checks.mjs"
 * @import { Kind } from "./events.mjs"
 * @import { Level } from "./life-cycle.mjs"
 * @import { Election } from "./tables.mjs"
 * @typedef {{level: Level, name: string, index: number, detail: string}} Finding
 * @typedef {{id: number, rsa: Uint8Array, voter: boolean}} Node
 */

/** @type {Level[]} */
export const LEVELS = ["structure", "chain", "signatures", "ballots", "count"];
const KEPT_OF_A_NAME = 20;

/** Findings, a bounded number of each name. */
class Findings {
  /** @type {Finding[]} */
  kept = [];
  /** @type {Map<string, number>} */
  seen = new Map();
  total = 0;
  /** @type {[number, number][]} The first entry and the leader of each term. */
  leaders = [];

  /** @param {Level} level @param {string} name @param {number} index @param {string} detail */
  add(level, name, index, detail) {
    const seen = (this.seen.get(`${level}.${name}`) ?? 0) + 1;
    this.seen.set(`${level}.${name}`, seen);
    this.total += 1;
    if (seen <= KEPT_OF_A_NAME) this.kept.push({ level, name, index: Number(index), detail });
  }

  /** Entries are missing or altered: what is left must not be used against anybody. */
  get damaged() {
    return [...this.seen.keys()].some((name) => name.startsWith("structure.") || name.startsWith("chain."));
  }

  /** The node that appended this entry; 0 where the log does not say. @param {number} index */
  leader(index) {
    return this.leaders.filter(([first]) => first <= index).at(-1)?.[1] ?? 0;
  }

  /** By index, then level. `led_by` is the node that led when the entry was appended, 0 where the log does not say. */
  sorted() {
    const rank = (/** @type {Finding} */ finding) => LEVELS.indexOf(finding.level);
    const all = this.kept.map((finding) => ({
      ...finding,
      led_by: finding.detail.startsWith(NEWER) ? 0 : this.leader(finding.index),
    }));
    return all.sort((a, b) => a.index - b.index || rank(a) - rank(b));
  }
}

export class AuditState {
  findings = new Findings();
  unreadable = new Unreadable();
  completeness = new Completeness();
  tree = new Tree();
  /** @type {{origin: string, nodes: Node[]} | null} */
  members = null;
  /** @type {[bigint, {origin: string, nodes: Node[]}][]} Every list of members so far, with the index of its entry. */
  memberLists = [];
  genesis = NO_BYTES;
  recoveredUs = 0n;
  /** @type {Map<string, import("./election/api-keys.mjs").ApiKey>} */
  apiKeys = new Map();
  /** Whether no node has offered a key of its own yet, as in the logs of earlier versions. */
  isBeforeOffers = true;
  /** @type {{index: number, hash: string, proven: number}[]} */
  recoveries = [];
  /** @type {import("./outages.mjs").Outage[]} */
  outages = [];
  /** @type {import("./election/forks.mjs").RecordedFork[]} */
  forks = [];
  /** @type {Map<string, Election>} */
  elections = new Map();
  /** @type {Set<string>} Each role that is held: the user in hex, a space, and its name. */
  roles = new Set();
  /** @type {Set<string>} The hashes of all published versions of the pages. */
  pages = new Set();
  /** @type {Map<string, string>} Whose each RSA key is, by its hash: see `own`. */
  owners = new Map();
  /** @type {Map<string, {name: string, modulus: Uint8Array}[]>} Each user's identity keys, oldest first. */
  identities = new Map();
  /** @type {Map<string, string>} The user of each identity key. */
  holders = new Map();
  /** @type {{index: number, job: Job, name?: string}[]} */
  waiting = [];
  /** The records that are being read. */
  records = new Lookahead([]);
  /** @type {(scheme: string) => import("../parallel/work.mjs").Work} Where a scheme's checks run that are too long to be jobs. */
  workFor = () => ({});

  /** @param {string | string[]} [only] The ids in hex of the elections or meetings to check in full. */
  constructor(only = []) {
    this.only = [only].flat().filter(Boolean);
  }

  /**
   * Whether the keys, the ballots and the count of this election are to be checked. The entries of all others still
   * have to keep the rules.
   * @param {Election} election
   */
  covers({ id, meeting }) {
    const { only } = this;
    return !only.length || only.includes(hex(id)) || (meeting !== null && only.includes(hex(meeting.list.id)));
  }

  /**
   * Frees the ballots and rolls of the elections that are over and not covered. The rest of each stays, because a
   * further round or a correction may refer to it. The votes of a meeting read each other's rolls, so these go together.
   */
  forgetOthers() {
    const others = [];
    const neededMeetings = new Set();
    for (const election of this.elections.values()) {
      const { status, meeting } = election;
      const isCovered = this.covers(election);
      if (!isCovered && FINISHED.includes(status)) others.push(election);
      else if (meeting && (isCovered || election.isList || status !== "draft")) neededMeetings.add(meeting);
    }
    for (const election of others.filter(({ isRollForgotten }) => !isRollForgotten)) {
      election.listing = new Listing();
      election.scheme?.forgetBallots?.(election);
      if (!neededMeetings.has(election.meeting)) election.forgetRoll();
    }
  }

  /** The entry of the newest recovery, or 0. */
  get recoveredAt() {
    return this.recoveries.at(-1)?.index ?? 0;
  }

  /** The entries of a newer version that prevent a verdict. */
  get tooNew() {
    const { only, unreadable } = this;
    return only.length ? [...new Set(only.flatMap((id) => unreadable.affecting(id)))] : unreadable.entries;
  }

  /** The number of withheld entries that are older than labels, and could belong to an election that is checked. */
  get unproven() {
    const { only, unreadable } = this;
    return this.completeness.unproven(only.length ? only.flatMap((id) => [...unreadable.related(id)]) : undefined);
  }

  /** Events that are yet to come, for checking many at once. @template {Kind} K @param {K} kind */
  ahead(kind) {
    return this.records.events(kind, this.tree.size);
  }

  /** @param {Level} level @param {string} name @param {number} index @param {string} detail */
  find(level, name, index, detail) {
    this.findings.add(level, name, index, detail);
  }

  /**
   * A finding that leaves the state as every node has it: the entry is void, or counts despite an objection.
   * @param {Level} level @param {string} name @param {number} index @param {string} detail
   */
  findBrokenRule(level, name, index, detail) {
    this.find(level, name, index, detail);
  }

  /** Has a job done at the end, which answers with flaws. @param {number} index @param {Job} job */
  later(index, ...job) {
    this.waiting.push({ index, job });
  }

  /**
   * The same for a signature, which verifies or not.
   * @param {number} index @param {string} name The finding if it does not. @param {Job} job
   */
  expect(index, name, ...job) {
    this.waiting.push({ index, job, name });
  }

  /** Does the jobs that wait. @param {Run} run @param {(done: number, total: number) => void} [tell] */
  async settle(run, tell = () => {}) {
    const waiting = this.waiting.splice(0);
    const jobs = waiting.map(({ job }) => job);
    const answers = await run(jobs, (done) => tell(done, jobs.length));
    for (const [at, { index, name }] of waiting.entries()) {
      const flaws = name === undefined ? answers[at] : answers[at] ? [] : [["signatures", name, "it does not verify"]];
      for (const [level, flaw, detail] of flaws) this.find(level, flaw, index, detail);
    }
  }

  /** The modulus of the identity key in force, undefined when there is none. @param {Uint8Array} user */
  identity(user) {
    return this.identities.get(hex(user))?.at(-1)?.modulus;
  }

  /**
   * Notes whose RSA key this is, with a finding if it is somebody else's already.
   * @param {number} index @param {Uint8Array} modulus @param {string} owner
   */
  own(index, modulus, owner) {
    const name = hex(keyHash(modulus));
    const holder = this.holders.get(name);
    const known = this.owners.get(name) ?? (holder ? `user ${holder}` : owner);
    this.owners.set(name, known);
    if (known !== owner) this.find("signatures", "KeyReused", index, `the key of ${owner} is that of ${known}`);
  }
}
