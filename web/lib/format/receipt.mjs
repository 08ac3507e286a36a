// @ts-check
// Receipts: proof, to keep, that a ballot is in the log (section 10).

import { sha256 } from "../cryptography/sha256.mjs";
import { concat, equal, fromUtf8, toBigInt, unbase64, utf8 } from "./bytes.mjs";
import { NoteError, verifyNote } from "./checkpoint.mjs";
import { headerFields, leafOf, readEntry } from "./entry.mjs";
import { FrameError, frameHash, parseFrame } from "./frame.mjs";
import { labelOf } from "./labels.mjs";
import { readMembers, voters } from "./members.mjs";
import { isIncluded, leafHash } from "./merkle.mjs";
import { UnpackError, unpack } from "./msgpack.mjs";

const MAGIC = "c2sp.org/tlog-proof@v1";
const MAX_PROOF = 63;

export class ReceiptError extends Error {}
export class OutOfTime extends ReceiptError {}

/** @type {(holds: unknown, reason: string) => asserts holds} */
const demand = (holds, reason) => {
  if (!holds) throw new ReceiptError(reason);
};

/** The members that a genesis file names. @param {Uint8Array} genesisFile */
export function foundersOf(genesisFile) {
  const { entry } = readEntry(...parseFrame("genesis-file", genesisFile, 2));
  return readMembers(/** @type {{fields?: unknown}} */ (entry).fields);
}

/** @param {Uint8Array} data */
function parse(data) {
  const end = data.findIndex((byte, at) => byte === 10 && data[at + 1] === 10);
  demand(end >= 0 && end + 2 < data.length, "a receipt is a proof, an empty line and a checkpoint");
  const [magic, extra, index, ...hashes] = fromUtf8(data.subarray(0, end)).split("\n");
  demand(magic === MAGIC && extra?.startsWith("extra ") && /^index (0|[1-9]\d{0,17})$/.test(index), "another format");
  const frame = unbase64(extra.slice(6));
  const proof = hashes.map(unbase64);
  demand(frame !== null && proof.every((node) => node?.length === 32) && proof.length <= MAX_PROOF, "not canonical");
  return { index: Number(index.slice(6)), ...parseExtra(frame), proof, note: data.subarray(end + 2) };
}

/**
 * A mix-net ballot is in the entry's payload, and so is a named ballot's digest. Their receipts therefore have that
 * payload in place of the private part's salt.
 * @param {Uint8Array} frame
 * @returns {{header: Uint8Array, salt?: Uint8Array, payload?: Uint8Array}}
 */
function parseExtra(frame) {
  try {
    const [header, payload] = parseFrame("mix-receipt", frame, 2);
    return { header, payload };
  } catch {
    const [header, salt] = parseFrame("receipt", frame, 2);
    return { header, salt };
  }
}

/**
 * Whether a payload has these fields, and none of those that are undefined here.
 * @param {Uint8Array} payload @param {object} wanted
 */
function hasFields(payload, wanted) {
  const fields = unpack(payload, { textKeys: true });
  /** @param {unknown} found @param {unknown} value */
  const isSame = (found, value) =>
    found instanceof Uint8Array && value instanceof Uint8Array ? equal(found, value) : found === value;
  return fields instanceof Map && Object.entries(wanted).every(([name, value]) => isSame(fields.get(name), value));
}

/** The note in a receipt, none of its signatures verified. Throws ReceiptError, FrameError. @param {Uint8Array} data */
export const noteOf = (data) => parse(data).note;

/** Returns the hash that a receipt's entry has in the tree. Throws as `noteOf`. @param {Uint8Array} data */
export const leafHashOf = (data) => leafHash(leafOf(parse(data).header));

/** Tells whether a receipt's entry has this election's label, or none. @param {Uint8Array} data @param {Uint8Array} election */
export function isLabelledFor(data, election) {
  const { labels } = headerFields(parse(data).header);
  return !labels.length || equal(labels, labelOf(election));
}

/**
 * Throws ReceiptError unless the entry in a verified receipt names this election, in its time. Others are void. For a
 * receipt with a payload, `sent` has the other fields that the entry must have.
 * @param {Uint8Array} data
 * @param {{election: Uint8Array, eid: Uint8Array, opensUs: number, closesUs: number, sent?: object}} wanted
 */
export function checkRecordedFor(data, { election, eid, opensUs, closesUs, sent = undefined }) {
  const { header, payload } = parse(data);
  const { time, publicHash } = headerFields(header);
  /** @param {string} name @param {Uint8Array} value */
  const field = (name, value) => concat([0xa0 + name.length], utf8(name), [0xc4, value.length], value);
  const isRight = sent
    ? payload && hasFields(payload, { election, eid, ...sent })
    : equal(sha256(concat([0x82], field("election", election), field("eid", eid))), publicHash);
  demand(
    isRight && isLabelledFor(data, election),
    "the ballot is recorded for another election, or not as it was sent",
  );
  const isInTime = opensUs <= toBigInt(time) && !(closesUs > 0 && closesUs <= toBigInt(time));
  if (!isInTime) throw new OutOfTime("the ballot is recorded outside the time of the election");
}

/**
 * { index, checkpoint }: the entry in which the receipt proves, under these members, that the ballot `body` is
 * recorded, and what they signed. Throws ReceiptError where it does not.
 * @param {Uint8Array} data @param {ReturnType<typeof readMembers>} members @param {Uint8Array} body
 */
export async function checkReceipt(data, members, body) {
  try {
    const receipt = parse(data);
    const checkpoint = await verifyNote(receipt.note, members.origin, voters(members));
    const leaf = leafHash(leafOf(receipt.header));
    const { size, root } = checkpoint;
    demand(isIncluded(leaf, receipt.index, Number(size), receipt.proof, root), "the proof does not lead to the root");
    const { index, kind, publicHash, digest } = headerFields(receipt.header);
    demand(index.length === 8 && toBigInt(index) === BigInt(receipt.index + 1), "another place");
    const { salt, payload } = receipt;
    const isNamed = equal(kind, utf8("NamedBallotCast"));
    const isCast = payload
      ? isNamed || equal(kind, utf8("MixBallotCast"))
      : equal(kind, utf8("BallotCast")) && salt?.length === 32;
    demand(isCast, "not the receipt of a cast");
    const isOfBallot = payload
      ? equal(sha256(payload), publicHash) && hasFields(payload, isNamed ? { digest: sha256(body) } : { ballot: body })
      : equal(frameHash("private", salt, concat(body)), digest);
    demand(isOfBallot, "the recorded ballot is not this one");
    return { index: receipt.index + 1, checkpoint };
  } catch (error) {
    if ([FrameError, NoteError, UnpackError].some((kind) => error instanceof kind))
      throw new ReceiptError(/** @type {Error} */ (error).message);
    throw error;
  }
}
