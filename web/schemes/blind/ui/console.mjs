// @ts-check
// What the console needs of blind signatures.

import { hex, unhex } from "../../../lib/format/bytes.mjs";
import { keyHash } from "../../../lib/format/frame.mjs";

/** @import { SchemeConsole } from "../../interface.mjs" */

const MINUTE_US = 60_000_000;

/** @param {{n: string}} trustee */
const fingerprintOf = ({ n }) => hex(keyHash(unhex(n)));

/** @type {SchemeConsole} */
export const CONSOLE = {
  terms({ claims_s: claims = 0, epochs, k, trustees, node_trustees: areNodes }, draft, people) {
    /** @type {{name: string, n: string}[]} */
    const holders = areNodes ? [] : trustees;
    const needed = areNodes ? Math.floor(trustees.length / 2) + 1 : draft.keys_needed;
    return {
      times: [
        [claims, epochs ? [epochs.interval_us, epochs.ballots] : []],
        [draft.claims_s, draft.epochs ? [draft.epochs.minutes * MINUTE_US, draft.epochs.ballots] : []],
      ],
      trustees: [
        [k, holders.map((trustee) => `${fingerprintOf(trustee)} ${trustee.name}`).sort()],
        [needed, people.map(({ fingerprint, name }) => `${fingerprint} ${name}`).sort()],
      ],
    };
  },
  fingerprintOf,
};
