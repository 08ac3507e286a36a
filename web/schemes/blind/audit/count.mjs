// @ts-check
// After the board: released keys, and the seeds that open the ballots (section 8).

import { ensure } from "../../../lib/audit/book.mjs";
import { theCountMayStart } from "../../../lib/audit/election/count-gate.mjs";
import { areTrusteesOverdue } from "../../../lib/audit/election/giving-up.mjs";
import { isPrime } from "../../../lib/cryptography/numbers.mjs";
import { primesFlaw } from "../../../lib/cryptography/rsa.mjs";
import { equal, hex, toBigInt, u64, unhex } from "../../../lib/format/bytes.mjs";
import { frame } from "../../../lib/format/frame.mjs";
import { aMajorityAttestedTheBoard } from "./board.mjs";
import { definitionOf, rowsOf } from "./tables.mjs";

/** @import { Step, Topic } from "../../../lib/audit/book.mjs" */

/** @type {Map<string, string>} Testing primes takes a while, so each answer is remembered. */
const flawOfPrimes = new Map();

/** @param {Step<"TrusteeKeyReleased">} step */
const modulusIn = ({ event, election }) => unhex(definitionOf(election).trustees[event.number - 1].n);

/** What is wrong with the numbers of a key that is known to be the product of the two. @param {Step<"TrusteeKeyReleased">} step */
function keyFlaw(step) {
  if (!step.state.covers(step.election)) return "";
  const [p, q] = [toBigInt(step.event.p), toBigInt(step.event.q)];
  const flaw = flawOfPrimes.get(`${p} ${q}`) ?? primesFlaw(modulusIn(step), p, q, isPrime);
  flawOfPrimes.set(`${p} ${q}`, flaw);
  return flaw;
}

/** @param {Step<"TrusteeKeyReleased">} step */
function onlyATrusteeReleasesAKey({ event: { number }, election }) {
  const isKnown = 1 <= number && number <= definitionOf(election).trustees.length;
  ensure(isKnown, "count", "UnknownTrustee", `there is no trustee ${number}`);
}

/** @param {Step<"TrusteeKeyReleased">} step */
function aTrusteeReleasesItsFactors(step) {
  const [p, q] = [toBigInt(step.event.p), toBigInt(step.event.q)];
  const areFactors = p > q && p * q === toBigInt(modulusIn(step));
  ensure(areFactors, "count", "BadTrusteeKey", "p and q are not the larger and the smaller factor of the modulus");
}

/** @param {Step<"TrusteeKeyReleased">} step */
function theTrusteeSawTheWholeBoard({ event, election }) {
  const isCovered = event.size >= election.publishedAt;
  ensure(isCovered, "count", "ReleasedTooEarly", "the checkpoint does not cover the whole board");
}

/** @param {Step<"TrusteeKeyReleased">} step */
function theTrusteeSawThisLog({ state, event }) {
  const root = state.tree.root(event.size);
  ensure(root !== null && equal(root, event.root), "count", "ReleaseRootDiffers", "of another log");
}

/** @param {Step<"TrusteeKeyReleased">} step */
function theFactorsAreSoundPrimes(step) {
  const flaw = keyFlaw(step);
  ensure(!flaw, "count", "BadTrusteeKey", flaw);
}

/** @param {Step<"TallySeeds">} step */
function seedsComeInOrder({ event, election }) {
  const next = rowsOf(election).seeds.chunks.length;
  ensure(event.chunk === next, "count", "SeedsOutOfOrder", `${next} is next`);
}

/** @param {Step<"TallySeeds">} step */
function eachBallotHasOneSeed({ event, election }) {
  const rows = rowsOf(election);
  const [seeds, ballots] = [rows.seeds.all.length + event.seeds.length, rows.board.ballots.length];
  const isRight = event.last ? seeds === ballots : seeds <= ballots;
  ensure(isRight, "count", "SeedCountDiffers", `${seeds} seeds for ${ballots} ballots`);
}

/** @param {Step<"TallyPublished">} step */
function theCountFollowsTheLastSeeds({ election }) {
  const { seeds, board } = rowsOf(election);
  const areMissing = seeds.all.length < board.ballots.length && seeds.chunks.length && !seeds.haveEnded;
  ensure(!areMissing, "count", "SeedsOutOfOrder", "the count comes before the last seeds");
}

/** Too many keys must be missing, and be lost or overdue. @param {Step<"ElectionGivenUp">} step */
export function requireUncountable(step) {
  const { event, election } = step;
  const { trustees, k, claimsS = 0 } = definitionOf(election);
  const { released, credentials } = rowsOf(election);
  const named = new Set(event.missing.map(([number, n]) => `${number} ${hex(n)}`));
  const missing = trustees.filter(({ n }, at) => named.has(`${at + 1} ${n}`) && !released.has(at + 1));
  ensure(trustees.length - missing.length < k, "ballots", "GivenUpWrongly", "enough keys are released");
  const closedUs = credentials.claimsUntilUs && credentials.claimsUntilUs - BigInt(claimsS) * 1_000_000n;
  const lost = missing.filter(({ n }) => election.trustees.lost.has(n)).length;
  ensure(
    trustees.length - lost < k || areTrusteesOverdue(step, closedUs),
    "ballots",
    "GivenUpTooEarly",
    "the keys may still come",
  );
}

/** A key that fails any check of its numbers counts as withheld. @param {Step<"TrusteeKeyReleased">} step */
function trusteeKeyReleased(step) {
  const { number, p, q } = step.event;
  if (!keyFlaw(step)) rowsOf(step.election).released.set(number, [toBigInt(p), toBigInt(q)]);
}

/** @param {Step<"TallySeeds">} step */
function tallySeeds({ index, event, election }) {
  const { seeds } = rowsOf(election);
  seeds.chunks.push({ first: seeds.all.length, index });
  seeds.haveEnded = event.last;
  for (const seed of event.seeds) seeds.all.push(seed);
}

/** @param {Step<"TrusteeKeyReleased">} step */
function theTrusteeSignedTheRelease(step) {
  if (!step.state.covers(step.election)) return;
  const { eid, size, root, signature } = step.event;
  const message = frame("release", eid, u64(size), root);
  step.state.expect(step.index, "ReleaseSignature", "signature", modulusIn(step), signature, message);
}

/** @type {Topic} */
export const COUNT = {
  TrusteeKeyReleased: {
    rules: [onlyATrusteeReleasesAKey, aMajorityAttestedTheBoard, theCountMayStart, aTrusteeReleasesItsFactors],
    objections: [theTrusteeSawTheWholeBoard, theTrusteeSawThisLog, theFactorsAreSoundPrimes],
    changes: [trusteeKeyReleased],
    checks: [theTrusteeSignedTheRelease],
  },
  TallySeeds: {
    rules: [theCountMayStart],
    objections: [seedsComeInOrder, eachBallotHasOneSeed],
    changes: [tallySeeds],
  },
  TallyPublished: { rules: [aMajorityAttestedTheBoard], objections: [theCountFollowsTheLastSeeds] },
};
