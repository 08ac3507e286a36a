// What a result means (docs/reference/counting.md, "The outcome"). A node says it beside the tally; this is for a count made here.

import { conditionsOf, isByHeads, isOnMainCount } from "./conditions.mjs";
import { listOutcomes } from "./list-outcome.mjs";
import { favoured, sum, swayed } from "./method.mjs";
import { exactly, percent } from "./percent.mjs";
import { traitsOf } from "./traits.mjs";

/** One for each question of a count document, with what rests on the committee's word. */
export const outcomesOf = (questions, tally) =>
  questions.map((question, at) => {
    const [outcome, share] = [outcomeOf(question, tally.questions[at]), tally.paper?.questions[at]];
    const votes = isByHeads(question) ? share?.ballots : share?.votes / 10 ** (tally.questions[at].decimals ?? 0);
    return share?.ballots ? { ...outcome, paper: { ...share, votes } } : outcome;
  });

/**
 * The outcome of one question.
 * @param {any} question As in a definition, or as `readQuestion` gives it.
 * @param {any} result Of this question, from the count document.
 */
export function outcomeOf(question, result) {
  const { ballots, blank, margin } = result;
  const isMotion = traitsOf(question.method).isMotion;
  const winners = isMotion ? [] : result.winners;
  const rounds = isMotion ? [motionRound(question, result)] : roundsOf(question, result);
  const lost = ({ option }) => !winners.includes(option) && option !== otherOf(question, result);
  const complete = rounds.filter(({ standing }) =>
    winners.every((winner) => standing.some(({ option }) => option === winner)),
  );
  const deciding = complete.filter(({ standing }) => standing.some(lost)).at(-1) ?? complete.at(-1) ?? rounds[0];
  const hasLists = "lists" in result;
  const [rival] =
    winners.length && !hasLists ? deciding.standing.filter(lost).sort((a, b) => order(b.votes, a.votes)) : [];
  const ties = result.rounds.filter(({ tie }) => tie).map((entry) => tieOf(entry, winners, hasLists));
  const outcome = {
    verdict: result.verdict ?? (winners.length ? "elected" : "nobody"),
    winners,
    open_seats: isMotion ? 0 : seatsOf(question) - winners.length,
    counted: ballots - blank,
    blank,
    round: deciding.round,
    runner_up: rival?.option ?? null,
    margin,
    by_lot: result.rounds.some(
      (entry) => entry.tie?.broken_by === "lot" && (hasLists || swayed(entry, winners).length > 0),
    ),
    ties,
    passed_over: passedOver(question, result),
    needed: ("whole" in result && result.rounds.at(-1).threshold) || null,
    quorum: result.quorum ?? null,
    rounds,
    decimals: result.decimals ?? 0,
    turnout: result.turnout ?? null,
    ...(result.withdrawn && {
      withdrawn: { ...result.withdrawn, votes: withPoint(result.withdrawn.votes, result.decimals) },
    }),
    ...(result.conditions && { conditions: conditionOutcomes(question, result) }),
    ...(hasLists && { lists: listOutcomes(question, result) }),
    ...(result.heads && { heads: headCount(result.heads.rounds[0]) }),
  };
  return result.decimals ? outcomeWithPoint(outcome, result.decimals) : outcome;
}

/** Votes as people write them. The tally counts weights without their point, and a transfer's votes are a text. */
function withPoint(votes, decimals = 0) {
  if (typeof votes !== "string" || !decimals) return decimals && votes ? votes / 10 ** decimals : votes;
  const [whole, part = ""] = votes.split(".");
  const digits = whole.padStart(decimals + 1, "0");
  return `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}${part}`;
}

function outcomeWithPoint(outcome, decimals) {
  const moved = (part, ...fields) => ({
    ...part,
    ...Object.fromEntries(fields.map((name) => [name, withPoint(part[name], decimals)])),
  });
  const movedRound = (round) => ({
    ...moved(round, "whole"),
    standing: round.standing.map((line) => moved(line, "votes")),
  });
  const { rounds, quorum } = outcome;
  return {
    ...moved(outcome, "counted", "blank", "margin", "needed"),
    rounds: rounds.map((round) => (round.unit === "options_beaten" ? round : movedRound(round))),
    passed_over: outcome.passed_over.map((written) => moved(written, "votes")),
    quorum: quorum?.by === "weight" ? moved(quorum, "needed", "reached") : quorum,
  };
}

const conditionOutcomes = (question, result) =>
  conditionsOf(question).map((condition, at) => {
    const { votes, whole, needed } = result.conditions[at];
    const moved = (figure) => withPoint(figure, condition.by === "heads" ? 0 : result.decimals);
    const options = traitsOf(question.method).isMotion ? [0] : Object.keys(votes).map(Number);
    return {
      ...condition,
      votes: Object.fromEntries(Object.entries(votes).map(([option, figure]) => [option, moved(figure)])),
      whole: moved(whole),
      needed: moved(needed),
      met_by: options.filter((option) => option !== otherOf(question, result) && votes[option] >= needed),
    };
  });

