// @ts-check
// A decision: who holds the office or whether the motion stands, how that came about, and what happens next.

import { isRecounted } from "../counting/conditions.mjs";
import { isYesNo } from "../definitions/yes-no.mjs";
import { holderStatements, listVerdict } from "./lists.mjs";
import { listed, phrase, state } from "./model.mjs";
import { bracketed, forSubject, noneLabel, shortened, votesOf } from "./names.mjs";
import { roundsHeld } from "./record.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Count, Decision, Question } from "./record.mjs"
 */

const MOST_RESERVES = 10;
export const DEPARTURES = ["declined", "ineligible", "resigned"];
export const VOID = ["no_quorum", "undecided"];

/**
 * `vacant`: so many seats of the position were not on the ballot, because nobody stood for them.
 * `rejected` was the only candidate of the last round, and did not win it.
 * @param {Partial<Question>} question @param {Decision} decision
 */
export function verdictStatement(question, decision, { isAmended = false, vacant = 0, rejected = "" } = {}) {
  if (decision.lists) return state("verdict", "decision", ...listVerdict(question, decision));
  if (isAmended && decision.verdict === "carried" && isMotion(decision))
    return state("verdict", "decision", phrase("charts.verdict.amended"));
  return state("verdict", "decision", ...verdictOn(question, decision, vacant, rejected));
}

/** @param {Decision} decision */
export const departed = ({ passed_over: passedOver = [] }) =>
  passedOver.filter(({ reason }) => DEPARTURES.includes(reason)).map(({ name }) => name);

/** Whether a candidate has lost a vote of Yes and No. @param {Decision} decision */
const rejectsCandidate = ({ verdict, order = [] }) => verdict === "not_carried" && order.length > 0;

/** @param {Partial<Question>} question @param {Decision} decision @param {number} vacant @param {string} rejected */
function* verdictOn(question, decision, vacant, rejected) {
  const { verdict, seats = [], open_seats: open = 0, unfilled = [], order = [] } = decision;
  const awaitsRuling = verdict === "tied" && decision.tie?.decidable;
  if (rejectsCandidate(decision)) {
    yield phrase("charts.not_elected", { name: order[0][0] });
    return;
  }
  if (seats.length) {
    yield phrase(forSubject("charts.elected", question), { names: listed(holders(decision)), count: seats.length });
  } else if (!open || VOID.includes(verdict) || awaitsRuling) {
    yield phrase(`charts.verdict.${verdict}`);
    return;
  } else {
    yield phrase(forSubject("charts.unelected", question));
  }
  // Under the seating rules of version 0.4, the verdict is the only reason.
  const gaps = unfilled.length || !open ? unfilled : [{ reason: verdict, detail: "" }];
  if (!gaps.length) return;
  const named = seats.length ? openSeatNames(decision) : [];
  if (named.length) yield phrase("charts.seats.open.named", { names: listed(named) });
  else if (seats.length || gaps.length > 1)
    yield phrase(forSubject("charts.seats.open", question), { count: open + vacant });
  for (const { reason, detail = "" } of gaps) {
    if (awaitsRuling && reason === "tied") yield phrase("charts.verdict.tied");
    else if (reason === "no_majority" && hasLostLeader(decision)) yield phrase("charts.open.no_majority.remaining");
    else if (reason === "none_of_these" && rejected) yield phrase("charts.open.rejected", { name: rejected });
    else if (!["elected", "nobody"].includes(reason)) yield whyOpen(question, reason, detail, seats.length > 0);
  }
  if (vacant && !named.length)
    yield phrase((decision.rounds?.length ?? 0) > 1 ? "decision.off_ballot" : "decision.vacant");
}

/** @param {Partial<Question>} question @param {string} reason @param {string} detail @param {boolean} hasWinners */
function whyOpen(question, reason, detail, hasWinners) {
  const { options = [] } = question;
  if (reason === "no_majority" && hasWinners) return phrase("charts.open.no_majority.others");
  if (reason === "none_of_these" && isYesNo(question)) return phrase("charts.open.rejected", { name: options[0] });
  return phrase(`charts.${VOID.includes(reason) ? "verdict" : "open"}.${reason}`, {
    name: noneLabel(question),
    detail,
  });
}

