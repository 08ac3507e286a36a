// @ts-check
// Voting in a named vote, as pages and programs reach it through scheme/voter.mjs.

import { eventsFrom } from "../../lib/client/cursor.mjs";
import { SIGNED_IN_VOTING, SignedInVoter } from "../../lib/client/signed-in-voter.mjs";
import { sha256 } from "../../lib/cryptography/sha256.mjs";
import { readDefinition, withSortedTicks } from "../../lib/definitions/definition.mjs";
import { equal, unbase64url } from "../../lib/format/bytes.mjs";
import { answersIn, castMessage, makeBallot } from "./ballot.mjs";

/** @import { SchemeVoting } from "../interface.mjs" */

/** @import { Ids, Kept } from "../../lib/client/signed-in-voter.mjs" */

export class Voter extends SignedInVoter {
  path = "named-votes";

  /** @param {Kept} kept @param {Ids} ids @param {(number | string)[][]} answers */
  seal({ eid, definition }, ids, answers) {
    const ballot = makeBallot(withSortedTicks(readDefinition(definition).questions, answers));
    return { ballot, message: castMessage({ eid, ...ids, digest: sha256(ballot) }) };
  }
}

/**
 * The answers of one's own ballot as it was published, or null if it was not. Throws Untrusted, NoAnswer.
 * @param {import("../../lib/client/log.mjs").Log} log @param {string} id @param {Kept & {recorded: {index: number}}} kept
 */
async function countedAnswers(log, id, { eid, body, definition, recorded }) {
  const election = /** @type {Uint8Array} */ (unbase64url(id));
  for await (const { event } of eventsFrom(log, election, recorded.index, ["NamedBallotsPublished"])) {
    if (!equal(event.eid, eid)) continue;
    if (event.ballots.some((/** @type {Uint8Array[]} */ [, ballot]) => equal(ballot, body)))
      return answersIn(readDefinition(definition).questions, body);
    if (event.last) break;
  }
  return null;
}

/** @type {SchemeVoting} */
export const VOTING = { ...SIGNED_IN_VOTING, Voter, countedAnswers };
