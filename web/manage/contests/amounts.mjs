// @ts-check
// Numbers and shares as people type them. Statutes give them in per cent, and definitions have fractions.

import { readShare } from "../../lib/counting/conditions.mjs";
import { plainDigits } from "../../ui/i18n.mjs";

export const USUAL_SHARES = [">1/2", ">=3/5", ">=2/3", ">=3/4", ">=1/1"];

/** As statutes put it in the languages of the console, without the spaces. */
const MORE_THAN = /^(morethan|over|mehrals|über|plusde)/i;
const AT_LEAST = /^(atleast|mindestens|aumoins|≥)/i;
/** As the console itself words a share of 1/2. */
const HALF = /^(>?)(half|(die)?hälfte|(la)?moitié)$/i;

/** @param {number} a @param {number} b @returns {number} */
const commonDivisor = (a, b) => (b ? commonDivisor(b, a % b) : a);

/** "25%" as "1/4", and ">50%" as ">1/2"; any other text as it is. @param {string} text */
function asFraction(text) {
  const found = /^(>=|>|)(\d{1,3})(?:[.,](\d{1,9}))?%$/.exec(text);
  if (!found) return text;
  const [, sign, units, decimals = ""] = found;
  const [part, whole] = [Number(units + decimals), 100 * 10 ** decimals.length];
  const divisor = commonDivisor(part, whole);
  return `${sign}${part / divisor}/${whole / divisor}`;
}

/** A whole number, or else a text that may be a share. @param {string | number} typed */
export function typedAmount(typed) {
  const words = plainDigits(String(typed)).replace(/\s/g, "");
  const text = words
    .replace(MORE_THAN, ">")
    .replace(AT_LEAST, "")
    .replace(HALF, (/** @type {string} */ _, /** @type {string} */ sign) => `${sign}1/2`);
  return /^\d{1,15}$/.test(text) ? Number(text) : asFraction(text);
}

/** Null for anything but a fraction or a percentage. @param {string | number} typed */
export const typedShare = (typed) => readShare(typedAmount(typed));

/** Whether it is a whole number above 0. @param {string | number} typed */
export const isCount = (typed) => typeof typedAmount(typed) === "number" && typedAmount(typed) !== 0;
