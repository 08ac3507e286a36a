// An outcome as a story: what moved in each round. Numbers and names alone, no words, no page.

import { conditionsOf, isOnMainCount, readShare } from "../../lib/counting/conditions.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { candidatesOf, percentBeside } from "../../lib/statements/names.mjs";

/**
 * @typedef {{option: number, name: string, votes: number, had: number, percent: number | null, fate: string}} Bar
 *   `had`: how many of the votes it had in the round before.
 * @typedef {{name: string, votes: number}} Move
 * @typedef {object} Round
 * @property {number} round
 * @property {string} unit
 * @property {number} whole What bars are shares of.
 * @property {Bar[]} bars In the same order in every round.
 * @property {number} threshold Votes that elect; 0 where simply the most votes win.
 * @property {number} active Votes that count for somebody.
 * @property {number} exhausted Votes of an instant runoff that count for nobody any more.
 * @property {string[]} elected
 * @property {string[]} out
 * @property {string[]} finalists Those with the most points, who go into a final.
 * @property {boolean} collected Who leaves is nobody, but many names together, which no rule lets win.
 * @property {string} spared The label of "none of these", if it stays although it has fewer votes than somebody who leaves.
 * @property {string} surplus Whose votes above the threshold go on.
 * @property {Move[]} moves Where the votes of those who leave go; the name "" stands for nobody.
 * @property {number} digits So many decimals of votes are shown.
 * @property {any} tie As in the outcome.
 */

/** Whether its rounds take somebody out and move votes on. */
export const isRunoff = ({ method }) => traitsOf(method).transfers;

/**
 * All that is shown of one question. `deciding` is the round that decided, with the winners marked.
 * @param {any} question As in a definition.
 * @param {any} counted The result of this question, from the count document.
 * @param {any} outcome Of this result.
 * @param {string} [other] What all names together are called that are no candidate's.
 */
export function storyOf(question, counted, outcome, other = "") {
  const result = counted.decimals ? withPoint(counted) : counted;
  const digits = Math.max(2, result.decimals ?? 0);
  const names = [...candidatesOf(question), ...(result.write_ins ? [other] : [])];
  const collected = [question.rules?.drop_in_round_1, result.write_ins ? names.length - 1 : undefined];
  const rounds = result.rounds.map((entry, at) => ({
    ...roundOf(question, names, result.rounds, outcome, at),
    digits,
    collected: entry.eliminated.length > 0 && entry.eliminated.every((option) => collected.includes(option)),
  }));
  const last = rounds[outcome.round - 1];
  const settled = (bar) => ({ ...bar, had: bar.votes, fate: outcome.winners.includes(bar.option) ? "elected" : "" });
  const order = rounds[0].bars.map(({ option }) => option);
  return { question, result, outcome, names, order, rounds, deciding: { ...last, bars: last.bars.map(settled) } };
}

/** Without a last round that has only the survivor of a tie. @param {{rounds: Round[]}} story */
export const contestedRounds = ({ rounds }) => rounds.filter(({ bars }) => bars.length > 1);

/** The count has weights without their point. These are the figures that a story takes from it. */
function withPoint(result) {
  const { decimals, pairwise, grades, write_ins: written } = result;
  const moved = (votes) => Number(`${votes}e-${decimals}`);
  const all = (figures) => Object.fromEntries(Object.entries(figures).map(([name, votes]) => [name, moved(votes)]));
  const table = (rows) => rows && Object.values(rows).map((row) => row.map(moved));
  const round = (entry) => ({
    ...entry,
    votes: all(entry.votes),
    inactive: all(entry.inactive),
    threshold: moved(entry.threshold),
  });
  const name = (one) => ({ ...one, votes: moved(one.votes) });
  return {
    ...{ ...result, pairwise: table(pairwise), grades: table(grades) },
    majority: result.majority?.map((one) => ({ ...one, above: moved(one.above) })),
    rounds: pairwise ? result.rounds : result.rounds.map(round),
    write_ins: written && { listed: written.listed.map(name), more: moved(written.more) },
  };
}

