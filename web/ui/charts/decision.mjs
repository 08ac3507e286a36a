// @ts-check
// A decision in sentences: who holds the office, who was passed over and why, or whether the motion stands.
// `reports/decisions.py` has the wording for everything else, and this is its port.

import { isRecounted } from "../../lib/counting/conditions.mjs";
import { has, t } from "../i18n.mjs";
import { noneLabel } from "../rules.mjs";
import { figure, forSubject, isolated, listed } from "./words.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Required<Schemas["Decision"]>} Decision
 * @typedef {Pick<Schemas["Question"], "method" | "rules">} Question
 */

const MOST_RESERVES = 10;
const DEPARTURES = ["declined", "ineligible", "resigned"];
const VOID = ["no_quorum", "undecided"];

/** @param {Question} question @param {Decision} decision */
export function decidedSentence(question, decision) {
  const { verdict, seats, open_seats: open, unfilled = [] } = decision;
  const awaitsRuling = verdict === "tied" && decision.tie?.decidable;
  if (!seats.length && (!open || VOID.includes(verdict) || awaitsRuling)) return t(`charts.verdict.${verdict}`);
  // Elections under the seating rules of version 0.4 have no reason but their verdict.
  const gaps = unfilled.length || !open ? unfilled : [{ seats: open, reason: verdict, detail: "" }];
  const names = listed(seats.map(seatLabel));
  const sentences = [
    t(forSubject(seats.length ? "charts.elected" : "charts.unelected", question), { names, count: seats.length }),
  ];
  const named = seats.length ? openSeatNames(decision) : [];
  if (named.length) sentences.push(t("charts.seats.open.named", { names: listed(named) }));
  for (const { seats: count, reason, detail = "" } of gaps) {
    if (!named.length && (seats.length || gaps.length > 1))
      sentences.push(t(forSubject("charts.seats.open", question), { count }));
    const isVerdict = VOID.includes(reason) || (awaitsRuling && reason === "tied");
    const key = `charts.${isVerdict ? "verdict" : "open"}.${reason}`;
    if (has(key)) sentences.push(t(key, { name: noneLabel(question), detail: isolated(detail) }));
  }
  return sentences.join(" ");
}

/** @param {{name: string, term?: string | null}} seat */
export const seatLabel = ({ name, term }) => (term ? `${isolated(name)} (${term})` : name);

/** Empty while it is not settled which of the named seats are held. @param {Partial<Decision>} decision */
export function openSeatNames({ seats = [], seat_names: names = [] }) {
  const open = [...names];
  for (const { term } of seats) {
    if (!term || !open.includes(term)) return [];
    open.splice(open.indexOf(term), 1);
  }
  return open;
}

/**
 * How the decision came about, where the count alone does not show it. What preceded a departure comes first.
 * @param {Question} question @param {Decision} decision
 */
export function explanations(question, decision) {
  const { rounds, tie, ties = [], seats, released = [], seat_names: seatNames = [] } = decision;
  const isMotion = !(seats.length || decision.open_seats);
  const accepted = seats.filter((seat) => seat.accepted).map(({ name }) => name);
  // With named seats, it is the next holder who takes the place of somebody who leaves.
  const successors = seatNames.length ? [] : seats.filter(({ replaces }) => replaces);
  const leavers = decision.passed_over.filter(({ reason }) => DEPARTURES.includes(reason));
  const passed = decision.passed_over.map(({ name, reason, detail = "" }) =>
    t(`decision.passed.${reason}`, { name: isolated(name), detail: isolated(detail) }),
  );
  const before = leavers.length ? decision.passed_over.indexOf(leavers[0]) : passed.length;
  const recounts = [...lastRecounts(decision).values()].filter(({ without }) => without.length);
  /** @param {Schemas["FurtherCount"]} recount */
  const isAfterDeparture = ({ without }) => leavers.some(({ name }) => without.includes(name));
  const fillsVacancy =
    seats.some(({ replaces }) => !replaces) && recounts.some((recount) => recount.result && isAfterDeparture(recount));
  return [
    rounds.length > 1 ? t("decision.rounds", { count: rounds.length }) : "",
    decision.by_lot ? t("decision.by_lot") : "",
    ...(tie && !ties.length ? [tie] : ties)
      .filter(({ about }) => !isMotion && about !== "reserves")
      .map(({ about, candidates }) =>
        tieSentence({ about: about === "terms" && seatNames.length ? "seat_names" : about, candidates }),
      ),
    decision.untried_ties ? t("decision.untried_ties") : "",
    ...released.map((limit) => t("decision.released", { detail: isolated(limit) })),
    ...passed.slice(0, before),
    ...recounts.filter((recount) => !isAfterDeparture(recount)).map(recountSentence),
    decision.by_ruling && isMotion ? t("charts.open.tied") : "", // Only a casting vote changes a motion.
    decision.by_ruling ? t("decision.by_ruling") : "",
    ...passed.slice(before),
    ...recounts.filter(isAfterDeparture).map(recountSentence),
    fillsVacancy ? t("decision.kept") : "",
    ...successors.map(({ name, replaces }) =>
      t("decision.replaces", { name: isolated(name), other: isolated(replaces ?? "") }),
    ),
    accepted.length ? t("decision.accepted", { names: listed(accepted) }) : "",
    ...reserveSentences(question, decision),
  ].filter(Boolean);
}

