// What each counting method asks of a question and of an answer. A voter's program needs this, and not the counts.

import { MOST_VOTES } from "./conditions.mjs";
import {
  allOptionsFlaw,
  areMarks,
  areNumbers,
  lines,
  longestMarks,
  longestNumbers,
  MOST_POINTS,
  maxChoicesFlaw,
  rulesFlaw,
  seatsRule,
  widest,
} from "./limits.mjs";
import { LIST_FORMS } from "./list-rules.mjs";

export const OVERVOTED = -2;
export const STARS = 5;
const MOST_COMPARED = 100;
const MOST_GRADES = 20;

/** Options that are marked or ranked, at most `limit(question)` of them. */
const marks = (limit) => ({
  form: "list",
  questionFlaw: (question) => maxChoicesFlaw(question, limit(question)) || rulesFlaw(question, seatsRule(question)),
  isAnswer: areMarks,
  longest: longestMarks,
});

/** A number for each option, from `first` to `last(question)`. `flaw` says what else is wrong with a question. */
const numbers = (form, first, last, { rules = {}, flaw = null } = {}) => ({
  form,
  questionFlaw: (question) =>
    allOptionsFlaw(question) || rulesFlaw(question, { ...rules, ...seatsRule(question) }) || (flaw?.(question) ?? ""),
  isAnswer: (question, answer) => areNumbers(question, answer, first, last(question)),
  longest: (question) => longestNumbers(question, last(question)),
});

const irv = {
  form: "list",
  questionFlaw: (question) =>
    maxChoicesFlaw(question, lines(question)) ||
    rulesFlaw(question, {
      max_skipped_ranks: [0, question.maxChoices],
      overvote_skips: "truth",
      repeat_exhausts: "truth",
      batch_elimination: "truth",
      drop_in_round_1: [0, question.options.length - 1],
    }),
  isAnswer: ({ maxChoices, options }, answer) =>
    answer.length <= maxChoices && answer.every((rank) => OVERVOTED <= rank && rank < options.length),
  longest: ({ options, maxChoices }) => Array(maxChoices).fill(widest(options.length - 1)),
};

/** The points of each rank, from the first down. @returns {number[]} */
export const pointsOf = ({ rules, maxChoices }) =>
  rules.points ?? Array.from({ length: maxChoices }, (_, rank) => maxChoices - rank);

function bordaFlaw(question) {
  const flaw =
    maxChoicesFlaw(question, lines(question)) || rulesFlaw(question, { ...seatsRule(question), points: Array.isArray });
  if (flaw) return flaw;
  const points = pointsOf(question);
  const isFalling = points.every(
    (worth, rank) => Number.isInteger(worth) && 0 <= worth && worth <= (points[rank - 1] ?? MOST_POINTS),
  );
  return isFalling && points[0] > 0 && points.length <= question.options.length && !question.writeIns
    ? ""
    : "rule points";
}

/** 3 or "3/2" as [3n, 1n] or [3n, 2n]; null for anything else, and for less than 1. */
export function readRatio(ratio) {
  const found = typeof ratio !== "object" && /^([1-9]\d{0,3})(?:\/([1-9]\d{0,3}))?$/.exec(ratio);
  const [more, fewer] = found ? [BigInt(found[1]), BigInt(found[2] ?? 1)] : [0n, 1n];
  return more >= fewer ? [more, fewer] : null;
}

const SCHULZE_RULES = {
  unranked: (word) => ["last", "no_opinion"].includes(word),
  default_option: (name, { options, rules }) =>
    options.includes(name) && (options[rules.none_of_these] ?? name) === name,
  option_quorum: (votes, { rules }) =>
    "default_option" in rules && Number.isInteger(votes) && 1 <= votes && votes <= MOST_VOTES,
  ratios: (ratios, { options, rules }) =>
    "default_option" in rules &&
    typeof ratios === "object" &&
    !Array.isArray(ratios) &&
    Object.entries(ratios).every(
      ([name, ratio]) => options.includes(name) && name !== rules.default_option && readRatio(ratio),
    ),
};

function motionFlaw(question) {
  const { options, maxChoices, writeIns } = question;
  if (![2, 3].includes(options.length) || maxChoices !== 1 || writeIns) return "a motion has yes, no and abstain";
  return rulesFlaw(question, {});
}

export const FORMS = {
  plurality: marks(() => 1),
  approval: marks(lines),
  irv,
  stv: marks(lines),
  meek: marks(lines),
  schulze: numbers("ranks", 1, ({ options }) => options.length, {
    rules: SCHULZE_RULES,
    flaw: ({ options }) => (options.length > MOST_COMPARED ? "too many options" : ""),
  }),
  majority_judgement: numbers("grades", 0, ({ grades }) => grades.length - 1, {
    flaw: ({ grades }) => (2 <= grades.length && grades.length <= MOST_GRADES ? "" : "the number of grades"),
  }),
  score: numbers("points", 0, ({ rules }) => rules.max_score ?? 10, { rules: { max_score: [1, MOST_POINTS] } }),
  star: numbers("points", 0, () => STARS),
  motion: { ...marks(() => 1), questionFlaw: motionFlaw },
  borda: { ...marks(lines), questionFlaw: bordaFlaw },
  ...LIST_FORMS,
};
