// What came out of a meeting's vote, as a node says.

import { verdictsView } from "../ui/charts/verdicts.mjs";

/**
 * The record of a result, from the event of its vote.
 * @param {any[]} questions
 * @param {{counts: any[], ballots?: any, outcome: any[]}} vote With whatever else of a result `storiesOf` takes.
 */
export const recordOf = (questions, vote) => ({
  ...vote,
  questions,
  tally: { questions: vote.counts, ballots: vote.ballots },
  in_meeting: true,
});

export const verdictView = (questions, vote) => verdictsView(recordOf(questions, vote));
