// @ts-check
// How far an item of the agenda is, in a few words.

import { positionsOf, statementsOf } from "../../lib/statements/index.mjs";
import { only } from "../../lib/statements/model.mjs";
import { viewOf } from "../../ui/charts/wording.mjs";
import { annulment } from "../../ui/corrections.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { stateOf } from "./votes.mjs";

/** @import { Business, Results } from "./business.mjs" */

/** Draws the verdict on each question and position. @param {Results} results */
function verdictsOf(results) {
  const questions = results.questions.map((_, number) => statementsOf(results, number));
  const positions = positionsOf(results).map(({ statements }) => statements);
  return [...questions, ...positions].map((statements) => html`${viewOf(...only(statements, "verdict"))} `);
}

/** Says what came of a vote. Returns "" for an item without one. @param {Business} business @param {string} id */
export function outcomeOf(business, id) {
  const vote = business.vote(id);
  if (!vote) return "";
  const results = business.results.get(id);
  return results && !annulment(vote) ? verdictsOf(results) : stateOf(vote);
}

/** Says what an item needs, or else what came of it. Returns "" for one that only waits for its turn. @param {Business} business @param {string} id */
export function stateOfItem(business, id) {
  const [entry] = business.entriesOf(id);
  if (!entry) return outcomeOf(business, id);
  return ["vote", "discuss"].includes(entry.kind) ? "" : t(`desk.state.${entry.kind}`);
}

/** Says which item this is, such as "Item 5". Returns "" for one that came up in the meeting. @param {Business} business @param {string} id */
export function numberOfItem(business, id) {
  const number = business.item(id)?.number ?? business.item(business.firstRoundOf(id))?.number;
  return number ? t("desk.item", { number }) : "";
}
