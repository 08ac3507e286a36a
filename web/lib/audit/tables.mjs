// @ts-check
// The rows that the rules read and the changes write. Users, voters and keys are in hex wherever they index a Map or
// a Set. A ballot scheme keeps its own rows in its own folder.

import { equal } from "../format/bytes.mjs";
import { Tree } from "../format/merkle.mjs";
import { NO_ORDER } from "../format/orders.mjs";

/**
 * @import { SchemeAudit } from "../../schemes/interface.mjs"
 * @import { Definition } from "../../schemes/interface.mjs"
 * @import { Act, Correction } from "./history.mjs"
 * @import { Status } from "./life-cycle.mjs"
 * @import { Voter } from "./roll.mjs"
 */

/** @type {Uint8Array} */
export const NO_BYTES = new Uint8Array();

export class Election {
  /** @type {Status} */
  status = "draft";
  /** The hash of the definition. It is empty until the opening. */
  eid = NO_BYTES;
  /** @type {Definition | null} */
  definition = null;
  /** @type {SchemeAudit | null} The one that the definition names. */
  scheme = null;
  /** The definition's closing time, or the one to which it was moved. 0 if the election is closed by hand. */
  closesUs = 0;
  /** @type {Map<string, Voter>} Everybody who was ever added. */
  roll = new Map();
  /** After `forgetRoll`, the rules cannot tell who was on it. */
  isRollForgotten = false;
  /** @type {Set<string>} Who has voted, or has begun to and cannot go back. Every scheme records it here. */
  voted = new Set();
  /** How many ballots were cast. */
  casts = 0;
  /** The entry from which on all ballots are public, or 0. */
  publishedAt = 0;
  /** @type {Map<string, Proxy>} By voter. */
  proxies = new Map();
  /** Of the member who is asked to hold a meeting's proxies, in hex. */
  holderCommitment = "";
  /** @type {Meeting | null} The meeting of which this is a vote, or the list of members. */
  meeting = null;
  /** @type {{index: number, census: Uint8Array, entitled?: Uint8Array} | null} Only a meeting's votes have one. */
  rollCall = null;
  /** @type {Set<string>} Who may not take part in this vote of a meeting. */
  excluded = new Set();
  /** @type {{question: number, option: number, casts: number}[]} Those in force, each after so many ballots. */
  withdrawals = [];
  /** @type {{at: number, question: number, option: number}[]} Each entry in which a candidate withdrew or returned. */
  candidacies = [];
  /** Every withdrawal that was ever held, by its commitment. @type {Map<string, {isInForce: boolean, order: string}>} */
  holds = new Map();
  /** @type {(import("../seating/decision.mjs").Ruling & {index: number, reason: string, taken_back: string})[]} */
  rulings = [];
  /** @type {Map<number, number>} For the entry of a ruling, the one that took it back. */
  takenBackAt = new Map();
  /** @type {import("../further-rounds/rounds.mjs").FixedRules | null} */
  fixed = null;
  areWithdrawalsAnnulled = false;
  /** The entry that opened it, or 0. */
  openedAt = 0;
  /** When voting begins, or began early. */
  opensUs = 0n;
  /** The entry that closed it, or 0. */
  closedAt = 0;
  /** @type {import("../seating/unopposed.mjs").Vacancy[]} */
  vacancies = [];
  /** For each question, on whom it is a Yes/No vote, or "". @type {string[]} */
  nominees = [];
  /** Whether its `ElectionCancelled` means that it needed no vote. */
  isConcluded = false;
  /** Whether it is a meeting's item whose unopposed officers were declared elected. */
  isDeclared = false;
  /** Whether a corrected election has taken its place. */
  isReplaced = false;
  /** Whether it has taken the place of another. */
  isReplacement = false;
  isCancelledByRestore = false;
  /** Whether it has taken the place of one that a restore cancelled. */
  isRepeatAfterRestore = false;
  /** The entries of the first and the newest pause after a restore, and the hash of the newest. */
  firstPausedAt = 0;
  pausedAt = 0;
  pause = NO_BYTES;
  /** The newest resumption. */
  resumedAt = 0;
  resumedUs = 0n;
  /** The newest entry with which somebody voted, or began to. */
  lastVoteAt = 0;
  listing = new Listing();
  codes = new Codes();
  trustees = new Trustees();
  history = new History();
  count = new Count();
  paper = new Paper();

