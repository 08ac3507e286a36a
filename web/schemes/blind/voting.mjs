// @ts-check
// Voting with a blind signature, as pages and programs reach it through scheme/voter.mjs.

import { BALLOT_BITS, makeAhead } from "../../lib/cryptography/keys.mjs";
import { groupOf } from "./registrars.mjs";
import { Voter } from "./voter.mjs";
import { receiptFile, votingFile } from "./wallet.mjs";

/** @import { SchemeVoting } from "../interface.mjs" */

/** @type {SchemeVoting} */
export const VOTING = {
  Voter,
  prepare: () => makeAhead(BALLOT_BITS),
  isReserved: (kept) => Boolean(kept?.credential),
  // No node knows whose a ballot is. But when every credential was used, so was this voter's.
  isCast: ({ issued, cast }) => issued === cast,
  // The prefix of a credential says which group it is for.
  groupOf: (definition, { prefix }) => groupOf(definition, prefix),
  receiptFile,
  countedAnswers: async (...known) => (await import("./counted.mjs")).countedAnswers(...known),
  votingFile,
};
