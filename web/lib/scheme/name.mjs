// @ts-check
// Which ballot scheme a vote has, and which the console chooses. Asking loads no scheme.

/** @typedef {{scheme?: string} | null} Vote A definition, a draft, or an election as the API shows it. */

export const DEFAULT_SCHEME = "blind";
export const NAMED_SCHEME = "open";
export const TRUSTEE_SCHEME = "mixnet";

/** @param {Vote} [vote] */
export const schemeOf = (vote) => vote?.scheme ?? DEFAULT_SCHEME;

/** Whether members see who voted how. @param {Vote} [vote] */
export const isNamed = (vote) => schemeOf(vote) === NAMED_SCHEME;

/** That of a meeting's secret votes. @param {Vote} list */
export const secretSchemeOf = (list) => (isNamed(list) ? DEFAULT_SCHEME : schemeOf(list));
