// @ts-check
// Derives every election's decision from the counts that the audit made, its rulings and its further rounds.

import { readShare } from "../counting/conditions.mjs";
import { continues, decideRounds } from "../counting/rounds.mjs";
import { hex } from "../format/bytes.mjs";
import { isAnnulled } from "./election/motions.mjs";
import { withoutExcluded } from "./roll.mjs";
import { definitionOf } from "./tables.mjs";

/**
 * @import { Decision } from "../counting/decision.mjs"
 * @import { AuditState } from "./state.mjs"
 * @import { Election } from "./tables.mjs"
 * @typedef {{weight: number, decimals: number}} Weighted
 */

/**
 * By the election's id in hex. It leaves out those of which some round was not counted again.
 * @param {AuditState} state @returns {Map<string, Decision[]>}
 */
export function decisionsIn(state) {
  const counted = [...state.elections.values()].filter(({ count }) => count.at).sort((a, b) => a.count.at - b.count.at);
  /** @type {Map<Election, Election[]>} */
  const chains = new Map();
  for (const election of counted) {
    const earlier = state.elections.get(definitionOf(election).first_round ?? "");
    const follows =
      earlier && ![election, earlier].some(isAnnulled) && continues(definitionOf(election), definitionOf(earlier));
    const rounds = (follows && chains.get(earlier)) || [];
    rounds.push(election);
    chains.set(election, rounds);
  }
  const complete = [...new Set(chains.values())].filter((rounds) => rounds.every(({ count }) => count.again));
  return new Map(complete.flatMap((rounds) => [...decideRounds(rounds.map(roundOf))]));
}

/** @param {Election} election */
function roundOf(election) {
  const { tally, ballots } = /** @type {NonNullable<Election["count"]["again"]>} */ (election.count.again);
  return {
    election: hex(election.id),
    definition: definitionOf(election),
    tally,
    countedAt: election.count.at,
    rulings: election.rulings.filter((ruling) => !ruling.taken_back),
    lacksQuorum: lacksQuorum(election),
    ballots,
  };
}

/** Whether too few were present for a vote that needs its meeting's quorum. @param {Election} election */
function lacksQuorum(election) {
  const definition = definitionOf(election);
  if (!definition.needs_quorum || !definition.meeting || !election.meeting) return false;
  const { quorum, quorumBy } = election.meeting;
  /** @param {any[]} census @returns {Weighted[]} */
  const people = (census) => census.flatMap((line) => Array(line.voters).fill(line));
  const one = 10n ** 9n;
  /** @param {Weighted} person */
  const worth = ({ weight, decimals }) => (quorumBy === "weight" ? BigInt(weight) * 10n ** BigInt(9 - decimals) : one);
  /** @param {Weighted[]} some */
  const total = (some) => some.reduce((sum, person) => sum + worth(person), 0n);
  const { entitled, members } = definition.meeting;
  const reached = total(entitled ? people(entitled) : [...election.roll.values()].filter(({ weight }) => weight));
  if (/^[1-9]\d*$/.test(quorum)) return Number.isSafeInteger(Number(quorum)) && reached < BigInt(quorum) * one;
  const share = readShare(quorum);
  if (!share) return false;
  const surplus =
    reached * BigInt(share.whole) - total(withoutExcluded(definition, people(members))) * BigInt(share.part);
  return share.isMore ? surplus <= 0n : surplus < 0n;
}
