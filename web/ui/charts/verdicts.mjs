// @ts-check
// A counted vote as a meeting shows it: on the phones, on the wall and at the chair's desk.

import { unopposedView } from "../unopposed.mjs";
import { resultCard, storiesOf } from "./card.mjs";

/**
 * For each question the verdict and the bars, and then the positions that needed no vote.
 * The decision names those who accepted, so their rulings are left to the result page and the minutes.
 * @param {import("../../lib/statements/record.mjs").ResultRecord} record
 */
export function verdictsView(record) {
  const rulings = record.rulings?.filter((ruling) => ruling.kind !== "accepted" || ruling.taken_back);
  const shown = { ...record, rulings };
  return [...storiesOf(shown).map((story) => resultCard(withBothWays(story))), unopposedView(shown)];
}

/** Tells the room that a tie for a seat can also be settled by voting again. @param {import("./story.mjs").Story} story */
function withBothWays(story) {
  if (!story.decision?.open_seats || story.decision.lists) return story;
  const statements = story.statements.map((statement) =>
    statement.key === "decision.next.ruling" ? { ...statement, key: "decision.next.tie" } : statement,
  );
  return { ...story, statements };
}
