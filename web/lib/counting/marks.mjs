// Plurality, approval and cumulative votes: every mark is a vote, the most votes win.

import { FORMS } from "./forms.mjs";
import { electByVotes, result, roundEntry, seatsOf, sorted } from "./method.mjs";

export const plurality = { ...FORMS.plurality, count };
export const approval = { ...FORMS.approval, count };
export const cumulative = { ...FORMS.cumulative, count };

function count(question, ballots, lot) {
  const given = sorted(ballots, (answer) => answer.length === 0);
  const votes = new Map(question.candidates.map((_, number) => [number, 0]));
  for (const [answer, weight] of given.marked) {
    for (const option of answer) votes.set(option, votes.get(option) + weight);
  }
  // Other names are shown, not elected.
  const somebody = new Map([...votes].filter(([number]) => number !== question.other));
  const entry = electByVotes(1, somebody, seatsOf(question), lot);
  return result(question, given, [{ ...entry, votes: roundEntry(1, votes).votes }], entry.elected);
}
