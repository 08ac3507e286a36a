// What a result says, in sentences.

import { blankMeansAbstain } from "../../lib/counting/conditions.mjs";
import { locale, t } from "../i18n.mjs";
import { amount, conditionPhrases, countedBy, majoritySentence, noneLabel } from "../rules.mjs";
import { duels, isSameShare, neededShare } from "./story.mjs";

/** A number as readers write it, with at most `digits` decimals. */
export const figure = (number, digits = 2) => number.toLocaleString(locale(), { maximumFractionDigits: digits });

/** "62.5%" as readers write it; "" for null. The caller has rounded it. */
export const perCent = (percent) =>
  percent === null ? "" : (percent / 100).toLocaleString(locale(), { style: "percent", maximumFractionDigits: 12 });

/** "Ada, Grace and Katherine" */
export const listed = (names) => new Intl.ListFormat(locale(), { type: "conjunction" }).format(names.map(isolated));

/** What a voter wrote, with `?` for whatever could turn the text around it, or is not seen. */
export const tamed = (name) => name.replace(/(?!\u200c|\u200d)[\p{C}\p{Zl}\p{Zp}]/gu, "?");

const RIGHT_TO_LEFT = /[\u0590-\u08ff]/;

/** A name that reads the other way than the sentence keeps its own direction and disturbs nothing around it. */
export function isolated(name) {
  const other = RIGHT_TO_LEFT.test(name) !== (document.documentElement.dir === "rtl");
  return other ? `\u2068${name}\u2069` : name;
}

/** The key of a message that differs for people, who are elected, and things, which are chosen. */
export const forSubject = (key, question) => (question.rules?.things ? `${key}.things` : key);

/** What everybody wants to read first. @param {import("./story.mjs").Story} story */
export function headline(story) {
  if (story.annulled) return t("charts.annulled");
  const first = story.outcome.passed_over.filter(({ most }) => most);
  return [...first.map(writtenSentence), story.decided || verdictSentence(story)].join(" ");
}

function verdictSentence(story) {
  const { question, result, outcome, names, deciding } = story;
  const { winners, runner_up: next, verdict, round } = outcome;
  if (question.method === "motion" || ["no_quorum", "undecided"].includes(verdict))
    return t(`charts.verdict.${verdict}`);
  if (!winners.length && verdict === "nobody" && !question.rules?.things) return t("charts.nobody");
  if (!winners.length) return `${t(forSubject("charts.unelected", question))} ${whyOpen(verdict, question)}`.trim();
  if (winners.length > 1)
    return t(forSubject("charts.elected", question), {
      names: listed(winners.map((option) => names[option])),
      count: winners.length,
    });
  const [name, count] = [isolated(names[winners[0]]), rounded(deciding.bars[0].votes, deciding)];
  // Without the fractions that a transfer leaves.
  const unit = 10 ** outcome.decimals;
  const units = (votes = 0) => Math.floor(Number((votes * unit).toPrecision(15)));
  const behind = deciding.bars.find(({ option }) => option === next)?.votes;
  const margin = Math.max(0, units(deciding.bars[0].votes) - units(behind)) / unit;
  const values = { name, next: isolated(names[next] ?? ""), count, margin, round };
  const isLevel = deciding.tie?.broken_by === "lot" && deciding.unit !== "options_beaten" && !result.grades;
  if (outcome.by_lot) return t(isLevel ? `charts.wins.${deciding.unit}.lot` : "charts.wins.lot", values);
  if (result.grades) return t("charts.wins.grade", { name, grade: question.grades[result.majority[winners[0]].grade] });
  if (result.pairwise) return t(isPreferred(question, result) ? "charts.wins.duels" : "charts.wins.paths", values);
  if (question.method === "star" && margin && next !== null)
    return t("charts.wins.final", { ...values, against: deciding.bars[1].votes });
  if (next === null || !margin) return t(`charts.wins.${deciding.unit}`, values);
  return t(round > 1 ? "charts.wins.round" : `charts.wins.${deciding.unit}.more`, values);
}

