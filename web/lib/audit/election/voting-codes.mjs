// @ts-check
// Voters with a code: each key is one voter's, and only that key can use the vote (section 7).

import { isSound } from "../../cryptography/ed25519.mjs";
import { isSigned } from "../../cryptography/signing.mjs";
import { hex, unhex } from "../../format/bytes.mjs";
import { ensure } from "../book.mjs";
import { guestKey, NO_BYTES, voterOf } from "../tables.mjs";

/**
 * @import { Step, Topic } from "../book.mjs"
 * @import { Voting } from "./casting.mjs"
 */

/** The keys that an event brings. @param {Step<"VotersAdded" | "CodesGiven">} step */
export const keysIn = ({ kind, event }) =>
  kind === "CodesGiven" ? event.keys.map(([, key]) => key) : (event.keys ?? []).filter((key) => key.length > 0);

/**
 * For a scheme's rules: whoever votes, be it the voter or the holder of a proxy, signs with their code if they have one.
 * @param {Voting} step @param {Uint8Array | undefined} signature @param {() => Uint8Array} message
 */
export async function ensureSignedWithCode({ event, election }, signature, message) {
  const signer = hex(event.holder ?? event.voter);
  const key = unhex(guestKey(election, signer) ?? hex(election.roll.get(signer)?.key ?? NO_BYTES));
  if (!key.length && !election.definition?.way) return;
  const isRight = signature && (await isSigned(key, signature, message()));
  ensure(isRight, "signatures", "RequestSignature", "the voter's key did not sign it");
}

/** @param {Step<"CodesGiven">} step */
function codesAreForVotersWhoHaveNotBegun({ event, election }) {
  const voters = event.keys.map(([voter]) => hex(voter));
  const isRight =
    voters.every((voter) => election.hasVoter(voter)) &&
    new Set(voters).size === voters.length &&
    voters.filter((voter) => voterOf(election, voter).key.length > 0).length === Number(event.replaced);
  ensure(isRight, "ballots", "CodeGivenWrongly", "not voters on the roll, each once; or `replaced` is wrong");
  const hasBegun = voters.some((voter) => election.voted.has(voter));
  ensure(!hasBegun, "ballots", "CodeGivenTooLate", "a voter has begun to vote");
}

/** @param {Step<"VotersAdded" | "CodesGiven">} step */
function aKeyIsSoundAndNew(step) {
  const { status, codes } = step.election;
  const keys = keysIn(step);
  ensure(keys.every(isSound), "signatures", "WeakKey", "anybody could sign with a voter's key");
  const isTaken = status !== "draft" && keys.some((key) => codes.keys.has(hex(key)));
  const areNew = new Set(keys.map(hex)).size === keys.length && !isTaken;
  ensure(areNew, "signatures", "KeyReused", "a code's key is another voter's, or was used before");
}

/** @param {Step<"VotersAdded" | "CodesGiven">} step */
function keysTaken(step) {
  for (const key of keysIn(step)) step.election.codes.keys.add(hex(key));
}

/** @param {Step<"CodesGiven">} step */
function codesGiven({ event, election }) {
  for (const [voter, key] of event.keys) election.roll.set(hex(voter), { ...voterOf(election, hex(voter)), key });
}

/** @type {Topic} */
export const VOTING_CODES = {
  VotersAdded: { rules: [aKeyIsSoundAndNew], changes: [keysTaken] },
  CodesGiven: { rules: [codesAreForVotersWhoHaveNotBegun, aKeyIsSoundAndNew], changes: [keysTaken, codesGiven] },
};
