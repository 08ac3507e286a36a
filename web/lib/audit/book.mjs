// @ts-check
// What a topic of the rule book is made of. For each kind of event, a topic may list four kinds of functions:
//
//   rules       change nothing. The first one that throws a Violation names the finding, and the entry is void.
//   objections  are like rules, but the entry counts. All of them are reported.
//   changes     update the tables. They report nothing.
//   checks      are what only an audit looks at, after the changes. They report with `state.find`, and may keep notes.
//
// topics.mjs puts the topics in order. Begin with election/closing.mjs, the shortest one.

import { verifyPss } from "../cryptography/rsa.mjs";
import { hex } from "../format/bytes.mjs";
import { NEWER } from "../format/newer.mjs";

/**
 * @import { LIFE_CYCLE } from "../../schemes/events.mjs"
 * @import { Event, Kind } from "./events.mjs"
 * @import { Level } from "./life-cycle.mjs"
 * @import { AuditState } from "./state.mjs"
 * @import { Election } from "./tables.mjs"
 */

/**
 * One entry, as rules and changes see it. `digest` commits to its private part, and is empty if it has none. An event
 * that has a row in the life cycle always comes with its `election`.
 * @template {Kind} K
 * @typedef {K extends Kind ? {
 *   state: AuditState, index: number, timeUs: bigint, digest: Uint8Array, hash: Uint8Array, kind: K,
 *   event: Event<K>, election: K extends keyof typeof LIFE_CYCLE ? Election : Election | undefined,
 * } : never} Step
 */
/**
 * @template S
 * @typedef {{[Phase in "rules" | "objections" | "changes" | "checks"]?: ((step: S) => unknown)[]}} Chapter
 */
/** @typedef {{[K in Kind]?: Chapter<Step<K>>}} Topic */

export class Violation extends Error {
  /** @param {Level} level @param {string} finding @param {string} detail */
  constructor(level, finding, detail) {
    super(detail);
    this.level = level;
    this.finding = finding;
  }
}

/**
 * Throws a Violation unless the condition holds.
 * @param {unknown} condition @param {Level} level @param {string} finding @param {string} detail
 * @returns {asserts condition}
 */
export function ensure(condition, level, finding, detail) {
  if (!condition) throw new Violation(level, finding, detail);
}

/**
 * Throws a Violation unless this RSA key signed the message.
 * @param {string} finding @param {Uint8Array} modulus @param {Uint8Array} signature @param {Uint8Array} message
 */
export async function ensureSigned(finding, modulus, signature, message) {
  ensure(await verifyPss(modulus, signature, message), "signatures", finding, "it does not verify");
}

/**
 * Calls a rule or an objection, and reports its Violation. True if there was none.
 * @param {{state: AuditState, index: number, event?: any}} step @param {() => unknown} rule
 */
export async function holds({ state, index, event }, rule) {
  try {
    await rule();
    return true;
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    const { level, finding: name, message: detail } = error;
    if (detail.startsWith(NEWER)) state.unreadable.add({ level, name, index, detail, election: hex(event.election) });
    else state.findBrokenRule(level, name, index, detail);
    return false;
  }
}
