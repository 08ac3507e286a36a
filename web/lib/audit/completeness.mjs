// @ts-check
// Checks that an extract shows each election completely or not at all. It is the port of ballot/voting/completeness.py.
//
// An entry from before labels is withheld as a bare header, which names no election. So nothing proves that an election
// of that time is complete. Ids and labels are in hex.

import { ACCOUNT_KINDS, KINDS } from "../../schemes/events.mjs";
import { hex, unhex } from "../format/bytes.mjs";
import { labelOf } from "../format/labels.mjs";
import { splitLabels } from "../format/withheld.mjs";
import { EventError, labelsOfEvent, readEvent, UnknownKind } from "./events.mjs";
import { namedElection } from "./unreadable.mjs";

/**
 * @import { Withheld } from "../format/withheld.mjs"
 * @typedef {{kind: string, labels: Uint8Array, publicPart: Uint8Array}} Entry
 * @typedef {{position: number, detail: string}} Gap An entry that should have been shown.
 */

const ELECTION_KINDS = new Set(Object.entries(KINDS).flatMap(([kind, fields]) => ("election" in fields ? [kind] : [])));
const SHARED_KINDS = new Set(
  Object.keys(KINDS).filter((kind) => !ELECTION_KINDS.has(kind) && !ACCOUNT_KINDS.includes(kind)),
);
const ACCOUNT_LABEL = hex(labelOf());

/** Takes the entries of an extract in their order, from the first on. */
export class Completeness {
  /** The number of entries that are not shown. */
  withheld = 0;
  #hasLabels = false;
  /** @type {Map<string, boolean>} For each label that is shown: whether its first entry carries it. */
  #isProven = new Map();
  /** @type {Map<string, number>} */
  #firstWithheld = new Map();
  #bareHeaders = 0;

  /**
   * Takes an entry that is shown. Returns an earlier one of its election that was withheld.
   * @param {Entry} entry @returns {Gap | null}
   */
  show(entry) {
    const isLabelled = entry.labels.length > 0;
    this.#hasLabels ||= isLabelled;
    const newLabels = splitLabels(labelsFor(entry)).filter((label) => !this.#isProven.has(label));
    for (const label of newLabels) this.#isProven.set(label, isLabelled);
    const gaps = newLabels.flatMap((label) => this.#firstWithheld.get(label) ?? []);
    return gaps.length ? ownEntry(Math.min(...gaps)) : null;
  }

  /**
   * Takes an entry that is withheld. Returns it if it should have been shown.
   * @param {Withheld} entry @param {number} index @returns {Gap | null}
   */
  withhold(entry, index) {
    this.withheld += 1;
    if (entry.bareHeader) return this.#withholdBare(index, entry.bareHeader.kind);
    this.#hasLabels = true;
    const labels = splitLabels(entry.labels);
    for (const label of labels) if (!this.#firstWithheld.has(label)) this.#firstWithheld.set(label, index);
    return labels.some((label) => this.#isProven.has(label)) ? ownEntry(index) : null;
  }

  /** @param {number} position @param {string} kind */
  #withholdBare(position, kind) {
    if (this.#hasLabels || SHARED_KINDS.has(kind))
      return { position, detail: "it has no label, so it is for all readers" };
    if (ELECTION_KINDS.has(kind) || !Object.hasOwn(KINDS, kind)) this.#bareHeaders += 1;
    return null;
  }

  /** @param {string} election */
  shows(election) {
    return this.#isProven.has(labelInHex(election));
  }

  /** Tells whether something was withheld, and no election was shown. */
  get isEmpty() {
    return this.withheld > 0 && this.#shownLabels.length === 0;
  }

  /**
   * Counts the withheld entries that could belong to one of these elections: by default, to any that is shown.
   * @param {string[]} [elections]
   */
  unproven(elections) {
    const labels = elections?.map(labelInHex) ?? this.#shownLabels;
    return labels.every((label) => this.#isProven.get(label) ?? true) ? 0 : this.#bareHeaders;
  }

  get #shownLabels() {
    return [...this.#isProven.keys()].filter((label) => label !== ACCOUNT_LABEL);
  }
}

/** Returns the labels that an entry has or, if it is older than labels, would have. It may be malformed. @param {Entry} entry */
function labelsFor(entry) {
  if (entry.labels.length) return entry.labels;
  try {
    return labelsOfEvent(entry.kind, readEvent(entry));
  } catch (error) {
    if (!(error instanceof EventError || error instanceof UnknownKind)) throw error;
    const election = namedElection(entry.publicPart);
    return election || ACCOUNT_KINDS.includes(entry.kind) ? labelOf(unhex(election)) : entry.labels;
  }
}

/** @param {string} election */
const labelInHex = (election) => hex(labelOf(unhex(election)));

/** @param {number} position @returns {Gap} */
const ownEntry = (position) => ({ position, detail: "it belongs to an election that this extract shows" });
