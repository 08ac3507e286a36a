// Levels structure, chain and signatures of the log itself: entries, tree, checkpoints, members.

import { longLivedFlaw } from "../cryptography/keycheck.mjs";
import { equal, hex } from "../format/bytes.mjs";
import { cosignatureTimes, NoteError, readNote } from "../format/checkpoint.mjs";
import { leafOf, linkProblem, readEntry } from "../format/entry.mjs";
import {
  contradictions,
  MembersError,
  RECOVERED,
  readMembers,
  readRecovery,
  Succession,
  voters,
} from "../format/members.mjs";
import { parseLeaf } from "../format/withheld.mjs";
import { TimeCheck } from "./times.mjs";

const weak = new Map();

/** What is wrong with a key that is relied on for long, remembered: it takes a while. */
export function weakness(modulus) {
  const name = hex(modulus);
  if (!weak.has(name)) weak.set(name, longLivedFlaw(modulus));
  return weak.get(name);
}

export class ChainCheck {
  constructor(state, pinned) {
    this.state = state;
    this.pinned = pinned;
    this.before = null;
    this.succession = null;
    this.times = new TimeCheck(state);
    this.covered = 0;
    this.largest = 0n;
    this.checkpoints = 0;
  }

  /** The entry, if its payload can be believed, else null. */
  async entry(header, publicPart) {
    const { state } = this;
    const place = state.tree.size + 1;
    state.tree.append(leafOf(header));
    const { entry, problem } = readEntry(header, publicPart);
    if (problem) state.find("structure", "MalformedEntry", place, problem);
    if (place === 1) this.checkFirst(entry);
    if (entry !== null && (this.before !== null || place === 1)) {
      const broken = linkProblem(this.before, entry);
      if (broken) state.find("chain", "ChainBroken", place, broken);
    }
    const before = this.before;
    this.before = entry;
    if (entry === null || problem) return null;
    this.times.entry(entry, place);
    await this.followMembers(entry, before, place);
    this.report(state.completeness.show(entry));
    return entry;
  }

  /** Takes the leaf of an entry that an extract withholds. @param {Uint8Array} leaf */
  withheld(leaf) {
    const { state, before } = this;
    state.tree.append(leaf);
    const place = state.tree.size;
    if (place === 1) this.checkFirst(null);
    const entry = parseLeaf(leaf);
    this.before = entry?.bareHeader ?? null;
    if (entry === null) {
      state.find("structure", "MalformedEntry", place, "a withheld entry is no leaf");
      return;
    }
    this.report(state.completeness.withhold(entry, place));
    if (before === null) return; // The gap before it was reported already.
    // A labelled leaf shows no term or time, so those of the entry before stay the lower bounds.
    this.before ??= { ...before, index: BigInt(place), hash: entry.hash };
    const broken = entry.bareHeader && linkProblem(before, entry.bareHeader);
    if (broken) state.find("chain", "ChainBroken", place, broken);
  }

  /** @param {import("./completeness.mjs").Gap | null} gap */
  report(gap) {
    if (gap) this.state.find("chain", "EntryWithheld", gap.position, gap.detail);
  }

  checkFirst(entry) {
    if (entry === null || entry.kind !== "Genesis" || entry.term !== 0n) {
      this.state.find("chain", "GenesisMissing", 1, "the log does not start with its genesis");
      return;
    }
    this.state.genesis = entry.hash;
    if (this.pinned && hex(entry.hash) !== this.pinned)
      this.state.find("chain", "GenesisDiffers", 1, "not the pinned one");
  }

