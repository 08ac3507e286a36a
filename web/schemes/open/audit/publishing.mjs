// @ts-check
// Once the count may begin, every ballot is published beside its voter's id.

import { ensure } from "../../../lib/audit/book.mjs";
import { theCountMayStart } from "../../../lib/audit/election/count-gate.mjs";
import { areTrusteesOverdue } from "../../../lib/audit/election/giving-up.mjs";
import { FINISHED } from "../../../lib/audit/life-cycle.mjs";
import { sha256 } from "../../../lib/cryptography/sha256.mjs";
import { equal, hex } from "../../../lib/format/bytes.mjs";
import { rowsOf } from "./tables.mjs";

/** @import { Step, Topic } from "../../../lib/audit/book.mjs" */

/** @param {Step<"NamedBallotsPublished">} step */
function eachBallotIsPublishedOnceAsItWasCast({ event, election }) {
  const { digests, ballots } = rowsOf(election);
  const unpublished = new Set(event.ballots.map(([voter]) => hex(voter)).filter((voter) => !ballots.has(voter)));
  ensure(unpublished.size === event.ballots.length, "ballots", "PublishedWrongly", "a ballot is published twice");
  for (const [voter, ballot] of event.ballots) {
    const digest = digests.get(hex(voter));
    ensure(digest && equal(digest, sha256(ballot)), "ballots", "BallotDiffers", `voter ${hex(voter)}`);
  }
  const isComplete = ballots.size + unpublished.size === election.casts;
  ensure(event.last === isComplete, "ballots", "PublishedWrongly", "it misstates whether all ballots are published");
}

/** @param {Step<"NamedBallotsPublished">} step */
function ballotsPublished({ index, event, election }) {
  for (const [voter, ballot] of event.ballots) rowsOf(election).ballots.set(hex(voter), ballot);
  if (!event.last) return;
  election.status = "published";
  election.publishedAt = index;
}

/** @param {Step<"ElectionClosed">} step */
function closingTimeNoted({ timeUs, election }) {
  rowsOf(election).closedUs = timeUs;
}

/** @param {Step<"PrivateErased">} step */
function ballotsAreKeptUntilTheEnd({ election }) {
  ensure(!election || FINISHED.includes(election.status), "ballots", "ErasedTooEarly", "it is not counted yet");
}

/** A dishonest leader can record a commitment without its ballot. @param {Step<"ElectionGivenUp">} step */
export function requireUncountable(step) {
  const { event, election } = step;
  ensure(election.status === "closed" && !event.missing.length, "ballots", "GivenUpWrongly", "it can be counted");
  const isOverdue = areTrusteesOverdue(step, rowsOf(election).closedUs); // The leader gets as long as trustees would.
  ensure(isOverdue, "ballots", "GivenUpTooEarly", "the ballots may still be published");
}

/** @type {Topic} */
export const PUBLISHING = {
  ElectionClosed: { changes: [closingTimeNoted] },
  NamedBallotsPublished: {
    rules: [theCountMayStart, eachBallotIsPublishedOnceAsItWasCast],
    changes: [ballotsPublished],
  },
  PrivateErased: { rules: [ballotsAreKeptUntilTheEnd] },
};
