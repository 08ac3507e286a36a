// @ts-check
// Reads an election's entries in order. A withheld entry has no link to the one before, so the tree proves each page.

import { equal, hex, unbase64url } from "../format/bytes.mjs";
import { labelOf } from "../format/labels.mjs";
import { isConsistent, leafHash, nodeHash } from "../format/merkle.mjs";
import { parseLeaf, splitLabels } from "../format/withheld.mjs";
import { demand, fieldsOf, read } from "./reader.mjs";

/** @import { Log } from "./log.mjs" */

/**
 * Yields the election's events of these kinds, from entry `first` to the newest. None of its entries may be withheld.
 * Before labels that cannot be told, so none of the `vitalKinds` may be. Throws Untrusted, Refused, NoAnswer.
 * @param {Log} log @param {Uint8Array} election @param {number} first @param {string[]} kinds @param {string[]} [vitalKinds]
 */
export async function* eventsFrom(log, election, first, kinds, vitalKinds = []) {
  const label = hex(labelOf(election));
  let hasLabels = false;
  for await (const { index, shown, withheld } of provenEntries(log, election, first)) {
    const { labels, bareHeader } = shown ?? withheld;
    hasLabels ||= labels.length > 0;
    if (withheld) {
      const isOwn = splitLabels(labels).includes(label);
      const mayBeOwn = bareHeader && (hasLabels || vitalKinds.includes(bareHeader.kind));
      demand(!isOwn && !mayBeOwn, `entry ${index} is withheld, although it may belong to this election`);
    } else if (kinds.includes(shown.kind)) {
      const event = fieldsOf(shown);
      if (event && equal(event.election ?? [], election)) yield { kind: shown.kind, event };
    }
  }
}

/** @param {Log} log @param {Uint8Array} election @param {number} first */
async function* provenEntries(log, election, first) {
  const { reader } = log;
  await log.follow(await reader.checkpoint());
  let last = (await log.checkpoint(first)).size;
  // The subtrees to the left are the path of the last leaf, and need no trust.
  const peaks = (await reader.inclusion(first, first)).reverse();
  const peakCount = (first - 1).toString(2).replaceAll("0", "").length;
  demand(
    peaks.length === peakCount && peaks.every((/** @type {any} */ peak) => peak?.length === 32),
    "a malformed proof",
  );
  for (let size = first - 1; size < last;) {
    const page = await reader.page(size + 1, election);
    if (size < first) last = Math.max(last, page.last);
    const entries = [];
    for (const view of page.entries) {
      const leaf = view.leaf && unbase64url(view.leaf);
      const [shown, withheld] = /** @type {any[]} */ (leaf ? [null, parseLeaf(leaf)] : [read(view), null]);
      size += 1;
      demand(withheld || shown?.index === BigInt(size), `entry ${size} does not follow the one before`);
      let peak = shown?.leaf ?? leafHash(leaf);
      for (let width = size; width % 2 === 0; width /= 2) peak = nodeHash(peaks.pop(), peak);
      peaks.push(peak);
      entries.push({ index: size, shown, withheld });
    }
    demand(entries.length, `entry ${size + 1} is not shown`);
    const root = peaks.reduceRight((/** @type {Uint8Array} */ right, /** @type {Uint8Array} */ left) =>
      nodeHash(left, right),
    );
    const signed = await log.checkpoint(size);
    const proof = await reader.consistency(size, signed.size);
    demand(isConsistent(size, signed.size, root, signed.root, proof), "the entries shown are not those of the log");
    yield* entries;
  }
}
