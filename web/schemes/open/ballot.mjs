// @ts-check
// A named ballot is a random salt followed by the choice. Its SHA-256 commits the voter to it, and shows nothing.

import { readChoice } from "../../lib/definitions/definition.mjs";
import { encode } from "../../lib/definitions/document.mjs";
import { concat } from "../../lib/format/bytes.mjs";
import { frame } from "../../lib/format/frame.mjs";

const SALT_BYTES = 32;

/** @param {(number | string)[][]} answers */
export const makeBallot = (answers) => concat(crypto.getRandomValues(new Uint8Array(SALT_BYTES)), encode({ answers }));

/** @param {Uint8Array} ballot */
export const saltOf = (ballot) => ballot.subarray(0, SALT_BYTES);

/** Null for an invalid ballot. @param {any[]} questions @param {Uint8Array} ballot @returns {(number | string)[][] | null} */
export const answersIn = (questions, ballot) => readChoice(questions, ballot.subarray(SALT_BYTES));

/**
 * What a voting code signs. `holder` is given if the ballot is cast by proxy.
 * @param {{eid: Uint8Array, voter: Uint8Array, holder?: Uint8Array, digest: Uint8Array}} cast
 */
export const castMessage = ({ eid, voter, holder, digest }) =>
  frame("named-cast", eid, voter, holder ?? new Uint8Array(), digest);
