// @ts-check
// The steps of casting a ballot that our pages and the class `Ballot` share.

import { base64url } from "../format/bytes.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { SchemeVoting } from "../../schemes/interface.mjs"
 * @import { Store } from "./store.mjs"
 * @import { Election } from "./voter.mjs"
 *
 * @typedef {(number | string)[][]} Answers One list for each question: see docs/reference/counting.md.
 * @typedef {"represented" | "on_paper" | "sealed" | "voted" | "begun" | "unvoted"} Standing
 *   `sealed`: this device has the member's ballot, with or without its receipt. `begun`: the vote is reserved, here or on
 *   another device.
 */

/**
 * What a store has of a member's vote. A server that was restored from a backup may have lost the opening that it was for.
 * @param {Store} store @param {{id: string, eid?: string | null}} shown
 */
export async function keptVote(store, { id, eid }) {
  const kept = await store.load(id);
  return !eid || !kept?.eid || base64url(kept.eid) === eid ? kept : undefined;
}

/**
 * @param {Schemas["ElectorView"]} member @param {any} kept From that member's own store.
 * @param {SchemeVoting} scheme @param {Schemas["ElectionView"]} shown
 * @returns {Standing}
 */
export function standingOf(member, kept, scheme, shown) {
  if (member.represented) return "represented";
  if (member.on_paper) return "on_paper";
  if (kept?.body) return "sealed";
  if (!member.credential_issued) return "unvoted"; // Whatever this device remembers, a restore has lost it.
  return kept?.isCast || scheme.isCast(shown) ? "voted" : "begun";
}

/**
 * The election as the log proves it, with the member's weight and group. Throws Untrusted, NoAnswer.
 * @param {any} voter The scheme's `Voter` for this member.
 * @param {Schemas["ElectionView"]} shown @param {Schemas["ElectorView"]} member
 * @returns {Promise<Election>}
 */
export async function provenElection(voter, shown, { weight, group, credential_issued: hasBegun }) {
  const election = await voter.believe(shown.id, { ...shown, weight, group });
  // Only now is it proven that the log has another opening than the one that the device knows.
  const kept = await voter.store.load(shown.id);
  const isOutdated = kept && (!(await keptVote(voter.store, shown)) || (kept.isCast && !hasBegun));
  if (isOutdated) await voter.store.remove(shown.id);
  return election;
}

/**
 * Reserves the vote and seals the answers, after which `voter.cast` sends them. "earlier" means that a ballot was sealed
 * before, and stays as it is. "elsewhere" means that only another device can finish this vote.
 * @param {any} voter The scheme's `Voter` for this member.
 * @param {string} id @param {Election | null} election It is null if the vote was reserved on an earlier visit.
 * @param {Answers | {ballot: Uint8Array}} answers Or a ballot that has been sealed already.
 * @returns {Promise<"sealed" | "earlier" | "elsewhere">}
 */
export async function sealBallot(voter, id, election, answers) {
  voter.connect?.();
  if (election && !(await voter.reserve(election))) return "elsewhere";
  return (await voter.fillIn(id, answers)) ? "sealed" : "earlier";
}
