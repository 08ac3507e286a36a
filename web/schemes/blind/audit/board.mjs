// @ts-check
// The board: the ballots in sorted batches, and the nodes' word that it holds exactly what was cast (section 8).

import { ensure } from "../../../lib/audit/book.mjs";
import { ensureNodeSigned, isMajority } from "../../../lib/audit/election/nodes.mjs";
import { NO_BYTES } from "../../../lib/audit/tables.mjs";
import { sha256 } from "../../../lib/cryptography/sha256.mjs";
import { compare, concat, equal, hex, u32, u64 } from "../../../lib/format/bytes.mjs";
import { frame } from "../../../lib/format/frame.mjs";
import { parseBallot } from "../ballot.mjs";
import { noMoreCredentialsAreUsedThanIssued } from "./casting.mjs";
import { Board, definitionOf, rowsOf } from "./tables.mjs";

/**
 * @import { Step, Topic } from "../../../lib/audit/book.mjs"
 * @import { AuditState } from "../../../lib/audit/state.mjs"
 * @import { Election } from "../../../lib/audit/tables.mjs"
 */

/** @param {Election} election @param {boolean} agrees */
const nodesSaying = (election, agrees) =>
  [...rowsOf(election).board.attestations.values()].filter((verdict) => verdict === agrees).length;

/**
 * Whether a chunk now belongs to an epoch. One that was begun before the close is finished as it was; one that was
 * held back comes with all the rest.
 * @param {Election} election
 */
function isInEpoch(election) {
  const { epoch } = rowsOf(election);
  return epoch.hasEnded && (election.status === "open" || epoch.isBegun);
}

/** @param {{state: AuditState, election: Election}} step */
export function aMajorityAttestedTheBoard({ state, election }) {
  const agreeing = nodesSaying(election, true);
  const isAttested = !election.isAttested || rowsOf(election).board.isErased || isMajority(state, agreeing);
  ensure(isAttested, "ballots", "BoardNotAttested", `only ${agreeing} nodes attested the board`);
}

/** @param {Step<"EpochEnded">} step */
function anEpochTakesItsTimeAndItsBallots({ timeUs, event, election }) {
  const { epoch, board } = rowsOf(election);
  const [{ epochs }, { casts }] = [definitionOf(election), election];
  ensure(epochs, "ballots", "EpochWrongly", "the election has no epochs");
  const isNext = event.epoch === epoch.number && !epoch.hasEnded;
  ensure(isNext, "ballots", "EpochOutOfOrder", `${epoch.number} is to be published`);
  ensure(event.casts === casts, "ballots", "EpochCountDiffers", `${event.casts} stated, ${casts} cast`);
  const isDue = timeUs >= epoch.sinceUs + BigInt(epochs.interval_us);
  ensure(isDue, "ballots", "EpochTooEarly", "the one before, or the opening, is not long enough ago");
  const isFull = casts - board.ballots.length >= epochs.ballots;
  ensure(isFull, "ballots", "EpochTooSmall", `${epochs.ballots} ballots are needed`);
}

/** Earlier versions named no epoch. A last or empty chunk must end its epoch. @param {Step<"BallotsPublished">} step */
function aChunkFitsItsEpoch({ event: { epoch, end, last, ballots }, election }) {
  const isWellFormed =
    epoch === undefined || end === undefined
      ? epoch === undefined && end === undefined && !election.isAttested && !definitionOf(election).epochs
      : end || (ballots.length > 0 && !last);
  const isDue = isInEpoch(election) ? !last : election.status === "closed";
  const detail = `the election is ${election.status}, or the chunk does not fit its epoch`;
  ensure(isDue && isWellFormed, "ballots", "PublishedWrongly", detail);
}

/** @param {Step<"BallotsPublished">} step */
function chunksComeInOrderAndEpochsAreHeldBack({ event, election }) {
  const { epoch, board } = rowsOf(election);
  const isNext = event.chunk === board.chunks && (event.epoch ?? 0) === epoch.number;
  ensure(isNext, "ballots", "ChunkOutOfOrder", `chunk ${board.chunks} of epoch ${epoch.number} comes next`);
  const needed = definitionOf(election).epochs?.ballots ?? 0;
  const isHeldBack = !isInEpoch(election) || election.casts - epoch.casts >= needed;
  ensure(isHeldBack, "ballots", "EpochNotHeldBack", `${needed} ballots must have come after it`);
}

/** @param {Step<"BallotsPublished">} step */
function aBatchHasAllItsCasts({ event, election }) {
  const { epoch, board } = rowsOf(election);
  const [published, casts] = [
    board.ballots.length + event.ballots.length,
    isInEpoch(election) ? epoch.casts : election.casts,
  ];
  const isRight = !(event.end || event.last) || published === casts;
  ensure(isRight, "ballots", "BoardCountDiffers", `${published} of ${casts} on the board`);
}

/** @param {Step<"BoardAttested">} step */
async function eachNodeAttestsThePresentBoardOnce({ state, event, election }) {
  const { eid, node, digest, agrees, signature } = event;
  const { board } = rowsOf(election);
  const isMeant = !board.isErased && event.board === election.publishedAt;
  ensure(isMeant, "count", "AttestedTooEarly", "this is not the board that stands");
  ensure(!board.attestations.has(node), "count", "AttestedTwice", `node ${node}`);
  const message = frame("attest-board", eid, u32(node), u64(event.board), digest, u32(agrees ? 1 : 0));
  await ensureNodeSigned(state, node, signature, message);
}

