// The verdict of a question and its picture: all of a result that a meeting shows.

import { listsConditions } from "../../lib/counting/conditions.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { countsShares, countTitle } from "../../lib/statements/count.mjs";
import { statementsOf } from "../../lib/statements/index.mjs";
import { headline, only, withInlineReasons, without } from "../../lib/statements/model.mjs";
import { candidatesOf, forUnit, percentBeside } from "../../lib/statements/names.mjs";
import { decidingCounts, decisionOf, furtherCounts, signedCount } from "../../lib/statements/record.mjs";
import { asWritten, notice } from "../components.mjs";
import { t } from "../i18n.mjs";
import { worded } from "../rules.mjs";
import { html, nothing, svg } from "../vendor/lit-html.js";
import { duelsPicture, gradesPicture, votesPicture } from "./bars.mjs";
import { listsPicture } from "./lists.mjs";
import { changeLines } from "./rounds.mjs";
import { contestedRounds, isRunoff, neededShare, shownThreshold, storyOf } from "./story.mjs";
import { textOf, viewOf } from "./wording.mjs";

/**
 * The statements of each question, with the figures for its charts.
 * @param {import("../../lib/statements/record.mjs").ResultRecord} record
 * @returns {import("./story.mjs").Story[]}
 */
export function storiesOf(record) {
  const { annulled } = record;
  return record.questions.map((_, number) => {
    const statements = statementsOf(record, number);
    const signed = signedCount(record, number);
    const decision = signed.outcome.lists ? decisionOf(record, number) : record.decision?.[number];
    const hasVacancy = record.basis?.[number]?.before_vacancy?.length > 0;
    const chartOf = ({ question, result, outcome, round }) => {
      const own = statements.filter((statement) => statement.round === round);
      const story = {
        ...storyOf(worded(question), result, outcome, t("charts.other")),
        statements: own,
        label: textOf(...only(own, "heading")),
        hasShares: countsShares(record, question),
        annulled,
      };
      if (annulled) return { ...marked(story, []), isChanged: true };
      return decision ? beside(story, decision, { round, hasVacancy, candidates: candidatesOf(question) }) : story;
    };
    const counts = annulled ? [signed] : decidingCounts(record, number);
    const titled = (count) => ({ ...chartOf(count), label: textOf(countTitle(count, decision)) });
    const further = annulled ? [] : furtherCounts(record, number).map(titled);
    const own = counts.find((count) => count.is_own && !count.is_recount);
    const label = own ? chartOf(own).label : t("decision.earlier_count");
    return { ...chartOf(signed), statements, label, isSuperseded: !own, counts: counts.map(chartOf), further };
  });
}

/** The story with only these names marked as winners, at the last stage of the count that has all of them. */
function marked(story, holders) {
  const seated = ({ bars }) => bars.filter(({ name }) => holders.includes(name)).length;
  const complete = [...story.rounds, story.deciding]
    .filter((round) => seated(round) === seated(story.rounds[0]))
    .at(-1);
  const bars = complete.bars.map((bar) => ({
    ...bar,
    had: bar.votes,
    fate: holders.includes(bar.name) ? "elected" : "",
  }));
  return { ...story, deciding: { ...complete, bars } };
}

/** One count beside the decision. Whoever won a seat only after this `round`, or in a later recount, is not marked in it. */
function beside(story, decision, { round, hasVacancy, candidates }) {
  const { outcome, names } = story;
  const holders = decision.seats.flatMap((seat) =>
    seat.round > round || (hasVacancy && seat.replaces) ? [] : [names[candidates.indexOf(seat.name)] ?? seat.name],
  );
  const hasSameWinners =
    holders.length === outcome.winners.length && outcome.winners.every((option) => holders.includes(names[option]));
  return { ...marked(story, holders), decision, isChanged: !hasSameWinners || decision.verdict !== outcome.verdict };
}

/** @param {import("./story.mjs").Story} story */
export const verdictOf = ({ annulled, decision, outcome }) => (annulled ? "annulled" : (decision ?? outcome).verdict);

/** @param {import("./story.mjs").Story} story @param {unknown} more What stands below. */
export function resultCard(story, more = nothing) {
  const { statements } = story;
  return html`
    <section class="result card${story.outcome.lists ? " by-lists" : ""}" data-verdict=${verdictOf(story)}>
      <p class="asked">${asWritten(story.question.text)}</p>
      ${only(statements, "notice").map((statement) => html`<p class="corrects lines">${viewOf(statement)}</p>`)}
      <h2 class="winner"><span>${viewOf(headline(statements))}</span></h2>
      ${aboutDecision(statements).map(remark)} ${story.counts.map(countView)}
      ${more}
    </section>
  `;
}

