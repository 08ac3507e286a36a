// @ts-check
// Statutes give quorums and majorities in per cent, and definitions have fractions.

/** @param {number} a @param {number} b @returns {number} */
const commonDivisor = (a, b) => (b ? commonDivisor(b, a % b) : a);

/**
 * "25%" as "1/4", and ">50%" as ">1/2"; any other value as it is.
 * @template T
 * @param {T} value
 * @returns {T | string}
 */
export function asFraction(value) {
  const found = typeof value === "string" && /^(>=|>|)(\d{1,3})(?:[.,](\d{1,9}))?%$/.exec(value);
  if (!found) return value;
  const [, sign, units, decimals = ""] = found;
  const [part, whole] = [Number(units + decimals), 100 * 10 ** decimals.length];
  const divisor = commonDivisor(part, whole);
  return `${sign}${part / divisor}/${whole / divisor}`;
}
