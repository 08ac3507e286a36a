// @ts-check
// The labels in a header say whose entry it is. An entry with wrong labels is void (section 2).

import { concat, fromUtf8, unhex } from "./bytes.mjs";
import { frameHash } from "./frame.mjs";

export const LABEL_BYTES = 16;

/** @param {Uint8Array} [election] */
export const labelOf = (election = new Uint8Array()) => frameHash("label", election).subarray(0, LABEL_BYTES);

/**
 * Returns the labels of an event about an election or an account.
 * @param {string} kind @param {Record<string, any>} event
 */
export function labelsOf(kind, { election, vote, definition }) {
  const relative = kind === "VoteAdded" ? vote : kind === "ElectionOpened" ? unhex(firstRoundIn(definition)) : null;
  return concat(labelOf(election), relative?.length ? labelOf(relative) : []);
}

/** Returns the id in hex of the round that a definition continues, or "". @param {Uint8Array} definition */
export function firstRoundIn(definition) {
  try {
    return JSON.parse(fromUtf8(definition)).first_round.match(/^[0-9a-f]{32}$/)[0];
  } catch {
    return "";
  }
}
