// What the heading of a column means, in several languages.

import { PART, WHOLE } from "./words.mjs";

export const LONGEST_HEADING = 60;

/** @param {string} heading @param {string} meaning A key of `WHOLE` or `PART`. */
export function means(heading, meaning) {
  const words =
    heading
      .slice(0, LONGEST_HEADING)
      .normalize("NFKC")
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu) ?? [];
  if (meaning in WHOLE) return new RegExp(`^(?:${WHOLE[meaning]})$`).test(words.join(""));
  return new RegExp(PART[meaning]).test(` ${words.join(" ")} `);
}