/** @param {Partial<Decision>} decision */
const holders = ({ seats = [] }) => seats.map(({ name, term }) => bracketed(name, term));

/** Whether somebody who may have had the majority has left, or was passed over. @param {Decision} decision */
function hasLostLeader({ order = [], rounds = [], seats = [], open_seats: open = 0, passed_over: passed = [] }) {
  const leaders = (rounds.length > 1 ? order : order.slice(0, seats.length + open)).flat();
  return passed.some(({ name }) => leaders.includes(name));
}

/** Empty while it is not settled which of the named seats are held. @param {Partial<Decision>} decision */
function openSeatNames({ seats = [], seat_names: names = [] }) {
  const open = [...names].sort((first, second) => names.indexOf(first) - names.indexOf(second));
  for (const { term } of seats) {
    if (!term || !open.includes(term)) return [];
    open.splice(open.indexOf(term), 1);
  }
  return open;
}

/**
 * How the decision came about, where the count alone does not show it.
 * @param {Question} question @param {Decision} decision @param {Question[]} [rounds] The question as they put it.
 */
export function explanations(question, decision, rounds = []) {
  const phrases = [
    ...openTies(decision),
    ...seating(decision),
    ...acceptances(decision),
    ...(rejectsCandidate(decision) ? [phrase("charts.seat.open")] : []),
    ...reserves(question, decision, rounds),
  ];
  if (roundsHeld(decision) > 1) phrases.unshift(phrase("decision.rounds", { count: roundsHeld(decision) }));
  return [...holderStatements(decision), ...phrases.map((sentence) => state("reason", "decision", sentence))];
}

/** @param {Decision} decision */
const isMotion = ({ seats = [], open_seats: open }) => !(seats.length || open);

/** Tied names come in the order of the lot, which would suggest a ranking. @param {string[]} names */
const sorted = (names) => [...names].sort();

/** @param {Decision} decision */
function* openTies(decision) {
  const { tie: first, ties = [] } = decision;
  if (decision.by_lot) yield phrase("decision.by_lot");
  for (const tie of first && !ties.length ? [first] : ties)
    if (tie.about !== "reserves" && !isMotion(decision) && !decision.lists) yield openTie(tie, decision);
  if (decision.untried_ties) yield phrase("decision.untried_ties");
}

/** @param {Schemas["OpenTie"]} tie @param {Decision} decision */
function openTie({ about = "seats", candidates }, { seat_names: seatNames = [] }) {
  const subject = about === "terms" && seatNames.length ? "seat_names" : about;
  return phrase(subject === "seats" ? "decision.tied" : `decision.tied.${subject}`, {
    names: listed(sorted(candidates)),
  });
}

/** What preceded a departure comes first. @param {Decision} decision */
function* seating(decision) {
  const { seats = [], released = [], passed_over: all = [], seat_names: seatNames = [] } = decision;
  yield* released.map((detail) => phrase("decision.released", { detail }));
  const passed = all.filter((candidate) => !lostAnyway(candidate, decision));
  const leavers = passed.filter(({ reason }) => DEPARTURES.includes(reason));
  const before = leavers.length ? passed.indexOf(leavers[0]) : passed.length;
  const recounts = [...lastRecounts(decision).values()].filter(({ without }) => without.length);
  const later = recounts.filter(({ without }) => leavers.some(({ name }) => without.includes(name)));
  yield* passed.slice(0, before).map(passedOver);
  yield* recounts.filter((recount) => !later.includes(recount)).flatMap(recounted);
  if (decision.by_ruling) {
    if (isMotion(decision) && !leavers.length) yield phrase("charts.open.tied"); // Only a casting vote changes a motion.
    yield phrase("decision.by_ruling");
  }
  yield* passed.slice(before).map(passedOver);
  yield* later.flatMap(recounted);
  if (recounts.some((recount) => fillsVacancy(decision, recount))) yield phrase("decision.kept");
  // With named seats, it is the next holder who takes that place.
  for (const { name, replaces: other } of seats)
    if (other && !seatNames.length) yield phrase("decision.replaces", { name, other });
}

