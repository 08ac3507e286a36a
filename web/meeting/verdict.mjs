// What came out of a meeting's vote, as a node says.

import { resultCard, storiesOf } from "../ui/charts/card.mjs";

/**
 * The record of a result, from the event of its vote.
 * @param {any[]} questions
 * @param {{counts: any[], outcome: any[]}} vote With whatever else of a result `storiesOf` takes.
 */
export const recordOf = (questions, vote) => ({
  ...vote,
  questions,
  tally: { questions: vote.counts },
  in_meeting: true,
});

/** For each question the verdict, then the bars. */
export const verdictView = (questions, vote) => storiesOf(recordOf(questions, vote)).map((story) => resultCard(story));
