// @ts-check
// How the ties of one count were settled, and who drew the lots.

import { isYesNo } from "../definitions/yes-no.mjs";
import { departed } from "./decision.mjs";
import { apportionmentStatements } from "./lists.mjs";
import { listed, phrase, state } from "./model.mjs";
import { candidatesOf, forUnit, optionList } from "./names.mjs";
import { decisionOf, roundsHeld, winnersOf } from "./record.mjs";

/**
 * @import { Count, Question, ResultRecord } from "./record.mjs"
 * @typedef {import("#api").Schemas["Tie"]} Tie
 */

/** @type {Record<string, string>} */
const TIE_BREAKS = { majority_value: "grades", earlier_round: "earlier" };

/**
 * Names every tie that decided a seat, and every lot. The decision states the ties that are left to a ruling.
 * @param {ResultRecord} record @param {number} number @param {Count} count @param {boolean} hasShares
 */
export function tieStatements(record, number, count, hasShares) {
  if (count.outcome.lists) return [...apportionmentStatements(count, decisionOf(record, number))];
  if (isYesNo(count.question)) return []; // The verdict says that a tie is not enough.
  const statements = [...settled(record, number, count, hasShares)];
  const forRunoff = lotForRunoff(record, number, count);
  if (forRunoff) statements.push(state("reason", "count", forRunoff));
  const decision = decisionOf(record, number);
  const lots = statements.flatMap(({ role, key }, at) =>
    role === "reason" && key.startsWith("charts.tie.lot") ? [at] : [],
  );
  if (lots.length || (decision.by_lot && count.round >= roundsHeld(decision)))
    statements.splice(Math.max(-1, ...lots) + 1, 0, state("reason", "count", phrase("charts.lot.computer")));
  return statements;
}

/** @param {ResultRecord} record @param {number} number @param {Count} count @param {boolean} hasShares */
function* settled(record, number, count, hasShares) {
  const { question, outcome } = count;
  const decision = decisionOf(record, number);
  // Under the seating rules of version 0.4, `by_lot` can be false again once the lot's winner has left.
  const lotGaveSeat = decision.by_lot || departed(decision).some((name) => winnersOf(count).includes(name));
  for (const tie of outcome.ties) {
    if (["open", "ruling"].includes(tie.broken_by) && record.decision) continue;
    if (tie.decisive && isDrawn(question, tie) && !(tie.leaves || lotGaveSeat)) continue;
    const hasLoser = tie.leaves || tie.options.some((option) => !outcome.winners.includes(option));
    if (tie.decisive || tie.broken_by === "open" || (hasLoser && isDrawn(question, tie)))
      yield state("reason", "count", tiePhrase(question, tie, hasShares));
    else if (tie.broken_by === "lot") yield state("figure", "method", tiePhrase(question, tie, hasShares));
  }
}

/** Whether a lot settled the tie. The option "none of these" wins one by rule. @param {Question} question @param {Tie} tie */
const isDrawn = ({ rules }, { options, chosen, broken_by: by }) =>
  by === "lot" && !(options.length > 2 ? chosen : options).includes(Number(rules?.none_of_these));

/** Says how a tie was settled. @param {Question} question @param {Tie} tie @param {boolean} hasShares */
export function tiePhrase(question, tie, hasShares) {
  const names = optionList(question, tie.options);
  if (["open", "ruling", "lot"].includes(tie.broken_by) && !isDrawn(question, tie))
    return phrase("decision.tied", { names });
  const rule = TIE_BREAKS[tie.broken_by] ?? tie.broken_by;
  const key = tie.leaves && ["lot", "earlier"].includes(rule) ? `charts.tie.${rule}.leaves` : `charts.tie.${rule}`;
  return phrase(forUnit(key, hasShares && rule === "earlier"), { names, chosen: optionList(question, tie.chosen) });
}

/**
 * Names those who were level for the last place in the next round, if only some of them got one.
 * @param {ResultRecord} record @param {number} number @param {Count} count
 */
function lotForRunoff(record, number, count) {
  const { question, outcome } = count;
  if (question.rules?.ties !== "lot" || outcome.verdict !== "no_majority") return null;
  const field = nextField(record, number, count.round);
  const names = candidatesOf(question);
  const others = [...winnersOf(count), ...(decisionOf(record, number).passed_over ?? []).map(({ name }) => name)];
  const stages = outcome.rounds.map(({ standing }) =>
    standing
      .filter(({ option }) => option in names && option !== question.rules?.none_of_these)
      .map(({ option, votes }) => ({ name: names[option], votes: Number(votes) }))
      .filter(({ name }) => !others.includes(name)),
  );
  const lines = stages.filter((stage) => stage.length > field.length).at(-1) ?? [];
  const fewest = Math.min(...lines.filter(({ name }) => field.includes(name)).map(({ votes }) => votes));
  const tied = lines.flatMap(({ name, votes }) => (votes === fewest ? [name] : [])).sort();
  const chosen = tied.filter((name) => field.includes(name));
  if (chosen.length === tied.length) return null;
  return phrase("charts.tie.lot.runoff", { names: listed(tied), chosen: listed(chosen) });
}

/**
 * Whom the rules sent on from this round. Nobody, if the organiser left one of them out.
 * @param {ResultRecord} record @param {number} number @param {number} ordinal
 */
function nextField(record, number, ordinal) {
  const next = record.rounds?.[number]?.[ordinal];
  if (!next) return decisionOf(record, number).runoff ?? [];
  return next.changes.some(({ kind }) => kind === "removed") ? [] : next.candidates;
}
