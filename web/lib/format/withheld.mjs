// @ts-check
// An entry of which a reader gets only the Merkle leaf: its labels and its hash, or a header from before labels.

import { hex } from "./bytes.mjs";
import { checkLabels, readEntry } from "./entry.mjs";
import { FrameError, parseFrame } from "./frame.mjs";
import { LABEL_BYTES } from "./labels.mjs";

/** @typedef {{hash: Uint8Array, labels: Uint8Array, bareHeader?: any}} Withheld */

/** Reads a leaf, and returns null if it is none. @param {Uint8Array} leaf @returns {Withheld | null} */
export function parseLeaf(leaf) {
  try {
    const [labels, hash] = parseFrame("leaf", leaf, 2);
    checkLabels(labels);
    return hash.length === 32 ? { hash, labels } : null;
  } catch (error) {
    if (!(error instanceof FrameError)) throw error;
    const bareHeader = /** @type {any} */ (readEntry(leaf, new Uint8Array()).entry);
    return bareHeader?.labels.length === 0 ? { hash: bareHeader.hash, labels: bareHeader.labels, bareHeader } : null;
  }
}

/** Returns each label in hex. @param {Uint8Array} labels */
export const splitLabels = (labels) =>
  [labels.subarray(0, LABEL_BYTES), labels.subarray(LABEL_BYTES)].filter((label) => label.length).map(hex);
