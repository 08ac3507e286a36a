// @ts-check
// Derives every election's decision from the counts that the audit made, its rulings and its further rounds.

import { readShare } from "../counting/conditions.mjs";
import { hex } from "../format/bytes.mjs";
import { Chain, chained, formerName } from "../further-rounds/rounds.mjs";
import { standings } from "../further-rounds/standing.mjs";
import { isAnnulled } from "./election/motions.mjs";
import { checkChain, isDropped } from "./election/rounds.mjs";
import { withoutExcluded } from "./roll.mjs";
import { definitionOf } from "./tables.mjs";

/**
 * @import { AuditState } from "./state.mjs"
 * @import { Election } from "./tables.mjs"
 * @typedef {{weight: number, decimals: number}} Weighted
 */

/**
 * What the report says of each decision, by the election's id in hex. It leaves out those of which some round was not
 * counted again. @param {AuditState} state
 */
export function decisionsIn(state) {
  const all = [...state.elections.values()];
  const dropped = all.filter((election) => election.definition && election.fixed && isDropped(election));
  const counted = all.filter(({ count }) => count.at).map((election) => roundOf(election, dropped));
  const electionOf = (/** @type {string} */ id) => /** @type {Election} */ (state.elections.get(id));
  const reports = chained(counted).flatMap((rounds) => {
    const recounted = rounds.flatMap((round) => {
      const { again } = electionOf(round.election).count;
      return again ? [{ ...round, ...again }] : [];
    });
    if (recounted.length < rounds.length) return [];
    const chain = new Chain(recounted);
    checkChain(state, chain);
    return [...standings(chain, electionOf)];
  });
  return new Map(reports);
}

/** @param {Election} election @param {Election[]} dropped Elections that were cancelled or annulled. */
function roundOf(election, dropped) {
  const id = hex(election.id);
  return {
    election: id,
    definition: definitionOf(election),
    countedAt: election.count.at,
    openedAt: election.openedAt,
    rulings: election.rulings.map((ruling) => ({ ...ruling, until: election.takenBackAt.get(ruling.index) })),
    withdrawals: dropped.filter((round) => definitionOf(round).first_round === id).flatMap(lastingWithdrawals),
    lacksQuorum: Boolean(definitionOf(election).needs_quorum) && hasQuorum(election) === false,
    fixed: election.fixed,
    nominees: election.nominees,
    isAnnulled: isAnnulled(election),
  };
}

/** Those of a further round that was dropped, as steps of the round before. @param {Election} round */
function lastingWithdrawals(round) {
  const { fixed, withdrawals, candidacies } = round;
  if (!fixed || (isAnnulled(round) && round.areWithdrawalsAnnulled)) return [];
  return withdrawals.map(({ question, option }) => ({
    index: Math.max(
      ...candidacies.filter((own) => own.question === question && own.option === option).map(({ at }) => at),
    ),
    question: fixed.continues[question],
    name: formerName(fixed, question, definitionOf(round).questions[question].candidates[option]),
  }));
}

/** Tells whether a vote had the quorum of its sitting. Null if that has none. @param {Election} election */
export function hasQuorum(election) {
  const definition = definitionOf(election);
  if (!definition.meeting || !election.meeting) return null;
  const { quorumBy } = election.meeting;
  const quorum = election.meeting.quorumAt(election.openedAt);
  /** @param {any[]} census @returns {Weighted[]} */
  const people = (census) => census.flatMap((line) => Array(line.voters).fill(line));
  const one = 10n ** 9n;
  /** @param {Weighted} person */
  const worth = ({ weight, decimals }) => (quorumBy === "weight" ? BigInt(weight) * 10n ** BigInt(9 - decimals) : one);
  /** @param {Weighted[]} some */
  const total = (some) => some.reduce((sum, person) => sum + worth(person), 0n);
  const { entitled, members } = definition.meeting;
  const reached = total(entitled ? people(entitled) : [...election.roll.values()].filter(({ weight }) => weight));
  if (/^[1-9]\d*$/.test(quorum)) return Number.isSafeInteger(Number(quorum)) ? reached >= BigInt(quorum) * one : null;
  const share = readShare(quorum);
  if (!share) return null;
  const surplus =
    reached * BigInt(share.whole) - total(withoutExcluded(definition, people(members))) * BigInt(share.part);
  return share.isMore ? surplus > 0n : surplus >= 0n;
}
