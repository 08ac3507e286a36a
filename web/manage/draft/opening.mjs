// @ts-check
// Opens an election or a meeting's vote: with the organiser's signature where its voters have codes.

import { act } from "../codes/acts.mjs";
import { loadScheme } from "../parts/scheme.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Desk } from "../desk.mjs"
 */

const loadSigning = () => import("../codes/signing.mjs");

/** @param {Desk} desk @param {Schemas["ElectionView"]} vote */
const needsSignature = ({ meeting }, { way }) => way !== "mail" && !meeting?.code_file_lost_at;

/**
 * Loads all that `openVote` will need. A screen that offers it calls this first.
 * @param {Desk} desk @param {Schemas["ElectionView"]} vote
 */
export async function prepareOpening(desk, vote) {
  if (needsSignature(desk, vote)) await Promise.all([loadSigning(), loadScheme(vote)]);
}

/**
 * Returns what the node answers. Throws Stopped, Refused, NoAnswer.
 * @param {Desk} desk @param {Schemas["ElectionView"]} vote As it was shown.
 * @param {number} [rollVersion] That of the roll which was shown. A signature covers the roll anyway.
 */
export async function openVote(desk, vote, rollVersion) {
  if (needsSignature(desk, vote)) return (await loadSigning()).openSigned(desk, vote);
  const opened = await act(desk, "open", { version: vote.version, roll_version: rollVersion }, vote);
  await desk.trusteeKeys.requireSameKey(vote, opened);
  return opened;
}

/**
 * Holds a meeting's vote as a show of hands: it closes at once, and waits for the hands. Returns and throws the same.
 * @param {Desk} desk @param {Schemas["ElectionView"]} vote As it was shown.
 */
export async function openByHand(desk, vote) {
  if (needsSignature(desk, vote)) return (await loadSigning()).openSigned(desk, vote, true);
  return act(desk, "open", { version: vote.version, by_hand: true }, vote);
}
