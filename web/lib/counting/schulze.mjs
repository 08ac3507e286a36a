// Schulze: winning votes, strongest paths, and among those nobody left is better than the lot decides.

import { FORMS, readRatio } from "./forms.mjs";
import { NO_NUMBER, result, roundEntry, seatsOf, sorted, tieEntry } from "./method.mjs";

export const schulze = {
  ...FORMS.schulze,
  count,
};

function count(question, ballots, lot) {
  const given = sorted(ballots);
  const options = question.options.map((_, number) => number);
  const pairwise = compared(options, given.marked, question.rules.unranked === "no_opinion");
  const dropped = droppedOptions(question, pairwise);
  const eliminated = options.filter((option) => option in dropped);
  const standing = options.filter((option) => !(option in dropped));
  const paths = strongestPaths(standing, pairwise);
  const beaten = new Map(options.map((a) => [a, options.filter((b) => stronger(paths[a][b], paths[b][a])).length]));
  const drawn = lot.filter((option) => standing.includes(option));
  const { winners, tie } = given.marked.length ? elect(layers(paths, drawn), seatsOf(question)) : { winners: [] };
  const entry = roundEntry(1, beaten, { elected: winners, eliminated });
  const round = tie === undefined ? entry : { ...entry, tie };
  const counted = result(question, given, [round], [...winners], marginOf(standing, paths, winners));
  return { ...counted, pairwise, paths, ...(eliminated.length > 0 && { dropped }) };
}

/** The options that fail against the default option, each with the test that it fails. */
function droppedOptions({ options, rules }, pairwise) {
  const { default_option: name, option_quorum: quorum = 0, ratios = {} } = rules;
  const [standard, dropped] = [options.indexOf(name), {}];
  for (const [option, own] of options.entries()) {
    if (standard < 0 || option === standard) continue;
    const [support, opposition] = [pairwise[option][standard], pairwise[standard][option]];
    const [more, fewer] = readRatio(Object.hasOwn(ratios, own) ? ratios[own] : 1);
    if (support < quorum) dropped[option] = "option_quorum";
    else if (support <= opposition) dropped[option] = "default_option";
    else if (BigInt(support) * fewer < BigInt(opposition) * more) dropped[option] = "ratio";
  }
  return dropped;
}

function compared(options, marked, skipsUnranked) {
  const pairwise = options.map(() => options.map(() => 0));
  const place = (rank) => (rank !== NO_NUMBER ? rank : skipsUnranked ? NaN : Infinity);
  for (const [ranks, weight] of marked) {
    for (const a of options) {
      for (const b of options) if (place(ranks[a]) < place(ranks[b])) pairwise[a][b] += weight;
    }
  }
  return pairwise;
}

/** Orders links [support, opposition]: by winning votes, then by the fewer opposed; all draws are equally strong. */
function strength([support, opposition]) {
  if (support > opposition) return [1, support, -opposition];
  return support === opposition ? [0, 0, 0] : [-1, -opposition, support];
}

function stronger(one, other) {
  const [a, b] = [strength(one), strength(other)];
  const at = a.findIndex((value, place) => value !== b[place]);
  return at >= 0 && a[at] > b[at];
}

/** Only through these options. The others have no paths. */
function strongestPaths(options, pairwise) {
  // A draw is written as the draw that was found last in the order of the pairs, and as [0, 0] where none was.
  let draw = [0, 0];
  for (const a of options) {
    for (const b of options) if (a !== b && pairwise[a][b] === pairwise[b][a]) draw = [pairwise[a][b], pairwise[a][b]];
  }
  const link = (a, b) => (pairwise[a][b] === pairwise[b][a] ? draw : [pairwise[a][b], pairwise[b][a]]);
  const isLinked = (a, b) => a !== b && options.includes(a) && options.includes(b);
  const paths = pairwise.map((row, a) => row.map((_, b) => (isLinked(a, b) ? link(a, b) : [0, 0])));
  for (const between of options) {
    for (const a of options) {
      for (const b of options) {
        if (a === b || a === between || b === between) continue;
        const [first, second] = [paths[a][between], paths[between][b]];
        const weakest = stronger(first, second) ? second : first;
        if (stronger(weakest, paths[a][b])) paths[a][b] = weakest;
      }
    }
  }
  return paths;
}

/**
 * The options that nobody is better than, then the best of the rest, and so on. Each layer keeps their order.
 * @returns {number[][]}
 */
export function layers(paths, options) {
  const best = options.filter((b) => !options.some((a) => stronger(paths[a][b], paths[b][a])));
  const rest = options.filter((option) => !best.includes(option));
  return best.length ? [best, ...layers(paths, rest)] : [];
}

function elect(tiers, seats) {
  const winners = [];
  for (const best of tiers) {
    if (winners.length === seats) break;
    const chosen = best.slice(0, seats - winners.length);
    winners.push(...chosen);
    if (chosen.length < best.length) return { winners, tie: tieEntry(best, chosen, "lot") };
  }
  return { winners };
}

function marginOf(options, paths, winners) {
  const losers = options.filter((option) => !winners.includes(option));
  if (!winners.length || !losers.length) return 0;
  const support = ([votes, against]) => (votes > against ? votes : 0);
  return Math.min(...winners.flatMap((a) => losers.map((b) => support(paths[a][b]) - support(paths[b][a]))));
}
