// @ts-check
// A decision in sentences: who holds the office, who was passed over and why, or whether the motion stands.
// `reports/decisions.py` says the same in minutes, mails and commands.

import { has, t } from "../i18n.mjs";
import { noneLabel } from "../rules.mjs";
import { figure, isolated, listed } from "./words.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Required<Schemas["Decision"]>} Decision
 * @typedef {Pick<Schemas["Question"], "method" | "rules">} Question
 */

/** Reserves are named only where the rules provide for them, or somebody has left. */
const SEAT_RULES = ["limits", "terms", "replacement"];
const MOST_RESERVES = 10;

/** @param {Question} question @param {Decision} decision */
export function decidedSentence(question, { verdict, seats, open_seats: count, passed_over: passedOver }) {
  if (question.method === "motion" || (["no_quorum", "undecided"].includes(verdict) && !seats.length))
    return t(`charts.verdict.${verdict}`);
  const why = has(`charts.open.${verdict}`) ? t(`charts.open.${verdict}`, { name: noneLabel(question) }) : "";
  if (verdict === "nobody" && !passedOver.length) return t("charts.nobody");
  if (!seats.length) return `${t("charts.unelected")} ${why}`.trim();
  const names = listed(seats.map(({ name, term }) => (term ? `${name} (${term})` : name)));
  const elected = t("charts.elected", { names, count: seats.length });
  return count ? `${elected} ${t("charts.seats.open", { count })} ${why}`.trim() : elected;
}

/** How the decision came about, where the count alone does not show it. @param {Question} question @param {Decision} decision */
export function explanations({ method, rules = {} }, decision) {
  const { rounds, tie, seats, reserves } = decision;
  const accepted = seats.filter((seat) => seat.accepted).map(({ name }) => name);
  const successors = seats.filter(({ replaces }) => replaces);
  const hasReserves = reserves.length && (successors.length || SEAT_RULES.some((rule) => rule in rules));
  const next = [...reserves.slice(0, MOST_RESERVES).map(isolated), ...(reserves.length > MOST_RESERVES ? ["…"] : [])];
  return [
    rounds.length > 1 ? t("decision.rounds", { count: rounds.length }) : "",
    decision.by_ruling && method === "motion" ? t("charts.open.tied") : "", // Only a casting vote changes a motion.
    decision.by_ruling ? t("decision.by_ruling") : "",
    decision.by_lot ? t("decision.by_lot") : "",
    tie && method !== "motion" ? t("decision.tied", { names: listed(tie.candidates) }) : "",
    ...decision.passed_over.map(({ name, reason, detail = "" }) =>
      t(`decision.passed.${reason}`, { name: isolated(name), detail: isolated(detail) }),
    ),
    ...decision.recounts.map(recountSentence),
    ...successors.map(({ name, replaces }) =>
      t("decision.replaces", { name: isolated(name), other: isolated(replaces ?? "") }),
    ),
    accepted.length ? t("decision.accepted", { names: listed(accepted) }) : "",
    hasReserves ? t("decision.reserves", { names: next.join(", ") }) : "",
  ].filter(Boolean);
}

/** @param {Schemas["FurtherCount"]} recount */
function recountSentence({ without, candidates, votes, decimals = 0 }) {
  const final = candidates.map((name, at) => ({ name, count: Number(votes[at]) / 10 ** decimals }));
  const figures = final
    .filter(({ count }) => count)
    .sort((a, b) => b.count - a.count)
    .map(({ name, count }) => `${isolated(name)} (${figure(count, Math.max(2, decimals))})`);
  return t("decision.recount", { names: listed(without), votes: figures.join(", ") });
}

/** What was ruled and why, and whether it was taken back. @param {Schemas["RulingView"]} ruling */
export function rulingSentence({ kind, candidates, chosen, reason, taken_back: back }) {
  const name = listed(candidates);
  const key = kind === "tie" ? "ruling.tie" : kind === "accepted" ? "decision.accepted" : `decision.passed.${kind}`;
  const because = (/** @type {string} */ text) => (text ? [t("charts.annulled.reason", { reason: text })] : []);
  return [
    t(key, { name, names: name, chosen: listed(chosen) }),
    ...because(reason),
    ...(back ? [t("ruling.taken_back"), ...because(back.reason)] : []),
  ].join(" ");
}
