// @ts-check
// The trustees' key, from the enrolments to the last confirmation. These events name the key's scope as their election.

import { ensure } from "../../../lib/audit/book.mjs";
import { hex } from "../../../lib/format/bytes.mjs";
import { wordAt } from "../group.mjs";
import {
  checkAttempt,
  checkDeal,
  checkEnrolment,
  checkTrusteeSignature,
  complaintMessage,
  confirmationMessage,
  transcriptOf,
} from "../keys.mjs";
import { isThreshold } from "../limits.mjs";
import { checked, oncePerEvent } from "./faults.mjs";
import { currentCeremony, keysOf, scopeOf } from "./tables.mjs";

/**
 * @import { Step, Topic } from "../../../lib/audit/book.mjs"
 * @import { Ceremony } from "./tables.mjs"
 * @typedef {Step<"KeyDealt" | "KeyConfirmed" | "DealDisputed">} Contribution
 */

/** The deals so far, in the order of the trustees. @param {Ceremony} ceremony */
export const dealsOf = ({ deals }) => [...deals].sort(([a], [b]) => a - b).map(([, deal]) => deal);

/** @param {Ceremony} ceremony */
export const isComplete = ({ attempt, users, confirmations }) =>
  attempt.k === users.length || confirmations.size === users.length;

/** @param {number} number @param {number} trustees How many there are. */
export function ensureTrustee(number, trustees) {
  ensure(1 <= number && number <= trustees, "count", "UnknownTrustee", `there is no trustee ${number}`);
}

/** @param {Step<"MixTrusteeEnrolled">} step */
const holderIn = ({ event }) => `${hex(event.election)} ${hex(event.user)}`;

/** @param {Step<"MixTrusteeEnrolled">} step */
const signingKeyIn = ({ event }) => hex(wordAt(event.enrolment, 0));

/** @param {Step<"MixTrusteeEnrolled">} step */
function anInvitedTrusteeEnrolsOnce({ event, election: { trustees } }) {
  const user = hex(event.user);
  ensure(trustees.invited.get(user) === event.name, "ballots", "TrusteeNotInvited", `${user} as ${event.name}`);
  ensure(!trustees.enrolled.has(user), "ballots", "TrusteeMisnumbered", `${user} has enrolled already`);
}

/** @param {Step<"MixTrusteeEnrolled">} step */
async function anEnrolledKeyIsTheTrusteesOwn(step) {
  const { election, name, enrolment } = step.event;
  await checked(`the enrolment of ${name}`, () => checkEnrolment(election, name, enrolment));
  const earlier = keysOf(step.state).enrolments.get(signingKeyIn(step));
  ensure(!earlier || earlier.holder === holderIn(step), "signatures", "KeyReused", "another trustee's");
}

/** @param {Step<"MixKeyDropped">} step */
function aTrusteeDropsOnlyTheirOwnKey({ event, election }) {
  const isOwn = election.trustees.enrolled.get(hex(event.user))?.key === hex(event.key);
  ensure(isOwn, "ballots", "KeyLostWrongly", "no such trustee has enrolled this key");
}

/** Those of the listed trustees who have enrolled for the mix-net. @param {Step<"CeremonyStarted">} step */
const enrolledIn = ({ state, event, election }) =>
  event.trustees.flatMap((user) => {
    const { name = "", key = "" } = election.trustees.enrolled.get(hex(user)) ?? {};
    const enrolment = keysOf(state).enrolments.get(key)?.enrolment;
    return enrolment ? [{ name, enrolment }] : [];
  });

/** @param {Step<"CeremonyStarted">} step */
function anAttemptHasAllWhoAreInvited(step) {
  const { attempt, k, trustees, names, enrolments } = step.event;
  const next = scopeOf(step.election).attempts + 1;
  ensure(attempt === next, "ballots", "InvalidCeremony", `attempt ${next} comes next`);
  const sizes = [new Set(trustees.map(hex)).size, enrolledIn(step).length, step.election.trustees.invited.size];
  const areAll = sizes.every((size) => size === trustees.length);
  ensure(areAll, "ballots", "InvalidCeremony", "not everybody who is invited is listed once and has enrolled");
  const enrolled = enrolledIn(step);
  const expected = [enrolled.map(({ name }) => name), enrolled.map(({ enrolment }) => hex(enrolment))];
  const areTheirs = JSON.stringify([names, enrolments.map(hex)]) === JSON.stringify(expected);
  ensure(areTheirs, "ballots", "InvalidCeremony", "the names or the enrolments are not those of the trustees");
  ensure(isThreshold(k, trustees.length), "ballots", "InvalidCeremony", `${k} of ${trustees.length}`);
}

