// The order in which a voter sees the options. The ballot has their numbers, whatever the order is.

import { sha256 } from "../lib/cryptography/sha256.mjs";
import { compare } from "../lib/format/bytes.mjs";

/**
 * The numbers of the options, "none of these" last. If the question is shuffled, the order follows from the `seed`.
 * That must be secret: marks often follow the order on the screen, so whoever knows it can find the published ballot.
 * The names that are `withdrawn` are left out.
 */
export function orderOf({ options, rules, shuffle }, seed = "", withdrawn = []) {
  const order = [...options.keys()].filter(
    (option) => option !== rules.none_of_these && !withdrawn.includes(options[option]),
  );
  if (shuffle && seed) {
    const drawn = options.map((name) => sha256(new TextEncoder().encode(`${seed} ${name}`)));
    order.sort((a, b) => compare(drawn[a], drawn[b]));
  }
  return rules.none_of_these === undefined ? order : [...order, rules.none_of_these];
}
