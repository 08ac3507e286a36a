// @ts-check
// Shows a cell of a workbook in its number format (ECMA-376, part 1, 18.8.31). `lists/number_format.py` does the same.
// What depends on the reader's country has one form here: a decimal point, no separator of thousands, and ISO dates.

import { beyondDoubt } from "./weights.mjs";

/** @param {number} first @param {number} last */
const range = (first, last) => Array.from({ length: last - first + 1 }, (_, at) => first + at);
/** @param {number[]} numbers @param {string} code @returns {[string, string][]} */
const each = (numbers, code) => numbers.map((number) => [String(number), code]);

export const BUILT_IN = new Map([
  ...each([1, 3, 5, 6, 37, 38, 41, 42], "0"),
  ...each([2, 4, 7, 8, 39, 40, 43, 44], "0.00"),
  ...each([...range(14, 22), ...range(27, 36), ...range(45, 47), ...range(50, 58)], "yyyy-mm-dd"),
  ...Object.entries({ 9: "0%", 10: "0.00%", 12: "# ?/?", 13: "# ??/??" }),
]);
const TOKEN = /"[^"]*"|[\\_*].|\[[^\]]*\]|general|e[+-]|./gisu;
const CONDITION = /^\[(<=|>=|<>|<|>|=)(-?\d+(?:\.\d+)?)\]$/;
const FRACTION = /([0#?] +)?[0#?]+ *\/ *([0#?]+|[1-9]\d{0,8})(?!\d)/;
const PLACEHOLDER = /^[0#?]$/;
const MAX_CODE = 255;
const MAX_DECIMALS = 20;

/** @param {string} token */
const isWholeValue = (token) => token === "General" || token === "@";

export class NumberFormat {
  /** @type {string[][]} */
  #sections = [[]];
  #epoch;

  constructor(code = "", from1904 = false) {
    this.#epoch = from1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30);
    for (const [token] of (code.slice(0, MAX_CODE) || "General").matchAll(TOKEN)) {
      if (token === ";") this.#sections.push([]);
      else this.#sections[this.#sections.length - 1].push(token.toLowerCase() === "general" ? "General" : token);
    }
  }

  /** @param {string} text */
  showText(text) {
    const tokens = this.#sections[this.#sections.length - 1];
    return tokens.includes("@") || this.#sections.length > 3 ? around(text, tokens) : text;
  }

  /**
   * The text of the cell, and the number that it shows, in a spelling that `weightIn` cannot misread.
   * @param {number} value @returns {[string, string]}
   */
  show(value) {
    const tokens = this.#section(value);
    if (tokens.some((token) => /^[ymdhs]$/i.test(token))) return [this.#date(value), this.#date(value)];
    const [sign, size] = [value < 0 ? "-" : "", Math.abs(value)];
    const found = tokens.includes("/") && FRACTION.exec(tokens.filter((token) => token.length === 1).join(""));
    if (found) {
      const text = sign + fraction(size, found[2], Boolean(found[1]));
      return [text, text];
    }
    if (tokens.some((token) => isWholeValue(token) || /^e[+-]$/i.test(token))) {
      const plain = sign + general(size);
      return [tokens.some(isWholeValue) ? around(plain, tokens) : plain, beyondDoubt(plain)];
    }
    const [text, plain] = fixed(size, tokens);
    return [sign + text, plain ? sign + beyondDoubt(plain) + (text.includes("%") ? "%" : "") : text];
  }

  /**
   * The first whose condition holds. Without conditions they are for positive numbers, negative ones and 0.
   * @param {number} value
   */
  #section(value) {
    const sections = this.#sections.slice(0, 3);
    if (sections.length === 1) return sections[0];
    const conditions = sections.map((tokens) => tokens.map((token) => CONDITION.exec(token)).find(Boolean));
    if (!conditions.some(Boolean)) return sections[value === 0 && sections.length === 3 ? 2 : 0];
    const at = conditions.findIndex(
      (found) => !found || found[1].includes("<=>"[Math.sign(value - Number(found[2])) + 1]),
    );
    return sections[at] ?? ["General"];
  }

  /** @param {number} days */
  #date(days) {
    const moment = new Date(this.#epoch + 1000 * Math.trunc(days * 86_400 + 0.5)).toJSON() ?? "";
    return /^\d/.test(moment) ? moment.slice(0, 19).replace("T", " ").replace(" 00:00:00", "") : "#####";
  }
}

/** @param {string} text @param {string[]} tokens */
const around = (text, tokens) => tokens.map((token) => (isWholeValue(token) ? text : literal(token))).join("");

/** @param {string} token */
function literal(token) {
  if ([...token].length === 1) return token;
  // A currency, and the language after it.
  if (token.startsWith("[$")) return token.slice(2, -1).split("-")[0];
  if (token[0] === '"') return token.slice(1, -1);
  return token[0] === "\\" ? token.slice(1) : "";
}

/**
 * The digits before and after the point, of `size` times ten to the power of `shift`. Those before it are none if 0.
 * @param {number} size @param {number} decimals
 */
function digitsOf(size, decimals, shift = 0) {
  const [mantissa, exponent] = size.toExponential(14).replace(".", "").split("e");
  const power = Number(exponent) - 14 + decimals + shift;
  const unit = 10n ** BigInt(Math.abs(power));
  const units = power < 0 ? (BigInt(mantissa) + unit / 2n) / unit : BigInt(mantissa) * unit;
  const digits = String(units).padStart(decimals, "0");
  return [digits.slice(0, digits.length - decimals).replace(/^0+/, ""), digits.slice(digits.length - decimals)];
}

/** @param {string[]} digits */
const plainOf = ([whole, decimals]) => `${whole || 0}.${decimals}`.replace(/0+$/, "").replace(/\.$/, "");

/** What was typed has up to ten digits and stays. What was computed is cut to nine, as by the width of a column. @param {number} size */
function general(size) {
  const magnitude = Number(size.toExponential(14).split("e")[1]);
  const digits = digitsOf(size, Math.max(0, Math.min(MAX_DECIMALS, 14 - magnitude)));
  const isComputed = digits.join("").replace(/^0+|0+$/g, "").length > 10;
  return plainOf(isComputed ? digitsOf(size, Math.max(0, 9 - digits[0].length)) : digits);
}

/**
 * Puts the digits in their placeholders. Without placeholders there is no plain number, unless it is 0.
 * @param {number} size @param {string[]} tokens
 */
function fixed(size, tokens) {
  const places = [...tokens.keys()].filter((at) => PLACEHOLDER.test(tokens[at]));
  if (!places.length) return [tokens.map(literal).join(""), size ? "" : "0"];
  const point = tokens.includes(".") ? tokens.indexOf(".") : tokens.length;
  const [before, after] = [places.filter((at) => at < point), places.filter((at) => at > point)];
  const thousands = tokens.slice(places[places.length - 1]).filter((token) => token === ",").length;
  const shift = 2 * tokens.filter((token) => token === "%").length - 3 * thousands;
  const [whole, decimals] = digitsOf(size, Math.min(after.length, MAX_DECIMALS), shift);
  const shown = tokens.map((token) => (token === "," ? "" : literal(token)));
  /** @param {number} at @param {string | undefined} digit */
  const put = (at, digit) => shown.splice(at, 1, digit ?? (tokens[at] === "0" ? "0" : ""));
  for (const [count, at] of before.entries()) put(at, whole[whole.length - before.length + count]);
  const first = before[0] ?? point;
  shown[first] = whole.slice(0, Math.max(0, whole.length - before.length)) + shown[first];
  for (const [count, at] of after.entries()) put(at, decimals.replace(/0+$/, "")[count]);
  return [shown.join(""), plainOf([whole, decimals])];
}

/**
 * @param {number} size @param {string} below The denominator, or a placeholder for each of its digits.
 * @param {boolean} isMixed
 */
function fraction(size, below, isMixed) {
  /** @param {number} one */
  const error = (one) => Math.abs(size - Math.round(size * one) / one);
  const largest = PLACEHOLDER.test(below[0]) ? 10 ** Math.min(below.length, 4) - 1 : 0;
  let denominator = largest ? 1 : Number(below);
  for (let one = 2; one <= largest && error(denominator) > 1e-12; one += 1) {
    if (error(one) < error(denominator)) denominator = one;
  }
  const numerator = Math.round(Number((size * denominator).toPrecision(15)));
  const [whole, rest] = isMixed ? [Math.floor(numerator / denominator), numerator % denominator] : [0, numerator];
  return rest ? `${whole || ""} ${rest}/${denominator}`.trim() : String(whole);
}