/** What the verdict would be with the roll of the opening. @param {import("./story.mjs").Story} story */
export function openingSentence({ atOpening }) {
  const { verdict, of, voters } = atOpening;
  const area = { quorum: "opening", majority: "opening", no_majority: "open" }[verdict] ?? "verdict";
  return t(`charts.opening.${of}`, { voters, verdict: t(`charts.${area}.${verdict}`) });
}

/** For a sentence, which has no room for all the decimals of a transfer. */
const rounded = (votes, { digits }) => Number(votes.toFixed(Math.max(3, digits)));

const whyOpen = (verdict, question) =>
  ["elected", "nobody"].includes(verdict) ? "" : t(`charts.open.${verdict}`, { name: noneLabel(question) });

/** Why the vote was annulled, or how the decision came about. */
export const decisionRemarks = ({ annulled = null, explained = [] }) =>
  annulled ? [t("charts.annulled.reason", { reason: annulled })] : explained;

/** What the headline would be misleading without: a changed roll, majority, quorum, ties, written names, open seats. */
export function remarks(story) {
  const { question, outcome, names } = story;
  const { ties, passed_over: written, winners, open_seats: count } = outcome;
  const { needed, quorum, verdict, turnout } = outcome;
  const majority =
    question.method === "motion"
      ? motionSentence(story)
      : needed !== null && majoritySentence(question, story.inMeeting);
  return [
    ...decisionRemarks(story),
    ...(story.atOpening ? [openingSentence(story)] : []),
    ...withdrawalSentences(story),
    ...conditionSentences(story),
    ...(majority && !outcome.conditions ? [outcome.heads ? t("charts.by.weight", { text: majority }) : majority] : []),
    ...(outcome.heads ? [t("charts.by.heads", outcome.heads)] : []),
    ...[countedBy(question.rules)].filter(Boolean),
    ...(turnout ? [t("charts.groups", { groups: listed(question.groups), ...turnout })] : []),
    ...(quorum ? [quorumSentence(quorum, question.rules.quorum)] : []),
    ...thresholdSentences(story),
    ...ties
      .filter((tie) =>
        tie.broken_by === "open"
          ? !story.decision
          : tie.broken_by === "lot" || (tie.decisive && tie.broken_by !== "ruling"),
      )
      .map((tie) => tieSentence(question, tie, names)),
    ...written.filter(({ most }) => !most).map(writtenSentence),
    ...(winners.length && count && !story.decided
      ? [`${t("charts.seats.open", { count })} ${whyOpen(verdict, question)}`.trim()]
      : []),
  ];
}

/** The figures of each condition that the count lists. @param {import("./story.mjs").Story} story */
function conditionSentences({ question, outcome: { conditions = [] }, names, inMeeting }) {
  return conditionPhrases(conditions, inMeeting).map((condition, at) => {
    const { votes, whole, needed, met_by: metBy } = conditions[at];
    const figures = Object.entries(votes).map(([option, count]) => `${isolated(names[option])} ${figure(count, 9)}`);
    const met = question.method === "motion" ? "charts.condition.met" : "charts.condition.met_by";
    const verdict = t(metBy.length ? met : "charts.condition.unmet", {
      names: listed(metBy.map((option) => names[option])),
    });
    return `${t("charts.condition", { condition, votes: figures.join(" · "), needed, whole })} ${verdict}`;
  });
}

function thresholdSentences({ question: { rules }, result: { abstentions, decimals = 0 } }) {
  const moved = (votes) => Number(`${votes}e-${decimals}`);
  return [
    typeof rules?.min_yes === "number" && t("charts.yes.minimum", { count: rules.min_yes }),
    abstentions && t("charts.abstentions", { votes: moved(abstentions.votes), ceiling: moved(abstentions.ceiling) }),
  ].filter(Boolean);
}

