// @ts-check
// An election by lists: each list's seats and people, and how the count shared the seats.

import { inHundredths, readShare } from "../counting/conditions.mjs";
import { listed, percentage, phrase, requiredShare, state } from "./model.mjs";
import { bracketed, candidatesOf, listsIn, optionList, percentBeside, votesOf } from "./names.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Value } from "./model.mjs"
 * @import { Count, Decision, Question } from "./record.mjs"
 * @typedef {Pick<Count, "question" | "outcome">} ListCount
 */

/** Gives each list's seats, and says why any are open. @param {Partial<Question>} question @param {Decision} decision */
export function* listVerdict(question, decision) {
  const { verdict, lists = [], open_seats: open = 0, tie, unfilled = [] } = decision;
  if (verdict === "no_quorum") {
    yield phrase("charts.verdict.no_quorum");
    return;
  }
  const seated = lists.filter(({ seats }) => seats).sort((first, second) => second.seats - first.seats);
  const vacant = lists.reduce((sum, entry) => sum + vacancies(entry), 0);
  const unassigned = open - vacant;
  if (seated.length) {
    yield phrase("charts.lists.seats", { seats: listed(seated.map(({ name, seats }) => bracketed(name, seats))) });
    if (unassigned && !tie) yield phrase("charts.seats.open", { count: open });
    else if (vacant) yield phrase("charts.lists.vacancies", { count: vacant });
  } else if (!tie) yield phrase("charts.unelected");
  if (tie)
    yield phrase("charts.lists.open.tied", { names: listed(listsWith(question, tie.candidates)), count: tie.seats });
  else if (unfilled.length && unassigned) yield phrase(`charts.lists.open.${unfilled[0].reason}`);
}

/** @param {Schemas["ListSeats"]} entry */
const vacancies = ({ seats, holders }) => seats - holders.length;

/** Returns the names of these people's lists, in the ballot's order. @param {Partial<Question>} question @param {string[]} people */
export function listsWith(question, people) {
  const lists = listsIn(question).filter(({ candidates }) => people.some((name) => candidates.includes(name)));
  return lists.length ? lists.map(({ name }) => name) : people;
}

/** Names each list's holders and reserves, and the lists that cannot fill their seats. @param {Decision} decision */
export function* holderStatements({ lists = [] }) {
  for (const entry of lists) {
    const { name: list, holders, reserves } = entry;
    const next = reserves.length ? [phrase("charts.lists.reserves", { names: listed(reserves, ", ") })] : [];
    if (holders.length)
      yield state("reason", "decision", phrase("charts.lists.holders", { list, names: listed(holders) }), ...next);
    if (vacancies(entry))
      yield state("reason", "decision", phrase("charts.lists.short", { list, count: vacancies(entry) }));
  }
}

/**
 * Puts the lists in the place of their next people, whom a ruling on a tie names.
 * @param {Question} question @param {Schemas["RulingView"]} ruling
 */
export function betweenLists(question, ruling) {
  if (ruling.kind !== "tie") return ruling;
  return { ...ruling, candidates: listsWith(question, ruling.candidates), chosen: listsWith(question, ruling.chosen) };
}

/** States the formula, the threshold, the seats that passed on, and the ties. @param {Count} count @param {Decision} decision */
export function* apportionmentStatements(count, decision) {
  const { question, outcome } = count;
  const { formula, threshold } = question.rules ?? {};
  if ([outcome.verdict, decision.verdict].includes("no_quorum")) return;
  yield state("reason", "count", phrase(`charts.lists.formula.${formula}`));
  if (threshold !== undefined) {
    const below = (outcome.lists ?? []).filter(({ admitted }) => !admitted).map(({ option }) => option);
    const missed = below.length ? [phrase("charts.lists.missed", { names: optionList(question, below) })] : [];
    const needs = requiredShare(inHundredths(String(threshold)));
    yield state("reason", "count", phrase("charts.lists.threshold", { needs }), ...missed);
  }
  for (const { name } of passingOn(count))
    yield state("reason", "count", phrase("charts.lists.passed_on", { list: name }));
  if (outcome.ties.length) yield state("reason", "count", ...tiePhrases(count, decision));
  yield* seatsByPosition(count, decision);
}

