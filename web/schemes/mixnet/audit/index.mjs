// @ts-check
// What an audit checks of a mix-net election (section 13).

import { CASTING } from "./casting.mjs";
import { CEREMONY } from "./ceremony.mjs";
import { OPENING, requireUncountable } from "./opening.mjs";
import { recount, rejectedSteps } from "./recount.mjs";
import { STEPS } from "./steps.mjs";
import { forgetBallots, openingOf } from "./tables.mjs";

/** @import { SchemeAudit } from "../../interface.mjs" */

/** @type {SchemeAudit} */
export const AUDIT = {
  topics: [CEREMONY, OPENING, CASTING, STEPS],
  jobs: {},
  ballots: (election) => (election.publishedAt ? openingOf(election).casts.map(({ ballot }) => ballot) : []),
  forgetBallots,
  recount,
  requireUncountable,
  rejectedSteps,
};
