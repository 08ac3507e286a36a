// @ts-check
// Weights in every country's spelling, read exactly. "1.000" is one in London and a thousand in Berlin.

/** @type {Record<string, string>} */
export const MARKS = { point: ".", comma: "," };
/** Each weight in each group has its own key, and so a ballot shows both. */
export const MOST_WEIGHTS = 1000;
/** What the shares of a house or a company add up to. */
const WHOLES = [100, 1000, 10_000];
const MOST_DECIMALS = 9;
/** A weight without its decimal mark. */
const MOST_UNITS = 2 ** 32 - 1;
/** @param {string} mark @param {string} other */
const spelled = (mark, other) =>
  new RegExp(String.raw`^(\d{1,10}|[1-9]\d{0,2}(?:[${other}' \u00a0\u202f\u2019]\d{3}){1,3})(?:[${mark}](\d{1,20}))?$`);
/** @type {Record<string, RegExp>} */
const SPELLED = { ".": spelled(".", ","), ",": spelled(",", ".") };
const UNIT = "%|\u2030|\u20ac|\u00a3|[$]|CHF|EUR|m\u00b2|m2|qm";
const WITH_UNIT = new RegExp(String.raw`^(${UNIT})?\s?(\d(?:.{0,40}\d)??)\s?(${UNIT})?$`);
const FRACTION =
  /^(?:([1-9]\d{0,8}) (?=\d{1,2}[/\u2044]))?((?!0\d)\d[\d.,'\u2019]{0,20})\s?[/\u2044]\s?([1-9]\d{0,8}|[1-9]\d{0,2}(?:[.,' \u00a0\u202f\u2019]\d{3}){1,2})$/;
/** Fractions of a vote, such as 1/2, have a smaller denominator. Only those may stand among plain numbers. */
const SIMPLE = 10;

/** The decimal marks with which the cell is a number. @param {string} cell */
const marksOf = (cell) => Object.keys(SPELLED).filter((mark) => SPELLED[mark].test(cell));

/** @param {string} cell */
export const isDoubtful = (cell) => /[.,]/.test(cell) && marksOf(cell).length > 1;

/** A weight has ten digits at most, and a number holds fifteen: 0.1 and 0.2 make 0.3. @param {number[]} weights */
export const sumOf = (weights) => weights.reduce((sum, weight) => Number((sum + weight).toPrecision(15)), 0);

/**
 * The decimal mark of a column, if it matters: the one that other cells show, or with which the column adds up to one
 * of `WHOLES`. Null if somebody must say.
 * @param {string[]} cells
 */
export function markOf(cells) {
  const different = [...new Set(cells)];
  const doubtful = different.filter(isDoubtful);
  if (!doubtful.length) return ".";
  let shown = different.map(marksOf).flatMap((marks) => (marks.length === 1 ? marks : []));
  if (!shown.length && doubtful.length > 1) {
    const written = [...new Set(doubtful.map((cell) => /** @type {string} */ (cell.at(-4))))];
    shown = written.filter((mark) => WHOLES.includes(sumOf(cells.map((cell) => weightIn(cell, mark)))));
  }
  return new Set(shown).size === 1 ? shown[0] : null;
}

/** 0 if the cell is no weight. `mark` decides only where the cell could be read in two ways. @param {string} cell */
export function weightIn(cell, mark = ".") {
  const found = SPELLED[mark].exec(cell) ?? SPELLED[marksOf(cell)[0]]?.exec(cell);
  if (!found) return 0;
  const [whole, decimals] = [found[1].replace(/\D/g, ""), (found[2] ?? "").replace(/0+$/, "")];
  return decimals.length <= MOST_DECIMALS && Number(whole + decimals) <= MOST_UNITS
    ? Number(`${whole}.${decimals}`)
    : 0;
}

/**
 * A cell in its parts: `whole` + `number` / `denominator`. `unit` is a sign such as %, or / for a fraction. A cell of no
 * known form is left as it is.
 * @param {string} cell
 */
function shareIn(cell) {
  if (/^[\d.,]*$/.test(cell)) return { number: cell, unit: "", denominator: 1, whole: 0 };
  // The digits and signs of East Asian keyboards, and signs such as ½.
  const text = cell
    .replace(/[\uff01-\uff5e]/g, (sign) => sign.normalize("NFKC"))
    .replace(/ ?([\u00bc-\u00be\u2150-\u215e])/g, (_, sign) => ` ${sign.normalize("NFKC")}`)
    .trim();
  const [, whole = 0, number, below] = FRACTION.exec(text) ?? [];
  if (number) return { number, unit: "/", denominator: Number(below.replace(/\D/g, "")), whole: Number(whole) };
  const [, before = "", plain, after = ""] = WITH_UNIT.exec(text) ?? [];
  const isKnown = plain && !(before && after);
  return { number: isKnown ? plain : cell, unit: isKnown ? before + after : "", denominator: 1, whole: 0 };
}

/** @param {string} cell */
export const isShare = (cell) => marksOf(shareIn(cell).number).length > 0;

/** @param {number} one @param {number} other @returns {number} */
const greatestDivisor = (one, other) => (other ? greatestDivisor(other, one % other) : one);

/**
 * Reads the cells of one column, whose weights must keep their ratio.
 *
 * Per cent count as their number. Fractions count as their numerators if they have one denominator; otherwise as their
 * values, or, where those have no end, as numerators over the common denominator. A cell in another notation than most
 * of the column is no weight.
 */
export class WeightColumn {
  #units;
  #scale = 1;

  /** @param {string[]} cells */
  constructor(cells) {
    const shares = cells.map(shareIn).filter(({ number }) => marksOf(number).length);
    this.numbers = shares.map(({ number }) => number);
    /** @type {Map<string, number>} */
    const units = new Map();
    for (const { unit } of shares) units.set(unit, (units.get(unit) ?? 0) + 1);
    const isSimple =
      units.size === 2 && units.has("") && units.has("/") && shares.every((one) => one.denominator < SIMPLE);
    const usual = [...units].sort((one, other) => other[1] - one[1])[0]?.[0] ?? "";
    this.#units = isSimple ? ["", "/"] : [usual];
    const denominators = [
      ...new Set(shares.filter(({ unit }) => this.#units.includes(unit)).map((one) => one.denominator)),
    ];
    if (denominators.length > 1 && denominators.every((one) => 10 ** MOST_DECIMALS % one === 0)) return;
    for (const one of denominators)
      if (this.#scale <= MOST_UNITS) this.#scale *= one / greatestDivisor(this.#scale, one);
  }

  /** Whether the cell is a number in another notation than most. @param {string} cell */
  isOdd(cell) {
    const { number, unit } = shareIn(cell);
    return !this.#units.includes(unit) && marksOf(number).length > 0;
  }

  /** 0 if the cell is no weight. @param {string} cell @param {string} mark */
  weight(cell, mark) {
    const { number, unit, denominator, whole } = shareIn(cell);
    const numerator = this.#units.includes(unit) && this.#scale <= MOST_UNITS ? weightIn(number, mark) : 0;
    if (!numerator || (denominator === this.#scale && !whole)) return numerator;
    return normalWeight(((whole * denominator + numerator) * this.#scale) / denominator);
  }
}

/** A computed weight without the noise of its arithmetic; 0 if no voter can have it. @param {number} weight */
export const normalWeight = (weight) => weightIn(weight.toLocaleString("en", { maximumSignificantDigits: 15 }));

/** The text of a number that no country reads as thousands. @param {string} text */
export const beyondDoubt = (text) => (isDoubtful(text) ? `${text}0` : text);
