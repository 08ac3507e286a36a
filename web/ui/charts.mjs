// Results in pictures. A page that uses them needs the messages "charts" and the style /ui/charts.css.

import { traitsOf } from "../lib/counting/traits.mjs";
import { paperStatements } from "../lib/statements/count.mjs";
import { verdictStatement } from "../lib/statements/decision.mjs";
import { positionsOf } from "../lib/statements/index.mjs";
import { only, without } from "../lib/statements/model.mjs";
import { forUnit, tamed, totalsAreShares } from "../lib/statements/names.mjs";
import { votesPicture } from "./charts/bars.mjs";
import { resultCard, storiesOf, verdictOf } from "./charts/card.mjs";
import { claimsTable, peopleTables } from "./charts/lists.mjs";
import { stageCaption } from "./charts/stages.mjs";
import { contestedRounds, idle } from "./charts/story.mjs";
import { textOf, viewOf } from "./charts/wording.mjs";
import { figure, perCent } from "./charts/words.mjs";
import { asWritten, notice, table } from "./components.mjs";
import { t } from "./i18n.mjs";
import { html, nothing } from "./vendor/lit-html.js";

export { storiesOf };

/** With more questions than this, each one's figures are folded into its row of the decisions. */
const MAX_UNFOLDED = 5;

/** Whether the result may still change: [kind of notice, sentence]. `servers`: how many there are, 0 if unknown. */
function certainty({ status, final, disputed, attestations, poll }, servers = 0) {
  const agreed = attestations.filter(({ agrees }) => agrees).length;
  if (disputed && !final) return ["bad", t("charts.disputed")];
  if (status !== "tallied" || !(final ?? agreed > servers / 2)) return ["warn", t("charts.notyet")];
  if (poll?.broke_rule) return ["bad", t("charts.broke_rule.title")];
  if (poll?.open_during_fork) return ["bad", t("charts.forked.title")];
  return ["good", ""];
}

/** Says why the result may still change; "" if it is final. @param {import("#api").Schemas["ResultsView"]} results */
export const uncertaintyText = (results) => certainty(results)[1];

/** Draws a warning while the result may still change. @param {import("#api").Schemas["ResultsView"]} results */
export function uncertaintyNotice(results, servers = 0) {
  const [kind, text] = certainty(results, servers);
  return kind === "good" ? nothing : notice({ kind: /** @type {"warn"} */ (kind), text });
}

/**
 * The result of every question, with a warning unless it is final. Nothing before the count.
 * @param {import("#api").Schemas["ResultsView"]} results
 * @param {{servers?: number}} [options] `servers`: how many there are, so that it is known whether most have counted.
 */
export function resultView(results, { servers } = {}) {
  if (!results.tally) return nothing;
  const stories = storiesOf(results);
  const cards = stories.map((story) => questionResult(story));
  const paper = paperStatements(results).map((statement) => html`<p class="soft">${viewOf(statement)}</p>`);
  const status = [uncertaintyNotice(results, servers), paper];
  if (stories.length === 1 && !results.unopposed?.length) return html`${status}${cards}`;
  const [folded, below] = stories.length > MAX_UNFOLDED ? [cards, []] : [[], cards];
  return html`${status}${summary(stories, positionsOf(results), folded)}${below}`;
}

/**
 * Every decision in a row, with all that it would be misleading without.
 * The rows are sorted by `place`, where they have one. An `action` stands below its position's verdict.
 * @param {(import("./charts/story.mjs").Story & {place?: number})[]} stories
 * @param {(ReturnType<typeof positionsOf>[number] & {place?: number, action?: unknown})[]} unopposed
 * @param {unknown[]} cards For each story, what its row shows on request.
 */
