// Figures and names as readers write them.

import { locale } from "../i18n.mjs";

/** A number as readers write it, with at most `digits` decimals. */
export const figure = (number, digits = 2) => number.toLocaleString(locale(), { maximumFractionDigits: digits });

/** "62.5%" as readers write it; "" for null. The caller has rounded it. */
export const perCent = (percent) =>
  percent === null ? "" : (percent / 100).toLocaleString(locale(), { style: "percent", maximumFractionDigits: 12 });

const RIGHT_TO_LEFT = /[\u0590-\u08ff]/;

/** A name that reads the other way than the sentence keeps its own direction and disturbs nothing around it. */
export function isolated(name) {
  const other = RIGHT_TO_LEFT.test(name) !== (document.documentElement.dir === "rtl");
  return other ? `\u2068${name}\u2069` : name;
}
