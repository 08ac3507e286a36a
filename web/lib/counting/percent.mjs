// @ts-check
// A share of the votes in per cent, as every output shows it.

const DECIMALS = 9;

/** Returns votes, which may be a text with decimals, as a whole number of their smallest part. @param {number | string} votes */
export function exactly(votes) {
  const [whole, part = ""] = String(votes).split(".");
  return BigInt(whole + part.padEnd(DECIMALS, "0"));
}

/**
 * Rounds to one decimal, a half upward; but to 0 only for nothing, and to 100 only for all. Null without a whole.
 * @param {number | string} votes @param {number} whole
 */
export function percent(votes, whole) {
  if (!whole) return null;
  const part = exactly(votes);
  const all = exactly(whole);
  const tenths = Number((2000n * part + all) / (2n * all));
  return (0n < part && part < all ? Math.min(Math.max(tenths, 1), 999) : tenths) / 10;
}