/** Throws a Violation unless the event is for the current attempt, and that has deals. @param {Contribution} step */
function ceremonyFor({ event, election }) {
  const ceremony = currentCeremony(election);
  const isRunning = ceremony && ceremony.number === event.attempt && ceremony.attempt.k < ceremony.users.length;
  ensure(isRunning, "ballots", "CeremonyOutOfTurn", `attempt ${event.attempt} is not current, or has no deals`);
  return ceremony;
}

/** @param {Step<"KeyDealt">} step */
function eachTrusteeDealsOnce(step) {
  const { deals, users } = ceremonyFor(step);
  ensure(!deals.has(step.event.trustee), "ballots", "CeremonyOutOfTurn", "the trustee has dealt already");
  ensureTrustee(step.event.trustee, users.length);
}

const theDealIsValid = oncePerEvent((/** @type {Step<"KeyDealt">} */ step) => {
  const { trustee, deal } = step.event;
  return checked(`the deal of trustee ${trustee}`, () => checkDeal(ceremonyFor(step).attempt, trustee, deal));
});

/** @param {Step<"KeyConfirmed" | "DealDisputed">} step */
async function eachTrusteeAnswersOnceAfterAllDeals(step) {
  const ceremony = ceremonyFor(step);
  const { attempt, users, deals, confirmations } = ceremony;
  const { trustee, signature } = step.event;
  const isDue = deals.size === users.length && !confirmations.has(trustee);
  ensure(isDue, "ballots", "CeremonyOutOfTurn", "not all have dealt, or the trustee has answered already");
  ensureTrustee(trustee, users.length);
  if (step.kind === "DealDisputed") ensureTrustee(step.event.dealer, users.length);
  const message =
    step.kind === "DealDisputed"
      ? complaintMessage(attempt, step.event.dealer)
      : confirmationMessage(transcriptOf(attempt, dealsOf(ceremony)));
  const { signingKey } = attempt.trustees[trustee - 1];
  await checked(`the answer of trustee ${trustee}`, () => checkTrusteeSignature(signingKey, signature, message));
}

/** @param {Step<"MixTrusteeEnrolled">} step */
function trusteeEnrolled(step) {
  const { user, name, enrolment } = step.event;
  keysOf(step.state).enrolments.set(signingKeyIn(step), { holder: holderIn(step), enrolment });
  step.election.trustees.enrolled.set(hex(user), { name, key: signingKeyIn(step) });
}

/** @param {Step<"MixKeyDropped">} step */
function keyDropped({ event, election }) {
  election.trustees.enrolled.delete(hex(event.user));
}

/** @param {Step<"CeremonyStarted">} step */
async function ceremonyStarted(step) {
  const { election: scope, attempt: number, k, trustees: users } = step.event;
  const trustees = enrolledIn(step);
  const rows = scopeOf(step.election);
  rows.attempts = number;
  rows.ceremony = {
    number,
    startedAt: step.index,
    users,
    enrolments: trustees.map(({ enrolment }) => enrolment),
    attempt: await checkAttempt({ scope, attempt: number, k, trustees }),
    deals: new Map(),
    confirmations: new Map(),
  };
}

/** @param {Step<"KeyDealt">} step */
async function keyDealt(step) {
  ceremonyFor(step).deals.set(step.event.trustee, await theDealIsValid(step));
}

/** @param {Step<"KeyConfirmed">} step */
function keyConfirmed(step) {
  ceremonyFor(step).confirmations.set(step.event.trustee, step.event.signature);
}

/** @param {Step<"MixKeyDropped" | "DealDisputed">} step */
function ceremonyEnded({ election }) {
  scopeOf(election).ceremony = null;
}

/** @type {Topic} */
export const CEREMONY = {
  MixTrusteeEnrolled: {
    rules: [anInvitedTrusteeEnrolsOnce, anEnrolledKeyIsTheTrusteesOwn],
    changes: [trusteeEnrolled],
  },
  MixKeyDropped: { rules: [aTrusteeDropsOnlyTheirOwnKey], changes: [keyDropped, ceremonyEnded] },
  CeremonyStarted: { rules: [anAttemptHasAllWhoAreInvited], changes: [ceremonyStarted] },
  KeyDealt: { rules: [eachTrusteeDealsOnce, theDealIsValid], changes: [keyDealt] },
  KeyConfirmed: { rules: [eachTrusteeAnswersOnceAfterAllDeals], changes: [keyConfirmed] },
  DealDisputed: { rules: [eachTrusteeAnswersOnceAfterAllDeals], changes: [ceremonyEnded] },
};