/** Names each list's last holder, if the first reserve has equally many personal votes. @param {Count} count @param {Decision} decision */
function* seatsByPosition({ question, outcome }, { lists = [] }) {
  const votes = new Map(outcome.rounds[0].standing.map((line) => [question.options[line.option], line.votes]));
  for (const { name: list, holders, reserves } of lists) {
    const name = holders[holders.length - 1];
    const [other] = reserves;
    if (other && votes.has(other) && votes.get(name) === votes.get(other))
      yield state("reason", "count", phrase("charts.lists.order", { name, other, list }));
  }
}

/** Returns what divides the votes of a list that has `won` so many seats. @param {Question} question @param {number} won */
export const divisorOf = ({ rules }, won) => (rules?.formula === "sainte_lague" ? 2 * won + 1 : won + 1);

/** Returns the lists whose next claim is stronger than one that won, but which had nobody left for it. @param {Count} count */
function passingOn({ question, result: { lists = [] } }) {
  if (question.rules?.exhausted !== "pass_on") return [];
  /** @param {number} votes @param {number} won */
  const scaled = (votes, won) => BigInt(votes) * BigInt(divisorOf(question, won));
  return listsIn(question).filter((_, place) => {
    const { votes, seats, admitted } = lists[place];
    return (
      admitted && lists.some((other) => other.seats && scaled(votes, other.seats - 1) > scaled(other.votes, seats))
    );
  });
}

/** @param {Count} count @param {Decision} decision */
function* tiePhrases(count, decision) {
  const { question, outcome } = count;
  const [tie] = outcome.ties;
  const names = optionList(question, tie.options);
  const chosen = optionList(question, tie.chosen);
  if (tie.broken_by === "lot") {
    yield* [phrase("charts.tie.lot", { names, chosen }), phrase("charts.lot.computer")];
    return;
  }
  yield phrase("charts.lists.tie", { names });
  const exhausted = tie.options.filter((option) => hasRunOut(count, decision, option));
  if (tie.broken_by === "more_votes") yield phrase("charts.lists.tie.more_votes", { names: chosen });
  else if (exhausted.length)
    yield phrase("charts.lists.tie.candidate_left", { names: optionList(question, exhausted) });
}

/**
 * Tells whether a tied list did not get the seat, and has nobody for it.
 * @param {Count} count @param {Decision} decision @param {number} option
 */
function hasRunOut({ question, outcome }, { lists = [], passed_over: departures = [] }, option) {
  const [tie] = outcome.ties;
  if (tie.broken_by !== "open") return !tie.chosen.includes(option);
  const place = option - question.options.length;
  const withdrawn = (outcome.withdrawn?.options ?? []).map((person) => question.options[person]);
  const leavers = [...withdrawn, ...departures.map(({ name }) => name)];
  const standing = listsIn(question)[place].candidates.filter((name) => !leavers.includes(name));
  return standing.length <= lists[place].seats && lists[place].seats === outcome.lists?.[place].seats;
}

/** Adds up the votes of these lists. @param {Schemas["ListOutcome"][]} lists */
export const totalOf = (lists, decimals = 0) =>
  votesOf(
    lists.reduce((sum, { votes }) => sum + Math.round(votes * 10 ** decimals), 0),
    decimals,
  );

/** Returns the votes of all lists. @param {ListCount} count */
export const allVotes = ({ outcome }) => totalOf(outcome.lists ?? [], outcome.decimals);

/**
 * Returns a list's share of all votes, with enough decimals to tell it from the threshold.
 * @param {ListCount} count @param {Schemas["ListOutcome"]} entry
 */
export function listPercent(count, { votes }) {
  const threshold = readShare(count.question.rules?.threshold);
  return percentBeside(votes, allVotes(count), threshold ? [[threshold.part, threshold.whole]] : []);
}

/** Gives the votes of every list, the most first. @param {Count} count @param {Value} label */
export function listFigures(count, label) {
  const names = candidatesOf(count.question);
  const figures = byVotes(count).map((entry) =>
    listed([names[entry.option], bracketed(entry.votes, percentage(listPercent(count, entry)))], ": "),
  );
  return phrase("charts.standing", { label, figures: listed(figures, " · ") });
}

/** @param {ListCount} count */
export const byVotes = ({ outcome }) => [...(outcome.lists ?? [])].sort((first, second) => second.votes - first.votes);
