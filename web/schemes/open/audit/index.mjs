// @ts-check
// What an audit checks of a named vote.

import { countVotes, withClasses } from "../../../lib/audit/recount.mjs";
import { electorates, inUnits } from "../../../lib/audit/roll.mjs";
import { voterOf } from "../../../lib/audit/tables.mjs";
import { lotSeed } from "../../../lib/counting/index.mjs";
import { answersIn, saltOf } from "../ballot.mjs";
import { CASTING } from "./casting.mjs";
import { PUBLISHING, requireUncountable } from "./publishing.mjs";
import { definitionOf, forgetBallots, rowsOf } from "./tables.mjs";

/** @import { SchemeAudit } from "../../interface.mjs" */

/** @param {unknown} _state @param {import("../../../lib/audit/tables.mjs").Election} election */
async function recount(_state, election) {
  if (!election.publishedAt) return null;
  const definition = definitionOf(election);
  const votes = [...rowsOf(election).ballots].flatMap(([id, ballot]) => {
    const [voter, answers] = [voterOf(election, id), answersIn(definition.questions, ballot)];
    return answers ? [{ seed: saltOf(ballot), answers, weight: inUnits(definition, voter), group: voter.group }] : [];
  });
  const roll = electorates(definition, election.roll);
  const count = countVotes(definition, election.eid, votes, election.casts, lotSeed(votes), roll, election);
  return withClasses(count, definition.classes, votes);
}

/** @type {SchemeAudit} */
export const AUDIT = {
  topics: [CASTING, PUBLISHING],
  jobs: {},
  ballots: (election) => [...rowsOf(election).ballots.values()],
  forgetBallots,
  recount,
  requireUncountable,
};
