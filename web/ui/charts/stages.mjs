// @ts-check
// The captions of the charts that show a count round by round. Only pages have these charts.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { listed, phrase } from "../../lib/statements/model.mjs";
import { forSubject, forUnit } from "../../lib/statements/names.mjs";
import { tiePhrase } from "../../lib/statements/ties.mjs";
import { shownThreshold } from "./story.mjs";

/**
 * @import { Question } from "../../lib/statements/record.mjs"
 * @import { Move, Round } from "./story.mjs"
 */

/** @param {Question} question @param {Round} round */
export function stageCaption(question, round, hasShares = false) {
  const { hasFinalists, quota } = traitsOf(question.method);
  if (hasFinalists)
    return [finalists(question, round), ...(round.tie ? [tiePhrase(question, round.tie, hasShares)] : [])];
  const won = winning(question, round, hasShares);
  const left = leaving(question, round, hasShares);
  const moved = moving(round, hasShares);
  // With a falling quota, a round's defeat can be what leaves the last seats to the others.
  return round.out.length && quota === "falling" ? [...left, ...won, ...moved] : [...won, ...left, ...moved];
}

/** @param {number} votes @param {number} digits */
const rounded = (votes, digits) => Number(votes.toFixed(digits));

/** @param {Question} question @param {Round} round */
const finalists = (question, round) =>
  round.elected.length
    ? phrase(forSubject("charts.elected", question), { names: listed(round.elected), count: 1 })
    : phrase("charts.round.finalists", { names: listed(round.finalists) });

/** @param {Question} question @param {Round} round @param {boolean} hasShares */
function winning(question, { elected, bars, threshold, active, digits }, hasShares) {
  if (!elected.length) return [];
  const { quota } = traitsOf(question.method);
  const values = {
    names: listed(elected),
    count: elected.length,
    votes: shownThreshold({ threshold, digits }),
    active: rounded(active, Math.max(3, digits)),
  };
  const reached = bars.filter(({ name }) => elected.includes(name)).every(({ votes }) => votes >= threshold);
  const isAlone = bars.length === 1; // After a tie between the last two.
  if (hasShares && reached && (quota || !isAlone)) {
    const needed = phrase(quota ? "charts.quota.shares" : "charts.half.shares", { ...values, count: values.votes });
    return [
      phrase("charts.bracketed", { text: phrase(forSubject("charts.elected", question), values), detail: needed }),
    ];
  }
  if (!quota && !isAlone) return [phrase("charts.round.majority", values)];
  if (question.rules?.things) return [phrase("charts.elected.things", values)];
  return [phrase(reached && quota ? "charts.round.quota" : "charts.round.left", values)];
}

/** @param {Question} question @param {Round} round @param {boolean} hasShares */
function leaving(question, { out, collected, spared, tie }, hasShares) {
  if (tie) return [tiePhrase(question, tie, hasShares)];
  if (!out.length) return [];
  const names = listed(out);
  if (collected) return [phrase("charts.round.collected", { names })];
  return [
    spared
      ? phrase("charts.round.instead", { name: spared, names })
      : phrase(forUnit("charts.round.out", hasShares), { names, count: out.length }),
  ];
}

/** @param {Round} round @param {boolean} hasShares */
function moving({ surplus, moves, digits }, hasShares) {
  if (!moves.length) return [];
  /** @param {Move} move */
  const gain = ({ name, votes }) => listed([name || phrase("charts.idle"), rounded(votes, digits)], " +");
  return [
    phrase(forUnit(surplus ? "charts.round.surplus" : "charts.round.moves", hasShares), {
      name: surplus,
      moves: listed(moves.map(gain), ", "),
    }),
  ];
}
