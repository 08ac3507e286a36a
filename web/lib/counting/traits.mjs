// @ts-check
// Written by `make generate` from ballot/voting/counting/traits.py, which explains each trait.

const NO_TRAITS = {
  marking: "",
  family: "",
  quota: "",
  takesMajority: false,
  keepsSpoiltRanks: false,
  isMotion: false,
  tieBreak: "",
  ticks: false,
  repeatsMarks: false,
  hasLists: false,
  sums: false,
  transfers: false,
  hasFinalists: false,
  inRounds: false,
  pointsByRank: false,
  sumsScores: false,
  independentTotals: false,
  keepsLostVotes: false,
  defaultTies: "",
  defaultTiesWithMajority: "",
  defaultIfUnopposed: "",
};

/** @typedef {typeof NO_TRAITS} Traits */

/** @type {Record<string, Traits>} */
export const TRAITS = {
  motion: { ...NO_TRAITS, marking: "one", takesMajority: true, isMotion: true, ticks: true, keepsLostVotes: true },
  plurality: { ...NO_TRAITS, marking: "one", family: "sums", takesMajority: true, ticks: true, sums: true, independentTotals: true, keepsLostVotes: true, defaultTies: "decide", defaultTiesWithMajority: "open", defaultIfUnopposed: "yes_no" },
  approval: { ...NO_TRAITS, marking: "some", family: "sums", takesMajority: true, ticks: true, sums: true, independentTotals: true, keepsLostVotes: true, defaultTies: "decide", defaultTiesWithMajority: "open", defaultIfUnopposed: "yes_no" },
  irv: { ...NO_TRAITS, marking: "order", family: "transfers", takesMajority: true, keepsSpoiltRanks: true, tieBreak: "earlier", transfers: true, inRounds: true, keepsLostVotes: true, defaultTiesWithMajority: "open", defaultIfUnopposed: "yes_no" },
  stv: { ...NO_TRAITS, marking: "order", family: "transfers", quota: "fixed", tieBreak: "earlier", transfers: true, inRounds: true, defaultIfUnopposed: "yes_no" },
  meek: { ...NO_TRAITS, marking: "order", family: "transfers", quota: "falling", transfers: true, inRounds: true, defaultIfUnopposed: "yes_no" },
  schulze: { ...NO_TRAITS, marking: "levels", family: "pairs", defaultTies: "decide", defaultIfUnopposed: "yes_no" },
  majority_judgement: { ...NO_TRAITS, marking: "grades", family: "medians", defaultTies: "decide", defaultIfUnopposed: "yes_no" },
  score: { ...NO_TRAITS, marking: "points", family: "sums", sums: true, sumsScores: true, independentTotals: true, defaultTies: "decide", defaultIfUnopposed: "yes_no" },
  star: { ...NO_TRAITS, marking: "points", family: "finalists", tieBreak: "scores", hasFinalists: true, inRounds: true, defaultTies: "decide", defaultIfUnopposed: "yes_no" },
  borda: { ...NO_TRAITS, marking: "order", family: "sums", sums: true, pointsByRank: true, defaultTies: "decide", defaultIfUnopposed: "yes_no" },
  cumulative: { ...NO_TRAITS, marking: "votes", family: "sums", ticks: true, repeatsMarks: true, sums: true, independentTotals: true, keepsLostVotes: true, defaultTies: "decide", defaultIfUnopposed: "yes_no" },
  closed_list: { ...NO_TRAITS, marking: "list", family: "lists", ticks: true, hasLists: true, keepsLostVotes: true, defaultTies: "decide" },
  open_list: { ...NO_TRAITS, marking: "votes", family: "lists", ticks: true, repeatsMarks: true, hasLists: true, keepsLostVotes: true, defaultTies: "decide" },
};

/** @param {string} method */
export const traitsOf = (method) => (Object.hasOwn(TRAITS, method) ? TRAITS[method] : NO_TRAITS);

/** @param {(traits: Traits) => unknown} hasTrait */
export const methodsWith = (hasTrait) => Object.keys(TRAITS).filter((method) => hasTrait(TRAITS[method]));
