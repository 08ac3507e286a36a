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

export { AuditState, Election };
export const { auditAll } = run;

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

/** @type {any} */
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

/** @returns {any} */
function stepOf(state, index, event, election = event.election && state.elections.get(hex(event.election))) {
  return { state, index, event, election, kind: state.kind, timeUs: state.timeUs, digest: state.digest };
}

/** [level, finding, detail] of the first rule that is broken, or null. */
function flawOf(rules) {
  try {
    rules();
    return null;
  } catch (error) {
    if (error instanceof Violation) return [error.level, error.finding, error.message];
    throw error;
  }
}

const keeps = (step, rule) =>
  step.state.holds(
    step.index,
    flawOf(() => rule(step)),
  );

const handlers = (kinds) =>
  Object.fromEntries(
    kinds.split(/\s+/).map((kind) => [kind, (state, index, event) => take({ ...stepOf(state, index, event), kind })]),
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

const JOBS = { blindSignature: "blind/signature", ballot: "blind/ballot", opened: "blind/open" };
export const runHere = (jobs, tell) =>
  checks.runHere(
    jobs.map(([name, ...inputs]) => [JOBS[name] ?? name, ...inputs]),
    tell,
  );

export const ofElection = (handle) => (state, index, event) => {
  const election = state.election(index, event);
  return election && handle(state, index, event, election);
};

export const isByCommittee = (state, index, event) => keeps(stepOf(state, index, event), theActorIsAnOrganiser);
export const requireBoard = (state, index, election) => keeps({ state, index, election }, aMajorityAttestedTheBoard);
export const isFound = (state, index, election, document) =>
  keeps(stepOf(state, index, { document }, election), theResultIsWhatAMajorityFound);
export const beginHistory = (index, election) => historyBegins({ index, election });
export const removalFlaw = (election, voter) =>
  flawOf(() => proxies.nobodyWithAProxyLeavesTheRoll({ election, event: { voter: unhex(voter), weight: 0 } }));
export const newKeysFlaw = (election, voters) =>
  flawOf(() => proxies.noProxyLapsesWithANewKey({ election, event: { keys: voters.map((id) => [unhex(id)]) } }));

export function isRequested(state, index, event, election) {
  const step = stepOf(state, index, event, election);
  return holds(step, () => aVoterWithACodeSignsTheRequest(step));
}

export function useProxy(state, index, event, election) {
  const step = stepOf(state, index, event, election);
  return keeps(step, () => {
    proxies.aHolderHasTheProxy(step);
    proxies.proxyUsed(step);
  });
}

export function takeCount(state, index, event, election) {
  const step = stepOf(state, index, event, election);
  return holds(step, () => eachNodeAttestsOneCount(step).then(() => countAttested(step)));
}

export function takeLeaves(state, index, election, { leaves, peaks }, first, frozen = null) {
  const event = { leaves, peaks, first, size: first + leaves.length, root: frozen?.root };
  const step = { ...stepOf(state, index, event, election), kind: frozen ? "RollFrozen" : "RollListed" };
  return keeps(step, () => {
    checkedLeavesAreThoseOfTheRoll(step);
    leavesChecked(step);
  });
}

export async function takeKeys(state, index, event, election, keys, rekeyed = []) {
  const step = { ...stepOf(state, index, { keys }, election), kind: "VotersAdded" };
  const areNew = keeps(step, aKeyIsSoundAndNew) && state.holds(index, newKeysFlaw(election, rekeyed));
  const counts = areNew && (await takeOrder(state, index, event, election));
  if (counts) for (const key of keys) election.codes.keys.add(hex(key));
  return counts;
}

export function meetingFlaw(election, definition) {
  const step = stepOf(new AuditState(), 0, {}, election);
  DEFINITIONS.set(step.event, definition);
  const rules = [...ROLL_CALL.ElectionOpened.rules, ...MEETINGS.ElectionOpened.rules];
  return flawOf(() => rules.map((rule) => rule(step)))?.slice(1) ?? null;
}

export function noteAct(state, index, event, election) {
  for (const change of HISTORY[state.kind]?.changes ?? []) change(stepOf(state, index, event, election));
}

export function raiseObjections(state, index, event, election) {
  const step = stepOf(state, index, event, election);
  if (event.by) keeps(step, onlyOrganisersAct);
  if (step.kind === "MeetingCalled") keeps(step, theQuorumStaysOnceAVoteWasOpened);
  if (!["VotersAdded", "VoterChanged"].includes(step.kind) || election.status === "draft") return;
  keeps(step, theRollStaysAfterTheDeadline);
  keeps(step, aLateVoterHasARegistrar);
}

export function takeOrder(state, index, event, election, definition = election.definition) {
  const step = stepOf(state, index, event, election);
  DEFINITIONS.set(event, definition);
  const { rules, changes } = ORDERING[step.kind];
  return holds(step, async () => {
    for (const part of [...(LOST_CODE_FILE[step.kind]?.rules ?? []), ...rules, ...changes]) await part(step);
    raiseObjections(state, index, event, election);
    noteAct(state, index, event, election);
  });
}
