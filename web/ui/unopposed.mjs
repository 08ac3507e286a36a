// @ts-check
// Who is elected without a vote, and which seats stay vacant. It needs the messages "charts".

import { rulingStatements, unopposedStatement } from "../lib/statements/decision.mjs";
import { viewOf } from "./charts/wording.mjs";
import { asWritten } from "./components.mjs";
import { html, nothing } from "./vendor/lit-html.js";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["Unopposed"] & {decision?: Partial<Schemas["Decision"]>}} Unopposed Only a result has the decision.
 */

/** @param {Unopposed} position */
function verdictView({ names, decision }) {
  const seats = names.map((name, at) => ({ name, term: decision?.seat_names?.[at] }));
  return viewOf(unopposedStatement({ seats, ...decision }));
}

/**
 * Where there is no summary of decisions to list them. A result has its vacancies among the `unopposed` already.
 * @param {{unopposed?: Unopposed[], vacancies?: Schemas["Vacancy"][], rulings?: Schemas["RulingView"][], questions?: unknown[], annulled?: string | null}} election
 * @param {string} [note]
 */
export function unopposedView({ unopposed = [], vacancies = [], rulings = [], questions = [], annulled }, note = "") {
  if (annulled) return nothing;
  const positions = [...unopposed];
  for (const { position, seats, seat_names, unopposed: at = positions.length } of vacancies)
    positions[at] = { position, names: positions[at]?.names ?? [], decision: { open_seats: seats, seat_names } };
  /** @param {number} at */
  const ruled = (at) =>
    rulingStatements(rulings, questions.length + at, positions[at].decision).map(
      (ruling) => html`<br /><span class="soft">${viewOf(ruling)}</span>`,
    );
  const lines = positions.map(
    (seats, at) =>
      html`<p><span class="soft">${asWritten(seats.position)}</span><br /><strong>${verdictView(seats)}</strong>${ruled(at)}</p>`,
  );
  return lines.length
    ? html`<section class="card field">${lines}${note ? html`<p class="hint">${note}</p>` : nothing}</section>`
    : nothing;
}
