// What the heading of a column means, in several languages.

import { ASIDES, PART, WHOLE } from "./words.mjs";

export const LONGEST_HEADING = 60;
const ASIDE = new RegExp(ASIDES.heading, "g");

/**
 * Tells whether a heading has this meaning. An aside such as "(read only)" is ignored, unless read `literally`.
 * @param {string} heading @param {string} meaning A key of `WHOLE` or `PART`.
 */
export function means(heading, meaning, { literally = false } = {}) {
  const text = heading.slice(0, LONGEST_HEADING).normalize("NFKC").toLowerCase();
  const words = (literally ? text : text.replace(ASIDE, " ")).match(/[\p{L}\p{N}]+/gu) ?? [];
  if (meaning in WHOLE) return new RegExp(`^(?:${WHOLE[meaning]})$`).test(words.join(""));
  return new RegExp(PART[meaning]).test(` ${words.join(" ")} `);
}
