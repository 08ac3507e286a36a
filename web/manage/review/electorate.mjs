// @ts-check
// Who can vote, in figures: the votes of a weighted roll, the number behind a quorum, and the other ways to take part.

import { fewest, isFor, readShare } from "../../lib/counting/conditions.mjs";
import { t } from "../../ui/i18n.mjs";

/**
 * @typedef {{name: string, voters: number, weight: number}} Group
 * @typedef {{groups: Group[], decimals?: number}} Electorate `decimals` is the most decimal places that a weight has.
 */

/** @param {Group[]} groups @param {"voters" | "weight"} figure */
const sumOf = (groups, figure) => groups.reduce((sum, group) => sum + group[figure], 0);

/** Says how many a quorum takes, such as 8 of 30. @param {import("./announced-rules.mjs").Question} question @param {Electorate} electorate */
export function quorumFigures(question, { groups, decimals = 0 }) {
  const { quorum, quorum_by: by } = question.rules ?? {};
  const askedGroups = groups.filter(({ name }) => isFor({ groups: question.groups }, name));
  const total = sumOf(askedGroups, by === "weight" ? "weight" : "voters");
  const scale = by === "weight" ? 10 ** decimals : 1;
  const share = readShare(quorum);
  const number = share ? fewest(share, Math.round(total * scale)) / scale : quorum;
  return total ? t("review.quorum.figures", { number, total }) : "";
}

/**
 * States the weights, paper ballots and proxies, if the election has any.
 * @param {{paper?: boolean, proxies?: number}} draft @param {Electorate} electorate
 */
export function electorateSentences({ paper, proxies }, { groups, decimals }) {
  const isWeighted = decimals || groups.some(({ voters, weight }) => voters !== weight);
  const sentences = [
    isWeighted && t("review.weights", { total: sumOf(groups, "weight") }),
    paper && t("review.paper"),
    proxies && t("review.proxies", { number: proxies }),
  ];
  return sentences.filter(Boolean).join(" ");
}
