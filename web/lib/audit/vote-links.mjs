// @ts-check
// Which vote of a meeting amends which. `ballot/voting/vote_links.py` explains how their ids record it.

import { equal, hex } from "../format/bytes.mjs";
import { frameHash } from "../format/frame.mjs";

/** @import { Election } from "./tables.mjs" */

const DIGEST_BYTES = 6;

/**
 * The ids in hex of the amendments that were first put before a motion. A further round of one may have come after it.
 * @param {Election[]} elections In the order in which they were drafted. @param {Election} motion
 */
export function amendmentsBefore(elections, motion) {
  if (!motion.meeting) return [];
  const votes = elections.filter(({ meeting }) => meeting === motion.meeting);
  return attemptsAt(votes, motion)
    .flatMap((attempt) => linkedTo(votes, "amends", attempt))
    .flatMap((amendment) => withRepeats(votes, amendment))
    .filter(({ openedAt }) => openedAt > 0 && openedAt < motion.openedAt)
    .map(({ id }) => hex(id));
}

/** @param {Election[]} votes @param {"amends" | "repeats"} link @param {Election} earlier */
function linkedTo(votes, link, earlier) {
  const digest = frameHash(link, earlier.id).slice(0, DIGEST_BYTES);
  const later = votes.slice(votes.indexOf(earlier) + 1);
  return later.filter(({ id }) => equal(id.slice(-DIGEST_BYTES), digest));
}

/** @param {Election[]} votes @param {Election} vote @returns {Election[]} */
function withRepeats(votes, vote) {
  const afterAnnulment = frameHash("repeat", vote.id).slice(0, vote.id.length);
  const repeats = [...linkedTo(votes, "repeats", vote), ...votes.filter(({ id }) => equal(id, afterAnnulment))];
  return [vote, ...repeats.flatMap((repeat) => withRepeats(votes, repeat))];
}

/** A vote, and the earlier ones that it repeats. @param {Election[]} votes @param {Election} vote */
const attemptsAt = (votes, vote) => votes.filter((earlier) => withRepeats(votes, earlier).includes(vote));