function withdrawalSentences({ outcome: { withdrawn }, names, isRecount = false }) {
  if (!withdrawn?.options.length) return [];
  const who = t("charts.withdrawn", { names: listed(withdrawn.options.map((option) => names[option])) });
  return [withdrawn.votes && !isRecount ? `${who} ${t("charts.withdrawn.votes", { votes: withdrawn.votes })}` : who];
}

/** What rests on the committee's word, and whether that matters. */
export const paperSentence = ({ outcome: { paper }, basis = undefined }) =>
  [
    t("charts.paper", { votes: figure(paper.votes, 9) }),
    ...(basis?.paper === "possible"
      ? [t("charts.paper.could")]
      : basis?.paper === "none"
        ? [t("charts.paper.cannot")]
        : []),
  ].join(" ");

/** "48.3% voted Yes. More than half was needed." Nothing where there is no decision to explain. */
function motionSentence({ question, outcome, inMeeting, deciding: { bars, whole } }) {
  if (!whole || outcome.conditions || ["no_quorum", "undecided"].includes(outcome.verdict)) return "";
  const { needs = ">1/2", of = "yes_no" } = question.rules ?? {};
  const [yes, , abstentions] = bars;
  if (of === "roll" && inMeeting)
    return t("charts.yes.present", { yes: yes.votes, whole, needed: outcome.needed, needs: amount(needs) });
  const limit = neededShare(question);
  const isAtLimit = isSameShare([yes.votes, whole], [limit.part, limit.whole]);
  // No percentage says that exactly two thirds voted Yes.
  const share = isAtLimit && (1000 * limit.part) % limit.whole ? `${limit.part}/${limit.whole}` : perCent(yes.percent);
  const hasAbstentions = blankMeansAbstain(question)
    ? outcome.blank > (outcome.paper?.spoilt ?? 0)
    : abstentions?.votes;
  const ofCast = of === "yes_no" && hasAbstentions ? "charts.yes.abstentions" : "charts.yes";
  const isTie = isAtLimit && !limit.isMore && 2 * limit.part === limit.whole && yes.votes < outcome.needed;
  const needed = isTie ? t("charts.yes.tie") : t("charts.yes.needed", { needs: amount(needs) });
  const voted = t(["roll", "members"].includes(of) ? `charts.yes.${of}` : ofCast, { share });
  return `${voted} ${needed[0].toLocaleUpperCase(locale())}${needed.slice(1)}`;
}

/** A quorum of shares is given as its rule: "more than half" says more than "500.001". */
function quorumSentence({ by, reached, needed }, rule) {
  return t(reached < needed ? "charts.quorum.not" : "charts.quorum", {
    turnout: t(`charts.quorum.${by}`, { count: reached }),
    needed: by === "weight" ? amount(rule) : needed,
  });
}

const writtenSentence = ({ name, votes: count, most }) =>
  t(most ? "charts.written.most" : "charts.written.many", { name: isolated(tamed(name)), count });

/** How many votes were counted, blank or spoilt. The count has spoilt papers among the blank, and not their weight. */
export function countedSentence({ question, outcome: { counted, blank: all, withdrawn, paper = null } }) {
  const keepsLost = ["plurality", "approval", "irv"].includes(question.method); // Others count those votes as blank.
  const blank = all - (keepsLost ? 0 : (withdrawn?.votes ?? 0));
  const spoilt = paper?.spoilt ?? 0;
  const isSeparable = !spoilt || paper.votes === paper.ballots;
  const votes = isSeparable ? blank - spoilt : blank;
  const unmarked = isSeparable && blankMeansAbstain(question) ? "charts.abstained" : "charts.blank";
  return [
    `${t("charts.counted", { count: counted })}.`,
    ...(votes ? [t(unmarked, { votes, count: votes })] : []),
    ...(spoilt ? [t(isSeparable ? "charts.spoilt" : "charts.paper.spoilt", { count: spoilt })] : []),
  ].join(" ");
}