  async followMembers(entry, before, place) {
    const { state } = this;
    if (entry.kind === "Genesis" && place !== 1) {
      state.find("chain", "GenesisRepeated", place, "a log has one genesis, its first entry");
    } else if (entry.kind === "Genesis") {
      this.succession = new Succession(readMembers(entry.fields), state.tree);
    } else if (this.succession !== null) {
      if (entry.kind === RECOVERED) this.checkRecovery(entry, before, place);
      await this.succession.entry(entry).catch((error) => {
        if (!(error instanceof MembersError)) throw error;
        state.find("signatures", "NotHandedOver", place, error.message);
      });
    }
    if (this.succession === null || this.succession.members === state.members) return;
    state.members = this.succession.members;
    state.memberLists = this.succession.lists;
    if (entry.kind === RECOVERED) state.recoveredUs = entry.timeUs;
    for (const node of state.members.nodes) this.ownNode(place, node);
  }

  ownNode(place, node) {
    this.state.own(place, node.rsa, `node ${node.id}`);
    const flaw = weakness(node.rsa);
    if (flaw) this.state.find("signatures", "WeakKey", place, `the key of node ${node.id}: ${flaw}`);
  }

  checkRecovery(entry, before, place) {
    const { state } = this;
    let recovery;
    try {
      recovery = readRecovery(entry.fields);
    } catch (error) {
      if (!(error instanceof MembersError)) throw error;
      state.find("structure", "MalformedEvent", place, error.message);
      return;
    }
    if (state.members === null || before === null) return;
    const problems = contradictions(recovery, state.members, place);
    if (entry.term <= before.term) problems.push("the recovery opens no new term");
    if (recovery.evidence.length) {
      state.later(place, "note", recovery.evidence, state.members);
      if (this.leadsTo(recovery.evidence)) problems.push("the evidence is of this very log");
    }
    for (const problem of problems) state.find("chain", "RecoveryMisstated", place, problem);
    state.recoveries.push({ index: Number(entry.index), hash: hex(entry.hash), proven: this.covered });
    state.outages.push({ recoveredAt: place, sinceUs: before.timeUs, untilUs: entry.timeUs });
  }

  leadsTo(note) {
    try {
      const { size, root } = readNote(note);
      return size > 0n && size < this.state.tree.size && equal(this.state.tree.root(Number(size)), root);
    } catch (error) {
      if (error instanceof NoteError) return false;
      throw error;
    }
  }

  checkpoint(note) {
    const { state } = this;
    const place = state.tree.size;
    this.checkpoints += 1;
    let checkpoint;
    try {
      checkpoint = readNote(note);
    } catch (error) {
      if (!(error instanceof NoteError)) throw error;
      state.find("structure", "MalformedCheckpoint", place, error.message);
      return;
    }
    const [name, detail] = this.misplaced(checkpoint, place);
    if (name) state.find("chain", name, place, detail);
    else this.cover(note, place);
    if (checkpoint.size > this.largest) this.largest = checkpoint.size;
    if (state.members !== null) state.later(place, "note", note, state.members);
  }

  /** @param {Uint8Array} note A checkpoint at its right place. @param {number} place */
  cover(note, place) {
    this.covered = place;
    try {
      this.times.checkpoint(this.state.members ? cosignatureTimes(note, voters(this.state.members)) : []);
    } catch (error) {
      if (!(error instanceof NoteError)) throw error; // The check of its signatures reports that.
    }
  }

  misplaced({ size, root }, place) {
    if (size <= this.largest) return ["CheckpointRolledBack", `size ${size} after ${this.largest}`];
    if (size !== BigInt(place)) return ["CheckpointMisplaced", `size ${size} after entry ${place}`];
    if (!equal(root, this.state.tree.root())) return ["RootDiffers", "another root was signed"];
    return ["", ""];
  }

  /** At the end of the export; `record` is null when it breaks off. */
  end(record) {
    const { state } = this;
    const count = state.tree.size;
    if (count === 0) state.find("chain", "GenesisMissing", 0, "the export has no entries");
    if (record === null) state.find("structure", "ExportBreaksOff", count, "the closing record is missing");
    else if (record.count !== count) state.find("structure", "EndDiffers", count, "another number is announced");
    if (this.covered < count) state.find("chain", "EndNotCovered", count, `covered are ${this.covered} of ${count}`);
  }
}