const headCount = ({ votes, threshold }) => ({ yes: votes[0], no: votes[1], needed: threshold });

const seatsOf = ({ rules }) => rules?.seats ?? 1;

/** The number of all written names together that are no candidate's. */
const otherOf = ({ options, declared = [] }, result) => (result.write_ins ? options.length + declared.length : null);

const order = (a, b) => Math.sign(Number(exactly(a) - exactly(b)));

function roundsOf(question, result) {
  const options = standingOrder(result);
  const seated = new Set();
  return result.rounds.map((entry) => {
    for (const option of entry.elected) seated.add(option);
    const [unit, whole] = measure(question, result, entry);
    const line = (option) => {
      const votes = entry.votes[option];
      const fate = entry.eliminated.includes(option) ? "out" : seated.has(option) ? "elected" : "";
      return { option, votes, percent: percent(votes, whole), fate };
    };
    return { round: entry.round, unit, whole, standing: options.filter((option) => option in entry.votes).map(line) };
  });
}

/** Yes, no, abstain. Abstentions have a share only where they are part of the whole. */
function motionRound(question, { rounds, whole }) {
  const first = conditionsOf(question).find((condition) => isOnMainCount(question, condition));
  const hasShare = (option) => option < 2 || (first?.of ?? "yes_no") !== "yes_no";
  const line = (votes, option) => ({ option, votes, percent: percent(votes, hasShare(option) ? whole : 0), fate: "" });
  return { round: 1, unit: "votes", whole, standing: Object.values(rounds[0].votes).map(line) };
}

/** The winners as they were elected, then whoever stayed longest, then by their last votes. */
function standingOrder({ rounds, winners }) {
  const last = new Map();
  for (const { round, votes } of rounds) {
    for (const option of Object.keys(votes)) last.set(Number(option), { round, votes: votes[option] });
  }
  const losers = [...last].filter(([option]) => !winners.includes(option));
  losers.sort(([one, a], [other, b]) => b.round - a.round || order(b.votes, a.votes) || one - other);
  return [...winners, ...losers.map(([option]) => option)];
}

/** [unit, whole] of a round. */
function measure(question, { ballots, blank, whole = ballots - blank }, { votes, finalists }) {
  const { method, rules, maxChoices = question.max_choices } = question;
  if (traitsOf(method).pointsByRank) return ["points", (ballots - blank) * (rules?.points?.[0] ?? maxChoices)];
  if (finalists) return ["points", (ballots - blank) * 5];
  if (traitsOf(method).sumsScores) return ["points", (ballots - blank) * (rules?.max_score ?? 10)];
  if (traitsOf(method).repeatsMarks) return ["votes", sum(Object.values(votes))];
  return traitsOf(method).family === "pairs"
    ? ["options_beaten", Math.max(0, Object.keys(votes).length - 1)]
    : ["votes", whole];
}

function tieOf(entry, winners, betweenLists) {
  const { round, tie, eliminated } = entry;
  const leaves = tie.chosen.length > 0 && tie.chosen.every((option) => eliminated.includes(option));
  return { round, ...tie, leaves, decisive: (betweenLists ? tie.chosen : favoured(entry, winners)).length > 0 };
}

function passedOver(question, result) {
  const other = otherOf(question, result);
  if (other === null) return [];
  const { winners, rounds, write_ins: written } = result;
  const first = Object.values(rounds[0].votes).map(Number);
  const together = first.pop();
  const seats = seatsOf(question);
  const lacksCandidates = winners.length < seats && ["elected", "nobody"].includes(result.verdict ?? "nobody");
  const weakest = winners.length
    ? Math.min(...winners.map((winner) => Number(rounds[0].votes[winner])))
    : Math.max(0, ...first);
  const enough = lacksCandidates ? 1 : Math.max(1, weakest);
  // On a ranked ballot a name is listed whatever its rank. So it has at most the first choices of all written names,
  // and at least those that the others leave.
  const all = written.listed.reduce((total, { votes }) => total + votes, written.more);
  const isRanked = Object.keys(rounds[0].inactive).length > 0;
  const told = ({ name, votes }, place) => {
    const least = isRanked ? together - (all - votes) : votes;
    return {
      name,
      votes,
      most: place === 0 && votes > (written.listed[1]?.votes ?? 0) && least > Math.max(0, ...first),
    };
  };
  return written.listed
    .slice(0, seats)
    .map(told)
    .filter(({ votes }) => Math.min(votes, together) >= enough);
}
