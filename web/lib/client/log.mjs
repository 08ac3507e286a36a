// What a page believes of the log: nothing but what a majority of the nodes signed, from the pinned genesis on.

import { verifyPss } from "../cryptography/rsa.mjs";
import { sha256 } from "../cryptography/sha256.mjs";
import { equal, hex, unbase64url } from "../format/bytes.mjs";
import { readNote, verifyNote } from "../format/checkpoint.mjs";
import { frame, parseFrame } from "../format/frame.mjs";
import { isRestore, RECOVERED, typed, voters } from "../format/members.mjs";
import { isConsistent, isIncluded, leafHash } from "../format/merkle.mjs";
import { checkReceipt, checkRecordedFor, foundersOf, leafHashOf, noteOf } from "../format/receipt.mjs";
import { changesOf, readAccepted } from "./changes.mjs";
import { NoAnswer, UnconfirmedRecovery } from "./nodes.mjs";
import { demand, fieldsOf, Reader } from "./reader.mjs";

const POLL_MS = 100;
const PATIENCE_MS = 20_000;
const RECORD = "log";
const GENESIS = "genesis";

const recoveriesIn = (entries) => entries.filter(({ kind }) => kind === RECOVERED).map(({ hash }) => hex(hash));

/** One reader's view of the log: whoever was shown one log is shown the same one ever after, also in later sessions. */
export class Log {
  #store;
  // The newest checkpoint, { size, root }, and the lists of members up to there, [index, members] each.
  #newest;
  #lists;
  #first;
  // A lone node may have been restored from a backup since the last visit.
  #mayBeLost;
  // The hashes of the recoveries that were followed. Each excuses a lost checkpoint only once.
  #recoveries;
  #confirmed = new Set();
  /** @type {Promise<unknown>} */
  #following = Promise.resolve();
  /** @type {Reader} */
  reader;
  /** @type {string} */
  origin;
  /** @type {Uint8Array} */
  genesis;
  /** @type {string[]} */
  acceptedRecoveries;

