// @ts-check
// Whether a ballot is in the input that the trustees signed. This needs only hashes and a few signatures, so a phone can
// do it. The proofs are left to an audit.

import { isSigned } from "../../lib/cryptography/signing.mjs";
import { readDefinition } from "../../lib/definitions/definition.mjs";
import { equal, hex, unhex } from "../../lib/format/bytes.mjs";
import { unpack } from "../../lib/format/msgpack.mjs";
import { wordAt } from "./group.mjs";
import { emptyInput, extendInput, nextDigest, partMessage, stepStart } from "./parts.mjs";

/**
 * The entries need no proof that they are in the log: the trustees' signatures cover all that is used of them.
 * Throws Untrusted, NoAnswer.
 * @param {import("../../lib/client/log.mjs").Log} log @param {import("./voter.mjs").Kept} kept
 */
export async function isCounted(log, { eid, definition, body, openedAt }) {
  const { k, mixnet } = readDefinition(definition);
  let [input, isIncluded] = [emptyInput(eid), false];
  /** @type {Set<string>} The hashes that follow from an input with this ballot. */
  const covering = new Set();
  /** @type {Map<number, Uint8Array>} Of each author's latest step, if that follows from such a hash. */
  const digests = new Map();
  const decryptors = new Set();
  for await (const event of eventsOf(log, eid, openedAt)) {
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

/** The election's ballots and parts, up to its result. @param {import("../../lib/client/log.mjs").Log} log @param {Uint8Array} eid @param {number} from */
async function* eventsOf(log, eid, from) {
  for await (const { kind, publicPart } of log.reader.entries(from)) {
    if (!["MixBallotCast", "MixPartSent", "TallyPublished"].includes(kind)) continue;
    const event = Object.fromEntries(unpack(publicPart, { textKeys: true }));
    if (!equal(event.eid, eid)) continue;
    if (kind === "TallyPublished") return;
    yield event;
  }
}