  /**
   * @param {Uint8Array} id
   * @param {Uint8Array | undefined} draft Undefined while it is sealed.
   * @param {Uint8Array} draftDigest The commitment to a sealed draft.
   * @param {Uint8Array} organiser
   */
  constructor(id, draft, draftDigest, organiser) {
    this.id = id;
    this.draft = draft;
    this.draftDigest = draftDigest;
    this.committee = new Committee(organiser);
  }

  /** Whether this is the list of a meeting's members, which is never opened. @returns {boolean} */
  get isList() {
    return this.meeting?.list === this;
  }

  /** Whether a restore has paused it, and nobody has resumed it. That stays so if it is cancelled. */
  get isPaused() {
    return this.pausedAt > this.resumedAt;
  }

  /** Whether the count waits for paper ballots. Taking the last tick back after the close does not start it. */
  get awaitsPaper() {
    return !this.paper.isFinal && (this.paper.voters.size > 0 || this.paper.hasChangedSinceClose);
  }

  /** Whether a majority of the nodes must find the ballots and the count for themselves. */
  get isAttested() {
    return this.definition?.attested === true;
  }

  /** Of a meeting and its votes. @type {Uint8Array[]} */
  tellers = [];

  /** @param {Uint8Array} user */
  isOrganisedBy(user) {
    return [this.committee.owner, ...this.committee.organisers].some((organiser) => equal(organiser, user));
  }

  /** Whether the closing time has come. @param {bigint} timeUs */
  isOver(timeUs) {
    return this.closesUs > 0 && this.closesUs <= timeUs;
  }

  /** Whoever was taken off the roll has a weight of 0. @param {string} voter */
  hasVoter(voter) {
    return (this.roll.get(voter)?.weight ?? 0) > 0;
  }

  /** Frees all that is kept for each voter. */
  forgetRoll() {
    for (const rows of [this.roll, this.voted, this.proxies, this.codes.keys, this.paper.voters]) rows.clear();
    this.meeting?.came.clear();
    this.paper.entered = null;
    this.history.acts = [];
    this.history.firstRoll = [];
    this.isRollForgotten = true;
  }
}

/** For the states after the opening. @param {Election} election */
export const definitionOf = (election) => /** @type {Definition} */ (election.definition);

/**
 * The key in hex, or "", of a guest who may use proxies in this vote. Undefined for anybody else.
 * @param {Election} vote @param {string} id
 */
export const guestKey = ({ definition, excluded }, id) =>
  excluded.has(id) ? undefined : definition?.meeting?.guests?.find((guest) => guest.id === id)?.key;

/** For a voter who is known to be on the roll. @param {Election} election @param {string} voter */
export const voterOf = (election, voter) => /** @type {Voter} */ (election.roll.get(voter));

/**
 * For a ballot scheme: the rows that it keeps for each election or for the whole log, made when they are first needed.
 * @template {object} Owner, Rows
 * @param {new () => Rows} Rows
 * @returns {(owner: Owner) => Rows}
 */
export function table(Rows) {
  const rows = new WeakMap();
  return (owner) => rows.get(owner) ?? rows.set(owner, new Rows()).get(owner);
}

export class Committee {
  /** @type {Uint8Array[]} Those beside the owner. */
  organisers = [];
  keptUntilUs = 0;

  /** @param {Uint8Array} owner */
  constructor(owner) {
    this.owner = owner;
  }
}

/**
 * A voter as somebody who gives a proxy, and as somebody who holds some.
 * @typedef {object} Proxy
 * @property {string} holder Who has this voter's proxy, or "".
 * @property {string} signer The key that signed it, or "".
 * @property {number} turn How often it was given or taken back.
 * @property {number} held How many proxies this voter holds.
 * @property {number} used How many of them were used.
 * @property {boolean} [isUsed] Whether the holder has voted for this voter.
 */

/** @typedef {{number: number, index: number, calledUs: bigint, quorum: string}} Sitting As it was last called. */

