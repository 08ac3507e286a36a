// Entries: a header, which is hashed and chained, and the public payload it commits to (section 2).

import { sha256 } from "../cryptography/sha256.mjs";
import { equal, fromUtf8, toBigInt } from "./bytes.mjs";
import { FrameError, frame, parseFrame } from "./frame.mjs";
import { LABEL_BYTES } from "./labels.mjs";
import { CONF_KINDS, MembersError, readMembers } from "./members.mjs";
import { UnpackError, unpack } from "./msgpack.mjs";

const MAX_PAYLOAD_BYTES = 16 * 2 ** 20;
/** Where a header announces the number of its fields. */
const COUNT_AT = frame("entry").length - 1;

/** Splits a header with or without labels into its fields. Throws FrameError. */
export function headerFields(header) {
  const fields = parseFrame("entry", header, header[COUNT_AT] === 8 ? 8 : 7);
  if (fields.length === 8) checkLabels(fields[4]);
  else fields.splice(4, 0, new Uint8Array());
  const [index, term, time, kind, labels, publicHash, digest, prevHash] = fields;
  return { index, term, time, kind, labels, publicHash, digest, prevHash };
}

export function checkLabels({ length }) {
  if (length !== LABEL_BYTES && length !== 2 * LABEL_BYTES) throw new FrameError("the labels have the wrong length");
}

/** Returns what stands for a header in the Merkle tree. A malformed one stands for itself. */
export function leafOf(header) {
  try {
    const { labels } = headerFields(header);
    return labels.length ? frame("leaf", labels, sha256(header)) : header;
  } catch {
    return header;
  }
}

/**
 * { entry, problem }: `entry` is what the header tells, null when it is no header; `problem` is empty when header and
 * payload belong together.
 */
export function readEntry(header, publicPart) {
  let entry = null;
  let publicHash;
  try {
    const { index, term, time, kind, publicHash: hashed, ...rest } = headerFields(header);
    if (index.length !== 8 || term.length !== 8 || time.length !== 8)
      throw new FrameError("a number of another length");
    publicHash = hashed;
    entry = { index: toBigInt(index), term: toBigInt(term), timeUs: toBigInt(time), kind: fromUtf8(kind) };
    Object.assign(entry, rest, { publicPart, hash: sha256(header) });
  } catch (error) {
    if (error instanceof FrameError || error instanceof TypeError) return { entry: null, problem: error.message };
    throw error;
  }
  return { entry, problem: payloadProblem(entry, publicHash) };
}

function payloadProblem(entry, publicHash) {
  if (entry.prevHash.length !== 32 || ![0, 32].includes(entry.digest.length)) return "a hash has the wrong length";
  if (!/^[A-Za-z_][A-Za-z0-9_]{0,63}$/.test(entry.kind)) return "the kind is not a name";
  if (entry.publicPart.length > MAX_PAYLOAD_BYTES) return "the payload is too large";
  if (!equal(sha256(entry.publicPart), publicHash)) return "the payload does not match its header";
  if (!CONF_KINDS.has(entry.kind) && entry.kind !== "MembersAnnounced") return "";
  if (entry.labels.length) return "a list of members has no labels";
  try {
    entry.fields = unpack(entry.publicPart, { textKeys: true });
    if (!(entry.fields instanceof Map) || [...entry.fields.keys()].some((key) => typeof key !== "string")) {
      throw new UnpackError("not a map with text keys");
    }
    if (CONF_KINDS.has(entry.kind)) readMembers(entry.fields);
  } catch (error) {
    if (!(error instanceof UnpackError || error instanceof MembersError)) throw error;
    entry.fields ??= new Map();
    return CONF_KINDS.has(entry.kind) ? error.message : "";
  }
  return "";
}

/** Why `entry` may not stand right after `before` (null: it is the first); empty when it may. */
export function linkProblem(before, entry) {
  const { index, hash, term, timeUs } = before ?? { index: 0n, hash: new Uint8Array(32), term: 0n, timeUs: -1n };
  if (entry.index !== index + 1n) return `entry ${entry.index} stands after entry ${index}`;
  if (!equal(entry.prevHash, hash)) return "prev_hash is not the hash of the entry before";
  if (entry.term < term) return "the term falls";
  if (entry.timeUs <= timeUs && entry.kind !== "ClockSetBack") return "time does not rise";
  return "";
}
