// @ts-check
// Which elections cannot be judged, because a newer version wrote one of their entries or those of a related election.
// ballot/voting/unreadable.py explains it. Ids are in hex.

import { KINDS } from "../../schemes/events.mjs";
import { hex } from "../format/bytes.mjs";
import { firstRoundIn } from "../format/labels.mjs";
import { unpack } from "../format/msgpack.mjs";

/**
 * @import { Finding } from "./state.mjs"
 * @typedef {Finding & {election: string}} UnreadableEntry `election` is empty if the entry names none.
 * @typedef {{kind: string, first: number, entries: number}} SkippedKind The skippable entries of an unknown kind.
 */

const ID_BYTES = 16;
const LINKING_KINDS = ["ElectionOpened", "ElectionReissued", "VoteAdded"];
const LINKING_FIELDS = ["meeting", "original", "vote"];

export class Unreadable {
  /** @type {Map<string, UnreadableEntry>} By the election that it names. */
  #first = new Map();
  /** @type {Map<string, Set<string>>} Related elections share one set. */
  #related = new Map();
  /** @type {Map<string, SkippedKind>} */
  skippedKinds = new Map();

  /** The entries at which the skipping began. */
  get entries() {
    return [...this.#first.values()];
  }

  /** The election itself, and all that the log has related to it so far. @param {string} election */
  related(election) {
    return this.#related.get(election) ?? new Set([election]);
  }

  /** The entries that prevent a verdict on this election. @param {string} election */
  affecting(election) {
    return ["", ...this.related(election)].flatMap((named) => this.#first.get(named) ?? []);
  }

  /**
   * Notes which elections the entry relates, and returns whether it must be left unjudged.
   * @param {{kind: string, publicPart: Uint8Array}} entry @param {number} [index] Its position in the log.
   */
  skips({ kind, publicPart }, index = 0) {
    if (!Object.hasOwn(KINDS, kind) && fieldsOf(publicPart).get("skippable") === true) {
      const seen = this.skippedKinds.get(kind) ?? { kind, first: index, entries: 0 };
      this.skippedKinds.set(kind, { ...seen, entries: seen.entries + 1 });
      return true;
    }
    if (LINKING_KINDS.includes(kind) || !Object.hasOwn(KINDS, kind)) this.#relate(fieldsOf(publicPart));
    return this.#first.size > 0 && this.affecting(namedElection(publicPart)).length > 0;
  }

  /** @param {UnreadableEntry} entry */
  add(entry) {
    if (!this.#first.has(entry.election)) this.#first.set(entry.election, entry);
  }

  /** @param {Map<string, any>} fields */
  #relate(fields) {
    const election = idOf(fields.get("election"));
    if (!election) return;
    const linked = [...LINKING_FIELDS.map((name) => idOf(fields.get(name))), firstRoundIn(fields.get("definition"))];
    for (const other of linked.filter(Boolean)) {
      const joined = new Set([...this.related(election), ...this.related(other)]);
      for (const id of joined) this.#related.set(id, joined);
    }
  }
}

/** The election that an entry names, even if it is malformed or of an unknown kind. @param {Uint8Array} publicPart */
export const namedElection = (publicPart) => idOf(fieldsOf(publicPart).get("election"));

/** @param {unknown} value */
const idOf = (value) => (value instanceof Uint8Array && value.length === ID_BYTES ? hex(value) : "");

/** @param {Uint8Array} publicPart @returns {Map<string, any>} */
function fieldsOf(publicPart) {
  try {
    const fields = unpack(publicPart, { textKeys: true });
    return fields instanceof Map ? fields : new Map();
  } catch {
    return new Map();
  }
}
