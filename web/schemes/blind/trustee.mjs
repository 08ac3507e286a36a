// A trustee: a key that is enrolled before an election opens, and released once the log shows the whole board
// (docs/guide/trustees.md; docs/protocol/elections.md). What is asked of the log is what `ballot trustee` asks.

import { eventsFrom } from "../../lib/client/cursor.mjs";
import { demand } from "../../lib/client/reader.mjs";
import { sign } from "../../lib/cryptography/keys.mjs";
import { verifyPss } from "../../lib/cryptography/rsa.mjs";
import { readDefinition } from "../../lib/definitions/definition.mjs";
import { base64url, concat, equal, hex, u32, u64, unbase64url, utf8 } from "../../lib/format/bytes.mjs";
import { frame, frameHash, keyHash } from "../../lib/format/frame.mjs";
import { voters } from "../../lib/format/members.mjs";
import { unpack } from "../../lib/format/msgpack.mjs";

/**
 * @typedef {import("../../lib/cryptography/keys.mjs").Key} Key
 * @typedef {object} Board An election whose whole board is in the log: what a release stands for.
 * @property {string} id
 * @property {string} title
 * @property {Uint8Array} eid
 * @property {number} casts
 * @property {number} [annullableFrom] For a meeting's vote, the first entry that may annul it.
 * @property {{size: number, root: Uint8Array}} checkpoint
 */

/** How a key is named, in hex. @param {Key} key */
export const fingerprint = ({ n }) => hex(keyHash(n));

/** Enrols the key under the name of the invitation. Throws Refused, NoAnswer. @param {Key} key */
export async function enrolKey(account, id, name, key) {
  const proof = await sign(key, frame("trustee-key", unbase64url(id), utf8(name), key.n));
  await account.post(`/api/elections/${id}/trustees`, { n: base64url(key.n), name, proof: base64url(proof) });
}

/**
 * The election as a majority of the nodes signed for it: opened with this key, closed, and its board complete.
 * Throws Untrusted, Refused, NoAnswer.
 * @param {import("../../lib/client/log.mjs").Log} log
 * @param {any} shown What GET /api/elections/{id} says, which proves nothing.
 * @param {Key} key
 * @param {{get: (path: string) => Promise<any>}} account
 * @returns {Promise<Board>}
 */
export async function wholeBoard(log, shown, key, account) {
  const { id, opened_at: opened, closed_at: closed, published_at: published } = shown;
  demand(0 < opened && opened < closed && closed < published, "opening, close and board are not in this order");
  demand(!shown.count_waits_for, "the count still waits");
  const election = unbase64url(id);
  const data = unbase64url(shown.definition);
  const eid = frameHash("election", data);
  await find(log, opened, "ElectionOpened", { election, eid, definition: data });
  await log.confirmOpening(election, eid);
  const end = await find(log, closed, "ElectionClosed", { election, eid });
  const board = await find(log, published, "BallotsPublished", { election, eid });
  demand(board.get("last") === true, "the board is not complete");
  const { title, trustees, origin, genesis, attested, counts_us: countsUs, meeting } = readDefinition(data);
  if (countsUs !== undefined) await find(log, shown.count_allowed_at, "CountAllowed", { election, eid });
  demand(origin === log.origin && genesis === hex(log.genesis), "the election is another log's");
  demand(
    trustees.some(({ n }) => n === hex(key.n)),
    "the election was opened without this key",
  );
  if (attested) {
    const places = (await account.get(`/api/elections/${id}/results`)).board_attested;
    await requireAttested(log, eid, published, places);
  }
  const [casts, checkpoint] = [Number(end.get("casts")), await log.checkpoint(published)];
  return { id, title, eid, casts, checkpoint, ...(meeting && { annullableFrom: closed + 1 }) };
}

/**
 * Whether the log annuls this vote, whatever a node says of it. Ask right before the release.
 * Throws Untrusted, Refused, NoAnswer.
 * @param {import("../../lib/client/log.mjs").Log} log @param {Board} board
 */
export async function isAnnulledIn(log, { id, eid, annullableFrom }) {
  if (!annullableFrom) return false;
  const kinds = ["VoteAnnulled"];
  for await (const { event } of eventsFrom(log, unbase64url(id), annullableFrom, kinds, kinds)) {
    if (equal(event.eid ?? [], eid)) return true;
  }
  return false;
}

/** A majority of the nodes must have signed, in these entries, that the board is what each of them recorded. */
async function requireAttested(log, eid, board, places) {
  const agreeing = new Set();
  for (const place of new Set(places)) {
    const said = await find(log, place, "BoardAttested", { eid });
    const [number, digest] = [Number(said.get("node")), said.get("digest")];
    const node = voters(log.members).find(({ id }) => Number(id) === number);
    const message = frame("attest-board", eid, u32(number), u64(board), digest, u32(1));
    demand(node && (await verifyPss(node.rsa, said.get("signature"), message)), `entry ${place} is no node's word`);
    agreeing.add(number);
  }
  const isMajority = agreeing.size > voters(log.members).length / 2;
  demand(isMajority, "a majority of the nodes must check the published ballots first: try again in a moment");
}

/** The public part of the entry at `index`, which must be of this kind and have these fields. */
async function find(log, index, kind, wanted) {
  const entry = await log.entry(index);
  const fields = unpack(entry.publicPart, { textKeys: true });
  const isIt = entry.kind === kind && Object.entries(wanted).every(([name, value]) => equal(fields.get(name), value));
  demand(isIt, `entry ${index} is not the ${kind} that was spoken of`);
  return fields;
}

/** Gives the key away, with a signature over the tree in which the board was seen. How many more keys are missing. */
export async function releaseKey(account, { id, eid, checkpoint }, key) {
  const { size, root } = checkpoint;
  const [p, q] = await factors(key);
  const signature = await sign(key, frame("release", eid, u64(size), root));
  const body = { p: base64url(p), q: base64url(q), size, root: base64url(root), signature: base64url(signature) };
  return (await account.post(`/api/elections/${id}/trustee-key`, body)).missing;
}

/** p and q, the larger first, in as many bytes as half the modulus. @param {Key} key */
async function factors({ n, pkcs8 }) {
  const { subtle } = globalThis.crypto;
  const whole = /** @type {BufferSource} */ (pkcs8);
  const key = await subtle.importKey("pkcs8", whole, { name: "RSA-PSS", hash: "SHA-384" }, true, ["sign"]);
  const { p, q } = await subtle.exportKey("jwk", key);
  const filled = (factor) => concat(new Uint8Array(n.length / 2 - factor.length), factor);
  return [p, q]
    .map(unbase64url)
    .map(filled)
    .sort((one, other) => (hex(one) < hex(other) ? 1 : -1));
}
