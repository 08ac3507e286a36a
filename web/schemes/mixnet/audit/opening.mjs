// @ts-check
// An election opens with the key that its trustees made, and with a new key of the servers. It ends early if it is
// interrupted or given up.

import { ensure } from "../../../lib/audit/book.mjs";
import { areTrusteesOverdue } from "../../../lib/audit/election/giving-up.mjs";
import { definitionIn } from "../../../lib/audit/election/opening.mjs";
import { FINISHED } from "../../../lib/audit/life-cycle.mjs";
import { hex, unhex } from "../../../lib/format/bytes.mjs";
import { SERVERS } from "../count.mjs";
import { addServersKey } from "../keys.mjs";
import { emptyInput } from "../parts.mjs";
import { dealsOf, ensureTrustee, isComplete } from "./ceremony.mjs";
import { checked, oncePerEvent } from "./faults.mjs";
import { currentCeremony, definitionOf, keysOf, OPENINGS, Opening, openingOf } from "./tables.mjs";

/**
 * @import { Step, Topic } from "../../../lib/audit/book.mjs"
 * @import { AuditState } from "../../../lib/audit/state.mjs"
 * @import { Election } from "../../../lib/audit/tables.mjs"
 * @import { MixDefinition } from "../definition.mjs"
 */

/** @param {Step<"ElectionOpened">} step */
const openedWith = ({ event }) => /** @type {MixDefinition} */ (definitionIn(event));

/** Throws a Violation unless the election may use its scope, and that has a key. @param {Step<"ElectionOpened">} step */
function ceremonyFor(step) {
  const { meeting, first_round: firstRound = "", mixnet } = openedWith(step);
  const first = step.state.elections.get(firstRound);
  const due = meeting?.id ?? (first && definitionOf(first)?.mixnet?.scope) ?? hex(step.election.id);
  const scope = mixnet.scope === due && step.state.elections.get(mixnet.scope);
  const ceremony = scope && currentCeremony(scope);
  ensure(ceremony && isComplete(ceremony), "ballots", "TrusteeMissing", "the trustees have not made a key for it");
  return ceremony;
}

/** @param {Step<"ElectionOpened">} step */
function theTrusteesAreThoseOfTheAttempt(step) {
  const { number, attempt, enrolments, deals, confirmations } = ceremonyFor(step);
  const { k, mixnet } = openedWith(step);
  const made = attempt.trustees.map(({ name }, index) => {
    const values = [enrolments[index], deals.get(index + 1)?.bytes, confirmations.get(index + 1)];
    return [name, ...values.map((value) => value && hex(value))];
  });
  const named = mixnet.trustees.map(({ name, enrolment, deal, confirmation }) => [name, enrolment, deal, confirmation]);
  const areSame = JSON.stringify([number, attempt.k, made]) === JSON.stringify([mixnet.attempt, k, named]);
  ensure(areSame, "ballots", "TrusteesDiffer", "another key than the one that the trustees made");
}

const theServersKeyIsValid = oncePerEvent((/** @type {Step<"ElectionOpened">} */ step) => {
  const [ceremony, servers] = [ceremonyFor(step), unhex(openedWith(step).mixnet.servers)];
  return checked("the servers' key", () =>
    addServersKey(step.election.id, ceremony.attempt, dealsOf(ceremony), servers),
  );
});

/** @param {Step<"ElectionOpened">} step */
const serversShareIn = async (step) => (await theServersKeyIsValid(step)).publicShares[SERVERS].toHex();

/** @param {Step<"ElectionOpened">} step */
async function theServersKeyIsNew(step) {
  const isNew = !keysOf(step.state).serverKeys.has(await serversShareIn(step));
  ensure(isNew, "signatures", "KeyReused", "the servers' key of an earlier opening");
}

/** Whether a recovery may have lost ballots or a count of this election. @param {AuditState} state @param {Election} election */
export function isInterrupted(state, election) {
  const { index, isDecrypted } = openingOf(election);
  const wasRecovered = state.recoveredAt > Math.max(index, election.pausedAt, election.resumedAt);
  return wasRecovered && !isDecrypted && !FINISHED.includes(election.status);
}

