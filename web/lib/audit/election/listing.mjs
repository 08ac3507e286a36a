// @ts-check
// The roll as the leaves of a tree. Where a part has `peaks`, the nodes checked it, so that the organiser's signature
// covers the keys of the voting codes (section 7).

import { compare, concat, equal, hex } from "../../format/bytes.mjs";
import { FrameError } from "../../format/frame.mjs";
import { leafHash, nodeHash } from "../../format/merkle.mjs";
import { ensure } from "../book.mjs";
import { isOnRoll, voterIn, votersOn } from "../roll.mjs";
import { noLeaves } from "../tables.mjs";
import { definitionIn } from "./opening.mjs";

/**
 * @import { Step, Topic } from "../book.mjs"
 * @import { Election } from "../tables.mjs"
 * @typedef {Step<"RollListed" | "RollFrozen" | "RulesFixed">} Part
 */

/** The number of the part's first leaf. @param {Part} step */
const firstOf = ({ kind, event }) =>
  kind === "RollListed" ? Number(event.first) : Number(event.size) - event.leaves.length;

/** The peaks of a tree with more leaves. @param {{size: number, peaks: Uint8Array[]}} tree @param {Uint8Array[]} leaves */
function extended(tree, leaves) {
  const peaks = [...tree.peaks];
  for (const [at, leaf] of leaves.entries()) {
    let node = leafHash(leaf);
    for (let size = tree.size + at; size % 2; size = Math.floor(size / 2)) node = nodeHash(peaks.pop(), node);
    peaks.push(node);
  }
  return peaks;
}

/** @param {Election} election @param {Uint8Array} leaf */
function isLeafOfVoter({ roll }, leaf) {
  try {
    return isOnRoll(roll, leaf);
  } catch (error) {
    if (error instanceof FrameError) return false;
    throw error;
  }
}

/** @param {Part} step */
function checkedLeavesAreThoseOfTheRoll(step) {
  const { election } = step;
  const { leaves, peaks } = step.event;
  if (!peaks?.length) return;
  const first = firstOf(step);
  const before = first ? election.listing.checked : { size: 0, peaks: [] };
  ensure(
    before && before.size === first,
    "ballots",
    "RollDiffers",
    "it goes on with no checked part of the present roll",
  );
  const areVoters = leaves.every((leaf) => isLeafOfVoter(election, leaf));
  ensure(areVoters, "ballots", "RollDiffers", "a leaf is not that of a voter on the roll");
  const found = extended(before, leaves);
  ensure(equal(concat(...found), peaks), "ballots", "RollRootDiffers", "the peaks are not those of the leaves");
  if (step.kind === "RollListed") return;
  const root = found.reduceRight((right, left) => nodeHash(left, right));
  const isWhole = first + leaves.length === votersOn(election.roll) && equal(root, step.event.root);
  ensure(isWhole, "ballots", "RollRootDiffers", "root or size are not those of the leaves");
}

/** @param {Step<"ElectionOpened">} step */
function theNodesCheckedARollWithCodes({ event, election }) {
  const isRight = !definitionIn(event).way || election.listing.checked;
  ensure(isRight, "ballots", "RollNotChecked", "the nodes did not check the leaves");
}

/** @param {Part} step */
function leavesChecked(step) {
  const { leaves, peaks: joined = new Uint8Array() } = step.event;
  const peaks = Array.from({ length: joined.length / 32 }, (_, at) => joined.subarray(32 * at, 32 * (at + 1)));
  step.election.listing.checked = peaks.length ? { size: firstOf(step) + leaves.length, peaks } : null;
}

/** @param {Step<"RollFrozen" | "RulesFixed">} step */
function rollFrozen({ event, election }) {
  election.listing.root = event.root;
  election.status = "frozen";
}

/** @param {{election: Election}} step */
function rollChanged({ election }) {
  election.listing.checked = null;
}

/** A part that begins with leaf 0 begins the list anew. @param {Part} step */
function leavesAreSorted(step) {
  const { listing } = step.election;
  const { leaves } = step.event;
  const first = firstOf(step);
  if (first <= 0) listing.listed = noLeaves();
  const { listed } = listing;
  const isNext = step.kind !== "RollListed" || first === listed.tree.size;
  if (!isNext || leaves.some((leaf, at) => compare(at ? leaves[at - 1] : listed.last, leaf) > 0)) {
    step.state.find("ballots", "RollUnsorted", step.index, "the leaves are not in order");
  }
  for (const leaf of leaves) listLeaf(step, leaf);
  listed.last = leaves.at(-1) ?? listed.last;
}

/**
 * Sorted leaves of one kind are sorted by voter, so a voter who is there twice follows itself.
 * @param {Part} step @param {Uint8Array} leaf
 */
function listLeaf({ state, index, election }, leaf) {
  const { listed } = election.listing;
  listed.tree.append(leaf);
  let voter;
  try {
    voter = hex(voterIn(leaf));
  } catch (error) {
    if (!(error instanceof FrameError)) throw error;
    state.find("structure", "MalformedEvent", index, `a leaf of the roll: ${error.message}`);
    return;
  }
  if (voter === listed.lastVoter) state.find("ballots", "VoterTwiceOnRoll", index, voter);
  else listed.leaves.push(leaf);
  listed.lastVoter = voter;
}

/** @param {Step<"RollFrozen" | "RulesFixed">} step */
function theFrozenRollHasTheVotersThatWereAdded({ state, index, event, election: { roll, listing } }) {
  const { tree, leaves } = listing.listed;
  if (!equal(event.root, tree.root()) || Number(event.size) !== tree.size) {
    state.find("ballots", "RollRootDiffers", index, "root and size are not those of the leaves");
  }
  if (leaves.filter((leaf) => isOnRoll(roll, leaf)).length !== tree.size || votersOn(roll) !== tree.size) {
    state.find("ballots", "RollDiffers", index, "the frozen roll is not made of the voters that were added");
  }
}

const FREEZING = {
  rules: [checkedLeavesAreThoseOfTheRoll],
  changes: [leavesChecked, rollFrozen],
  checks: [leavesAreSorted, theFrozenRollHasTheVotersThatWereAdded],
};

/** @type {Topic} */
export const LISTING = {
  VotersAdded: { changes: [rollChanged] },
  VoterChanged: { changes: [rollChanged] },
  CodesGiven: { changes: [rollChanged] },
  RollListed: { rules: [checkedLeavesAreThoseOfTheRoll], changes: [leavesChecked], checks: [leavesAreSorted] },
  RollFrozen: FREEZING,
  RulesFixed: FREEZING,
  ElectionOpened: { rules: [theNodesCheckedARollWithCodes] },
};