export function summary(stories, unopposed = [], cards = []) {
  const line = (story, at) => {
    const { question, statements } = story;
    const details = only(without(statements, "verdict"), "decision", "next", "doubt");
    const changes = only(statements, "change").map((statement) => ({ ...statement, more: [] }));
    const label = `${t("decision.figures")}: ${question.text}`;
    return html`<div data-verdict=${verdictOf(story)}>
      <dt>${asWritten(question.text)}</dt>
      <dd><strong>${viewOf(...only(statements, "verdict"))}</strong> ${viewOf(...details, ...changes)}</dd>
      ${cards[at] ? html`<dd class="on-request"><details><summary aria-label=${label}>${t("decision.figures")}</summary>${cards[at]}</details></dd>` : nothing}
    </div>`;
  };
  const withoutVote = ({
    position,
    decision,
    statements,
    action = nothing,
  }) => html`<div data-verdict=${stories[0]?.annulled ? "annulled" : decision.verdict}>
    <dt>${asWritten(position)}</dt>
    <dd><strong>${viewOf(...only(statements, "verdict"))}</strong></dd>
    ${without(statements, "verdict").map((statement) => html`<dd class="soft">${viewOf(statement)}</dd>`)}
    ${action === nothing ? nothing : html`<dd>${action}</dd>`}
  </div>`;
  const rows = [
    ...stories.map((story, at) => ({ place: story.place ?? 0, view: line(story, at) })),
    ...unopposed.map((position) => ({ place: position.place ?? 0, view: withoutVote(position) })),
  ].sort((first, second) => first.place - second.place);
  return html`<section class="decisions card">
    <h2>${t("decision.title")}</h2>
    <dl class=${cards.length ? "has-figures" : ""}>${rows.map(({ view }) => view)}</dl>
    ${ballotNotices(stories)}
  </section>`;
}

/** Draws each of the organiser's notices once, although every question has them. */
export function ballotNotices(stories) {
  const notices = stories.flatMap(({ statements }) => only(statements, "notice"));
  const distinct = new Map(notices.map((statement) => [textOf(statement), statement]));
  return [...distinct.values()].map((statement) => html`<p class="corrects lines">${viewOf(statement)}</p>`);
}

/**
 * The result of one question: the verdict, the picture, each round, all figures.
 * @param {import("./charts/story.mjs").Story} story
 * @param {{brief?: boolean}} [options] `brief`: nothing but the verdict and the picture.
 */
export function questionResult(story, { brief = false } = {}) {
  if (brief) return resultCard(story);
  const figures = html`<details class="figures"><summary>${t("charts.figures")}</summary>${allFigures(story)}</details>`;
  return resultCard(story, [roundsOf(story), figures]);
}

/** Draws links to the rounds of voting, and the stages of the last count. @param {import("./charts/story.mjs").Story} story */
export const roundsOf = (story) => [otherRounds(story), roundByRound(story.counts.at(-1))];

function otherRounds({ decision = null }) {
  if (!(decision?.rounds?.length > 1)) return nothing;
  const link = ({ election }, at) => html`<a href="/e/#${election}">${t("decision.round", { number: at + 1 })}</a>`;
  return html`<p class="actions no-print">${decision.rounds.map(link)}</p>`;
}

/** It would name other winners than a decision that differs from its count. The tables still have every stage. */
function roundByRound(story) {
  if (contestedRounds(story).length < 2 || story.isChanged || story.result.grades) return nothing;
  const one = (round) => html`
    <li>
      <h4>${t("charts.round", { round: round.round })}</h4>
      <p>${viewOf(...stageCaption(story.question, round, story.hasShares))}</p>
      ${votesPicture(round)}
    </li>
  `;
  return html`<h3>${t("charts.rounds")}</h3><ol class="rounds">${story.rounds.map(one)}</ol>`;
}

/**
 * Draws the tables of every count, and which votes nobody can verify. Captions and headings can have names too.
 * @param {import("./charts/story.mjs").Story} story
 */
