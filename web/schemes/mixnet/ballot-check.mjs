// @ts-check
// Checking the words and proofs of encrypted ballots.

import { runSlices } from "../../lib/parallel/work.mjs";
import { ballotStatement } from "./ballot.mjs";
import { linearCombination, randomFactor, validPoints } from "./batch.mjs";
import { BASE } from "./fast-points.mjs";
import { areValidScalars, checkWords, decodeScalars, ensure, join, MixError, splitWords, WORD } from "./group.mjs";
import { knowledgeChallenge, provesKnowledge } from "./knowledge.mjs";

/**
 * @typedef {import("./ballot.mjs").Election} Election
 * @typedef {import("./ballot.mjs").Cast} Cast
 */
/** @template T @typedef {import("../../lib/parallel/work.mjs").Pausable<T>} Pausable */

const PIECES_PER_SLICE = 1500;

/** @template T @param {T[]} row @returns {T[]} The first half of each ciphertext. */
const firstHalves = (row) => row.filter((_, index) => index % 2 === 0);

/** Throws MixError. @param {Election} election @param {Cast} cast */
export function checkBallot(election, cast) {
  const { width } = election;
  const { points, scalars } = checkWords(cast.ballot, 3 * width, width);
  const statement = ballotStatement(election, cast, cast.ballot.subarray(0, 2 * width * WORD));
  const proved = firstHalves(points.slice(0, 2 * width));
  ensure(provesKnowledge(statement, proved, points.slice(2 * width), scalars), "BallotProof");
}

/**
 * The fault of each ballot, or "" for one that is right.
 * @param {Election} election @param {Cast[]} casts @param {import("../../lib/parallel/work.mjs").Work} work
 */
export async function ballotFaults({ eid, key, width }, casts, work = {}) {
  /** A worker is sent copies, because a view would take its whole buffer along. @param {number} from @param {number} to */
  const slice = (from, to) => ({
    election: { eid: eid.slice(), key: key.slice(), width },
    casts: casts
      .slice(from, to)
      .map(({ voter, weightClass, ballot }) => ({ voter: voter.slice(), weightClass, ballot: ballot.slice() })),
  });
  const limit = PIECES_PER_SLICE / width;
  return (await runSlices(checkBallotSlice, { count: casts.length, limit, slice }, work)).flat();
}

/** @param {{election: Election, casts: Cast[]}} slice @returns {Pausable<string[]>} */
export function* checkBallotSlice({ election, casts }) {
  if (yield* areAllRight(election, casts)) return casts.map(() => "");
  const faults = [];
  for (const cast of casts) {
    try {
      checkBallot(election, cast);
      faults.push("");
    } catch (error) {
      if (!(error instanceof MixError)) throw error;
      faults.push(error.fault);
    }
    yield;
  }
  return faults;
}

/** Checks all proofs in one random combination. @param {Election} election @param {Cast[]} casts @returns {Pausable<boolean>} */
function* areAllRight(election, casts) {
  const { width } = election;
  const [rowEnd, pointsEnd] = [2 * width * WORD, 3 * width * WORD];
  if (casts.some(({ ballot }) => ballot.length !== 4 * width * WORD)) return false;
  const points = yield* validPoints(join(casts.map(({ ballot }) => ballot.subarray(0, pointsEnd))));
  if (!points) return false;
  /** @type {[import("./group.mjs").Point, bigint][]} */
  const terms = [];
  let baseFactor = 0n;
  for (const [index, cast] of casts.entries()) {
    const row = cast.ballot.subarray(0, rowEnd);
    const responses = decodeScalars(cast.ballot.subarray(pointsEnd));
    if (!areValidScalars(responses)) return false;
    const [proved, commitments] = [join(firstHalves(splitWords(row))), cast.ballot.subarray(rowEnd, pointsEnd)];
    const challenge = knowledgeChallenge(ballotStatement(election, cast, row), proved, commitments);
    const first = 3 * width * index;
    for (const [piece, response] of responses.entries()) {
      const factor = randomFactor();
      terms.push([points[first + 2 * width + piece], factor], [points[first + 2 * piece], factor * challenge]);
      baseFactor -= factor * response;
    }
    yield;
  }
  return (yield* linearCombination([...terms, [BASE, baseFactor]])).is0();
}