/**
 * Whether a recount followed a departure, and left others in their seats.
 * @param {Decision} decision @param {Schemas["FurtherCount"]} recount
 */
export function fillsVacancy({ seats = [], passed_over: passed = [] }, { result, without }) {
  const followsDeparture = passed.some(({ name, reason }) => DEPARTURES.includes(reason) && without.includes(name));
  return Boolean(result) && followsDeparture && seats.some(({ replaces }) => !replaces);
}

/**
 * Whether the holder of another office finished behind everybody who was elected to this one.
 * @param {Schemas["PassedOver"]} candidate @param {Decision} decision
 */
function lostAnyway({ name, reason }, { open_seats: open, recounts = [], rounds = [], order = [], seats = [] }) {
  if (reason !== "other_office" || open || recounts.length || rounds.length > 1) return false;
  const place = order.findIndex((names) => names.includes(name));
  const ahead = order.slice(0, Math.max(0, place)).flat();
  return seats.every((seat) => ahead.includes(seat.name));
}

/** @param {Schemas["PassedOver"]} candidate */
const passedOver = ({ name, reason, detail = "" }) => phrase(`decision.passed.${reason}`, { name, detail });

/** The one that decided in each round that was counted again, by the round's number. @param {Decision} decision */
export const lastRecounts = ({ recounts = [] }) => new Map(recounts.map((recount) => [recount.round ?? 1, recount]));

/** A recount has its figures here only if there is no result to show in a chart. @param {Schemas["FurtherCount"]} recount */
function recounted({ without, candidates, votes, decimals = 0, result }) {
  const sentence = phrase("decision.recount", { names: listed(without) });
  if (result) return [sentence];
  const figures = candidates
    .map((name, at) => ({ name, figure: votesOf(votes[at], decimals) }))
    .filter(({ figure }) => figure)
    .sort((first, second) => second.figure - first.figure)
    .map(({ name, figure }) => bracketed(name, shortened(figure, Math.max(2, decimals))));
  return [sentence, phrase("decision.recount.votes", { votes: listed(figures, ", ") })];
}

/** @param {Partial<Decision>} decision */
function* acceptances({ seats = [] }) {
  const names = seats.filter(({ accepted }) => accepted).map(({ name }) => name);
  if (names.length) yield phrase("decision.accepted", { names: listed(names) });
}

/**
 * Only if the organiser asked for reserves. Those who are tied share a place.
 * @param {Question} question @param {Decision} decision @param {Question[]} rounds
 */
function* reserves({ method, rules = {} }, decision, rounds) {
  const wanted = Number(rules.reserves ?? (rules.replacement === "next" ? MOST_RESERVES : 0));
  const names = (decision.reserves ?? []).slice(0, wanted);
  if (decision.open_seats || !names.length) return;
  const ties = (decision.ties ?? []).filter(
    ({ about, candidates }) => about === "reserves" && names.some((name) => candidates.includes(name)),
  );
  const shared = new Map(
    ties.flatMap(({ candidates }) => candidates.map((name) => [name, sorted(candidates).join(" = ")])),
  );
  yield phrase("decision.reserves", {
    names: listed([...new Set(names.map((name) => shared.get(name) ?? name))], ", "),
  });
  if (Array.isArray(rules.limits) && rules.limits.length) yield phrase("decision.reserves.limits");
  if ([{ method, rules }, ...rounds].some((round) => isRecounted({ rules: {}, ...round })))
    yield phrase("decision.reserves.recount");
  yield* ties.map((tie) => openTie(tie, decision));
}

/**
 * What it takes to settle whatever is still open after the `last` count.
 * If a ruling has called for a new vote, the verdict says so. That vote is no runoff.
 * @param {Count} last @param {Decision} decision
 */
