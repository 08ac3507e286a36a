// @ts-check
// No two voters of a roll have one number, even for a moment. `lists/renumbering.py` does the same.

import { folded } from "./members.mjs";

/** @import { ChangedMember, Entry } from "./comparison.mjs" */

/** The leader makes this many changes in one step. */
const MAX_EDITS = 100;

/** @param {{number: string | null}} who @returns {string} */
export const numberOf = ({ number }) => folded(number ?? "");

/**
 * Orders the changes so that each new number is free in time. `kept` has the folded numbers that stay with their holders,
 * which no line can have.
 * @param {Entry[]} staying
 * @param {ChangedMember[]} changed
 * @param {boolean} onServer Those who exchange their numbers in a ring must change in one step, whose size is limited there.
 */
export function planNumbers(staying, changed, onServer) {
  const kept = new Set(staying.map(numberOf).filter(Boolean));
  const renumbered = changed.filter(({ fields }) => "number" in fields);
  const moves = new Map(renumbered.map((change) => [numberOf(change.member), change]));
  const chains = [changed.filter(({ fields }) => !("number" in fields))];
  for (const first of [...moves.keys()].sort((one, other) => Number(kept.has(one)) - Number(kept.has(other)))) {
    const chain = [];
    let number = first;
    for (let change = moves.get(number); change; change = moves.get(number)) {
      moves.delete(number);
      chain.push(change);
      number = numberOf(change.entry);
    }
    const isPossibleRing = number === first && !(onServer && chain.length > MAX_EDITS);
    if (!kept.has(first) || isPossibleRing) for (const { entry } of chain) kept.delete(numberOf(entry));
    chains.push(chain);
  }
  return { ordered: chains.flat(), kept };
}