/** Whether more people prefer the winner to each of the others. */
const isPreferred = (question, result) =>
  duels(question, result, result.winners[0]).every(({ votes, against }) => votes > against);

/** What happened in a round of a runoff. */
export function roundSentences({ question, names }, round) {
  if (question.method === "star")
    return [starSentence(question, round), ...(round.tie ? [tieSentence(question, round.tie, names)] : [])];
  // With Meek's method, a round's defeat can be what leaves the last seats to the others.
  if (round.out.length && question.method === "meek")
    return [
      ...leavingSentences(question, round, names),
      ...electedSentences(question, round),
      ...movingSentences(round),
    ];
  return [...electedSentences(question, round), ...leavingSentences(question, round, names), ...movingSentences(round)];
}

const starSentence = (question, { elected, finalists }) =>
  elected.length
    ? t(forSubject("charts.elected", question), { names: listed(elected), count: 1 })
    : t("charts.round.finalists", { names: listed(finalists) });

function electedSentences(question, { elected, bars, threshold, active, digits }) {
  if (!elected.length) return [];
  const about = rounded(threshold, { digits });
  const values = {
    names: listed(elected),
    count: elected.length,
    // Meek's quota may lie just above a whole number, which then does not elect.
    votes: Number.isInteger(about) ? threshold : about,
    active: rounded(active, { digits }),
  };
  const reached = bars.filter(({ name }) => elected.includes(name)).every(({ votes }) => votes >= threshold);
  const isAlone = bars.length === 1; // After a tie between the last two.
  if (question.method === "irv" && !isAlone) return [t("charts.round.majority", values)];
  if (question.rules?.things) return [t("charts.elected.things", values)];
  return [t(reached && question.method !== "irv" ? "charts.round.quota" : "charts.round.left", values)];
}

function leavingSentences(question, { out, collected, spared, tie }, all) {
  if (tie) return [tieSentence(question, tie, all)];
  if (!out.length) return [];
  const names = listed(out);
  if (spared && !collected) return [t("charts.round.instead", { name: spared, names })];
  return [collected ? t("charts.round.collected", { names }) : t("charts.round.out", { names, count: out.length })];
}

function movingSentences({ surplus, moves, digits }) {
  if (!moves.length) return [];
  const gain = ({ name, votes }) => `${name ? isolated(name) : t("charts.idle")} +${figure(votes, digits)}`;
  const text = moves.map(gain).join(", ");
  return [
    surplus
      ? t("charts.round.surplus", { name: isolated(surplus), moves: text })
      : t("charts.round.moves", { moves: text }),
  ];
}

/** How a tie was settled. "None of these" wins one by rule, so no lot decided that. */
function tieSentence({ rules }, { options, chosen, broken_by: by, leaves }, names) {
  const called = (numbers) => listed(numbers.map((option) => names[option]));
  const values = { names: called(options), chosen: called(chosen) };
  const isByRule = by === "lot" && (options.length > 2 ? chosen : options).includes(rules?.none_of_these);
  if (by === "open" || by === "ruling" || isByRule) return t("decision.tied", values);
  if (by === "majority_value") return t("charts.tie.grades", values);
  if (by !== "lot" && by !== "earlier_round") return t(`charts.tie.${by}`, values);
  return t(`charts.tie.${by === "lot" ? "lot" : "earlier"}${leaves ? ".leaves" : ""}`, values);
}

/** Whether the result may still change: [kind of notice, sentence]. `servers`: how many there are, 0 if unknown. */
export function certainty({ status, final, disputed, attestations }, servers = 0) {
  const agreed = attestations.filter(({ agrees }) => agrees).length;
  if (disputed && !final) return ["bad", t("charts.disputed")];
  if (status !== "tallied" || !(final ?? agreed > servers / 2)) return ["warn", t("charts.notyet")];
  return ["good", t("charts.final")];
}
