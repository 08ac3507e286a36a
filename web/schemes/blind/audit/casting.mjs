// @ts-check
// Credentials: each voter gets one, and it is cast or claimed as unused at most once (section 8).

import { ensure } from "../../../lib/audit/book.mjs";
import { eachVoterVotesOnce, nobodyVotesAfterTheClosingTime, voteUsed } from "../../../lib/audit/election/casting.mjs";
import { aHolderHasTheProxy, proxyUsed } from "../../../lib/audit/election/proxies.mjs";
import { changedVoter } from "../../../lib/audit/election/roll.mjs";
import { ensureSignedWithCode } from "../../../lib/audit/election/voting-codes.mjs";
import { inUnits, votersOf } from "../../../lib/audit/roll.mjs";
import { voterOf } from "../../../lib/audit/tables.mjs";
import { equal, hex, unhex } from "../../../lib/format/bytes.mjs";
import { requestMessage } from "../../../lib/format/codes.mjs";
import { frame, keyHash } from "../../../lib/format/frame.mjs";
import { judgeClaim } from "../ballot.mjs";
import { registrarFor, signerOf } from "../registrars.mjs";
import { definitionOf, rowsOf } from "./tables.mjs";

/**
 * @import { Step, Topic } from "../../../lib/audit/book.mjs"
 * @import { Voter } from "../../../lib/audit/roll.mjs"
 * @import { AuditState } from "../../../lib/audit/state.mjs"
 * @import { Election } from "../../../lib/audit/tables.mjs"
 * @import { BlindDefinition } from "../definition.mjs"
 */

/** The number of the voter's registrar; -1 if there is none. @param {BlindDefinition} definition @param {Voter} voter */
const registrarOf = (definition, voter) => registrarFor(definition, inUnits(definition, voter), voter.group);

/** @param {Step<"CredentialIssued">} step */
function aVoterWithACodeSignsTheRequest(step) {
  const { election, eid, voter, blinded, signature } = step.event;
  return ensureSignedWithCode(step, signature, () => requestMessage(election, eid, voter, blinded));
}

/** @param {Step<"VotersAdded" | "VoterChanged">} step */
function aLateVoterHasARegistrar(step) {
  const voters = step.kind === "VotersAdded" ? votersOf(step.event).map(([, voter]) => voter) : [changedVoter(step)];
  const isServed = voters.every((voter) => !voter.weight || registrarOf(definitionOf(step.election), voter) >= 0);
  ensure(isServed, "ballots", "NoRegistrar", "no registrar signs for a late voter's weight and group");
}

/** @param {Step<"BallotCast">} step */
function aCastCommitsToABallot({ digest }) {
  ensure(digest.length, "ballots", "CastNotCommitted", "it commits to no ballot");
}

/** @param {Step<"CredentialUnused">} step */
function anUnusedCredentialIsClaimedOnceAndInTime({ timeUs, event, election }) {
  const { credentials, board } = rowsOf(election);
  const bid = hex(keyHash(event.bpk));
  ensure(!credentials.claimed.has(bid), "ballots", "ClaimedTwice", "it was claimed already");
  const isInTime = !credentials.claimsUntilUs || timeUs < credentials.claimsUntilUs;
  ensure(isInTime, "ballots", "ClaimedTooLate", "the time for claims was over");
  ensure(!board.spent.has(bid), "ballots", "ClaimedButCast", "a ballot with the credential is on the board");
}

/** @param {Step<"CredentialUnused">} step */
async function aClaimIsSignedByRegistrarAndBallotKey({ event, election }) {
  const { flaw } = await judgeClaim(definitionOf(election), event);
  ensure(!flaw, "signatures", flaw, "a claim needs the signatures of a registrar and of the ballot key");
}

/** @param {Step<"CredentialIssued">} step */
function credentialIssued({ event, election }) {
  const voter = hex(event.voter);
  rowsOf(election).credentials.issued.set(voter, registrarOf(definitionOf(election), voterOf(election, voter)));
}

/** @param {Step<"BallotCast">} step */
function ballotCast({ index, election }) {
  election.lastVoteAt = index;
  election.casts += 1;
}

