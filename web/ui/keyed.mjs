// @ts-check
// Ties elements to the thing that they show, as lit's `keyed` directive does.

import { nothing } from "./page.mjs";

/** @type {Map<string, number>} */
const slots = new Map();

/**
 * Content with another key gets new elements, so that a focused field or an open dialog never passes to something else.
 * @param {string} key @param {unknown} content
 */
export function keyed(key, content) {
  if (!slots.has(key)) slots.set(key, slots.size);
  return [...Array(slots.get(key)).fill(nothing), content];
}
