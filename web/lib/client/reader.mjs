// What the nodes show of the log, and what they claim to prove it with: whoever asks has to check.

import { base64url, equal, unbase64url } from "../format/bytes.mjs";
import { leafOf, readEntry } from "../format/entry.mjs";
import { frame } from "../format/frame.mjs";
import { labelsOf } from "../format/labels.mjs";
import { leafHash } from "../format/merkle.mjs";
import { unpack } from "../format/msgpack.mjs";
import { NoAnswer, Refused, send, sendPatiently, Untrusted } from "./nodes.mjs";

export { Untrusted };

export const demand = (holds, reason) => {
  if (!holds) throw new Untrusted(reason);
};

/** Asks for what everybody may see, and says nothing of who asks; but see `member`. */
export class Reader {
  /**
   * @param {string[]} nodes
   * @param {import("./account.mjs").Account | null} [member] Asks for entries that are only for readers. Never
   *   for what follows a ballot: no node can make a voter sign in just after casting.
   */
  constructor(nodes, member = null) {
    this.nodes = nodes;
    this.member = member;
  }

  /** The note of the newest checkpoint. */
  async checkpoint() {
    return new Uint8Array(await (await send(this.nodes, "/api/ledger/checkpoint")).arrayBuffer());
  }

  /** An entry, with `leaf`, its hash in the tree. Some kinds need no login if their `eid` is named. */
  async entry(index, { asMember = false, eid = null } = {}) {
    const { entries } = await this.#get(
      `entries?from=${index}&to=${index}${eid ? `&eid=${base64url(eid)}` : ""}`,
      asMember,
    );
    demand(entries.length === 1, `entry ${index} is not shown`);
    if (entries[0].leaf)
      throw new Refused({ status: 403, refusal: "NotAReader", detail: `entry ${index} is withheld` });
    const entry = read(entries[0]);
    demand(entry.index === BigInt(index), `entry ${index} calls itself ${entry.index}`);
    return entry;
  }

  /** { entries, last }: an election's extract from entry `first` on, as `cursor.mjs` reads it. */
  page(first, election) {
    return this.#reaching(`entries?from=${first}&election=${base64url(election)}&widen=1`, first, true);
  }

  /** The entries with lists of members, from `first` on and within the first `size`, in order. */
  async membershipEntries(first, size) {
    const found = [];
    for (let from = first; from !== null;) {
      const { entries, next } = await this.#reaching(`members?from=${from}`, size);
      found.push(...entries.map(read));
      from = next;
    }
    return found.filter(({ index }) => index <= size);
  }

  /** A checkpoint is signed a moment before every node shows its entries. So this asks again, for most of a second. */
  async #reaching(path, size, asMember = false) {
    for (const pauseMs of [0, 30, 150, 600]) {
      if (pauseMs) await new Promise((done) => setTimeout(done, pauseMs));
      for (const nodes of this.#rotations()) {
        const page = await this.#get(path, asMember, nodes);
        if (page.last >= size) return page;
      }
    }
    throw new NoAnswer(`the node has not got to entry ${size} yet`);
  }

  /** The file of the first entry, as `foundersOf` reads it. */
  async genesis() {
    const { entries } = await this.#get("entries?from=1&to=1");
    demand(entries.length === 1, "the first entry is not shown");
    return frame("genesis-file", unbase64url(entries[0].header), unbase64url(entries[0].public));
  }

  /** { members, confirmations }: who says that the election with this eid was opened. */
  opening(eid) {
    return this.#get(`openings/${base64url(eid)}`);
  }

  /** @param {unknown} _proof A consistency proof that a node has shown unasked. Only a hall's reader has use for it. */
  offer(_proof) {}

  async inclusion(index, size) {
    return this.#proof(`inclusion?index=${index}&size=${size}`);
  }

  async consistency(old, size) {
    if (old === size) return [];
    return this.#proof(`consistency?old=${old}&new=${size}`);
  }

  async #proof(path) {
    let refusal;
    for (const nodes of this.#rotations()) {
      try {
        return (await this.#get(`proof/${path}`, false, nodes)).proof.map(unbase64url);
      } catch (error) {
        if (error.refusal !== "BadRange") throw error;
        refusal = error;
      }
    }
    throw refusal;
  }

  /** The nodes, with each of them first in turn. A node that has fallen behind still answers, but cannot help. */
  #rotations() {
    return this.nodes.map((_, first) => [...this.nodes.slice(first), ...this.nodes.slice(0, first)]);
  }

  async #get(path, asMember = false, nodes = this.nodes) {
    try {
      return await (await sendPatiently(nodes, `/api/ledger/${path}`)).json();
    } catch (error) {
      if (error.refusal !== "NotAuthenticated" || !asMember || !this.member) throw error;
      return this.member.get(`/api/ledger/${path}`);
    }
  }
}

export function read(shown) {
  const [header, publicPart] = [shown.header, shown.public].map(unbase64url);
  const { entry, problem } = readEntry(header, publicPart);
  demand(!problem, `an entry that does not parse: ${problem}`);
  return { ...entry, leaf: leafHash(leafOf(header)) };
}

/** Returns the fields of an entry about an election, or null if its payload or its labels make it void. */
export function fieldsOf({ kind, labels, publicPart }) {
  try {
    const fields = Object.fromEntries(unpack(publicPart, { textKeys: true }));
    return !labels.length || equal(labels, labelsOf(kind, fields)) ? fields : null;
  } catch {
    return null;
  }
}