/** @param {{state: AuditState, election: Election}} step */
export function theElectionIsNotInterrupted({ state, election }) {
  ensure(!isInterrupted(state, election), "ballots", "ElectionInterrupted", "the servers were restored meanwhile");
}

/** @param {Step<"MixKeyLost">} step */
function onlyATrusteeLosesAKey({ event, election }) {
  const { trustees } = openingOf(election);
  ensureTrustee(event.trustee, trustees.length);
  const names = [trustees[event.trustee - 1].name, election.trustees.invited.get(hex(event.user))];
  ensure(
    names.every((name) => name === event.name),
    "ballots",
    "KeyLostWrongly",
    "the key is another trustee's",
  );
}

/** @param {Step<"MixCancelled">} step */
function onlyAnInterruptionNeedsNoOrder({ state, election }) {
  ensure(isInterrupted(state, election), "ballots", "CancelledAfterClose", "the election is not interrupted");
}

/** Too few trustees must have given their shares, and the others be overdue or have lost their keys. @param {Step<"ElectionGivenUp">} step */
export function requireUncountable(step) {
  const { event, election } = step;
  const { count, pending, decided, lost, trustees, waitingSinceUs } = openingOf(election);
  const { k } = definitionOf(election);
  const rejected = new Set(decided.filter(({ rejectedFor }) => rejectedFor).map(({ step }) => step.author));
  const sent = [...pending.values()].map(({ step }) => step).filter(({ author }) => !rejected.has(author));
  const delivered = [...(count?.steps ?? []), ...sent]
    .filter(({ kind, author }) => kind === "shares" && author !== SERVERS)
    .map(({ author }) => author);
  ensure(!event.missing.length && delivered.length < k, "ballots", "GivenUpWrongly", "enough shares are recorded");
  const remaining = trustees.length - [...lost].filter((trustee) => !delivered.includes(trustee)).length;
  const isHopeless = remaining < k || areTrusteesOverdue(step, waitingSinceUs);
  ensure(isHopeless, "ballots", "GivenUpTooEarly", "the trustees may still come");
}

/** @param {Step<"PrivateErased">} step */
function theServersKeyStaysUntilTheEnd({ election }) {
  ensure(!election || FINISHED.includes(election.status), "ballots", "ErasedTooEarly", "it is not counted yet");
}

/** @param {Step<"ElectionOpened">} step */
async function electionOpened(step) {
  keysOf(step.state).serverKeys.add(await serversShareIn(step));
  OPENINGS.set(step.election, new Opening(step.index, await theServersKeyIsValid(step), emptyInput(step.event.eid)));
}

/** @param {Step<"MixKeyLost">} step */
function keyLost(step) {
  openingOf(step.election).lost.add(step.event.trustee);
}

/** @param {Step<"MixCancelled">} step */
function electionCancelled({ election, event }) {
  election.status = "cancelled";
  election.isCancelledByRestore = Boolean(event.restored);
}

/** @param {Step<"ElectionClosed" | "MixStarted">} step */
function waitingBegins({ timeUs, election }) {
  openingOf(election).waitingSinceUs = timeUs;
}

/** @type {Topic} */
export const OPENING = {
  ElectionOpened: {
    rules: [theTrusteesAreThoseOfTheAttempt, theServersKeyIsValid, theServersKeyIsNew],
    changes: [electionOpened],
  },
  MixKeyLost: { rules: [onlyATrusteeLosesAKey], changes: [keyLost] },
  MixCancelled: { rules: [onlyAnInterruptionNeedsNoOrder], changes: [electionCancelled] },
  ElectionClosed: { changes: [waitingBegins] },
  MixStarted: { changes: [waitingBegins] },
  PrivateErased: { rules: [theServersKeyStaysUntilTheEnd] },
};