/** @param {Step<"ElectionClosed">} step */
function claimsBegin({ event, election }) {
  rowsOf(election).credentials.claimsUntilUs = BigInt(event.claims_until_us ?? 0);
}

/** @param {Step<"CredentialUnused">} step */
async function credentialUnused({ index, event, election }) {
  const { credentials } = rowsOf(election);
  const registrar = await signerOf(definitionOf(election), event.eid, event);
  credentials.claimed.set(hex(keyHash(event.bpk)), { index, registrar });
  credentials.unspent += 1;
}

/** In logs of earlier versions, voters signed their requests. @param {Step<"CredentialIssued">} step */
function theIdentityKeySignedTheRequest({ state, index, event, election }) {
  const { eid, voter, identity, blinded, identity_sig: signature } = event;
  if (identity === undefined) return;
  const n = state.identity(voter);
  if (n === undefined || !equal(keyHash(n), identity)) {
    state.find("ballots", "WrongIdentityKey", index, "it was not asked for with the voter's identity key");
  } else if (state.covers(election)) {
    state.expect(index, "IssueSignature", "signature", n, signature, frame("issue", eid, voter, identity, blinded));
  }
}

/** @param {Step<"CredentialIssued">} step */
function theVotersRegistrarSigned({ state, index, event, election }) {
  const number = rowsOf(election).credentials.issued.get(hex(event.voter)) ?? -1;
  const registrar = definitionOf(election).registrars[number];
  if (registrar === undefined) {
    state.find("ballots", "NoRegistrar", index, "no registrar key for this weight and group");
  } else if (state.covers(election)) {
    state.expect(index, "BlindSignature", "blind/signature", unhex(registrar.n), event.blinded, event.blind_sig);
  }
}

/** @param {{state: AuditState, index: number, election: Election}} step */
export function noMoreCredentialsAreUsedThanIssued({ state, index, election }) {
  const { credentials, board } = rowsOf(election);
  if (credentials.areForgotten) return;
  const used = Math.max(election.casts, election.publishedAt ? board.spent.size + credentials.unspent : 0);
  const issued = credentials.issued.size;
  if (used > issued) findMinted(state, index, election, `${used} were used, ${issued} were issued`);
}

/**
 * Reports it once an election, at the entry where it first shows.
 * @param {AuditState} state @param {number} index @param {Election} election @param {string} detail
 */
export function findMinted(state, index, election, detail) {
  const { credentials } = rowsOf(election);
  if (credentials.areMinted || state.findings.damaged) return;
  state.find("ballots", "CredentialsMinted", index, detail);
  credentials.areMinted = true;
}

/** At the end of the log, since a claim may come before the board. @param {AuditState} state @param {Election} election */
export function noCredentialIsCastAndClaimed(state, election) {
  const { credentials, board } = rowsOf(election);
  for (const [bid, { index }] of credentials.claimed) {
    if (board.spent.has(bid)) {
      state.find("ballots", "ClaimedButCast", index, "a ballot with the credential is on the board");
    }
  }
}

/** @type {Topic} */
export const CASTING = {
  VotersAdded: { objections: [aLateVoterHasARegistrar] },
  VoterChanged: { objections: [aLateVoterHasARegistrar] },
  CredentialIssued: {
    rules: [
      nobodyVotesAfterTheClosingTime("IssuedOutsideElection"),
      eachVoterVotesOnce("IssuedTwice"),
      aVoterWithACodeSignsTheRequest,
      aHolderHasTheProxy,
    ],
    changes: [voteUsed, proxyUsed, credentialIssued],
    checks: [theIdentityKeySignedTheRequest, theVotersRegistrarSigned],
  },
  BallotCast: {
    rules: [nobodyVotesAfterTheClosingTime("CastOutsideElection")],
    objections: [aCastCommitsToABallot],
    changes: [ballotCast],
    checks: [noMoreCredentialsAreUsedThanIssued],
  },
  ElectionClosed: { changes: [claimsBegin] },
  CredentialUnused: {
    rules: [anUnusedCredentialIsClaimedOnceAndInTime, aClaimIsSignedByRegistrarAndBallotKey],
    changes: [credentialUnused],
    checks: [noMoreCredentialsAreUsedThanIssued],
  },
};
