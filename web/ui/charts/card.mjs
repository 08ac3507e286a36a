// The verdict of a question and its picture: all of a result that a meeting shows.

import { listsConditions } from "../../lib/counting/conditions.mjs";
import { asWritten, notice } from "../components.mjs";
import { t } from "../i18n.mjs";
import { worded } from "../rules.mjs";
import { html, nothing, svg } from "../vendor/lit-html.js";
import { duelsPicture, gradesPicture, votesPicture } from "./bars.mjs";
import { decidedSentence, explanations, rulingSentence } from "./decision.mjs";
import { roundsView } from "./rounds.mjs";
import { contestedRounds, isRunoff, neededShare, storyOf } from "./story.mjs";
import { countedSentence, decisionRemarks, headline, openingSentence, remarks } from "./words.mjs";

/**
 * What there is to tell of each question.
 * @param {{questions: any[], tally: any, outcome: any, at_opening?: any[], annulled?: string | null, decision?: any,
 *   basis?: any[], rounds?: any[], rulings?: any[], notices?: {text: string}[], accounting?: any, in_meeting?: boolean}} results
 * @returns {import("./story.mjs").Story[]}
 */
export function storiesOf(results) {
  const { questions, tally, outcome, annulled, at_opening: others = [], decision, rulings = [], accounting } = results;
  return questions.map((question, at) => {
    const story = {
      ...storyOf(worded(question), tally.questions[at], outcome[at], t("charts.other")),
      atOpening: others[at],
      annulled,
      inMeeting: results.in_meeting,
      notices: results.notices?.map(({ text }) => t("decision.notice", { text })),
      allRounds: results.rounds?.[at],
      basis: results.basis?.[at],
      unfinished: results.basis?.[at]?.unfinished === "possible" ? accounting?.silent : 0,
    };
    if (annulled) return { ...marked(story, []), isChanged: true };
    const ruled = rulings.filter((ruling) => ruling.question === at);
    return decision?.[at] ? withDecision(story, decision[at], ruled) : story;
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

/** One count beside the decision. Whoever won a seat only after this `round` is not marked in it. */
function beside(story, decision, round = Infinity) {
  const { outcome, names } = story;
  const holders = decision.seats.flatMap((seat) => (seat.round > round ? [] : [seat.name]));
  const hasSameWinners =
    holders.length === outcome.winners.length && outcome.winners.every((option) => holders.includes(names[option]));
  return { ...marked(story, holders), decision, isChanged: !hasSameWinners || decision.verdict !== outcome.verdict };
}

/** The count's own verdict stays the headline as long as it says the same, because it has the winner's votes too. */
function withDecision(signed, decision, rulings) {
  const { question, basis, inMeeting } = signed;
  const story = beside(signed, decision);
  const hasReasons = decision.open_seats && signed.outcome.counted;
  const isRetold = story.isChanged || basis?.counts.length || hasReasons || decision.seats.some(({ term }) => term);
  const decided = isRetold ? decidedSentence(question, decision) : "";
  const explained = explanations(question, {
    ...decision,
    rounds: signed.allRounds ? [] : decision.rounds,
    by_lot: decision.by_lot && isRetold,
  });
  const ruled = rulings
    .filter(({ kind, reason, taken_back }) => kind === "tie" || reason || taken_back)
    .map(rulingSentence);
  const counts = (basis?.counts ?? []).map((count) => ({
    ...beside(storyOf(worded(count.question), count.result, count.outcome, t("charts.other")), decision, count.round),
    label: decision.rounds.length > 1 ? t("decision.round", { number: count.round }) : "",
    isRecount: count.is_recount,
    basis: count.is_own ? basis : undefined,
    decided,
    inMeeting,
  }));
  return {
    ...story,
    decided,
    counts,
    explained: [...explained.filter((text) => !ruled.some((sentence) => sentence.startsWith(text))), ...ruled],
  };
}

/** The counts that decided. @param {import("./story.mjs").Story} story @returns {import("./story.mjs").Story[]} */
export const decidingCounts = (story) => (story.counts?.length ? story.counts : [story]);

/** The caveats that could change the decision. @param {import("./story.mjs").Story} story */
export const warnings = (story) => [
  ...(story.atOpening ? [openingSentence(story)] : []),
  ...(story.unfinished ? [t("decision.unfinished", { count: story.unfinished })] : []),
];

/** @param {import("./story.mjs").Story} story */
export const verdictOf = ({ annulled, decision, outcome }) => (annulled ? "annulled" : (decision ?? outcome).verdict);

/** @param {import("./story.mjs").Story} story @param {unknown} more What stands below. */
export function resultCard(story, more = nothing) {
  return html`
    <section class="result card" data-verdict=${verdictOf(story)}>
      <p class="asked">${asWritten(story.question.text)}</p>
      ${story.notices?.map((text) => html`<p class="corrects lines">${text}</p>`)}
      <h2 class="winner">${headline(story)}</h2>
      ${warnings(story).map((text) => notice({ kind: "warn", text }))}
      ${decisionRemarks(story).map(remark)} ${roundsView(story)} ${decidingCounts(story).map(countView)}
      ${more}
    </section>
  `;
}

const remark = (text) => html`<p class="remark">${text}</p>`;

const countView = (count) => html`
  ${count.label ? html`<h3>${count.label}</h3>` : nothing}
  ${remarks({ ...count, annulled: null, explained: [], atOpening: null }).map(remark)} ${picture(count)}
  <p class="soft small">${stageOf(count)} ${countedSentence(count)} ${onPaper(count)} ${wholeSentence(count)}</p>
`;

/** A winner's bar may be short of the line, if the picture is not of the last stage of the count. */
function stageOf(story) {
  const { round } = story.deciding;
  return isRunoff(story.question) && round < contestedRounds(story).length ? `${t("charts.round", { round })}.` : "";
}

/** Where every vote was a hand or a paper, it goes without saying that they decided. A room has seen its hands. */
function onPaper({ outcome: { paper, counted, blank }, inMeeting = false, basis = undefined }) {
  if (!paper) return "";
  const mayMatter = !inMeeting && basis?.paper === "possible" && paper.votes < counted + blank;
  return `${t("decision.paper", { votes: paper.votes })} ${mayMatter ? t("charts.paper.could") : ""}`;
}

function picture(story) {
  const { question, result, outcome, deciding } = story;
  if (!outcome.counted) return nothing;
  if (result.grades) return gradesPicture(story);
  if (result.pairwise) return duelsPicture(story);
  const round = { ...deciding, threshold: lineAt(question, deciding), isMotion: question.method === "motion" };
  return [votesPicture(round), goal(question, deciding)];
}

/** A motion's line stands at the share that its rule names. The votes that it takes can be far more: two of two. */
function lineAt(question, { threshold, whole }) {
  const needed = question.method === "motion" && !listsConditions(question) && neededShare(question);
  return needed && threshold ? (whole * needed.part) / needed.whole : threshold;
}

/** What the bars are shares of, where that is not votes. */
const wholeSentence = ({ deciding: { unit, whole } }) =>
  whole && unit === "points" ? t("charts.whole.points", { count: whole }) : "";

/** What the line across the bars is. In a runoff it is not of the same whole as they are. */
function goalKey({ method, rules }) {
  if (method === "motion" || (rules?.things && method !== "irv")) return "charts.motion.needed";
  if (rules?.needs || rules?.conditions) return "charts.needed";
  return method === "irv" ? "charts.half" : "charts.quota";
}

function goal(question, { threshold, active }) {
  if (!threshold) return nothing;
  const mark = svg`<svg class="goal-key" aria-hidden="true"><line x1="50%" x2="50%" y1="0" y2="100%" class="goal" /></svg>`;
  return html`<p class="hint">${mark}${t(goalKey(question), { count: threshold, active })}</p>`;
}
