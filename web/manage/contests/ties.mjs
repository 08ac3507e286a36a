// @ts-check
// Which rule for ties an election has, and how the console says it.

import { conditionsOf } from "../../lib/counting/conditions.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { t } from "../../ui/i18n.mjs";

/** @typedef {{method: string, rules?: Record<string, any>, followsDefaultTies?: boolean}} Election */

/** Returns the rule that the server gives an election which states none; "" for the lot. @param {Election} election */
export const serversTies = (election) =>
  traitsOf(election.method)[conditionsOf(election).length ? "defaultTiesWithMajority" : "defaultTies"];

/** Returns the rule in force for a question, or for a contest as it is typed. @param {Election} election @returns {string} */
export const tiesOf = (election) =>
  election.rules?.ties ?? ((election.followsDefaultTies && serversTies(election)) || "lot");

/** Returns the rules for ties that a method allows. Lists have no second ballot. @param {Election} election */
export const tieRules = ({ method }) => (traitsOf(method).hasLists ? ["decide", "lot"] : ["decide", "open", "lot"]);

/** Says what a tie will do, and who settles it. @param {Election} election */
export function tieSentence(election) {
  const ties = tiesOf(election);
  const { hasLists, transfers, tieBreak } = traitsOf(election.method);
  if (hasLists) return t(`ties.${ties}.lists`);
  const rule = t(ties === "lot" && transfers ? "ties.lot.rounds" : `ties.${ties}`);
  return tieBreak ? `${t(`rule.tie_break.${tieBreak}`)} ${rule}` : rule;
}
