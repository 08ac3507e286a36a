// @ts-check
// By how much a sole winner won.

import { traitsOf } from "../counting/traits.mjs";
import { isYesNo } from "../definitions/yes-no.mjs";
import { countsShares } from "./count.mjs";
import { phrase } from "./model.mjs";
import { candidatesOf, difference, optionName, shortened, totalsAreShares } from "./names.mjs";
import { decisionOf, signedCount } from "./record.mjs";

/** @import { Count, ResultRecord } from "./record.mjs" */

/**
 * There is one only if the signed count alone gave the only seat, so that it says all that the verdict says.
 * @param {ResultRecord} record @param {number} number
 */
export function leadOf(record, number) {
  const count = signedCount(record, number);
  const { seats = [], open_seats: open, by_lot: byLot, lists } = decisionOf(record, number);
  const { winners, rounds } = count.outcome;
  if (lists || winners.length !== 1 || open || record.basis?.[number]?.counts?.length) return null;
  const name = candidatesOf(count.question)[winners[0]];
  if (seats.length !== 1 || seats[0].name !== name || seats[0].term) return null;
  if (isYesNo(count.question) || (wonTheLot(count.outcome) && !byLot)) return null;
  // The sentence about grades speaks of half of the voters.
  if (count.question.grades?.length && countsShares(record, count.question)) return null;
  if (rounds[0].unit === "options_beaten" || count.question.grades?.length) return withoutTotals(count, name);
  return byTotals(count, name, totalsAreShares(count.question, countsShares(record, count.question)));
}

/** @param {Count["outcome"]} outcome */
const wonTheLot = ({ ties }) => ties.some((tie) => tie.decisive && tie.broken_by === "lot");

/** @param {Count} count @param {string} name */
function withoutTotals({ question: { grades = [] }, result: { majority, pairwise: wins }, outcome }, name) {
  const [winner] = outcome.winners;
  if (wonTheLot(outcome)) return phrase("charts.wins.lot", { name });
  if (majority?.length) return phrase("charts.wins.grade", { name, grade: grades[majority[winner].grade] });
  if (!wins) return null;
  const rivals = outcome.rounds[0].standing.map(({ option }) => option).filter((option) => option !== winner);
  const isPreferred = rivals.every((rival) => wins[winner][rival] > wins[rival][winner]);
  return phrase(isPreferred ? "charts.wins.duels" : "charts.wins.paths", { name });
}

/** @param {Count} count @param {string} name @param {boolean} hasShares */
function byTotals({ question, outcome }, name, hasShares) {
  const { round, runner_up: runnerUp, decimals = 0 } = outcome;
  const deciding = outcome.rounds[round - 1];
  const unit = hasShares && deciding.unit === "votes" ? "shares" : deciding.unit;
  const votes = Object.fromEntries(deciding.standing.map((line) => [line.option, line.votes]));
  const own = votes[outcome.winners[0]];
  const values = { name, count: shortened(own, Math.max(3, decimals)) };
  let margin = 0;
  if (runnerUp !== null) {
    const against = shortened(votes[runnerUp], decimals);
    margin = difference(shortened(own, decimals), against);
    Object.assign(values, { next: optionName(question, runnerUp), against, margin });
  }
  if (wonTheLot(outcome)) {
    const isLevel = outcome.ties.some((tie) => tie.round === round && tie.broken_by === "lot");
    return phrase(isLevel && unit !== "shares" ? `charts.wins.${unit}.lot` : "charts.wins.lot", values);
  }
  // Without a margin over a rival, the tie-break decided, and not these votes.
  if (margin <= 0) return unit === "shares" || runnerUp !== null ? null : phrase(`charts.wins.${unit}`, values);
  if (traitsOf(question.method).hasFinalists) return phrase("charts.wins.final", values);
  if (round > 1 && unit === "shares") {
    const label = phrase("charts.round", { round });
    return phrase("charts.standing", { label, figures: phrase("charts.wins.shares.more", values) });
  }
  if (round > 1) return phrase("charts.wins.round", { ...values, round });
  return phrase(`charts.wins.${unit}.more`, values);
}
