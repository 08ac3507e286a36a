// @ts-check
// What a ballot scheme gives an audit. Its events are always known; its rules are loaded once the log needs them.

import * as blind from "../../schemes/blind/events.mjs";
import * as mixnet from "../../schemes/mixnet/events.mjs";
import * as open from "../../schemes/open/events.mjs";

/**
 * @import { Step, Topic } from "../audit/book.mjs"
 * @import { Run } from "../audit/checks.mjs"
 * @import { CountDocument } from "../audit/recount.mjs"
 * @import { AuditState } from "../audit/state.mjs"
 * @import { Election } from "../audit/tables.mjs"
 */

/**
 * @typedef {object} SchemeAudit
 * @property {Topic[]} topics For its own events, and for common ones in its elections. They must keep `voted`, `casts`
 *   and `publishedAt` of the election, and lead it from "closed" to "published". They do slow work only where
 *   `state.covers(election)`.
 * @property {Record<string, (...inputs: any[]) => unknown>} jobs Checks for any thread: see audit/checks.mjs.
 * @property {(election: Election) => Uint8Array[]} ballots Those that are public, as their receipts name them.
 * @property {(state: AuditState, election: Election, run: Run, tell: (done: number) => void) =>
 *   Promise<CountDocument | null>} recount Opens the ballots and counts them with `countVotes`. Null if it is too early.
 * @property {(step: Step<"ElectionGivenUp">) => unknown} [requireUncountable] A rule. Without it, nothing is given up.
 * @property {(election: Election) => number} [unused] How many who began to vote have shown that they cast nothing.
 * @property {(election: Election, node: number) => boolean} [awaits] Whether a node has yet to attest the ballots.
 * @property {(election: Election) => {index: number, kind: string, author: number, fault: string}[]} [rejectedSteps]
 *   Wrong contributions to the count that the nodes refused. It is asked after `recount`.
 */

/** @type {Record<string, {kinds: object, load: () => Promise<{AUDIT: SchemeAudit}>}>} */
const SCHEMES = {
  blind: { kinds: blind.KINDS, load: () => import("../../schemes/blind/audit/index.mjs") },
  mixnet: { kinds: mixnet.KINDS, load: () => import("../../schemes/mixnet/audit/index.mjs") },
  open: { kinds: open.KINDS, load: () => import("../../schemes/open/audit/index.mjs") },
};
export const SCHEME_KINDS = { ...blind.KINDS, ...mixnet.KINDS, ...open.KINDS };
export const SCHEME_LIFE_CYCLE = { ...blind.LIFE_CYCLE, ...mixnet.LIFE_CYCLE, ...open.LIFE_CYCLE };

/** The schemes that have this kind of event; none if it is a common one. @param {string} kind */
export const schemesWith = (kind) => Object.keys(SCHEMES).filter((name) => Object.hasOwn(SCHEMES[name].kinds, kind));

/** @type {Record<string, SchemeAudit>} */
const loaded = {};

/** @param {string} name */
export async function loadAudit(name) {
  loaded[name] ??= (await SCHEMES[name].load()).AUDIT;
  return loaded[name];
}
