// What is signed to give a proxy, or to take it back (section 7). `turn` says how often the member's proxy was given or
// taken back before.

import { concat, u64, utf8 } from "./bytes.mjs";
import { frame, frameHash } from "./frame.mjs";

export const giving = (election, voter, holder, turn) => frame("proxy-given", election, voter, holder, u64(turn));
export const takingBack = (election, voter, holder, turn) =>
  frame("proxy-taken-back", election, voter, holder, u64(turn));

export const instructionsDigest = (salt, text) => frameHash("instructions", salt, utf8(text));
export const instructing = (election, voter, holder, turn, digest) =>
  frame("proxy-instructions", election, voter, holder, u64(turn), digest);

/**
 * Hashes the words of a motion, so that an answer can name the wording that its member saw.
 * @param {{description?: string}} vote
 * @param {{text: string, fullText?: string, options: string[]}} question
 */
export function wordingHash({ description }, { text, fullText, options }) {
  const words = [description ?? "", text, fullText ?? ""].map((part) => utf8(part));
  return frameHash("motion-wording", ...words, frame("motion-options", ...options.map((option) => utf8(option))));
}

/** @param {Uint8Array} salt @param {string} text @param {{motion: Uint8Array, wording: Uint8Array, answer: string}[]} answers */
export function directionsDigest(salt, text, answers) {
  const fields = answers.map(({ motion, wording, answer }) => concat(motion, wording, utf8(answer)));
  return frameHash("directions", salt, utf8(text), ...fields);
}

export const directing = (election, voter, holder, turn, digest) =>
  frame("proxy-directions", election, voter, holder, u64(turn), digest);
export const holderCommitment = (salt, holder) => frameHash("named-holder", salt, holder);