export const allFigures = (story) => html`<div translate="no">${allCounts(story).map(figureTables)}</div>
  ${only(story.statements, "trust").map((statement) => html`<p class="soft small">${viewOf(statement)}</p>`)}`;

/** A count that gave the seats comes first. */
const allCounts = (story) => (story.isSuperseded ? [...story.further, story] : [story, ...story.further]);

/** Every figure in tables: to read, to print, to copy. @param {import("./charts/story.mjs").Story} story */
function figureTables(story) {
  if (story.outcome.lists) return [claimsTable(story), peopleTables(story)];
  const { grades, pairwise, write_ins: written } = story.result;
  const {
    caption = story.label || story.question.text,
    labels,
    cells,
    more = [],
  } = (grades ? byGrade : pairwise ? byPair : byRound)(story);
  const rows = story.order.map((option) => [asWritten(story.names[option]), ...cells(option)]);
  return [
    table({ caption, columns: columns(labels), rows: [...rows, ...more] }),
    written?.listed.length ? writtenNames(written, story.hasShares) : nothing,
  ];
}

const columns = (labels) => [{ label: t("charts.option") }, ...labels.map((label) => ({ label, number: true }))];

const show = (votes) => (votes === undefined ? "" : figure(Number(votes), 5));

/** @typedef {{caption?: string, labels: string[], cells: (option: number) => string[], more?: string[][]}} Figures */

/** @returns {Figures} */
const byGrade = ({ question, result }) => ({
  labels: question.grades,
  cells: (option) => result.grades[option].map(show),
});

/** @returns {Figures} */
const byPair = ({ result, order, names, label = "", hasShares = false }) => ({
  caption: [label, t(forUnit("charts.pairs", hasShares))].filter(Boolean).join(" · "),
  labels: order.map((option) => names[option]),
  cells: (option) => order.map((other) => (other === option ? "–" : show(result.pairwise[option][other]))),
});

/** @returns {Figures} */
function byRound({ question, result, rounds, hasShares = false }) {
  const bar = ({ bars }, option) => bars.find((one) => one.option === option);
  const [first] = rounds;
  if (rounds.length === 1) {
    const cells = (option) => [show(bar(first, option).votes), perCent(bar(first, option).percent)];
    const isInShares = totalsAreShares(question, hasShares) && first.unit === "votes";
    return { labels: [t(isInShares ? "charts.shares" : `charts.${first.unit}`), "%"], cells };
  }
  const unused = result.rounds.map(idle);
  return {
    labels: rounds.map(({ round, unit }) => (unit === "points" ? t("charts.points") : t("charts.round", { round }))),
    cells: (option) => rounds.map((round) => show(bar(round, option)?.votes)),
    more: unused.some(Boolean)
      ? [[t(traitsOf(result.method).hasFinalists ? "charts.level" : "charts.none"), ...unused.map(show)]]
      : [],
  };
}

function writtenNames({ listed, more }, hasShares) {
  const rows = listed.map(({ name, votes }) => [asWritten(tamed(name)), show(votes)]);
  const rest = more ? [[t("charts.other"), show(more)]] : [];
  return table({
    caption: t("charts.written"),
    columns: columns([t(hasShares ? "charts.shares" : "charts.votes")]),
    rows: [...rows, ...rest],
  });
}

/**
 * Says what the current seating rules would have made of an earlier election, where that differs.
 * @param {Pick<import("#api").Schemas["ResultsView"], "questions" | "decision" | "corrected_decision">} results
 */
export function earlierRulesNotice({ questions, decision, corrected_decision: corrected }) {
  if (!corrected) return nothing;
  const others = corrected.flatMap((other, at) => {
    if (JSON.stringify(other) === JSON.stringify(decision?.[at])) return [];
    return html` ${asWritten(questions[at].text)} → ${viewOf(verdictStatement(questions[at], other))}`;
  });
  return notice({ kind: "warn", text: [t("rounds.earlier_rules"), others] });
}
