// @ts-check
// A voter: one encrypted ballot, cast in one request (docs/reference/api-voting.md; docs/protocol/mixnet.md).
// Nothing that is stored shows the vote.

import { demand, Untrusted } from "../../lib/client/reader.mjs";
import { SignedInVoter } from "../../lib/client/signed-in-voter.mjs";
import { readDefinition, withSortedTicks } from "../../lib/definitions/definition.mjs";
import { findWeightClass } from "../../lib/definitions/weight-classes.mjs";
import { hex, unbase64url } from "../../lib/format/bytes.mjs";
import { castMessage, encryptBallot } from "./ballot.mjs";
import { MixError } from "./group.mjs";
import { checkKeys } from "./keys.mjs";
import { encodePlaintext } from "./plaintext.mjs";

/**
 * @typedef {object} Encryption
 * @property {Uint8Array} key The election's key, as this program computed it.
 * @property {number} weightClass
 * @typedef {import("../../lib/client/signed-in-voter.mjs").Kept & Encryption} Kept
 */

/** @param {string} id */
const bytesOf = (id) => /** @type {Uint8Array} */ (unbase64url(id));

/** Checks both parts of the election's key, and adds them. Throws Untrusted. @param {string} id @param {any} definition */
export async function electionKey(id, definition) {
  const { mixnet, meeting, first_round: firstRound } = definition;
  demand(mixnet, "the election has another ballot scheme");
  const isOwnScope = mixnet.scope === (meeting?.id ?? hex(bytesOf(id)));
  demand(isOwnScope || (firstRound && !meeting), "the trustees' key was made for another election");
  const { key } = await checkKeys(bytesOf(id), definition).catch((error) => {
    throw error instanceof MixError ? new Untrusted(`the election's key is wrong (${error.fault})`) : error;
  });
  return key;
}

export class Voter extends SignedInVoter {
  path = "mixnet/ballot";

  /**
   * Also computes the election's key.
   * @param {string} id @param {import("#api").Schemas["ElectionView"]} [shown]
   */
  async believe(id, shown) {
    const election = await super.believe(id, shown);
    const { definition, weight = 0, group } = election;
    const key = await electionKey(id, definition);
    const weightClass = findWeightClass(definition.mixnet.classes, weight, group);
    demand(weightClass >= 0, "the election has no class for the weight of this voter");
    return { ...election, key, weightClass };
  }

  /** @param {Kept} kept @param {import("../../lib/client/signed-in-voter.mjs").Ids} ids @param {import("./plaintext.mjs").Answers} answers */
  seal({ eid, key, weightClass, definition }, { voter, holder }, answers) {
    const { questions, mixnet } = readDefinition(definition);
    const plaintext = encodePlaintext(questions, withSortedTicks(questions, answers));
    const ballot = encryptBallot({ eid, key, width: mixnet.width }, { voter, weightClass }, plaintext);
    return { ballot, message: castMessage(eid, { voter, weightClass, ballot }, holder) };
  }

  /** @param {Kept} kept */
  fieldsOf({ weightClass }) {
    return { weight_class: weightClass };
  }
}
