// @ts-check
// The ballots of the board, opened and counted again (section 9).

import { countVotes } from "../../../lib/audit/recount.mjs";
import { electorates } from "../../../lib/audit/roll.mjs";
import { lotSeed } from "../../../lib/counting/index.mjs";
import { findMinted, noCredentialIsCastAndClaimed } from "./casting.mjs";
import { definitionOf, rowsOf } from "./tables.mjs";

/**
 * @import { Run } from "../../../lib/audit/checks.mjs"
 * @import { Vote } from "../../../lib/audit/recount.mjs"
 * @import { AuditState } from "../../../lib/audit/state.mjs"
 * @import { Election } from "../../../lib/audit/tables.mjs"
 * @import { BlindDefinition } from "../definition.mjs"
 */

/** @param {AuditState} state @param {Election} election @param {Run} run @param {(done: number) => void} tell */
export async function recount(state, election, run, tell) {
  noCredentialIsCastAndClaimed(state, election);
  const { eid, publishedAt, count } = election;
  const { board, seeds, released } = rowsOf(election);
  const definition = definitionOf(election);
  if (!publishedAt) return null;
  if (released.size < definition.k && seeds.all.length !== board.ballots.length) {
    if (count.at) state.find("count", "CannotRecount", count.at, `${released.size} keys, ${seeds.all.length} seeds`);
    return null;
  }
  const opened = await run(
    board.ballots.map((body, at) => ["blind/open", definition, eid, released, body, seeds.all[at]]),
    tell,
  );
  const counted = count.at || publishedAt;
  const votes = [];
  for (const [at, [vote, flaws]] of opened.entries()) {
    for (const [level, name, detail] of flaws) {
      const seeded = seeds.chunks.filter(({ first }) => first <= at).at(-1)?.index ?? counted;
      state.find(level, name, name === "KeysMissing" ? counted : seeded, detail);
    }
    if (vote !== null) votes.push(vote);
  }
  noRegistrarHasMoreBallotsThanCredentials(state, election, votes);
  return countDocument(definition, eid, votes, board.ballots.length, electorates(definition, election.roll), election);
}

/**
 * @param {BlindDefinition} definition @param {Uint8Array} eid @param {Vote[]} votes Each with its `seed`.
 * @param {number} published @param {any} [roll] @param {Election} [election]
 */
function countDocument(definition, eid, votes, published, roll = null, election = undefined) {
  const { registrars } = definition;
  const count = countVotes(definition, eid, votes, published, lotSeed(votes), roll, election);
  return {
    ...count,
    weights: { ...Object.fromEntries(registrars.map(({ weight }) => [weight, 0])), ...count.weights },
    ...(registrars.some(({ group }) => group) && { registrars: validBallots(definition, votes) }),
  };
}

/** How often each registrar's number is among these. @param {BlindDefinition} definition @param {Iterable<number>} numbers */
function byRegistrar({ registrars }, numbers) {
  const counts = registrars.map(() => 0);
  for (const number of numbers) if (number >= 0) counts[number] += 1;
  return counts;
}

/** @param {BlindDefinition} definition @param {Vote[]} votes */
function validBallots(definition, votes) {
  /** @param {{weight: number, group?: string}} voter */
  const classOf = ({ weight, group = "" }) => `${weight} ${group}`;
  const numbers = new Map(definition.registrars.map((registrar, number) => [classOf(registrar), number]));
  return byRegistrar(
    definition,
    votes.map((vote) => numbers.get(classOf(vote)) ?? -1),
  );
}

/** @param {AuditState} state @param {Election} election @param {Vote[]} votes */
function noRegistrarHasMoreBallotsThanCredentials(state, election, votes) {
  const definition = definitionOf(election);
  const { credentials } = rowsOf(election);
  if (definition.registrars.length === 1) return;
  const issued = byRegistrar(definition, credentials.issued.values());
  const claimed = byRegistrar(
    definition,
    [...credentials.claimed.values()].map(({ registrar }) => registrar),
  );
  for (const [number, ballots] of validBallots(definition, votes).entries()) {
    const used = ballots + claimed[number];
    if (used > issued[number]) {
      findMinted(state, election.publishedAt, election, `${used} of registrar ${number}, ${issued[number]} issued`);
    }
  }
}
