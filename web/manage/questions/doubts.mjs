// What an election may have, but seldom means to: the console says so where it is chosen, and again before the opening.

const FAR_MS = 366 * 86_400_000;

/** @param {{closes_at: string | null}} election */
export const closesFarAway = ({ closes_at: closes }) => Boolean(closes) && Date.parse(closes) - Date.now() > FAR_MS;

/** Then one lost key or passphrase makes the count impossible. */
export const needsEveryTrustee = (needed, count) => count > 0 && needed >= count;