/** Without what the headline, the picture or the list of rounds says anyway. */
export function aboutDecision(allStatements) {
  const statements = withInlineReasons(allStatements);
  const isRepeated = ({ key }) =>
    key === "charts.lists.holders" ||
    (key === "decision.by_lot" && headline(statements).key.endsWith(".lot")) ||
    (key === "decision.rounds" && only(statements, "rounds").length > 0);
  return without(statements, "verdict", "lead", "notice", "turnout", "trust").filter(
    (statement) => !statement.round && !isRepeated(statement),
  );
}

export function remark(statement) {
  if (statement.topic === "change")
    return notice({ kind: "warn", title: textOf({ ...statement, more: [] }), text: changeLines(statement.more) });
  if (statement.role === "warning") return notice({ kind: "warn", text: viewOf(statement) });
  return html`<p class="remark" data-topic=${statement.topic}>${viewOf(statement)}</p>`;
}

const countView = (count) =>
  html`${count.label ? html`<h3>${count.label}</h3>` : nothing} ${aboutCount(count).map(remark)} ${countPicture(count)}`;

/** Selects what is said of a count, apart from its figures. */
export const aboutCount = ({ statements }) =>
  without(statements, "heading", "caption", "votes", "total", "paper", "trust");

/** Draws the bars of a count, with its totals below them. */
export function countPicture(count) {
  const footnotes = viewOf(...only(count.statements, "caption", "total", "paper"));
  return html`${picture(count)}<p class="soft small">${stageOf(count)} ${footnotes} ${wholeSentence(count)}</p>`;
}

/** A winner's bar may be short of the line, if the picture is not of the last stage of the count. */
function stageOf(story) {
  const { round } = story.deciding;
  return isRunoff(story.question) && round < contestedRounds(story).length ? `${t("charts.round", { round })}.` : "";
}

function picture(story) {
  const { question, result, outcome, deciding } = story;
  if (!outcome.counted) return nothing;
  if (outcome.lists) return listsPicture(story);
  if (result.grades) return gradesPicture(story);
  if (result.pairwise) return duelsPicture(story);
  const { isMotion } = traitsOf(question.method);
  const missed = isMotion && missedCondition(outcome);
  if (missed) return conditionPicture(story, missed);
  return [votesPicture({ ...deciding, threshold: lineAt(question, deciding), isMotion }), goal(story, deciding)];
}

/** The first condition that defeated a motion, if the votes of the main count do not show it. */
function missedCondition({ verdict, conditions = [], heads = null, needed, rounds: [{ standing }] }) {
  if (verdict !== "not_carried") return null;
  if (heads && standing[0].votes >= needed) return { by: "heads", votes: [heads.yes, heads.no], needed: heads.needed };
  return conditions.find((condition) => !condition.met_by.length);
}

function conditionPicture(
  { question, result, deciding, hasShares },
  { by, group = "", votes, needed, whole = result.heads.whole },
) {
  const bars = deciding.bars.slice(0, 2).map((bar) => {
    const own = votes[bar.option];
    return { ...bar, votes: own, had: own, percent: percentBeside(own, whole, [[needed, whole]]) };
  });
  const round = { ...deciding, bars, whole, threshold: needed, isMotion: true };
  const scope = [group, hasShares && t(`condition.by.${by}`)].filter(Boolean).join(", ");
  return [votesPicture(round), goal({ question }, round, scope)];
}

/** A motion's line stands at the share that its rule names. The votes that it takes can be far more: two of two. */
function lineAt(question, { threshold, whole }) {
  const needed = traitsOf(question.method).isMotion && !listsConditions(question) && neededShare(question);
  return needed && threshold ? Math.max((whole * needed.part) / needed.whole, question.rules?.min_yes ?? 0) : threshold;
}

/** What the bars are shares of, where that is not votes. */
const wholeSentence = ({ deciding: { unit, whole } }) =>
  whole && unit === "points" ? t("charts.whole.points", { count: whole }) : "";

/** What the line across the bars is. */
function goalKey({ question: { method, rules }, hasShares = false }) {
  const { isMotion, transfers, quota } = traitsOf(method);
  const needsHalf = transfers && !quota;
  if (isMotion || (rules?.things && !needsHalf)) return "charts.motion.needed";
  if (rules?.needs || rules?.conditions) return "charts.needed";
  return forUnit(needsHalf ? "charts.half" : "charts.quota", hasShares);
}

function goal(story, { threshold, active, digits }, scope = "") {
  if (!threshold) return nothing;
  const mark = svg`<svg class="goal-key" aria-hidden="true"><line x1="50%" x2="50%" y1="0" y2="100%" class="goal" /></svg>`;
  return html`<p class="hint">${mark}${t(goalKey(story), { count: shownThreshold({ threshold, digits }), active })}${scope && ` (${scope})`}</p>`;
}
