// @ts-check
// A long list is checked in generators, which yield wherever the page may draw.

/** @import { Pausable } from "../../lib/parallel/work.mjs" */

const ITEMS_PER_STEP = 500;

/** Maps the items, and yields now and then. @template T, R @param {T[]} items @param {(item: T) => R} convert @returns {Pausable<R[]>} */
export function* mapWithPauses(items, convert) {
  const results = [];
  for (const item of items) {
    if (results.length % ITEMS_PER_STEP === 0) yield;
    results.push(convert(item));
  }
  return results;
}

/** Takes all steps at once. @template T @param {Pausable<T>} steps */
export function withoutPauses(steps) {
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}
