// @ts-check
// What an audit checks of an election with blind signatures.

import { isBlindSignature } from "../../../lib/cryptography/rsa.mjs";
import { ballotFlaws, openBallot } from "../ballot.mjs";
import { BOARD } from "./board.mjs";
import { CASTING } from "./casting.mjs";
import { COUNT, requireUncountable } from "./count.mjs";
import { KEYS } from "./keys.mjs";
import { recount } from "./recount.mjs";
import { RESUMED } from "./resumed.mjs";
import { definitionOf, forgetBallots, rowsOf } from "./tables.mjs";

/** @import { SchemeAudit } from "../../interface.mjs" */

/** @type {SchemeAudit} */
export const AUDIT = {
  topics: [KEYS, CASTING, RESUMED, BOARD, COUNT],
  reservesVotes: true,
  canPause: (election) => !(definitionOf(election).organiser_key || definitionOf(election).epochs),
  jobs: { signature: isBlindSignature, ballot: ballotFlaws, open: openBallot },
  ballots: (election) => rowsOf(election).board.ballots,
  forgetBallots,
  recount,
  requireUncountable,
  unused: (election) => rowsOf(election).credentials.claimed.size,
  awaits: (election, node) => election.isAttested && !rowsOf(election).board.attestations.has(node),
};