/** @param {Step<"BoardAttested">} step */
function aNodeSpeaksOfTheseBallots({ event, election }) {
  const areSame = equal(event.digest, sha256(concat(...rowsOf(election).board.names)));
  ensure(areSame, "count", "AttestationMisstated", `node ${event.node} speaks of other ballots`);
}

/** @param {Step<"BoardAttested">} step */
function noNodeDisputesTheBoard({ state, event, election }) {
  const publisher = state.findings.leader(election.publishedAt);
  const detail = `node ${event.node} recorded other ballots than the board has that node ${publisher} published`;
  ensure(event.agrees, "ballots", "BoardDisputed", detail);
}

/** @param {Step<"BoardRejected">} step */
function onlyAMajorityRejectsABoard({ state, event, election }) {
  const isRight = event.board === election.publishedAt && isMajority(state, nodesSaying(election, false));
  ensure(isRight, "ballots", "RejectedWrongly", "no majority recorded other ballots");
}

/** @param {Step<"PrivateErased">} step */
function castsAreErasedOnlyWhenNobodyNeedsThem({ state, election }) {
  if (!election || election.status === "cancelled") return;
  ensure(election.publishedAt, "ballots", "ErasedTooEarly", "they are not published");
  aMajorityAttestedTheBoard({ state, election });
}

/** @param {Step<"ElectionOpened">} step */
function firstEpochBegins({ timeUs, election }) {
  const opensUs = BigInt(definitionOf(election).opensUs);
  rowsOf(election).epoch.sinceUs = timeUs > opensUs ? timeUs : opensUs;
}

/** @param {Step<"EpochEnded">} step */
function epochEnded({ timeUs, election }) {
  const { epoch } = rowsOf(election);
  epoch.hasEnded = true;
  epoch.casts = election.casts;
  epoch.sinceUs = timeUs;
}

/** @param {Step<"BallotsPublished">} step */
function ballotsPublished({ index, event, election }) {
  const { epoch, board } = rowsOf(election);
  board.chunks += 1;
  for (const body of event.ballots) board.ballots.push(body);
  epoch.isBegun = !(event.end || event.last);
  if (epoch.isBegun) return;
  epoch.number += 1;
  epoch.hasEnded = false;
  if (!event.last) return;
  election.status = "published";
  election.publishedAt = index;
}

/** @param {Step<"BoardAttested">} step */
function boardAttested({ event, election }) {
  rowsOf(election).board.attestations.set(event.node, event.agrees);
}

/** @param {Step<"BoardRejected">} step */
function boardRejected({ election }) {
  const rows = rowsOf(election);
  rows.board = Object.assign(new Board(), { isErased: rows.board.isErased });
  election.status = "closed";
  election.publishedAt = 0;
}

/** @param {Step<"PrivateErased">} step */
function castsErased({ event, election }) {
  if (election && election.status !== "cancelled" && event.final) rowsOf(election).board.isErased = true;
}

/** @param {Step<"BallotsPublished">} step */
function ballotsAreSortedAndValid(step) {
  const { board, credentials } = rowsOf(step.election);
  const { ballots, end, last } = step.event;
  for (const body of ballots) checkBallot(step, board, body);
  if (end || last) board.lastName = NO_BYTES;
  if (!last) return;
  credentials.unspent = [...credentials.claimed.keys()].filter((bid) => !board.spent.has(bid)).length;
  noMoreCredentialsAreUsedThanIssued(step);
}

/** @param {Step<"BallotsPublished">} step @param {Board} board @param {Uint8Array} body */
function checkBallot({ state, index, election }, board, body) {
  const name = sha256(body);
  /** @param {string} finding */
  const find = (finding) => state.find("ballots", finding, index, hex(name));
  const order = compare(name, board.lastName);
  if (order <= 0) find(order ? "BoardUnsorted" : "BallotRepeated");
  board.lastName = name;
  board.names.push(name);
  const ballot = parseBallot(body);
  if (ballot === null) return find("MalformedBallot");
  if (!equal(ballot.eid, election.eid)) find("WrongElection");
  if (board.spent.has(hex(ballot.bid))) find("BallotKeyReused");
  board.spent.add(hex(ballot.bid));
  if (state.covers(election)) state.later(index, "blind/ballot", election.definition, election.eid, body);
}

/** @type {Topic} */
export const BOARD = {
  ElectionOpened: { changes: [firstEpochBegins] },
  EpochEnded: { rules: [anEpochTakesItsTimeAndItsBallots], changes: [epochEnded] },
  BallotsPublished: {
    rules: [aChunkFitsItsEpoch, chunksComeInOrderAndEpochsAreHeldBack],
    objections: [aBatchHasAllItsCasts],
    changes: [ballotsPublished],
    checks: [ballotsAreSortedAndValid],
  },
  BoardAttested: {
    rules: [eachNodeAttestsThePresentBoardOnce],
    objections: [aNodeSpeaksOfTheseBallots, noNodeDisputesTheBoard],
    changes: [boardAttested],
  },
  BoardRejected: { rules: [onlyAMajorityRejectsABoard], changes: [boardRejected] },
  PrivateErased: { rules: [castsAreErasedOnlyWhenNobodyNeedsThem], changes: [castsErased] },
};