export function* nextSteps(last, decision, vacant = 0) {
  const { verdict, tie, unfilled = [], runoff = [] } = decision;
  const needsRound = verdict !== "new_vote" && unfilled.some((gap) => gap.next_step === "further_round");
  const isLatest = last.round >= roundsHeld(decision);
  if (tie?.decidable) yield state("reason", "next", phrase("decision.next.ruling"));
  else if (VOID.includes(verdict)) yield state("reason", "next", phrase("charts.open.new_vote"));
  else if (needsRound && runoff.length > 1)
    yield state("reason", "next", phrase("decision.next.runoff", { names: listed(sorted(runoff)) }));
  else if (needsRound) yield state("reason", "next", phrase("charts.open.new_vote"));
  else if (verdict === "not_carried" && isLatest && last.question.rules?.further_rounds)
    yield state("reason", "next", phrase("decision.next.repeat"));
  else if (decision.lists && decision.open_seats) yield state("reason", "next", phrase("charts.lists.next"));
  if (vacant && unfilled.some((gap) => gap.next_step !== "new_election"))
    yield state("reason", "next", phrase("decision.next.vacant"));
}

/**
 * States what the rulings on a question add to its decision. Of a departure that it tells, that is the reason.
 * @param {Schemas["RulingView"][]} rulings @param {number} number @param {Partial<Decision>} [decision]
 */
export const rulingStatements = (rulings, number, decision) =>
  rulings
    .filter((ruling) => ruling.question === number && (ruling.kind === "tie" || ruling.reason || ruling.taken_back))
    .map((ruling) => {
      const [name] = ruling.candidates;
      const isTold = decision?.passed_over?.some((leaver) => leaver.name === name && leaver.reason === ruling.kind);
      if (!isTold || ruling.taken_back) return rulingStatement(ruling);
      return state("reason", "history", phrase("ruling.reason", { name, reason: ruling.reason }));
    });

/** @param {Schemas["RulingView"]} ruling */
function rulingStatement({ kind, candidates, chosen, reason, taken_back: takenBack }) {
  const names = listed(sorted(candidates));
  const key = { tie: "ruling.tie", accepted: "decision.accepted" }[String(kind)] ?? `decision.passed.${kind}`;
  const phrases = [
    phrase(key, { name: kind === "tie" ? names : candidates[0], names, chosen: listed(chosen) }),
    ...because(reason),
  ];
  if (takenBack) phrases.push(phrase("ruling.taken_back"), ...because(takenBack.reason));
  return state("reason", kind === "tie" && !takenBack ? "ruling" : "history", ...phrases);
}

/** @param {string} reason */
const because = (reason) => (reason ? [phrase("charts.annulled.reason", { reason })] : []);

/**
 * The verdict on a position that needed no vote. Somebody who has resigned was elected all the same.
 * If nobody got a seat in this way, other seats of the position may be on the ballot, and may stay open too.
 * @param {Partial<Decision>} decision
 */
export function unopposedStatement(decision) {
  const { seats = [], passed_over: gone = [], open_seats: count = 0 } = decision;
  const named = openSeatNames(decision);
  if (!(seats.length || gone.length || named.length))
    return state("verdict", "decision", phrase("decision.no_candidate", { count }));
  const resigned = gone.filter(({ reason }) => reason === "resigned").map(({ name }) => name);
  const elected = [...holders(decision), ...resigned];
  const phrases = elected.length ? [phrase("decision.unopposed", { names: listed(elected) })] : [];
  phrases.push(...acceptances(decision), ...gone.map(passedOver));
  if (named.length) phrases.push(phrase("charts.seats.open.named", { names: listed(named) }));
  else if (count) phrases.push(phrase("charts.seats.open", { count }));
  if (count > gone.length)
    phrases.push(phrase(decision.seats?.length || gone.length ? "decision.vacant" : "decision.off_ballot"));
  return state("verdict", "decision", ...phrases);
}
