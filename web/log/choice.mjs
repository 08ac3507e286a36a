// @ts-check
// Which events the reader has chosen to see: all of them, a group, or those with one name.

import { GROUPS, KINDS, MEANINGS } from "../schemes/events.mjs";
import { PERSONAL_KINDS } from "./fields.mjs";

/** @import { LedgerEvent } from "../lib/client/events.mjs" */

export const ALL = "all";
/** The kind under which each name is recorded. @type {Map<string, string>} */
const KIND_OF = new Map(Object.keys(KINDS).map((kind) => [kind, kind]));
for (const [kind, meaning] of MEANINGS) KIND_OF.set(String(meaning), kind);

/** The names in each group. An empty list selects everything, also what a newer version wrote. */
const NAMES = new Map([
  [ALL, []],
  ["milestones", [...KIND_OF.keys()].filter((name) => !PERSONAL_KINDS.has(name))],
  ...Object.entries(GROUPS),
]);
export const GROUP_CHOICES = [...NAMES.keys()];

/** An event goes by its meaning if it has one, and otherwise by its kind. @param {LedgerEvent} event */
export const nameOf = (event) => event.meaning ?? event.kind;

/** Reads a choice from an address. What is neither a group nor an event's name selects all. @param {string} text */
export const readChoice = (text) => (NAMES.has(text) || KIND_OF.has(text) ? text : ALL);

/**
 * The kinds to ask a node for, and which of its events are then shown: a kind can have entries in two groups.
 * @param {string} choice
 */
export function selectionOf(choice) {
  const names = new Set(NAMES.get(choice) ?? [choice]);
  const kinds = new Set([...names].map((name) => KIND_OF.get(name) ?? name));
  return { kinds: [...kinds], isShown: (/** @type {LedgerEvent} */ event) => !names.size || names.has(nameOf(event)) };
}
