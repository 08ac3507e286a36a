// @ts-check
// After a resumption, each cast is announced for a voter who got her credential since (section 8).

import { ensure } from "../../../lib/audit/book.mjs";
import { nobodyVotesAfterTheClosingTime } from "../../../lib/audit/election/casting.mjs";
import { hex } from "../../../lib/format/bytes.mjs";
import { rowsOf } from "./tables.mjs";

/** @import { Step, Topic } from "../../../lib/audit/book.mjs" */

/** @param {Step<"CredentialIssued">} step */
function credentialAwaitsItsCast({ event, election }) {
  if (election.resumedAt) rowsOf(election).signedIn.hasCast.set(hex(event.voter), false);
}

/** @param {Step<"CastAnnounced">} step */
function eachCredentialSinceTheResumptionHasOneCast({ event, election }) {
  const { hasCast, awaited } = rowsOf(election).signedIn;
  const voter = hex(event.voter);
  ensure(hasCast.has(voter), "ballots", "CastWithoutCredential", "the voter got no credential since the resumption");
  ensure(!hasCast.get(voter), "ballots", "CastTwice", "the voter has cast a ballot already");
  const isRight =
    Number(event.number) === election.casts + 1 && (event.displaced ? hex(event.displaced) : "") === awaited;
  ensure(isRight, "ballots", "CastMisannounced", "it misstates the next cast, or for whom that was announced before");
}

/** @param {Step<"CastAnnounced">} step */
function castAnnounced({ index, event, election }) {
  election.lastVoteAt = index;
  rowsOf(election).signedIn.awaited = hex(event.voter);
}

/** @param {Step<"BallotCast">} step */
function aCastAfterAResumptionWasAnnounced({ election }) {
  const isAnnounced = !election.resumedAt || rowsOf(election).signedIn.awaited;
  ensure(isAnnounced, "ballots", "CastWithoutCredential", "it belongs to no voter's credential");
}

/** @param {Step<"BallotCast">} step */
function announcedCastCame({ election }) {
  const { signedIn } = rowsOf(election);
  if (signedIn.awaited) signedIn.hasCast.set(signedIn.awaited, true);
  signedIn.awaited = "";
}

/** @param {Step<"CredentialUnused">} step */
function noCredentialIsClaimedAfterAResumption({ election }) {
  ensure(!election.resumedAt, "ballots", "ClaimedAfterResumption", "lost credentials are valid too");
}

/** @type {Topic} */
export const RESUMED = {
  CredentialIssued: { changes: [credentialAwaitsItsCast] },
  CastAnnounced: {
    rules: [nobodyVotesAfterTheClosingTime("CastOutsideElection"), eachCredentialSinceTheResumptionHasOneCast],
    changes: [castAnnounced],
  },
  BallotCast: { rules: [aCastAfterAResumptionWasAnnounced], changes: [announcedCastCame] },
  CredentialUnused: { rules: [noCredentialIsClaimedAfterAResumption] },
};
