// @ts-check
// Where the definition names an organiser's key, an act counts only with its order (section 7).

import { sha256 } from "../../cryptography/sha256.mjs";
import { equal, unhex } from "../../format/bytes.mjs";
import * as orders from "../../format/orders.mjs";
import { ensure } from "../book.mjs";
import { votersOf } from "../roll.mjs";
import { PATIENCE_US } from "./giving-up.mjs";
import { isUnsigned } from "./lost-code-file.mjs";
import { definitionIn } from "./opening.mjs";
import { changedVoter } from "./roll.mjs";
import { keysIn } from "./voting-codes.mjs";

/**
 * @import { Definition } from "../../../schemes/interface.mjs"
 * @import { Step, Topic } from "../book.mjs"
 * @import { Event, Kind } from "../events.mjs"
 * @import { Voter } from "../roll.mjs"
 */

const AFTER_RECOVERY_US = 3_600_000_000n;
const ABANDONED_US = 366n * 86_400_000_000n;
/** What goes on once a meeting's code file is lost. A tick does not: it adds a vote. */
const ENDINGS = [
  "ElectionClosed",
  "ElectionCancelled",
  "ElectionGivenUp",
  "PaperVotersUnticked",
  "PaperBallotsEntered",
];

/** @param {Uint8Array} id @param {Voter} voter */
const asAdded = (id, { weight, decimals, group, key }) => [id, weight, decimals, group, key];

/**
 * What the organiser signs. The type check fails if an event that can have an order is missing here.
 * @satisfies {{[K in Kind as "order" extends keyof Event<K> ? K : never]: (step: Step<K>) => orders.Act}}
 */
const ACTS = {
  ElectionOpened: ({ event }) => orders.opening(event.eid),
  ElectionStartedEarly: () => orders.STARTING,
  OpeningTakenBack: () => orders.REDRAFTING,
  VotersAdded: ({ event }) => orders.adding(votersOf(event).map(([id, voter]) => asAdded(unhex(id), voter))),
  // Putting a voter back is adding that voter.
  VoterChanged: (step) =>
    step.event.weight
      ? orders.adding([asAdded(step.event.voter, changedVoter(step))])
      : orders.removing(step.event.voter),
  CodesGiven: ({ event }) => orders.givingCodes(event.keys),
  DeadlineMoved: ({ event }) => orders.extending(event.closes_us),
  NoticeShown: ({ event }) => orders.noticing(event.text),
  CandidateWithdrawn: ({ event }) => orders.withdrawing(event.question, event.name),
  CandidateReinstated: ({ event }) => orders.withdrawing(event.question, event.name, true),
  WithdrawalHeld: ({ event }) => orders.holding(event.commitment),
  WithdrawalDropped: ({ event }) => orders.holding(event.commitment, true),
  StatementAdded: ({ event }) => orders.addingStatement(event.question, event.name, event.text),
  ElectionResumed: ({ event }) => orders.resuming(event.pause),
  ElectionClosed: () => orders.CLOSING,
  CountAllowed: () => orders.COUNTING,
  ElectionCancelled: () => orders.CANCELLING,
  ElectionGivenUp: ({ event }) => orders.givingUp(event.reason),
  VoteAnnulled: ({ event }) => orders.annulling(event.reason),
  RulingMade: ({ event }) => orders.ruling(event),
  NomineeRulingMade: ({ event }) => orders.ruling(event),
  TieConceded: ({ event }) => orders.ruling(event),
  RulingTakenBack: ({ event }) => orders.takingRulingBack(event.number, event.reason),
  PaperVotersTicked: ({ event }) => orders.ticking(event.voters),
  PaperVotersUnticked: ({ event }) => orders.ticking(event.voters, true),
  PaperBallotsEntered: ({ event }) => orders.enteringPaper(sha256(event.document)),
  PaperBallotsSealed: ({ event }) => orders.enteringPaper(event.commitment),
  PaperBallotsConfirmed: ({ event }) => orders.confirmingPaper(event.digest),
};

/** @typedef {Step<keyof typeof ACTS>} Ordered */

