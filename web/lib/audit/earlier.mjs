// @ts-check
// The names that /protocol/ published before the audit had a rule book. Nothing of ours uses them.

import { aMajorityAttestedTheBoard } from "../../schemes/blind/audit/board.mjs";
import { aLateVoterHasARegistrar, aVoterWithACodeSignsTheRequest } from "../../schemes/blind/audit/casting.mjs";
import { rowsOf } from "../../schemes/blind/audit/tables.mjs";
import { equal, hex, unhex } from "../format/bytes.mjs";
import { ensure, ensureSigned, holds, Violation } from "./book.mjs";
import * as checks from "./checks.mjs";
import { countAttested, eachNodeAttestsOneCount, theResultIsWhatAMajorityFound } from "./election/attestation.mjs";
import { onlyOrganisersAct, theActorIsAnOrganiser } from "./election/committee.mjs";
import { HISTORY, historyBegins } from "./election/history.mjs";
import { checkedLeavesAreThoseOfTheRoll, leavesChecked } from "./election/listing.mjs";
import { LOST_CODE_FILE } from "./election/lost-code-file.mjs";
import { MEETINGS, theQuorumStaysOnceAVoteWasOpened } from "./election/meetings.mjs";
import { DEFINITIONS } from "./election/opening.mjs";
import { ORDERING } from "./election/ordering.mjs";
import * as proxies from "./election/proxies.mjs";
import { theRollStaysAfterTheDeadline } from "./election/roll.mjs";
import { ROLL_CALL } from "./election/roll-call.mjs";
import { aKeyIsSoundAndNew } from "./election/voting-codes.mjs";
import * as run from "./run.mjs";
import { AuditState } from "./state.mjs";
import { Election, NO_BYTES } from "./tables.mjs";
import { take } from "./topics.mjs";

/**
 * @import { Definition } from "../../schemes/interface.mjs"
 * @import { Chapter, Step } from "./book.mjs"
 * @import { Event, Kind } from "./events.mjs"
 * @import { Level } from "./life-cycle.mjs"
 * @typedef {[level: Level, finding: string, detail: string]} Flaw
 * @typedef {{election: Uint8Array, eid?: Uint8Array}} Reference How an event names its election.
 * @typedef {{election?: Uint8Array, [field: string]: unknown}} Fields Of an event, or those of them that a rule reads.
 * @typedef {Required<Chapter<Step<Kind>>>} Phases
 * @typedef {AuditState & Members} State
 */
/**
 * @typedef {object} Members What this module adds to every AuditState.
 * @property {string} kind
 * @property {bigint} timeUs
 * @property {Uint8Array} digest
 * @property {(index: number, flaw: Flaw | null) => boolean} holds
 * @property {(index: number, ...signed: Parameters<typeof ensureSigned>) => Promise<boolean>} isSigned
 * @property {(index: number, event: Reference) => Election | null | undefined} election
 */

export { AuditState, Election };
export const { auditAll } = run;

/** @type {Record<string, (election: Election) => unknown>} */
const FIELDS = {
  election: (election) => election.id,
  organiser: (election) => election.committee.owner,
  organisers: (election) => election.committee.organisers,
  corrections: (election) => election.history.corrections,
  rollRoot: (election) => election.listing.root,
  tally: (election) => election.count.document,
  tallyAt: (election) => election.count.at,
  issued: (election) => rowsOf(election).credentials.issued,
  board: (election) => rowsOf(election).board.ballots,
  seeds: (election) => rowsOf(election).seeds.all,
  released: (election) => rowsOf(election).released,
  closed: ({ status }) => ["closed", "published", "tallied"].includes(status),
  isCountable: ({ status }) => ["published", "tallied"].includes(status),
};
for (const [name, read] of Object.entries(FIELDS)) {
  Object.defineProperty(Election.prototype, name, {
    get() {
      return read(this);
    },
  });
}

/** @type {Members & ThisType<State>} */
const MEMBERS = {
  kind: "",
  timeUs: 0n,
  digest: NO_BYTES,
  holds(index, flaw) {
    if (flaw !== null) this.find(flaw[0], flaw[1], index, flaw[2]);
    return flaw === null;
  },
  isSigned(index, name, modulus, signature, message) {
    return holds({ state: this, index }, () => ensureSigned(name, modulus, signature, message));
  },
  election(index, { election, eid }) {
    const found = this.elections.get(hex(election));
    const flaw = flawOf(() => {
      ensure(found, "ballots", "UnknownElection", "it was never drafted");
      ensure(
        !eid || (eid.length && equal(eid, found.eid)),
        "ballots",
        "WrongElection",
        "eid is not that of the election",
      );
    });
    return this.holds(index, flaw) ? found : null;
  },
};
Object.assign(AuditState.prototype, MEMBERS);

