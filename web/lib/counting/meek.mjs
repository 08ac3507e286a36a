// Meek's single transferable vote by the reference rule, in integers of a thousand-millionth of a vote.

import { FORMS } from "./forms.mjs";
import { result, roundEntry, seatsOf, sorted, tieEntry } from "./method.mjs";
import { withNone } from "./stv.mjs";

const ONE = 1_000_000_000n;
const OMEGA = 1000n;

const total = (numbers) => [...numbers].reduce((a, b) => a + b, 0n);
const up = (number, divisor) => (number + divisor - 1n) / divisor;
const text = (units) => `${units / ONE}.${String(units % ONE).padStart(9, "0")}`;
const texts = (numbers) => new Map([...numbers].map(([option, units]) => [option, text(units)]));

export const meek = { ...FORMS.meek, count };

function count(question, ballots, lot) {
  const given = sorted(ballots);
  const valid = BigInt(given.total - given.blank) * ONE;
  const seats = seatsOf(question);
  let { none_of_these: none } = question.rules;
  const hopeful = new Set([...question.candidates.keys()].filter((option) => option !== none));
  /** The factors of the winners, in the order of their election. */
  const keep = new Map();
  const rounds = [];
  const drawn = (a, b) => lot.indexOf(a) - lot.indexOf(b);
  let vacancies;
  do {
    const { votes, quota, reached, surplus } = iterate(given.marked, hopeful, keep, seats, none);
    // "None of these" keeps a seat open for each quota, and the last seats go to those with more than its rest.
    const [keptOpen, rest] = none === undefined ? [0n, -1n] : [votes.get(none) / quota, votes.get(none) % quota];
    vacancies = seats - keep.size - Number(keptOpen);
    const canNoneLeave =
      question.rules.none_of_these_eliminated && votes.get(none) < quota && hopeful.size >= vacancies;
    const atRisk = canNoneLeave ? [...hopeful, none] : [...hopeful];
    const areLast = atRisk.length <= vacancies && [...hopeful].every((option) => votes.get(option) > rest);
    let [elected, eliminated, tied] = [[], [], []];
    if (valid && hopeful.has(question.other)) eliminated = [question.other];
    else if (valid && areLast) elected = [...hopeful];
    else if (valid && (reached.length || vacancies <= 0)) elected = reached;
    else if (valid) {
      const least = atRisk.map((option) => votes.get(option)).reduce((a, b) => (a < b ? a : b));
      tied = atRisk.filter((option) => votes.get(option) <= least + surplus).sort(drawn);
      eliminated = tied.slice(-1);
      if (eliminated[0] === none) none = undefined;
      if (none === undefined && atRisk.length === vacancies + 1)
        elected = [...hopeful].filter((option) => option !== eliminated[0]);
    }
    elected.sort((a, b) => Number(votes.get(b) - votes.get(a)) || drawn(a, b));
    const inactive = { non_transferable: text(valid - total(votes.values())) };
    rounds.push({
      ...roundEntry(rounds.length + 1, texts(votes), { inactive, elected, eliminated }),
      ...{ threshold: text(quota), keep: Object.fromEntries(texts(keep)) },
      ...(tied.length > 1 && { tie: tieEntry(tied, eliminated, "lot") }),
    });
    for (const option of [...elected, ...eliminated]) hopeful.delete(option);
    for (const option of elected) keep.set(option, ONE);
    vacancies -= elected.length;
  } while (valid && hopeful.size && vacancies > 0);
  return result(question, given, rounds, withNone(question, [...keep.keys()], valid, rounds));
}

/** Lowers the factors in `keep` until a hopeful option reaches the quota, or the surplus is gone or stays. */
function iterate(ballots, hopeful, keep, seats, none) {
  const keepingAll = new Set(none === undefined ? hopeful : [...hopeful, none]);
  const paths = pathsOf(ballots, keepingAll, keep);
  for (let before = null; ;) {
    const votes = new Map([...keepingAll, ...keep.keys()].map((option) => [option, 0n]));
    for (const { path, weight } of paths) {
      let left = ONE;
      for (const option of path) {
        const kept = up(left * (keep.get(option) ?? ONE), ONE);
        votes.set(option, votes.get(option) + kept * weight);
        left -= kept;
      }
    }
    const quota = total(votes.values()) / BigInt(seats + 1) + 1n;
    const reached = [...hopeful].filter((option) => votes.get(option) >= quota);
    const above = total([...keep.keys()].map((option) => votes.get(option) - quota));
    const surplus = above > 0n ? above : 0n;
    if (reached.length || surplus < OMEGA || (before !== null && surplus >= before))
      return { votes, quota, reached, surplus };
    before = surplus;
    for (const [option, factor] of keep) {
      const lowered = up(up(factor * quota, ONE) * ONE, votes.get(option));
      keep.set(option, lowered < ONE ? lowered : ONE);
    }
  }
}

/** Ballots that are equal up to their first hopeful option, together. */
function pathsOf(ballots, hopeful, keep) {
  const paths = new Map();
  for (const [ranks, weight] of ballots) {
    const end = ranks.findIndex((option) => hopeful.has(option));
    const path = ranks.filter((option, at) => at === end || (keep.has(option) && (end < 0 || at < end)));
    paths.set(path.join(), { path, weight: (paths.get(path.join())?.weight ?? 0n) + BigInt(weight) });
  }
  return [...paths.values()];
}
