// @ts-check
// The captions of the charts that show a count round by round. Only pages have these charts.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { tiePhrase } from "../../lib/statements/count.mjs";
import { listed, phrase } from "../../lib/statements/model.mjs";
import { forSubject } from "../../lib/statements/names.mjs";

/**
 * @import { Question } from "../../lib/statements/record.mjs"
 * @import { Move, Round } from "./story.mjs"
 */

/** @param {Question} question @param {Round} round */
export function stageCaption(question, round) {
  const { hasFinalists, quota } = traitsOf(question.method);
  if (hasFinalists) return [finalists(question, round), ...(round.tie ? [tiePhrase(question, round.tie)] : [])];
  // With a falling quota, a round's defeat can be what leaves the last seats to the others.
  if (round.out.length && quota === "falling")
    return [...leaving(question, round), ...winning(question, round), ...moving(round)];
  return [...winning(question, round), ...leaving(question, round), ...moving(round)];
}

/** @param {number} votes @param {number} digits */
const rounded = (votes, digits) => Number(votes.toFixed(digits));

/** @param {Question} question @param {Round} round */
const finalists = (question, round) =>
  round.elected.length
    ? phrase(forSubject("charts.elected", question), { names: listed(round.elected), count: 1 })
    : phrase("charts.round.finalists", { names: listed(round.finalists) });

/** @param {Question} question @param {Round} round */
function winning(question, { elected, bars, threshold, active, digits }) {
  if (!elected.length) return [];
  const { quota } = traitsOf(question.method);
  const about = rounded(threshold, Math.max(3, digits));
  const values = {
    names: listed(elected),
    count: elected.length,
    // A falling quota may lie just above a whole number, which then does not elect.
    votes: Number.isInteger(about) ? threshold : about,
    active: rounded(active, Math.max(3, digits)),
  };
  const reached = bars.filter(({ name }) => elected.includes(name)).every(({ votes }) => votes >= threshold);
  const isAlone = bars.length === 1; // After a tie between the last two.
  if (!quota && !isAlone) return [phrase("charts.round.majority", values)];
  if (question.rules?.things) return [phrase("charts.elected.things", values)];
  return [phrase(reached && quota ? "charts.round.quota" : "charts.round.left", values)];
}

/** @param {Question} question @param {Round} round */
function leaving(question, { out, collected, spared, tie }) {
  if (tie) return [tiePhrase(question, tie)];
  if (!out.length) return [];
  const names = listed(out);
  if (collected) return [phrase("charts.round.collected", { names })];
  return [
    spared
      ? phrase("charts.round.instead", { name: spared, names })
      : phrase("charts.round.out", { names, count: out.length }),
  ];
}

/** @param {Round} round */
function moving({ surplus, moves, digits }) {
  if (!moves.length) return [];
  /** @param {Move} move */
  const gain = ({ name, votes }) => listed([name || phrase("charts.idle"), rounded(votes, digits)], " +");
  return [
    phrase(surplus ? "charts.round.surplus" : "charts.round.moves", {
      name: surplus,
      moves: listed(moves.map(gain), ", "),
    }),
  ];
}