/** Tied names come in the order of the lot, which would suggest a ranking. @param {string[]} names */
const sorted = (names) => [...names].sort();

/** @param {{about?: string, candidates: string[]}} tie */
const tieSentence = ({ about = "seats", candidates }) =>
  t(about === "seats" ? "decision.tied" : `decision.tied.${about}`, { names: listed(sorted(candidates)) });

/** Only if the organiser asked for reserves. Those who are tied share a place. @param {Question} question @param {Decision} decision */
function reserveSentences({ method, rules = {} }, { reserves, open_seats: open, ties = [] }) {
  const names = reserves.slice(0, Number(rules.reserves ?? (rules.replacement === "next" ? MOST_RESERVES : 0)));
  if (open || !names.length) return [];
  const level = ties.filter(
    ({ about, candidates }) => about === "reserves" && names.some((name) => candidates.includes(name)),
  );
  const places = names.map((name) => level.find(({ candidates }) => candidates.includes(name))?.candidates ?? [name]);
  const order = new Set(places.map((place) => sorted(place).map(isolated).join(" = ")));
  const limits = Array.isArray(rules.limits) && rules.limits.length ? [t("decision.reserves.limits")] : [];
  const recount = isRecounted({ method, rules }) ? [t("decision.reserves.recount")] : [];
  return [t("decision.reserves", { names: [...order].join(", ") }), ...limits, ...recount, ...level.map(tieSentence)];
}

/** The one that decided in each round that was counted again, by the round's number. @param {Decision} decision */
export const lastRecounts = ({ recounts }) => new Map(recounts.map((recount) => [recount.round ?? 1, recount]));

/** It has the figures only if there is no result to show in a chart. @param {Schemas["FurtherCount"]} recount */
function recountSentence({ without, candidates, votes, decimals = 0, result }) {
  const sentence = t("decision.recount", { names: listed(without) });
  if (result) return sentence;
  const final = candidates.map((name, at) => ({ name, count: Number(votes[at]) / 10 ** decimals }));
  const figures = final
    .filter(({ count }) => count)
    .sort((a, b) => b.count - a.count)
    .map(({ name, count }) => `${isolated(name)} (${figure(count, Math.max(2, decimals))})`);
  return `${sentence} ${t("decision.recount.votes", { votes: figures.join(", ") })}`;
}

/** What was ruled and why, and whether it was taken back. @param {Schemas["RulingView"]} ruling */
export function rulingSentence({ kind, candidates, chosen, reason, taken_back: back }) {
  const name = listed(sorted(candidates));
  const key = kind === "tie" ? "ruling.tie" : kind === "accepted" ? "decision.accepted" : `decision.passed.${kind}`;
  const because = (/** @type {string} */ text) => (text ? [t("charts.annulled.reason", { reason: text })] : []);
  return [
    t(key, { name, names: name, chosen: listed(chosen) }),
    ...because(reason),
    ...(back ? [t("ruling.taken_back"), ...because(back.reason)] : []),
  ].join(" ");
}