/**
 * @typedef {object} Circumstances What a story has beside the count.
 * @property {string | null} [annulled] The reason.
 * @property {import("../../lib/statements/model.mjs").Statement[]} statements
 * @property {boolean} [hasShares]
 * @property {boolean} [isSuperseded] This election's signed count is not among those that gave the seats.
 * @property {any[]} [further] The stories of the recounts and other rounds on which the decision rests.
 * @property {any} [decision] As the API has it.
 * @property {any[]} [counts] The stories of the counts that decided.
 * @property {string} [label] Which count this is, if the decision has several.
 * @property {boolean} [isChanged] The decision is not what this count alone says.
 * @typedef {ReturnType<typeof storyOf> & Circumstances} Story
 */

/** @returns {Omit<Round, "collected" | "digits">} */
function roundOf(question, names, entries, outcome, at) {
  const called = (options) => options.map((option) => names[option]);
  const entry = entries[at];
  const [before, after] = isRunoff(question) ? [entries[at - 1], entries[at + 1]] : [];
  const { standing, ...measured } = outcome.rounds[at];
  const needed = neededShare(question);
  const limits = needed && [needed.part, needed.whole - needed.part].map((part) => [part, needed.whole]);
  const active = sum(Object.values(entry.votes).map(Number));
  const isOfActive = needsHalfOfActive(question) && active > 0;
  const whole = isOfActive ? active : measured.whole;
  const bar = (line) => {
    const votes = Number(line.votes);
    const had = before ? Math.min(votes, Number(before.votes[line.option])) : votes;
    const isBesideLimit = (needed || isOfActive) && line.percent !== null;
    const percent = isBesideLimit ? percentBeside(votes, whole, limits ?? []) : line.percent;
    return { ...line, name: names[line.option], votes, had, percent };
  };
  return {
    ...measured,
    whole,
    bars: standing.map(bar),
    threshold: Number(entry.threshold),
    active,
    exhausted: isRunoff(question) && !traitsOf(question.method).quota ? idle(entry) : 0,
    elected: called(entry.elected),
    out: called(entry.eliminated),
    spared: called(sparedIn(question, entry)).join(),
    finalists: called(entry.finalists ?? []),
    surplus: called(entry.surplus ?? (entry.eliminated.length ? [] : entry.elected))[0] ?? "",
    moves: after ? movesTo(names, entry, after) : [],
    tie: outcome.ties.find(({ round }) => round === entry.round),
  };
}

/** Tells whether it is won by more than half of the votes that still count, as an instant runoff usually is. */
const needsHalfOfActive = ({ method, rules }) =>
  traitsOf(method).transfers && !traitsOf(method).quota && !rules?.needs && !rules?.conditions;

function sparedIn({ rules }, { votes, eliminated }) {
  const none = rules?.none_of_these;
  return !eliminated.includes(none) && eliminated.some((option) => Number(votes[none]) < Number(votes[option]))
    ? [none]
    : [];
}

/** The share of a round's whole that it takes to win; null where no rule names one. */
export const neededShare = (question) =>
  readShare(conditionsOf(question).find((condition) => isOnMainCount(question, condition))?.needs);

/**
 * The votes that elect, rounded. A falling quota just above a whole number stays exact, as that number does not elect.
 * @param {{threshold: number, digits: number}} round
 */
export function shownThreshold({ threshold, digits }) {
  const rounded = Number(threshold.toFixed(Math.max(3, digits)));
  return Number.isInteger(rounded) ? threshold : rounded;
}

/** Of a vote: less than what is shown. */
const LEAST = 0.005;

/** Who has more in the next round, the most first, and what counts for nobody any more. */
function movesTo(names, entry, after) {
  const gains = Object.keys(after.votes).map((number) => ({
    name: names[number],
    votes: after.votes[number] - entry.votes[number],
  }));
  const lost = idle(after) - idle(entry);
  const moved = gains.filter(({ votes }) => votes >= LEAST).sort((a, b) => b.votes - a.votes);
  return lost >= LEAST ? [...moved, { name: "", votes: lost }] : moved;
}

const sum = (numbers) => numbers.reduce((total, one) => total + one, 0);

/** Votes that count for nobody. */
export const idle = ({ inactive }) => sum(Object.values(inactive).map(Number));

/** The chosen one beside each other option: how many prefer the one, how many the other. */
export function duels(question, { pairwise, withdrawn }, number) {
  const others = question.options
    .map((name, other) => ({ name, other }))
    .filter(({ other }) => other !== number && !withdrawn?.options.includes(other));
  return others.map(({ name, other }) => ({ name, votes: pairwise[number][other], against: pairwise[other][number] }));
}
