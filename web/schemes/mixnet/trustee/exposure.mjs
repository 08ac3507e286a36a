// @ts-check
// Whose votes a count would give away, as the audited log shows it.

import { smallSets } from "../../../lib/anonymity.mjs";
import { hex } from "../../../lib/format/bytes.mjs";
import { frameHash } from "../../../lib/format/frame.mjs";
import { definitionOf, openingOf } from "../audit/tables.mjs";

/**
 * @import { EarlierVote } from "../../../lib/anonymity.mjs"
 * @import { Election } from "../../../lib/audit/tables.mjs"
 */

/** @param {Election} election @param {string} voter */
function classOf({ roll }, voter) {
  const { weight = 0, decimals = 0, group = "" } = roll.get(voter) ?? {};
  return { weight: weight / 10 ** decimals, group };
}

/** @param {Election} vote @param {EarlierVote["cause"]} cause @returns {EarlierVote} */
function asEarlier(vote, cause) {
  const online = [...vote.voted].filter((voter) => !vote.paper.voters.has(voter));
  return { cause, voters: new Map(online.map((voter) => [voter, classOf(vote, voter)])) };
}

/** The counted vote of the same meeting that this one repeats or continues. @param {Election} election @param {Map<string, Election>} all */
function earlierVote(election, all) {
  if (!election.meeting) return undefined;
  const repeated = new Map([...all.values()].map((vote) => [hex(frameHash("repeat", vote.id).subarray(0, 16)), vote]));
  for (let vote = repeated.get(hex(election.id)); vote; vote = repeated.get(hex(vote.id)))
    if (vote.status === "tallied") return asEarlier(vote, "repeat");
  const first = all.get(election.definition?.first_round ?? "");
  return first && asEarlier(first, "second_round");
}

/** Paper ballots are left out: they are public before any trustee acts. @param {Election} election @param {Map<string, Election>} all */
export function exposedBy(election, all) {
  const online = openingOf(election).casters.map((caster) => ({ ...classOf(election, caster.voter), ...caster }));
  const offline = [...election.paper.voters].map((voter) => ({ ...classOf(election, voter), offline: true }));
  const candidacies = election.candidacies.map(({ at, question, option }) => ({
    at,
    candidate: `${question}-${option}`,
    groups: definitionOf(election).questions[question].groups,
  }));
  return smallSets([...online, ...offline], { candidacies, earlier: earlierVote(election, all), byHand: true });
}
