// @ts-check
// The rounds of voting: the turnout of each, and what the organiser changed in it.

import { listed, percentage, phrase, state } from "./model.mjs";
import { percentBeside } from "./numbers.mjs";
import { decisionOf, roundsHeld } from "./record.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Value } from "./model.mjs"
 * @import { ResultRecord } from "./record.mjs"
 */

/** @param {ResultRecord} record @param {number} number */
export function* roundStatements({ rounds, in_meeting: inMeeting = false }, number) {
  for (const [at, { voted, voters, changes }] of (rounds?.[number] ?? []).entries()) {
    yield state("figure", "rounds", phrase("rounds.turnout", { number: at + 1, voted, voters }));
    const details = changes.map((change) => changePhrase(change, inMeeting));
    if (details.length) yield state("warning", "change", phrase("rounds.changed", { number: at + 1 }), ...details);
  }
}

/**
 * A question with several rounds, or for some groups only, has its turnout stated with those.
 * @param {ResultRecord} record @param {number} number
 */
export function* turnoutStatements(record, number) {
  const { entitled = 0, voted = 0 } = record.poll ?? {};
  if (!entitled || roundsHeld(decisionOf(record, number)) > 1 || record.questions[number].groups?.length) return;
  const share = percentage(percentBeside(voted, entitled));
  yield state("figure", "turnout", phrase("charts.turnout.sum", { count: voted, roll: entitled, share }));
}

/** @param {Schemas["RoundChange"]} change @param {boolean} inMeeting */
export function changePhrase({ kind, before = [], after = [], count = 0 }, inMeeting) {
  /** @param {string[]} texts @returns {Value} */
  const side = (texts) => {
    if (["threshold", "rules"].includes(kind)) return { type: "rules", rules: texts, in_meeting: inMeeting };
    return texts.some(Boolean) ? listed(texts.filter(Boolean), ", ") : "–";
  };
  return phrase(`rounds.change.${kind}`, { before: side(before), after: side(after), number: count });
}