export class Meeting {
  /** @type {string | null} The title under which it began; null until then. */
  title = null;
  /** @type {Set<string>} The members whose attendance was ever recorded. */
  came = new Set();
  /** @type {bigint | null} When it was adjourned, until it is resumed. */
  adjournedUs = null;
  /** @type {Sitting[]} Those after the first, in their order. */
  laterSittings = [];
  /** @type {Election | null} The vote that was opened last. */
  newestVote = null;
  /** That of the first sitting: a number or a share, as the log has it. Empty for none. */
  quorum = "";
  quorumBy = "heads";

  /** @param {Election} list Its members. The meeting has ended once this is no draft. */
  constructor(list) {
    this.list = list;
  }

  get isAdjourned() {
    return this.adjournedUs !== null;
  }

  /** Returns the quorum that was in force at an entry. @param {number} index */
  quorumAt(index) {
    return (this.laterSittings.findLast((sitting) => sitting.index < index) ?? this).quorum;
  }

  get openVote() {
    return this.newestVote?.status === "open" ? this.newestVote : null;
  }
}

/** The leaves of a roll before any is listed. `leaves` has those that are well formed and no repetition. */
export const noLeaves = () => ({
  tree: new Tree(),
  last: NO_BYTES,
  lastVoter: "",
  leaves: /** @type {Uint8Array[]} */ ([]),
});

/** The roll as leaves of a tree. */
export class Listing {
  listed = noLeaves();
  /** That of the frozen roll. */
  root = NO_BYTES;
  /** @type {{size: number, peaks: Uint8Array[]} | null} The leaves that the nodes checked since the roll changed. */
  checked = null;
}

/** Voting codes, and the orders that are signed with the same code file. */
export class Codes {
  /** @type {Set<string>} The key of every code that a voter has, or had. */
  keys = new Set();
  newestOrder = NO_ORDER;
  added = 0;
  replaced = 0;
  /** Set for a meeting's list, and for the vote that was open when the file was declared lost. */
  isFileLost = false;
}

export class Trustees {
  /** @type {Map<string, string>} Names, by user. */
  invited = new Map();
  /** @type {Map<string, {name: string, key: string}>} By user, in the order of enrolment. */
  enrolled = new Map();
  enrolments = 0;
  /** The entry that last invited or withdrew somebody. */
  changedAt = 0;
  /** @type {Set<string>} The keys that their trustees declared lost. */
  lost = new Set();
}

export class History {
  /** @type {Correction[]} Those that an entry states. `correctionsOf` in history.mjs has all of them. */
  corrections = [];
  /** The entry that opened the election, or with which its meeting began. */
  from = 0;
  /** @type {Act[]} What was done since. */
  acts = [];
  /** @type {Voter[]} The roll at that entry. */
  firstRoll = [];
}

/** Votes on paper, or by hand. */
export class Paper {
  /** @type {Set<string>} Who is ticked off. They are among those who have `voted`. */
  voters = new Set();
  /**
   * The ballots, unless ticks changed since. Their `document` is empty while they are sealed.
   * @type {{document: Uint8Array, digest: Uint8Array, by: Uint8Array, timeUs: bigint} | null}
   */
  entered = null;
  /** @type {string[][][]} The voters of each batch, in each document that was published. */
  entries = [];
  /** Whether they need no confirming any more. */
  isFinal = false;
  isConfirmedBySecond = false;
  hasChangedSinceClose = false;
}

export class Count {
  /** Whether the wait that the definition asks for has ended. */
  isAllowed = false;
  /** The time of the entry that ended it, or of the last one with paper ballots if that is later. */
  waitedUntilUs = 0n;
  /** The published result. */
  document = NO_BYTES;
  /** Its entry, or 0. */
  at = 0;
  /** @type {number[]} The nodes that had a vote in the cluster when it was published. */
  judges = [];
  /** @type {Map<number, {digest: Uint8Array, index: number}>} The count that each node found. */
  attestations = new Map();
  /** @type {{tally: any, ballots: import("../seating/contest.mjs").Ballots[]} | null} As the audit has counted it. */
  again = null;
}
