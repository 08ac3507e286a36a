// @ts-check
// Checking the proof of a shuffle. Each equation of docs/protocol/mixnet.md is brought to the form "right side minus left side"
// and multiplied by a random factor. The sum of all of them must be the identity.

import { inThisThread, runSlices } from "../../lib/parallel/work.mjs";
import { linearCombination, randomFactor, trustedPoints, validPoints } from "./batch.mjs";
import { BASE, sumPoints, trustedPoint } from "./fast-points.mjs";
import { areValidScalars, decodeScalars, ensure, join, reduce, WORD, weight } from "./group.mjs";
import { generator, rowLength, shuffleChallenge, shuffleLength, shuffleSeed } from "./shuffle-statement.mjs";

/** @typedef {[import("./group.mjs").Point, bigint]} Term */

const POINTS_PER_SLICE = 6500;

/** @param {Uint8Array} data @param {number} count @param {number} width */
function splitShuffle(data, count, width) {
  let offset = 0;
  /** @param {number} words */
  const take = (words) => {
    offset += words * WORD;
    return data.subarray(offset - words * WORD, offset);
  };
  return {
    shuffled: take(2 * width * count),
    commitments: take(count), // C
    chain: take(count), // Ĉ
    chainNonces: take(count), // T̂
    nonces: take(2 * width + 3), // t
    responses: take(width + 3), // s1, s2, s3, s4
    chainResponses: take(count), // ŝ
    weightResponses: take(count), // s'
  };
}

/**
 * Returns the shuffled rows. Throws MixError.
 * @param {import("./shuffle-statement.mjs").ShuffleStatement} statement @param {Uint8Array} data
 * @param {import("../../lib/parallel/work.mjs").Work} work
 */
export async function checkShuffle(statement, data, work = {}) {
  const { key, width, rows } = statement;
  const size = rowLength(width);
  const count = rows.length / size;
  ensure(data.length === shuffleLength(count, width), "WrongLength");
  if (!count) return data;
  const proof = splitShuffle(data, count, width);
  const nonces = await inThisThread.run(validPoints, proof.nonces);
  ensure(nonces, "InvalidPoint");
  const seed = shuffleSeed(statement, proof.shuffled, proof.commitments);
  const challenge = shuffleChallenge(seed, proof.chain, proof.chainNonces, proof.nonces);
  const factors = nonces.map(randomFactor); // One for the equation of each of T1, T2, T3, Ta and Tb.

  /** @param {number} from @param {number} to @returns {ShuffleSlice} */
  const slice = (from, to) => {
    /** @param {Uint8Array} words */
    const cut = (words) => words.slice(from * WORD, to * WORD);
    const ofRows = [proof.commitments, proof.chain, proof.chainNonces].map(cut);
    return {
      seed,
      challenge,
      factors,
      from,
      rows: rows.slice(from * size, to * size),
      points: join([proof.shuffled.subarray(from * size, to * size), ...ofRows]),
      previousLink: from ? proof.chain.slice((from - 1) * WORD, from * WORD) : generator(0).toBytes(),
      scalars: join([proof.chainResponses, proof.weightResponses].map(cut)),
    };
  };
  const limit = POINTS_PER_SLICE / (2 * width + 3);
  const slices = await runSlices(checkShuffleSlice, { count, limit, slice }, work);
  const responses = decodeScalars(proof.responses);
  const results = slices.filter((result) => result !== null);
  ensure(results.length === slices.length, "InvalidPoint");
  ensure(areValidScalars(responses) && results.every((result) => result.hasValidScalars), "InvalidScalar");

  const product = results.reduce((total, result) => reduce(total * result.product), 1n);
  const bases = [BASE, trustedPoint(key)];
  /** @type {Term[]} */
  const terms = [
    [trustedPoint(proof.chain.subarray(-WORD)), factors[1] * challenge],
    [generator(0), -factors[1] * challenge * product],
  ];
  for (const [index, factor] of factors.entries()) {
    terms.push([nonces[index], factor]);
    const column = index - 3;
    if (column < 0) terms.push([BASE, -factor * responses[index]]);
    else terms.push([bases[column % 2], factor * responses[3 + (column >> 1)]]);
  }
  const rest = await inThisThread.run(linearCombination, terms);
  ensure(sumPoints([rest, ...results.map((result) => trustedPoint(result.sum))]).is0(), "ShuffleProof");
  return proof.shuffled;
}

/**
 * @typedef {object} ShuffleSlice
 * @property {Uint8Array} seed
 * @property {bigint} challenge
 * @property {bigint[]} factors
 * @property {number} from
 * @property {Uint8Array} rows Before the shuffle.
 * @property {Uint8Array} points The shuffled rows, C, Ĉ and T̂.
 * @property {Uint8Array} previousLink The Ĉ before the first.
 * @property {Uint8Array} scalars ŝ and s'.
 */

/**
 * The terms that belong to some rows, added up, and the product of their weights. Null if a point is not valid.
 * @param {ShuffleSlice} slice
 * @returns {import("../../lib/parallel/work.mjs").Pausable<{sum: Uint8Array, product: bigint, hasValidScalars: boolean} | null>}
 */
export function* checkShuffleSlice({ seed, challenge, factors, from, rows, points, previousLink, scalars }) {
  const columns = factors.length - 3;
  const count = rows.length / columns / WORD;
  const checked = yield* validPoints(points);
  const before = yield* validPoints(previousLink);
  if (!checked || !before) return null;
  const inputs = yield* trustedPoints(rows);
  const [commitments, chain, chainNonces] = [0, 1, 2].map((index) =>
    checked.slice((columns + index) * count, (columns + index + 1) * count),
  );
  const responses = decodeScalars(scalars);

  /** @type {Term[]} */
  const terms = [];
  let [product, ofBase] = [1n, 0n];
  /** @type {Term} Each link occurs in two equations, but needs only one term. */
  let link = [before[0], 0n];
  for (let i = 0; i < count; i++) {
    const rowWeight = weight(seed, from + i);
    const [challenged, response] = [reduce(challenge * rowWeight), responses[count + i]];
    product = reduce(product * rowWeight);
    terms.push([commitments[i], factors[0] * challenge + factors[2] * challenged]);
    terms.push([generator(from + i + 1), -factors[0] * challenge - factors[2] * response]);
    for (let column = 0; column < columns; column++) {
      const [factor, index] = [factors[3 + column], i * columns + column];
      terms.push([inputs[index], factor * challenged], [checked[index], -factor * response]);
    }
    const factor = randomFactor();
    terms.push([chainNonces[i], factor], [link[0], link[1] - factor * response]);
    link = [chain[i], factor * challenge];
    ofBase -= factor * responses[i];
    yield;
  }
  const sum = yield* linearCombination([...terms, link, [BASE, ofBase]]);
  return { sum: sum.toBytes(), product, hasValidScalars: areValidScalars(responses) };
}
