// @ts-check
// The verdicts of an election in one panel, each with its bars, and all other figures on request.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { paperStatements } from "../../lib/statements/count.mjs";
import { positionsOf } from "../../lib/statements/index.mjs";
import { only, without } from "../../lib/statements/model.mjs";
import { aboutCount, aboutDecision, countPicture, remark, verdictOf } from "../../ui/charts/card.mjs";
import { viewOf } from "../../ui/charts/wording.mjs";
import { allFigures, ballotNotices, roundsOf, storiesOf } from "../../ui/charts.mjs";
import { asWritten } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";

/**
 * @import { Statement } from "../../lib/statements/model.mjs"
 * @import { Story } from "../../ui/charts/story.mjs"
 * @typedef {import("#api").Schemas["ResultsView"]} Results
 */

export class Verdicts extends Component {
  #hasFigures = false;

  /** @param {Results} results */
  view(results) {
    const stories = results.tally ? storiesOf(results) : [];
    const notices = ballotNotices(stories);
    return html`<div class="panel verdicts">
      ${notices.length ? html`<div>${notices}</div>` : nothing} ${stories.map(questionRow)}
      ${positionsOf(results).map((position) => positionRow(position, Boolean(results.annulled)))}
      ${stories.length ? this.#figures(results, stories) : nothing}
    </div>`;
  }

  /** A long count has many charts, so they are drawn only on request. @param {Results} results @param {Story[]} stories */
  #figures(results, stories) {
    const toggle = this.desk.updating(({ target }) => (this.#hasFigures = target.open));
    const paper = paperStatements(results).map(remark);
    return html`<details id="figures" @toggle=${toggle}>
      <summary>${t("charts.figures")}</summary>${this.#hasFigures ? [paper, stories.map(questionFigures)] : nothing}
    </details>`;
  }
}

/** @param {Story} story */
function questionRow(story) {
  const { question, statements, counts = [] } = story;
  // A count's own sentence about its lot says who was tied.
  const namesLot = statements.some(({ key }) => key.startsWith("charts.tie.lot"));
  const reasons = [...aboutDecision(statements), ...counts.flatMap(aboutCount)].filter(
    ({ key, topic }) => topic !== "method" && !(namesLot && key === "decision.by_lot"),
  );
  const isPlain = !reasons.length && verdictOf(story) === "elected" && traitsOf(question.method).ticks;
  if (story.outcome.lists)
    return html`<section class="verdict-lists" data-verdict=${verdictOf(story)}>
      ${heading(question.text, statements)} ${reasons.map(remark)} ${counts.map(countPicture)}
    </section>`;
  return html`<section class="verdict-row" data-verdict=${verdictOf(story)}>
    <div>
      ${heading(question.text, statements)} ${reasons.map(remark)}
      ${isPlain ? html`<p class="remark" data-topic="threshold">${t("results.most_votes")}</p>` : nothing}
    </div>
    <div class="verdict-bars">${counts.map(labelledPicture)}</div>
  </section>`;
}

/** @param {ReturnType<typeof positionsOf>[number]} position @param {boolean} isAnnulled */
const positionRow = ({ position, decision, statements }, isAnnulled) =>
  html`<section data-verdict=${isAnnulled ? "annulled" : decision.verdict}>
    ${heading(position, statements)} ${without(statements, "verdict").map(remark)}
  </section>`;

/** @param {string} subject @param {Statement[]} statements */
const heading = (subject, statements) =>
  html`<h2 class="asked">${asWritten(subject)}</h2><p class="winner">${viewOf(...only(statements, "verdict"))}</p>`;

/** @param {Story} count */
const labelledPicture = (count) => html`${count.label ? html`<h3>${count.label}</h3>` : nothing}${countPicture(count)}`;

/** @param {Story} story */
const foldedPart = ({ statements, counts }) =>
  html`<div class="unfolded">${only(statements, "threshold", "rounds").map(remark)} ${counts?.map(labelledPicture)}</div>`;

/** It begins with what a phone has folded away. @param {Story} story */
const questionFigures = (
  story,
) => html`<section class="question-figures ${story.label || story.result.pairwise || story.outcome.lists ? "" : "uncaptioned"}">
  <h2>${asWritten(story.question.text)}</h2>
  ${only(story.statements, "lead", "method").map(remark)}
  ${story.outcome.lists ? nothing : foldedPart(story)}
  ${allFigures(story)} ${roundsOf(story)}
</section>`;
