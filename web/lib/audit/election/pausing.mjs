// @ts-check
// A restore pauses an open election, and its organiser may resume it (section 7).

import { equal, hex } from "../../format/bytes.mjs";
import { ensure } from "../book.mjs";
import { theElectionIsNotPaused } from "./casting.mjs";
import { endProxy, unusedProxies } from "./proxies.mjs";

/** @import { Step, Topic } from "../book.mjs" */

const RETURN_US = 86_400_000_000n;

/** @param {Step<"ElectionPaused">} step */
function aPauseFollowsARecovery({ state, timeUs, election }) {
  const { openedAt, pausedAt, resumedAt } = election;
  /** @type {[unknown, string][]} */
  const conditions = [
    [state.recoveredAt > Math.max(openedAt, pausedAt, resumedAt), "no recovery has interrupted it"],
    [!election.isOver(timeUs), "its deadline has passed"],
    [!election.meeting, "it is a vote of a meeting"],
    [election.scheme?.canPause?.(election) ?? true, "its ballot scheme cannot go on with these settings"],
  ];
  for (const [holds, detail] of conditions) ensure(holds, "ballots", "PausedWrongly", detail);
}

/** @param {Step<"ElectionPaused">} step */
function aPauseEndsAllUnusedProxies({ event, election }) {
  const unused = unusedProxies(election);
  const areUnused = event.proxies.every(([voter, holder]) => unused.get(hex(voter)) === hex(holder));
  const givers = new Set(event.proxies.map(([voter]) => hex(voter)));
  const areAll = givers.size === unused.size && event.proxies.length === unused.size;
  ensure(areUnused && areAll, "ballots", "PausedWrongly", "it does not name exactly the unused proxies");
}

/** @param {Step<"ElectionPaused">} step */
function electionPaused({ index, hash, event, election }) {
  election.pausedAt = index;
  election.firstPausedAt ||= index;
  election.pause = hash;
  for (const [voter] of event.proxies) endProxy(election, hex(voter));
}

/** @param {Step<"ElectionPaused">} step */
function nobodyVotedSinceTheRecovery({ state, index, election }) {
  if (election.lastVoteAt > state.recoveredAt)
    state.find("ballots", "PausedTooLate", index, "people voted after the recovery, perhaps with lost credentials");
}

/** @param {Step<"ElectionResumed">} step */
function onlyAPausedElectionIsResumed({ event, election }) {
  ensure(election.isPaused, "ballots", "ResumedWrongly", "the election is not paused");
  ensure(equal(event.pause, election.pause), "ballots", "ResumedWrongly", "it names another pause");
  ensure(election.isOrganisedBy(event.by), "ballots", "ResumedWrongly", "only an organiser may do this");
}

/** @param {Step<"ElectionResumed">} step */
function votersHaveADayToReturn({ timeUs, election }) {
  ensure(!election.isOver(timeUs), "ballots", "ResumedWrongly", "the deadline had passed");
  ensure(!election.isOver(timeUs + RETURN_US), "ballots", "TooLittleTime", "the deadline is less than 24 hours away");
}

/** @param {Step<"ElectionResumed">} step */
function electionResumed({ index, timeUs, election }) {
  election.resumedAt = index;
  election.resumedUs = timeUs;
}

/** @param {Step<"ElectionClosed">} step */
function noCloseComesBeforeTheVotersCouldReturn({ timeUs, election }) {
  if (!election.resumedAt || timeUs >= election.resumedUs + RETURN_US) return;
  const entitled = [...election.roll.values()].filter(({ weight }) => weight > 0).length;
  ensure(election.voted.size >= entitled, "ballots", "TooLittleTime", "voters had less than 24 hours to return");
}

/** @type {Topic} */
export const PAUSING = {
  ElectionPaused: {
    rules: [aPauseFollowsARecovery, aPauseEndsAllUnusedProxies],
    changes: [electionPaused],
    checks: [nobodyVotedSinceTheRecovery],
  },
  ElectionResumed: { rules: [onlyAPausedElectionIsResumed, votersHaveADayToReturn], changes: [electionResumed] },
  ElectionClosed: { rules: [theElectionIsNotPaused, noCloseComesBeforeTheVotersCouldReturn] },
};
