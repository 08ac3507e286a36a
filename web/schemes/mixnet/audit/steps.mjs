// @ts-check
// The steps of a count, as they arrive in parts and as the nodes accept or reject them. recount.mjs checks their proofs.

import { ensure } from "../../../lib/audit/book.mjs";
import { countWaits } from "../../../lib/audit/election/count-gate.mjs";
import { ensureNodeSigned, isMajority } from "../../../lib/audit/election/nodes.mjs";
import { equal, u32, u64, utf8 } from "../../../lib/format/bytes.mjs";
import { frame } from "../../../lib/format/frame.mjs";
import { Count, SERVERS } from "../count.mjs";
import { join } from "../group.mjs";
import { checkPart, partCount, partLength } from "../parts.mjs";
import { ensureTrustee } from "./ceremony.mjs";
import { checked, oncePerEvent } from "./faults.mjs";
import { theElectionIsNotInterrupted } from "./opening.mjs";
import { countOf, definitionOf, openingOf } from "./tables.mjs";

/**
 * @import { Step, Topic } from "../../../lib/audit/book.mjs"
 * @import { Election } from "../../../lib/audit/tables.mjs"
 */

/** The count of the ballots that were cast, before its first step. @param {Election} election */
function newCount(election) {
  const { keys, casts } = openingOf(election);
  const { width, classes } = definitionOf(election).mixnet;
  return Count.start({ eid: election.eid, keys, width, classes: classes.length }, casts);
}

/** @param {Step<"MixStarted">} step */
function nothingHoldsTheCountBack({ election }) {
  ensure(!countWaits(election), "count", "MixStartedTooEarly", "the count has to wait");
}

const theInputIsAllBallots = oncePerEvent(async (/** @type {Step<"MixStarted">} */ { event, election }) => {
  const count = newCount(election);
  ensure(equal(event.input, count.input), "count", "InputDiffers", "it is not the hash of the ballots in the log");
  ensure(String(event.sizes) === String(count.sizes), "count", "InputDiffers", "the classes have other sizes");
  return count;
});

/** @param {Step<"MixPartSent">} step */
function aPartComesInItsTurn({ event: { kind, author, previous, part, data, last }, election }) {
  const { trustees, pending, unfinished } = openingOf(election);
  const count = countOf(election);
  if (author !== SERVERS) ensureTrustee(author, trustees.length);
  const isWaiting = [...pending.values()].some(({ step }) => step.author === author);
  const isDue = count.isDue(kind, author) && equal(previous, count.previous) && !isWaiting;
  ensure(isDue, "count", "StepOutOfTurn", `this step of key holder ${author} is not due`);
  ensure(part === 0 || part === unfinished.get(author)?.parts.length, "count", "StepOutOfTurn", `part ${part}`);
  const length = count.dataLength(kind);
  const fits = data.length === partLength(length, part) && last === (part + 1 === partCount(length));
  ensure(fits, "signatures", "WrongLength", `part ${part}`);
}

/** What came before this part in its step. @param {Step<"MixPartSent">} step */
function earlierParts({ event: { kind, author, part }, election }) {
  const begun = part > 0 && openingOf(election).unfinished.get(author);
  return begun || { parts: [], digest: countOf(election).startOf(kind, author) };
}

/** @param {Step<"MixPartSent">} step */
async function theAuthorSignedThePart(step) {
  const { event, election } = step;
  const [signingKey, subject] = [
    openingOf(election).keys.signingKeys[event.author],
    `a part of key holder ${event.author}`,
  ];
  const digest = await checked(subject, () => checkPart(signingKey, earlierParts(step).digest, event));
  ensure(equal(digest, event.digest), "signatures", "StepSignature", `${subject} states another digest`);
}

/** Throws a Violation unless the step is pending. @param {Step<"MixStepAttested">} step */
function pendingIn({ event, election }) {
  const pending = openingOf(election).pending.get(event.step);
  const { kind, author, digest } = pending?.step ?? {};
  const isMeant = kind === event.kind && author === event.author && equal(digest, event.digest);
  ensure(pending && isMeant, "count", "AttestedTooEarly", `this step is not pending at entry ${event.step}`);
  return pending;
}

/** @param {Step<"MixStepAttested">} step */
async function eachNodeAttestsAStepOnce(step) {
  const { eid, node, fault, signature } = step.event;
  const { index, step: attested, attestations } = pendingIn(step);
  const message = frame("attest-mix-step", eid, u32(node), u64(index), attested.digest, utf8(fault));
  await ensureNodeSigned(step.state, node, signature, message);
  ensure(!attestations.has(node), "count", "AttestedTwice", `node ${node}`);
}

/** @param {Step<"MixStepAttested">} step */
function aMajorityDecides(step) {
  const { fault, outcome } = step.event;
  const alike = [...pendingIn(step).attestations.values()].filter((earlier) => !earlier.fault === !fault);
  const decision = fault ? "rejected" : "accepted";
  const expected = isMajority(step.state, alike.length + 1) ? decision : "pending";
  ensure(outcome === expected, "count", "AttestationMisstated", `the step is ${expected}`);
}

/** @param {string} finding @returns {(step: {election: Election}) => void} */
const theBallotsAreDecrypted =
  (finding) =>
  ({ election }) =>
    ensure(openingOf(election).isDecrypted, "count", finding, "the trustees' shares are missing");

/** @param {Step<"MixStarted">} step */
async function mixStarted(step) {
  openingOf(step.election).count = await theInputIsAllBallots(step);
  step.election.status = "published";
  step.election.publishedAt = step.index;
}

/** @param {Step<"MixPartSent">} step */
function partSent(step) {
  const { index, event, election } = step;
  const { kind, author, data, digest, last } = event;
  const { unfinished, pending } = openingOf(election);
  const parts = [...earlierParts(step).parts, data];
  unfinished.set(author, { parts, digest });
  if (!last) return;
  unfinished.delete(author);
  pending.set(index, { index, step: { kind, author, data: join(parts), digest }, attestations: new Map() });
}

/** @param {Step<"MixStepAttested">} step */
function stepAttested(step) {
  const { index, event, election } = step;
  const [opening, before, pending] = [openingOf(election), countOf(election), pendingIn(step)];
  pending.attestations.set(event.node, { fault: event.fault, index });
  if (event.outcome === "pending") return;
  opening.pending.delete(pending.index);
  opening.decided.push({ ...pending, before, rejectedFor: event.fault });
  if (event.fault) return;
  opening.count = before.accept(pending.step);
  // Only the shares of other trustees can still follow, and only while more are needed.
  if (pending.step.kind === "shares" && !opening.isDecrypted) return;
  opening.pending.clear();
  opening.unfinished.clear();
}

/** @type {Topic} */
export const STEPS = {
  MixStarted: {
    rules: [theElectionIsNotInterrupted, nothingHoldsTheCountBack, theInputIsAllBallots],
    changes: [mixStarted],
  },
  MixPartSent: {
    rules: [theElectionIsNotInterrupted, aPartComesInItsTurn, theAuthorSignedThePart],
    changes: [partSent],
  },
  MixStepAttested: {
    rules: [theElectionIsNotInterrupted, eachNodeAttestsAStepOnce, aMajorityDecides],
    changes: [stepAttested],
  },
  CountAttested: { rules: [theBallotsAreDecrypted("AttestedTooEarly")] },
  TallyPublished: { rules: [theBallotsAreDecrypted("TalliedTooEarly")] },
};