  /**
   * `genesisFile` is F(genesis-file, header, public). Without one the log is the one that these nodes showed first: a
   * page that comes from them has nobody else to ask. `member`: see `Reader`.
   * @param {any} nodes @param {any} genesisFile @param {any} store @param {import("./account.mjs").Account | null} [member]
   * @param {{acceptedRecoveries?: string[]}} [options] The hashes that the operator published. Never take them from a
   *   node's answer, or that node could seize the log.
   */
  static async open(nodes, genesisFile, store, member = null, { acceptedRecoveries = [] } = {}) {
    const log = new Log();
    log.acceptedRecoveries = readAccepted(acceptedRecoveries);
    log.reader = new Reader(nodes, member);
    genesisFile ??= (await store.load(GENESIS)) ?? (await log.#meet(store));
    const [header] = parseFrame("genesis-file", genesisFile, 2);
    const founders = foundersOf(genesisFile);
    log.origin = founders.origin;
    log.genesis = sha256(header);
    log.#store = store;
    const first = { newest: { size: 1, root: leafHash(header) }, lists: [[1n, founders]] };
    const kept = (await store.load(RECORD)) ?? first;
    [log.#newest, log.#lists] = [kept.newest, kept.lists];
    log.#recoveries = kept.recoveries ?? [];
    log.#first = first.newest;
    log.#mayBeLost = kept !== first && log.members.nodes.length === 1;
    return log;
  }

  async #meet(store) {
    const genesisFile = await this.reader.genesis();
    await store.save(GENESIS, genesisFile);
    return genesisFile;
  }

  /** Those who are believed to be the nodes now. */
  get members() {
    return this.#lists.at(-1)[1];
  }

  /**
   * Entry `index`, proven to be in a tree that a majority signed. Throws Untrusted, and what the verifier throws.
   * @param {number} index @param {{anonymouslyOf?: Uint8Array | null}} [options] It then sends this eid, and no login.
   */
  async entry(index, { anonymouslyOf: eid = null } = {}) {
    return this.#acrossRecovery(async () => {
      const checkpoint = await this.#covering(index);
      const entry = await this.reader.entry(index, { asMember: !eid, eid });
      await this.#included(entry, checkpoint);
      demand(!entry.labels.length || fieldsOf(entry), `entry ${index} is void`);
      return entry;
    });
  }

  async #covering(index) {
    const deadline = Date.now() + PATIENCE_MS;
    if (this.#mayBeLost) await this.#follow(await this.reader.checkpoint());
    while (this.#newest.size < index) {
      demand(Date.now() < deadline, `no checkpoint covers entry ${index}`);
      await this.#follow(await this.reader.checkpoint());
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
    return this.#newest;
  }

  /**
   * A majority of the nodes must have opened this election. An entry in the log is not enough: it may be void.
   * @param {any} [shown] Their confirmations, where a node sent them unasked.
   */
  async confirmOpening(election, eid, shown) {
    const name = hex(election) + hex(eid);
    if (this.#confirmed.has(name)) return;
    const opening = shown ?? (await this.reader.opening(eid));
    // The members that are remembered may have been lost in a recovery.
    if (opening.members < this.#lists.at(-1)[0]) await this.#lookForRecovery();
    await this.#acrossRecovery(() => this.#checkConfirmations(election, eid, opening));
    this.#confirmed.add(name);
  }

  async #checkConfirmations(election, eid, { members, confirmations }) {
    if (members < this.#lists.at(-1)[0]) throw new NoAnswer("the node does not know the newest members yet");
    if (members > this.#newest.size) await this.checkpoint(members);
    const hasSigned = ({ id, rsa }) => {
      const said = confirmations.find(({ node }) => node === Number(id));
      return said && verifyPss(rsa, unbase64url(said.signature), frame("opening", election, eid));
    };
    const signed = await Promise.all(voters(this.members).map(hasSigned));
    demand(signed.filter(Boolean).length > signed.length / 2, "no majority of the nodes confirms this opening");
  }

  /** Runs a check against what is remembered, and again if it fails and the log turns out to have been recovered. */
  async #acrossRecovery(check) {
    const countBefore = this.#recoveries.length;
    try {
      return await check();
    } catch (error) {
      const isOtherRefusal = error.refusal && error.refusal !== "BadRange";
      if (error instanceof NoAnswer || error instanceof UnconfirmedRecovery || isOtherRefusal) throw error;
      await this.#lookForRecovery();
      if (this.#recoveries.length === countBefore) throw error;
      return check();
    }
  }

  /** Follows the newest checkpoint if it can. Throws only UnconfirmedRecovery. */
  async #lookForRecovery() {
    try {
      await this.#follow(await this.reader.checkpoint());
    } catch (error) {
      if (error instanceof UnconfirmedRecovery) throw error;
    }
  }

  /** The newest checkpoint, which covers entry `index`. Throws as `entry`. */
  async checkpoint(index) {
    return this.#acrossRecovery(() => this.#covering(index));
  }

  /**
   * The index at which a receipt proves exactly this ballot to be recorded, and how many of the `servers` are `signers`
   * of that. `named` has `election`, `eid`, `opensUs` and `closesUs`. Throws as `entry`, and ReceiptError.
   */
  async receipt(text, body, named) {
    const members = await this.#follow(noteOf(text));
    const { index, checkpoint } = await checkReceipt(text, members, body);
    checkRecordedFor(text, named);
    return { index, signers: checkpoint.signers, servers: voters(members).length };
  }

  /**
   * Tells whether a recovery has lost the entry of a receipt that was checked earlier. Throws as `entry`.
   * A question about the entry itself shows whose it is, so that is the last resort.
   * @param {Uint8Array} text @param {number} index The entry's.
   */
  async hasLost(text, index) {
    await this.#follow(await this.reader.checkpoint());
    if (!this.#recoveries.length) return false;
    const newest = this.#newest;
    const { size, root } = readNote(noteOf(text));
    if (size <= newest.size && (await this.#isPrefix({ size: Number(size), root }, newest))) return false;
    return index > newest.size || !equal(await this.#provenLeaf(index, newest), leafHashOf(text));
  }

  /** Finds an entry's hash in the proof that adds it to the tree. Reading the entry may need a login. */
  async #provenLeaf(index, { size, root }) {
    const hashes = await this.reader.consistency(index - 1, index);
    const proof = await this.reader.inclusion(index, size);
    const leaf = hashes.find((hash) => isIncluded(hash, index - 1, size, proof, root));
    demand(leaf, `entry ${index} is not in the log`);
    return leaf;
  }

  /** The names of those who sign for the log, once this note is believed. Throws Untrusted, NoteError, NoAnswer. */
  async follow(note) {
    return voters(await this.#follow(note)).map(({ name }) => name);
  }

  /** The tree in a believed note, and the names of its `signers` among so many `servers`. Throws as `follow`. */
  async signed(note) {
    const members = voters(await this.#follow(note));
    const { size, root, names } = await verifyNote(note, this.origin, members);
    return { size: Number(size), root, signers: names.sort(), servers: members.length };
  }

  /** Notes take turns. Two that were checked at once could each continue the known log, and contradict each other. */
  #follow(note) {
    const members = this.#following.then(() => this.#believe(note));
    this.#following = members.catch(() => {});
    return members;
  }

  /** The members who signed this note, once it is believed: either all of it is or nothing. */
  async #believe(note) {
    const size = Number(readNote(note).size);
    const changesAfter = (lists) => changesOf(this.reader, lists, size, this.acceptedRecoveries);
    try {
      const changes = await changesAfter(this.#lists);
      // The log says in public that it lost what came after a backup. What was seen of that binds it no longer.
      const overtaken = recoveriesIn(changes.entries.filter(({ index }) => index <= this.#newest.size));
      const isLost = overtaken.some((hash) => !this.#recoveries.includes(hash));
      return await this.#adopt(note, size, changes, isLost);
    } catch (error) {
      if (error instanceof NoAnswer || error instanceof UnconfirmedRecovery) throw error;
      // A recovery may also have lost changes of members, or kept other entries than the majority had signed.
      const changes = await changesAfter(this.#lists.slice(0, 1)).catch((reason) => {
        throw reason instanceof UnconfirmedRecovery ? reason : error;
      });
      if (!this.#excusesLoss(changes.entries)) throw error;
      return this.#adopt(note, size, changes, true);
    }
  }

  /**
   * Tells whether these changes, from the genesis on, have a new recovery that lost some of what was seen. It either
   * vouches for fewer entries, or has lost the last recovery that was followed, as when the wrong backup was restored
   * first. It must be accepted, or a restore of the lone node that is believed now.
   */
  #excusesLoss(entries) {
    const last = this.#recoveries.at(-1);
    const isLastLost = last && !recoveriesIn(entries).includes(last);
    return entries.some((entry) => {
      const hash = hex(entry.hash);
      if (entry.kind !== RECOVERED || this.#recoveries.includes(hash)) return false;
      const isAllowed = this.acceptedRecoveries.includes(hash) || isRestore(entry, this.members);
      return isAllowed && (isLastLost || typed(entry.fields, "committed", "int") < this.#newest.size);
    });
  }

  /** Verifies a note with the changes that lead to it, remembers both, and returns the members who signed it. */
  async #adopt(note, size, { lists, entries, checkpoints }, isLost) {
    const members = lists.findLast(([index]) => index <= size)[1];
    const signed = { size, root: (await verifyNote(note, this.origin, voters(members))).root };
    const seen = isLost ? this.#first : this.#newest;
    for (const before of [seen, ...checkpoints]) await this.#continues(before, signed);
    for (const entry of entries) await this.#included(entry, signed);
    if (isLost || size > this.#newest.size) this.#newest = signed;
    this.#mayBeLost = false;
    this.#lists = lists;
    this.#recoveries = [...new Set([...this.#recoveries, ...recoveriesIn(entries)])];
    await this.#store.save(RECORD, { newest: this.#newest, lists, recoveries: this.#recoveries });
    return members;
  }

  async #continues(one, other) {
    const [older, newer] = [one, other].sort((a, b) => a.size - b.size);
    demand(await this.#isPrefix(older, newer), "the nodes show two different logs");
  }

  async #isPrefix(older, newer) {
    const proof = await this.reader.consistency(older.size, newer.size);
    return isConsistent(older.size, newer.size, older.root, newer.root, proof);
  }

  async #included({ index, leaf }, { size, root }) {
    const proof = await this.reader.inclusion(index, size);
    demand(isIncluded(leaf, Number(index) - 1, size, proof, root), `entry ${index} is not in the log`);
  }
}
