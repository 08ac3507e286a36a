// @ts-check
// Exact arithmetic on votes, which can have nine decimals.

/** A figure of a count as a number. A count has weights without their point. @param {number | string} figure */
export const votesOf = (figure, decimals = 0) => Number(`${digitsOf(figure)}e-${decimals}`);

/** Without an exponent. @param {number | string} figure */
const digitsOf = (figure) =>
  typeof figure === "string" ? figure : figure.toLocaleString("en", { useGrouping: false, maximumFractionDigits: 20 });

/** As a whole number, counted in its last decimal place. @param {number | string} figure */
function inUnits(figure, decimals = 9) {
  const [whole, fraction = ""] = digitsOf(figure).split(".");
  return BigInt(whole + fraction.padEnd(decimals, "0").slice(0, decimals));
}

/**
 * Cuts off the further decimals that a transfer leaves, for which a sentence has no room.
 * @param {number | string} figure @param {number} decimals
 */
export const shortened = (figure, decimals) => votesOf(String(inUnits(figure, decimals)), decimals);

/** @param {number} votes @param {number} less */
export const difference = (votes, less) => votesOf(String(inUnits(votes) - inUnits(less)), 9);

/** Whether two fractions, each as [part, whole], are equal. @param {number[]} first @param {number[]} second */
export const isSameShare = ([a, b], [c, d]) => inUnits(a) * inUnits(d) === inUnits(c) * inUnits(b);

/**
 * A percentage to one decimal, or to as many as it takes to tell it from none, half, all, and each of the `limits`:
 * 49.97 % must not read as 50 % beside "Not carried".
 * @param {number} votes @param {number} whole @param {number[][]} [limits] Fractions, each as [part, whole].
 */
export function percentBeside(votes, whole, limits = []) {
  if (!whole) return 0;
  const share = [votes, whole];
  const others = [[0, 1], [1, 2], [1, 1], ...limits].filter((limit) => !isSameShare(limit, share));
  let scale = 10n;
  /** @param {number[]} fraction */
  const rounded = ([part, all]) => (200n * scale * inUnits(part) + inUnits(all)) / (2n * inUnits(all));
  while (others.some((limit) => rounded(limit) === rounded(share))) scale *= 10n;
  return Number(rounded(share)) / Number(scale);
}
