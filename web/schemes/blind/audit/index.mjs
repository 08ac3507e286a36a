// @ts-check
// What an audit checks of an election with blind signatures.

import { isBlindSignature } from "../../../lib/cryptography/rsa.mjs";
import { ballotFlaws, openBallot } from "../ballot.mjs";
import { BOARD } from "./board.mjs";
import { CASTING } from "./casting.mjs";
import { COUNT, requireUncountable } from "./count.mjs";
import { KEYS } from "./keys.mjs";
import { recount } from "./recount.mjs";
import { forgetBallots, rowsOf } from "./tables.mjs";

/** @import { SchemeAudit } from "../../interface.mjs" */

/** @type {SchemeAudit} */
export const AUDIT = {
  topics: [KEYS, CASTING, BOARD, COUNT],
  jobs: { signature: isBlindSignature, ballot: ballotFlaws, open: openBallot },
  ballots: (election) => rowsOf(election).board.ballots,
  forgetBallots,
  recount,
  requireUncountable,
  unused: (election) => rowsOf(election).credentials.claimed.size,
  awaits: (election, node) => election.isAttested && !rowsOf(election).board.attestations.has(node),
};
