// @ts-check
// The rules of one question as the organiser confirms them: who votes, what wins, the quorum, and what a tie does.

import { conditionsOf, isOnMainCount, readShare } from "../../lib/counting/conditions.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { isYesNo } from "../../lib/definitions/yes-no.mjs";
import { t } from "../../ui/i18n.mjs";
import { amount, seatSentences, winningSentences } from "../../ui/rules.mjs";
import { tieSentence } from "../contests/ties.mjs";

/** @typedef {Omit<import("#api").Schemas["Question"], "rules"> & {rules?: Record<string, any>}} Question */

/** @param {Question} question */
function ruleSentence(question) {
  const { method, rules = {}, max_choices: count = 1 } = question;
  const sentences = [
    rules.seats > 1 && t(`kind.${rules.things ? "things" : "people"}.count`, { count: rules.seats }).concat("."),
    !traitsOf(method).isMotion && t(`method.${method}`, { count }),
    ...winningSentences(question, false, true),
    ...seatSentences(question),
  ];
  return sentences.filter(Boolean).join(" ");
}

/** @param {Question} question */
function quorumSentence({ rules = {} }) {
  return rules.quorum ? t(`review.quorum.${rules.quorum_by ?? "heads"}`, { needs: amount(rules.quorum) }) : "";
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
 */
export function announcedRules(question, isAboutNominee) {
  const { method, rules, groups = [] } = question;
  const electionTie = isYesNo(question) ? t("review.tie.nominee") : tieSentence({ method, rules });
  const tie = traitsOf(method).isMotion ? motionTieSentence(question, isAboutNominee) : electionTie;
  const rows = [
    [t("review.who"), groups.length ? t("review.groups", { names: groups.join(", ") }) : ""],
    [t("review.rule"), ruleSentence(question)],
    [t("part.quorum"), quorumSentence(question)],
    [t("review.tie"), tie],
  ];
  return rows.filter(([, text]) => text);
}
