// What came out of a meeting's vote, as a node says.

import { resultCard, storiesOf } from "../ui/charts/card.mjs";

/**
 * For each question the verdict, then the bars.
 * @param {any[]} questions
 * @param {{counts: any[], outcome: any[]}} vote With whatever else of a result `storiesOf` takes.
 */
export const verdictView = (questions, vote) =>
  storiesOf({ ...vote, questions, tally: { questions: vote.counts }, in_meeting: true }).map((story) =>
    resultCard(story),
  );
