// @ts-check
// The rules of one question as the organiser confirms them: who votes, what wins, the quorum, and what a tie does.

import { conditionsOf, isOnMainCount, readShare } from "../../lib/counting/conditions.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { isYesNo } from "../../lib/definitions/yes-no.mjs";
import { t } from "../../ui/i18n.mjs";
import {
  amount,
  noneLabel,
  quorumSentence as quorumOnBallot,
  seatSentences,
  winningSentences,
} from "../../ui/rules.mjs";
import { tieSentence } from "../contests/ties.mjs";
import { quorumFigures } from "./electorate.mjs";

/** @import { Electorate } from "./electorate.mjs" */
/** @typedef {Omit<import("#api").Schemas["Question"], "rules"> & {rules?: Record<string, any>}} Question */

/** @param {Question} question */
function ruleSentence(question) {
  const { method, rules = {}, max_choices: count = 1 } = question;
  const sentences = [
    rules.seats > 1 && t(`kind.${rules.things ? "things" : "people"}.count`, { count: rules.seats }).concat("."),
    !traitsOf(method).isMotion && t(`method.${method}`, { count }),
    ...winningSentences(question, false, true),
    ...markSentences(question),
    ...seatSentences(withUsualRunoff(question)),
    ...openSeatSentences(question),
  ];
  return sentences.filter(Boolean).join(" ");
}

/** Adds the runoff that follows a missed majority unless the rules announce other rounds. @param {Question} question */
function withUsualRunoff(question) {
  const hasRunoff = !traitsOf(question.method).isMotion && !isYesNo(question) && conditionsOf(question).length > 0;
  return hasRunoff ? { ...question, rules: { further_rounds: [{}], ...question.rules } } : question;
}

/** Says what a voter can mark, and how unusual marks count. @param {Question} question */
function markSentences(question) {
  const { method, options, rules = {}, max_choices: ranks, grades = [], write_ins: writeIns, declared = [] } = question;
  const switches = ["overvote_skips", "repeat_exhausts", "batch_elimination"].filter((rule) => rules[rule]);
  const numbers = ["max_score", "max_skipped_ranks"].filter((rule) => rule in rules);
  return [
    ["order", "levels"].includes(traitsOf(method).marking) &&
      ranks < options.length &&
      t("review.ranks", { number: ranks }),
    grades.length > 0 && t("review.grades", { names: grades.join(", ") }),
    writeIns && t("review.write_ins", { number: writeIns }),
    declared.length > 0 && t("review.declared", { names: declared.join(", ") }),
    ...[...numbers, ...switches].map((rule) => t(`review.rule.${rule}`, { number: rules[rule] })),
    "drop_in_round_1" in rules && t("review.dropped", { name: [...options, ...declared][rules.drop_in_round_1] }),
  ];
}

/** Says when a seat stays open, and who may move up. @param {Question} question */
function openSeatSentences(question) {
  const { rules = {} } = question;
  /** @type {{name: string, at_least?: number, unfilled?: string}[]} */
  const limits = rules.limits ?? [];
  const reservations = limits.filter((limit) => limit.at_least);
  return [
    ...reservations.map(({ name, unfilled }) =>
      t(unfilled === "release" ? "review.released" : "review.kept", { name }),
    ),
    "none_of_these" in rules && !isYesNo(question) && t("review.none", { name: noneLabel(question) }),
    rules.reserves && t("review.reserves", { number: rules.reserves }),
  ];
}

/** @param {Question} question @param {Electorate} electorate */
function quorumSentence(question, electorate) {
  const { quorum, quorum_by: by = "heads", quorum_of: base } = question.rules ?? {};
  if (!quorum) return "";
  const rule =
    base === "members" ? quorumOnBallot(question.rules) : t(`review.quorum.${by}`, { needs: amount(quorum) });
  return `${rule} ${quorumFigures(question, electorate)}`.trim();
}

/** Says what becomes of a motion whose votes are level, or exactly at its majority. @param {Question} question @param {boolean} isAboutNominee */
function motionTieSentence(question, isAboutNominee) {
  const { rules = {} } = question;
  if (rules.ties) return t("rule.ties.decide");
  const conditions = conditionsOf(question);
  const shares = conditions
    .filter((condition) => isOnMainCount(question, condition))
    .flatMap(({ needs }) => readShare(needs) ?? []);
  const qualified = shares.filter(({ part, whole }) => 2 * part > whole);
  if (conditions.length === 1 && qualified.length && qualified[0].part < qualified[0].whole) {
    const [{ part, whole, isMore }] = qualified;
    return t(isMore ? "review.tie.exact.fails" : "review.tie.exact", { share: `${part}/${whole}` });
  }
  const halves = shares.filter(({ part, whole }) => 2 * part === whole);
  const fails = qualified.length > 0 || halves.some(({ isMore }) => isMore || !rules.conditions);
  if (!fails) return t("review.tie.by_rule");
  return t(isAboutNominee ? "review.tie.nominee" : "review.tie.motion");
}

/**
 * Returns pairs of a term and its sentences.
 * @param {Question} question @param {boolean} isAboutNominee Whether a Yes elects somebody.
 * @param {Electorate} [electorate]
 */
export function announcedRules(question, isAboutNominee, electorate = { groups: [] }) {
  const { method, rules, groups = [] } = question;
  const electionTie = isYesNo(question) ? t("review.tie.nominee") : tieSentence({ method, rules });
  const tie = traitsOf(method).isMotion ? motionTieSentence(question, isAboutNominee) : electionTie;
  const rows = [
    [t("review.who"), groups.length ? t("review.groups", { names: groups.join(", ") }) : ""],
    [t("review.rule"), ruleSentence(question)],
    [t("part.quorum"), quorumSentence(question, electorate)],
    [t("review.tie"), tie],
  ];
  return rows.filter(([, text]) => text);
}
