// What the counting methods share (docs/reference/counting.md). An answer is a list of numbers, `ballots` are [answer, weight].

import { NO_NUMBER } from "./limits.mjs";

export { NO_NUMBER };

export const seatsOf = (question) => question.rules.seats ?? 1;

export const isBlank = (answer) => answer.every((number) => number === NO_NUMBER);

export const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

export const rising = (numbers) => [...numbers].sort((a, b) => a - b);

/** { total, blank, marked }: the weight of all ballots, of the blank ones, and those that are not. */
export function sorted(ballots, blank = isBlank) {
  const marked = ballots.filter(([answer]) => !blank(answer));
  const total = sum(ballots.map(([, weight]) => weight));
  return { total, blank: total - sum(marked.map(([, weight]) => weight)), marked };
}

/** `votes` is a Map from numbers to votes. */
export function roundEntry(round, votes, { inactive = {}, threshold = 0, elected = [], eliminated = [] } = {}) {
  const byText = Object.fromEntries([...votes].map(([number, value]) => [String(number), value]));
  return { round, votes: byText, inactive: { ...inactive }, threshold, elected, eliminated: rising(eliminated) };
}

export function tieEntry(options, chosen, brokenBy) {
  return { options: rising(options), chosen: rising(chosen), broken_by: brokenBy };
}

/** The winners whom this round's tie put before a loser. */
export function favoured({ tie: { options, chosen }, eliminated }, winners) {
  const leaves = chosen.length > 0 && chosen.every((option) => eliminated.includes(option));
  const ahead = options.filter((option) => chosen.includes(option) !== leaves);
  const parts = options.some((option) => !ahead.includes(option) && !winners.includes(option));
  return parts ? ahead.filter((option) => winners.includes(option)) : [];
}

/** The winners who may owe their seat to this round's tie, also if it was between two losers. */
export function swayed(entry, winners) {
  const ahead = favoured(entry, winners);
  return !ahead.length && endsAChance(entry) ? winners : ahead;
}

/** Whether the tie put somebody out who could have reached the final, or caught up with the next one. */
function endsAChance({ tie: { options, chosen }, eliminated, finalists, votes }) {
  // All figures of a round have equally many decimals.
  const exactly = (figure) => BigInt(String(figure).replace(".", ""));
  const level = exactly(votes[options[0]]);
  if (finalists) return level > 0n;
  if (!chosen.some((option) => eliminated.includes(option))) return false;
  const figures = Object.values(votes).map(exactly);
  const together = figures.filter((figure) => figure <= level).reduce((total, figure) => total + figure);
  return figures.some((figure) => level < figure && figure <= together);
}

/** The entry of a round in which the `seats` with the most votes win; without a vote nobody does. */
export function electByVotes(round, votes, seats, lot) {
  const place = (number) => lot.indexOf(number);
  const standing = [...votes.keys()].filter((number) => votes.get(number));
  standing.sort((a, b) => votes.get(b) - votes.get(a) || place(a) - place(b));
  const elected = standing.slice(0, seats);
  const entry = roundEntry(round, votes, { elected });
  const last = elected.length ? votes.get(elected.at(-1)) : 0;
  const tied = standing.filter((number) => votes.get(number) === last);
  const chosen = tied.filter((number) => elected.includes(number));
  if (chosen.length < tied.length) entry.tie = tieEntry(tied, chosen, "lot");
  return entry;
}

/**
 * [number, what decided]: the one of the tied that earlier rounds or else the lot choose. `best` is true to prefer
 * one, false to eliminate one; `history` has the votes of the rounds so far, Maps.
 */
export function breakTie(tied, history, lot, best) {
  let left = [...tied];
  for (const votes of [...history].reverse()) {
    const counts = left.map((option) => votes.get(option));
    const extreme = counts.reduce((a, b) => (best === a > b ? a : b));
    left = left.filter((option) => votes.get(option) === extreme);
    if (left.length === 1) return [left[0], "earlier_round"];
  }
  left.sort((a, b) => lot.indexOf(a) - lot.indexOf(b));
  return [left.at(best ? 0 : -1), "lot"];
}

export function result(
  question,
  { total, blank },
  rounds,
  winners,
  margin = marginOf(rounds, winners, question.other),
) {
  return { method: question.method, ballots: total, blank, rounds, winners, margin };
}

/** Whole votes between the last winner and the first loser in the latest round that still had a loser. */
function marginOf(rounds, winners, other) {
  if (!winners.length) return 0;
  const nobodyLost = new Set([...winners, ...(other === null ? [] : [other])].map(String));
  const losers = (entry) => Object.keys(entry.votes).filter((number) => !nobodyLost.has(number));
  const place = Math.max(
    0,
    rounds.findLastIndex((entry) => losers(entry).length),
  );
  const early = new Set(rounds.slice(0, place).flatMap((entry) => entry.elected));
  const votes = (number) => Number(String(rounds[place].votes[number]).split(".")[0]);
  const late = winners.filter((winner) => !early.has(winner));
  const least = late.length ? Math.min(...late.map(votes)) : 0;
  return Math.max(0, least - Math.max(0, ...losers(rounds[place]).map(votes)));
}
