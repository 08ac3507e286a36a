// @ts-check
// A withdrawal is held as a salted commitment, until it is published or taken back (section 7).

import { hex } from "../../format/bytes.mjs";
import { withdrawalCommitment } from "../../format/orders.mjs";
import { ensure } from "../book.mjs";

/** @import { Step, Topic } from "../book.mjs" */

/** @param {Step<"WithdrawalHeld" | "WithdrawalDropped">} step */
const ensureInTime = ({ election, timeUs }) =>
  ensure(!election.isOver(timeUs), "ballots", "CorrectedTooLate", "the deadline has passed");

/** @param {Uint8Array | undefined} order */
const orderText = (order) => (order ? hex(order) : "");

/** @param {Step<"WithdrawalHeld">} step */
function aCommitmentIsHeldOnce(step) {
  ensureInTime(step);
  const isNew = !step.election.holds.has(hex(step.event.commitment));
  ensure(isNew, "ballots", "WithdrawnWrongly", "this salt was used before");
}

/** @param {Step<"WithdrawalHeld">} step */
function withdrawalHeld({ event, election }) {
  election.holds.set(hex(event.commitment), { isInForce: true, order: orderText(event.order) });
}

/** Finds the hold that an entry ends. @param {Step<"WithdrawalDropped" | "CandidateWithdrawn">} step */
function holdOf(step) {
  const { holds } = step.election;
  if (step.kind === "WithdrawalDropped") return holds.get(hex(step.event.commitment));
  const { salt, question, name } = step.event;
  return salt && holds.get(hex(withdrawalCommitment(salt, question, name)));
}

/** @param {Step<"WithdrawalDropped">} step */
function onlyAHeldWithdrawalIsDropped(step) {
  ensureInTime(step);
  ensure(holdOf(step)?.isInForce, "ballots", "WithdrawnWrongly", "this withdrawal is no longer held");
}

/** @param {Step<"CandidateWithdrawn">} step */
function aWithdrawalWithASaltWasHeld(step) {
  if (!step.event.salt) return;
  const hold = holdOf(step);
  const wasHeld = hold?.isInForce && hold.order === orderText(step.event.hold_order);
  ensure(wasHeld, "ballots", "WithdrawnWrongly", "no such withdrawal is held, or it had another order");
}

/** @param {Step<"WithdrawalDropped" | "CandidateWithdrawn">} step */
function holdEnded(step) {
  const hold = holdOf(step);
  if (hold) hold.isInForce = false;
}

/** @param {Step<"ElectionClosed">} step */
function noWithdrawalIsHeldAtTheClose({ election }) {
  const isAnyHeld = [...election.holds.values()].some(({ isInForce }) => isInForce);
  ensure(!isAnyHeld, "ballots", "WithdrawnWrongly", "a withdrawal is still held");
}

/** @type {Topic} */
export const HELD_WITHDRAWALS = {
  WithdrawalHeld: { rules: [aCommitmentIsHeldOnce], changes: [withdrawalHeld] },
  WithdrawalDropped: { rules: [onlyAHeldWithdrawalIsDropped], changes: [holdEnded] },
  CandidateWithdrawn: { rules: [aWithdrawalWithASaltWasHeld], changes: [holdEnded] },
  ElectionClosed: { rules: [noWithdrawalIsHeldAtTheClose] },
};
