// Orders: the organiser's acts, signed with a key that no server has (section 7). A program makes the act from what
// its user asked for, and signs it. An auditor makes it from the entry.

import { isSigned } from "../cryptography/signing.mjs";
import { concat, toBigInt, u32, u64, utf8 } from "./bytes.mjs";
import { frame, frameHash } from "./frame.mjs";

export const ORDER_BYTES = 112;
/** One order names at most this many voters. */
export const MOST_ORDERED = 1000;
const LASTS_MS = 3_600_000;

/** @typedef {Uint8Array[]} Act A name, and what is decided. */
export const act = (name, fields = []) => [utf8(name), ...fields];

export const CLOSING = act("close");
export const CANCELLING = act("cancel");
export const STARTING = act("start");
export const REDRAFTING = act("redraft");
export const COUNTING = act("count");

/** `eid` is the hash of the definition, which the signer has read. */
export const opening = (eid) => act("open", [eid]);

/** Late voters, or one who is put back: [id, weight without its point, decimals, group, key]. The last two may be empty. */
export const adding = (voters) =>
  act(
    "add",
    voters.flatMap(([voter, weight, decimals, group, key]) => [voter, u32(weight), u32(decimals), utf8(group), key]),
  );

export const removing = (voter) => act("remove", [voter]);

/** New codes for voters on the roll, each [id, key]. */
export const givingCodes = (keys) => act("codes", keys.flat());

export const extending = (closesUs) => act("extend", [u64(closesUs)]);
/** @param {Uint8Array} pause The hash of the entry that paused the election. */
export const resuming = (pause) => act("resume", [pause]);
export const noticing = (text) => act("notice", [utf8(text)]);
export const withdrawing = (question, name, undo = false) =>
  act(undo ? "reinstate" : "withdraw", [u32(question), utf8(name)]);
/**
 * Returns what the log shows of a held withdrawal. Without the salt, trying each candidate would find her.
 * @param {Uint8Array} salt @param {number} question @param {string} name
 */
export const withdrawalCommitment = (salt, question, name) =>
  frameHash("held-withdrawal", salt, u32(question), utf8(name));
/** @param {Uint8Array} commitment */
export const holding = (commitment, undo = false) => act(undo ? "drop-withdrawal" : "hold-withdrawal", [commitment]);
export const addingStatement = (question, name, text) => act("statement", [u32(question), utf8(name), utf8(text)]);
export const givingUp = (reason) => act("give-up", [utf8(reason)]);
export const annulling = (reason) => act("annul", [utf8(reason)]);

/** @param {{question: number, kind: string, candidates: string[], chosen: string[], new_vote: boolean, reason: string}} made */
export const ruling = ({ question, kind, candidates, chosen, new_vote: newVote, reason }) =>
  act("ruling", [
    u32(question),
    utf8(kind),
    u32(Number(newVote)),
    utf8(reason),
    u32(candidates.length),
    ...[...candidates, ...chosen].map((name) => utf8(name)),
  ]);
export const takingRulingBack = (number, reason) => act("ruling-back", [u32(number), utf8(reason)]);

/** These voted on paper or by hand; with `undo`, they did not after all. */
export const ticking = (voters, undo = false) => act(undo ? "paper-untick" : "paper-tick", voters);
/** `digest` is that of the document with the paper ballots. */
export const enteringPaper = (digest) => act("paper-ballots", [digest]);
export const confirmingPaper = (digest) => act("paper-confirm", [digest]);

/** @typedef {{number: number, hash: Uint8Array}} Newest The order that the next one follows. */

/** @type {Newest} */
export const NO_ORDER = { number: 0, hash: new Uint8Array(32) };

const message = (election, { number, untilUs, previous }, what) =>
  frame("organiser-order", election, u64(number), u64(untilUs), previous, ...what);

/** @param {import("../cryptography/signing.mjs").SigningKey} key @param {Act} what @param {Newest} after */
export async function signOrder(key, election, what, after, nowMs = Date.now()) {
  const order = { number: after.number + 1, untilUs: BigInt(nowMs + LASTS_MS) * 1000n, previous: after.hash };
  const signature = await key.sign(message(election, order, what));
  return concat(u64(order.number), u64(order.untilUs), order.previous, signature);
}

/** Any `ORDER_BYTES` bytes can be read. */
export const readOrder = (order) => ({
  number: toBigInt(order.subarray(0, 8)),
  untilUs: toBigInt(order.subarray(8, 16)),
  previous: order.subarray(16, 48),
  signature: order.subarray(48),
});

/** Whether the holder of this public key ordered this act in this election. */
export function isOrdered(key, election, what, order) {
  const read = readOrder(order);
  return isSigned(key, read.signature, message(election, read, what));
}

/** @returns {Newest} */
export const asNewest = (order) => ({
  number: Number(readOrder(order).number),
  hash: frameHash("signed-order", order),
});