/**
 * The caller vouches that the event is of the kind that its rules expect.
 * @template [S=Step<Kind>] @param {State} state @param {number} index @param {Fields} event @returns {S}
 */
function stepOf(state, index, event, election = event.election && state.elections.get(hex(event.election))) {
  return /** @type {S} */ ({
    state,
    index,
    event,
    election,
    kind: state.kind,
    timeUs: state.timeUs,
    digest: state.digest,
  });
}

/** The first rule that is broken, or null. @param {() => unknown} rules @returns {Flaw | null} */
function flawOf(rules) {
  try {
    rules();
    return null;
  } catch (error) {
    if (error instanceof Violation) return [error.level, error.finding, error.message];
    throw error;
  }
}

/** @template S @param {NoInfer<S> & {state: AuditState, index: number}} step @param {(step: S) => unknown} rule */
const keeps = (step, rule) =>
  /** @type {State} */ (step.state).holds(
    step.index,
    flawOf(() => rule(step)),
  );

/** @param {string} kinds @returns {Record<string, (state: State, index: number, event: Fields) => Promise<unknown>>} */
const handlers = (kinds) =>
  Object.fromEntries(
    kinds
      .split(/\s+/)
      .map((kind) => [
        kind,
        (state, index, event) => take(/** @type {Step<Kind>} */ ({ ...stepOf(state, index, event), kind })),
      ]),
  );

export const ATTESTED = handlers("TermOpened ClockSetBack TrusteeKeyOffered BoardAttested BoardRejected CountAttested");
export const BALLOTS = handlers(
  "CredentialIssued BallotCast ElectionClosed EpochEnded BallotsPublished PrivateErased CredentialUnused",
);
export const COMMITTEE = handlers("RoleGranted RoleWithdrawn CommitteeChanged ElectionHandedOver RecordsKept");
export const CORRECTIONS = handlers(`ElectionStartedEarly OpeningTakenBack DeadlineMoved NoticeShown TrusteeKeyDropped
  TrusteeKeyLost ElectionGivenUp`);
export const COUNT = handlers("TrusteeKeyReleased TallySeeds TallyPublished TallyAttested");
export const ELECTIONS = handlers(`PagesPublished IdentityKeyEnrolled ElectionDrafted ElectionAmended ElectionCancelled
  VotersAdded VoterChanged VotersKept RollListed RollFrozen TrusteeInvited TrusteeWithdrawn TrusteeEnrolled
  ElectionOpened ElectionStarted`);
export const KEYED = handlers("CodesGiven");
export const MEETING = handlers(`MeetingCalled VoteAdded AgendaOrdered MeetingBegan AttendanceRetracted CodeFileLost
  MeetingEnded RollCalled AttendanceChanged`);
export const PROXIES = handlers("ProxyGiven ProxyTakenBack");

/** @type {Record<string, string>} */
const JOBS = { blindSignature: "blind/signature", ballot: "blind/ballot", opened: "blind/open" };
/** @type {checks.Run} */
export const runHere = (jobs, tell) =>
  checks.runHere(
    jobs.map(([name, ...inputs]) => [JOBS[name] ?? name, ...inputs]),
    tell,
  );

/**
 * @template {Reference} E @param {(state: State, index: number, event: E, election: Election) => unknown} handle
 * @returns {(state: State, index: number, event: E) => unknown}
 */
export const ofElection = (handle) => (state, index, event) => {
  const election = state.election(index, event);
  return election && handle(state, index, event, election);
};

/** @param {State} state @param {number} index @param {Fields} event */
export const isByCommittee = (state, index, event) => keeps(stepOf(state, index, event), theActorIsAnOrganiser);
/** @param {State} state @param {number} index @param {Election} election */
export const requireBoard = (state, index, election) => keeps({ state, index, election }, aMajorityAttestedTheBoard);
/** @param {State} state @param {number} index @param {Election} election @param {Uint8Array} document */
export const isFound = (state, index, election, document) =>
  keeps(
    /** @type {Step<"TallyPublished">} */ (stepOf(state, index, { document }, election)),
    theResultIsWhatAMajorityFound,
  );
/** @param {number} index @param {Election} election */
export const beginHistory = (index, election) => historyBegins({ index, election });
/** @param {Election} election @param {string} voter */
export const removalFlaw = (election, voter) =>
  flawOf(() => proxies.nobodyWithAProxyLeavesTheRoll({ election, event: { voter: unhex(voter), weight: 0 } }));