/** @param {Ordered} step */
const codesIn = (step) => (step.kind === "VotersAdded" || step.kind === "CodesGiven" ? keysIn(step).length : 0);

/** Tells whether a node that is still alone cancels an election that its recovery interrupted. @param {Ordered} step */
function awaitsSettling({ state, event, election }) {
  const isInterrupted = state.recoveredAt > Math.max(election.openedAt, election.resumedAt);
  return "restored" in event && event.restored === true && isInterrupted && state.members?.nodes.length === 1;
}

/** @param {Ordered} step @param {Definition} definition */
function needsOrder(step, definition) {
  const { state, kind, timeUs, election } = step;
  if (definition.way === undefined) return codesIn(step) > 0;
  if (kind === "ElectionOpened" || kind === "VoteAnnulled") return !election.meeting?.list.codes.isFileLost;
  if (ENDINGS.includes(kind) && isUnsigned(election)) return false;
  if (kind === "ElectionClosed") return !election.isOver(timeUs);
  if (step.kind === "CandidateWithdrawn") return !step.event.salt; // Otherwise it had its order when it was held.
  if (kind === "CountAllowed") return timeUs < (definition.counts_us || BigInt(election.closesUs) + PATIENCE_US);
  if (kind === "ElectionCancelled" && election.isPaused) return false;
  if (kind === "ElectionCancelled" && awaitsSettling(step)) return false;
  if (kind === "ElectionCancelled") return !state.recoveredUs || timeUs > state.recoveredUs + AFTER_RECOVERY_US;
  if (kind === "ElectionGivenUp") return timeUs < BigInt(election.closesUs) + ABANDONED_US;
  return true;
}

/** @param {Ordered} step @param {Uint8Array} key @param {Uint8Array} order */
async function ensureOrdered(step, key, order) {
  const act = /** @type {(step: Ordered) => orders.Act} */ (ACTS[step.kind])(step);
  const isSigned = await orders.isOrdered(key, step.election.id, act, order);
  ensure(isSigned, "signatures", "OrderSignature", "the organiser's key did not sign this act in this election");
  const { number, untilUs, previous } = orders.readOrder(order);
  const newest = step.election.codes.newestOrder;
  const isNext = number === BigInt(newest.number + 1) && equal(previous, newest.hash);
  ensure(isNext, "signatures", "OrderOutOfTurn", `order ${number} does not follow order ${newest.number}`);
  ensure(untilUs >= step.timeUs, "signatures", "OrderExpired", "the order is too old");
}

/** @param {Ordered} step */
async function anActHasItsOrder(step) {
  const definition = step.kind === "ElectionOpened" ? definitionIn(step.event) : step.election.definition;
  const { order } = step.event;
  if (order) await ensureOrdered(step, unhex(definition?.organiser_key ?? ""), order);
  else ensure(!definition || !needsOrder(step, definition), "signatures", "OrderMissing", "the act has no order");
}

/** Earlier versions signed no codes on a meeting's list. @param {Ordered} step */
async function codesInAMeetingHaveTheOrderThatTheyName(step) {
  if (step.kind !== "CodesGiven") return;
  const { meeting_key: key, meeting_order: order } = step.event;
  if (!key && !order) return;
  const detail = "the key or its order is missing, or this is no meeting's list";
  ensure(key && order && step.election.isList, "signatures", "OrderSignature", detail);
  await ensureOrdered(step, key, order);
}

/** @param {Ordered} step */
function orderTaken(step) {
  const order = step.event.order ?? (step.kind === "CodesGiven" ? step.event.meeting_order : undefined);
  if (!order) return;
  const { codes } = step.election;
  const replaced = step.kind === "CodesGiven" ? Number(step.event.replaced) : 0;
  codes.newestOrder = orders.asNewest(order);
  codes.added += codesIn(step) - replaced;
  codes.replaced += replaced;
}

const ORDERED = { rules: [anActHasItsOrder, codesInAMeetingHaveTheOrderThatTheyName], changes: [orderTaken] };

/** @type {Topic} */
export const ORDERING = Object.fromEntries(Object.keys(ACTS).map((kind) => [kind, ORDERED]));
