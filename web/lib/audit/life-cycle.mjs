// @ts-check
// The states of an election. schemes/events.mjs says which event may come in which of them.
//
//     draft ─► frozen ─► scheduled ─► open ─► closed ◄─► published ─► tallied
//       └────────┴───────────┴─────────┴─► cancelled

/**
 * @typedef {"draft" | "frozen" | "scheduled" | "open" | "closed" | "published" | "tallied" | "cancelled"} Status
 * @typedef {"structure" | "chain" | "signatures" | "ballots" | "count"} Level
 * @typedef {{during: Status[], level: Level, finding: string}} When
 */

/**
 * @param {Status[]} during The states in which the event may come.
 * @param {Level} level
 * @param {string} finding What an audit calls the event in any other state.
 * @returns {When}
 */
export const when = (during, level, finding) => ({ during, level, finding });

/** @type {Status[]} */
export const FINISHED = ["tallied", "cancelled"];