/** @param {Election} election @param {string[]} voters */
export const newKeysFlaw = (election, voters) =>
  flawOf(() =>
    proxies.noProxyLapsesWithANewKey({ election, event: { keys: voters.map((id) => [unhex(id), NO_BYTES]) } }),
  );

/** @param {State} state @param {number} index @param {Fields} event @param {Election} election */
export function isRequested(state, index, event, election) {
  /** @type {Step<"CredentialIssued">} */
  const step = stepOf(state, index, event, election);
  return holds(step, () => aVoterWithACodeSignsTheRequest(step));
}

/** @param {State} state @param {number} index @param {Fields} event @param {Election} election */
export function useProxy(state, index, event, election) {
  /** @type {Step<"CredentialIssued">} */
  const step = stepOf(state, index, event, election);
  return keeps(step, () => {
    proxies.aHolderHasTheProxy(step);
    proxies.proxyUsed(step);
  });
}

/** @param {State} state @param {number} index @param {Fields} event @param {Election} election */
export function takeCount(state, index, event, election) {
  /** @type {Step<"CountAttested">} */
  const step = stepOf(state, index, event, election);
  return holds(step, () => eachNodeAttestsOneCount(step).then(() => countAttested(step)));
}

/**
 * @param {State} state @param {number} index @param {Election} election
 * @param {Pick<Event<"RollListed">, "leaves" | "peaks">} listed @param {number} first
 * @param {{root: Uint8Array} | null} frozen
 */
export function takeLeaves(state, index, election, { leaves, peaks }, first, frozen = null) {
  const event = { leaves, peaks, first, size: first + leaves.length, root: frozen?.root };
  const step = /** @type {Step<"RollFrozen" | "RollListed">} */ ({
    ...stepOf(state, index, event, election),
    kind: frozen ? "RollFrozen" : "RollListed",
  });
  return keeps(step, () => {
    checkedLeavesAreThoseOfTheRoll(step);
    leavesChecked(step);
  });
}

/**
 * @param {State} state @param {number} index @param {Fields} event @param {Election} election
 * @param {Uint8Array[]} keys @param {string[]} rekeyed
 */
export async function takeKeys(state, index, event, election, keys, rekeyed = []) {
  /** @type {Step<"VotersAdded">} */
  const step = { ...stepOf(state, index, { keys }, election), kind: "VotersAdded" };
  const areNew = keeps(step, aKeyIsSoundAndNew) && state.holds(index, newKeysFlaw(election, rekeyed));
  const counts = areNew && (await takeOrder(state, index, event, election));
  if (counts) for (const key of keys) election.codes.keys.add(hex(key));
  return counts;
}

/** @param {Election} election @param {Definition} definition */
export function meetingFlaw(election, definition) {
  const step = stepOf(/** @type {State} */ (new AuditState()), 0, {}, election);
  DEFINITIONS.set(step.event, definition);
  const rules = [ROLL_CALL, MEETINGS].flatMap((topic) => /** @type {Phases} */ (topic.ElectionOpened).rules);
  return flawOf(() => rules.map((rule) => rule(step)))?.slice(1) ?? null;
}

/** @param {State} state @param {number} index @param {Fields} event @param {Election} election */
export function noteAct(state, index, event, election) {
  for (const change of /** @type {Phases | undefined} */ (HISTORY[/** @type {Kind} */ (state.kind)])?.changes ?? [])
    change(stepOf(state, index, event, election));
}

/** @param {State} state @param {number} index @param {Fields} event @param {Election} election */
export function raiseObjections(state, index, event, election) {
  const step = stepOf(state, index, event, election);
  if (event.by) keeps(/** @type {Step<Kind> & Parameters<typeof onlyOrganisersAct>[0]} */ (step), onlyOrganisersAct);
  if (step.kind === "MeetingCalled") keeps(step, theQuorumStaysOnceAVoteWasOpened);
  if ((step.kind !== "VotersAdded" && step.kind !== "VoterChanged") || election.status === "draft") return;
  keeps(step, theRollStaysAfterTheDeadline);
  keeps(step, aLateVoterHasARegistrar);
}

/** @param {State} state @param {number} index @param {Fields} event @param {Election} election */
export function takeOrder(state, index, event, election, definition = election.definition) {
  const step = stepOf(state, index, event, election);
  DEFINITIONS.set(event, /** @type {Definition} */ (definition));
  const { rules, changes } = /** @type {Phases} */ (ORDERING[step.kind]);
  const lost = /** @type {Phases | undefined} */ (LOST_CODE_FILE[step.kind]);
  return holds(step, async () => {
    for (const part of [...(lost?.rules ?? []), ...rules, ...changes]) await part(step);
    raiseObjections(state, index, event, election);
    noteAct(state, index, event, election);
  });
}
