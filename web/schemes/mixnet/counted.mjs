// @ts-check
// Whether a ballot is in the input that the trustees signed. This needs only hashes and a few signatures, so a phone can
// do it. The proofs are left to an audit.

import { eventsFrom } from "../../lib/client/cursor.mjs";
import { isSigned } from "../../lib/cryptography/signing.mjs";
import { readDefinition } from "../../lib/definitions/definition.mjs";
import { equal, hex, unbase64url, unhex } from "../../lib/format/bytes.mjs";
import { wordAt } from "./group.mjs";
import { emptyInput, extendInput, nextDigest, partMessage, stepStart } from "./parts.mjs";

const KINDS = ["MixBallotCast", "MixPartSent", "TallyPublished"];

/**
 * Tells whether the trustees signed for an input with this ballot. Throws Untrusted, NoAnswer.
 * @param {import("../../lib/client/log.mjs").Log} log @param {string} id @param {import("./voter.mjs").Kept} kept
 */
export async function isCounted(log, id, { eid, definition, body, openedAt }) {
  const { k, mixnet } = readDefinition(definition);
  let [input, isIncluded] = [emptyInput(eid), false];
  /** @type {Set<string>} The hashes that follow from an input with this ballot. */
  const covering = new Set();
  /** @type {Map<number, Uint8Array>} Of each author's latest step, if that follows from such a hash. */
  const digests = new Map();
  const decryptors = new Set();
  for await (const { kind: entryKind, event } of eventsFrom(
    log,
    /** @type {Uint8Array} */ (unbase64url(id)),
    openedAt,
    KINDS,
  )) {
    if (!equal(event.eid, eid)) continue;
    if (entryKind === "TallyPublished") break;
    if (event.ballot) {
      input = extendInput(input, { voter: event.voter, weightClass: event.weight_class, ballot: event.ballot });
      isIncluded ||= equal(event.ballot, body);
      if (isIncluded) covering.add(hex(input));
      continue;
    }
    const { kind, author, previous, part, data, signature } = event;
    const before = part === 0 ? stepStart(eid, kind, author, previous) : digests.get(author);
    if (!before || !covering.has(hex(previous))) {
      digests.delete(author);
      continue;
    }
    const digest = nextDigest(before, data);
    digests.set(author, digest);
    covering.add(hex(digest));
    const trustee = kind === "shares" && part === 0 && mixnet.trustees[author - 1];
    if (trustee && (await isSigned(wordAt(unhex(trustee.enrolment), 0), signature, partMessage(digest)))) {
      decryptors.add(author);
      if (decryptors.size === k) return true;
    }
  }
  return false;
}
