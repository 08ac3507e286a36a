// @ts-check
// What the recoveries of a log mean for an election that was running. `ballot/voting/outages.py` does the same.

/**
 * @import { Election } from "./tables.mjs"
 * @typedef {{recoveredAt: number, sinceUs: bigint, untilUs: bigint}} Outage What happened since `sinceUs` may be lost.
 */

/** Returns those during which people could vote in this election. @param {Election} election @param {Outage[]} outages */
export const outagesDuring = ({ openedAt, opensUs, closedAt }, outages) =>
  outages.filter(
    ({ recoveredAt, untilUs }) =>
      openedAt > 0 && openedAt < recoveredAt && opensUs <= untilUs && !(closedAt > 0 && closedAt < recoveredAt),
  );

/** Returns the lost periods of an election that was paused, as the API has them. @param {Election} election @param {Outage[]} outages */
export function lostPeriods(election, outages) {
  /** @param {bigint} timeUs */
  const written = (timeUs) => new Date(Number(timeUs / 1000n)).toISOString();
  return (election.pausedAt ? outagesDuring(election, outages) : []).map(({ sinceUs, untilUs }) => ({
    since: written(sinceUs),
    until: written(untilUs),
  }));
}

/**
 * Tells whether voting went on without a pause after a recovery, which may have lost credentials.
 * @param {Election} election @param {Outage[]} outages
 */
export function allowsDoubleVotes(election, outages) {
  const { scheme, firstPausedAt, lastVoteAt } = election;
  const recoveries = outagesDuring(election, outages).map(({ recoveredAt }) => recoveredAt);
  const unpaused = firstPausedAt ? recoveries.filter((index) => index < firstPausedAt).slice(0, -1) : recoveries;
  return Boolean(scheme?.reservesVotes) && unpaused.some((index) => index < lastVoteAt);
}
