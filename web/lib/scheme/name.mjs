// @ts-check
// Which ballot scheme a definition, a draft or the API's view of an election has. Asking loads no scheme.

/** @typedef {{scheme?: string} | null} Vote */

/** @param {Vote} [vote] */
export const schemeOf = (vote) => vote?.scheme ?? "blind";

/** Whether members see who voted how. @param {Vote} [vote] */
export const isNamed = (vote) => schemeOf(vote) === "open";
