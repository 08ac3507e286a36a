// @ts-check
// Shuffling a list, with the proof of Terelius and Wikström. Every scalar here is secret.
// The comments give the symbols of docs/protocol/mixnet.md.

import { generate, runSlices, stage } from "../../lib/parallel/work.mjs";
import { BASE, fixedBase, IDENTITY, sumPoints, trustedPoint } from "./fast-points.mjs";
import {
  encodePoints,
  encodeScalars,
  join,
  multiplySecret,
  randomScalar,
  reduce,
  splitWords,
  WORD,
  weight,
  wordAt,
} from "./group.mjs";
import { generator, rowLength, shuffleChallenge, shuffleSeed } from "./shuffle-statement.mjs";

/** @template T @typedef {import("../../lib/parallel/work.mjs").Pausable<T>} Pausable */

const PIECES_PER_SLICE = 64;

/** @param {bigint[]} scalars */
const sum = (scalars) => scalars.reduce((total, scalar) => total + scalar, 0n);

/** All random values of a shuffle, in the order of the vectors. @param {number} count @param {number} width @param {import("./group.mjs").Random} random */
async function drawSecrets(count, width, random) {
  /** @param {number} length */
  const draw = (length) => Array.from({ length }, () => random());
  /** @type {number[]} π */
  const permutation = [];
  for (const [i, j] of (await generate(count, (index) => Number(random() % BigInt(index + 1)))).entries()) {
    permutation.push(i);
    [permutation[i], permutation[j]] = [permutation[j], permutation[i]];
  }
  const blindings = await generate(count, () => draw(width)); // ρ
  const openings = await generate(count, () => random()); // r
  const links = await generate(count, () => ({ opening: random(), nonce: random(), weightNonce: random() })); // r̂, ω̂, ω'
  return { permutation, blindings, openings, links, nonces: draw(3 + width) }; // ω1, ω2, ω3, ω4
}

/**
 * The shuffled rows, followed by the proof.
 * @param {import("./shuffle-statement.mjs").ShuffleStatement} statement @param {import("../../lib/parallel/work.mjs").Work} work
 */
export async function shuffleList(statement, work = {}) {
  const { key, width, rows } = statement;
  const size = rowLength(width);
  const count = rows.length / size;
  if (!count) return new Uint8Array();
  const { permutation, blindings, openings, links, nonces } = await drawSecrets(
    count,
    width,
    work.random ?? randomScalar,
  );
  const firstStage = (6 * width + 3) / (6 * width + 5);

  /** @param {number} from @param {number} to */
  const slice = (from, to) => ({
    key: key.slice(),
    from,
    rows: join(permutation.slice(from, to).map((source) => rows.subarray(source * size, (source + 1) * size))),
    blindings: blindings.slice(from, to),
    openings: openings.slice(from, to),
    weightNonces: links.slice(from, to).map((link) => link.weightNonce),
  });
  const limit = PIECES_PER_SLICE / width;
  const slices = await runSlices(reencryptSlice, { count, limit, slice }, stage(work, 0, firstStage));
  const shuffled = join(slices.map((result) => result.rows));
  const commitments = new Uint8Array(count * WORD); // C
  for (const [i, word] of splitWords(join(slices.map((result) => result.commitments))).entries()) {
    commitments.set(word, permutation[i] * WORD);
  }
  const seed = shuffleSeed(statement, shuffled, commitments);
  const weights = await generate(count, (i) => weight(seed, permutation[i])); // v

  // Link i of the chain is R_i G + (v_0 ⋯ v_i) H_0, so no link has to wait for the one before.
  let [ofBase, ofGenerator] = [0n, 1n];
  const logarithms = await generate(count, (i) => {
    const { opening, nonce, weightNonce } = links[i];
    const ofNonce = [nonce + weightNonce * ofBase, weightNonce * ofGenerator].map(reduce);
    [ofBase, ofGenerator] = [reduce(weights[i] * ofBase + opening), reduce(weights[i] * ofGenerator)];
    return { link: [ofBase, ofGenerator], nonce: ofNonce };
  });
  const chainSlices = await runSlices(
    chainSlice,
    { count, limit: PIECES_PER_SLICE, slice: (from, to) => logarithms.slice(from, to) },
    stage(work, firstStage, 1),
  );
  const chain = join(chainSlices.map((result) => result.links)); // Ĉ
  const chainNonces = join(chainSlices.map((result) => result.nonces)); // T̂

  const sums = await generate(1 + 2 * width, (column) =>
    sumPoints(slices.map((result) => trustedPoint(wordAt(result.sums, column)))),
  );
  const bases = [BASE.toBytes(), key].map(trustedPoint); // For so few multiples, a table would cost more than it saves.
  const [t1, t2, t3] = nonces.slice(0, 3).map((nonce) => multiplySecret(bases[0], nonce));
  const ofColumns = sums
    .slice(1)
    .map((total, column) => total.subtract(multiplySecret(bases[column % 2], nonces[3 + (column >> 1)])));
  const noncePoints = encodePoints([t1, t2, t3.add(sums[0]), ...ofColumns]); // t
  const challenge = shuffleChallenge(seed, chain, chainNonces, noncePoints);

  /** @type {bigint[]} */
  const witnesses = [
    sum(openings),
    ofBase,
    sum(openings.map((opening, i) => weights[i] * opening)),
    ...Array.from({ length: width }, (_, piece) => sum(blindings.map((row, i) => weights[i] * row[piece]))),
  ];
  const responses = [
    encodeScalars(witnesses.map((witness, index) => nonces[index] + challenge * witness)),
    join(await generate(count, (i) => encodeScalars([links[i].nonce + challenge * links[i].opening]))),
    join(await generate(count, (i) => encodeScalars([links[i].weightNonce + challenge * weights[i]]))),
  ];
  return join([shuffled, commitments, chain, chainNonces, noncePoints, ...responses]);
}

/**
 * Re-encrypts rows that are already in their new order, and commits to their positions. `sums` has this slice's part of
 * T3, and then of each Ta and Tb.
 * @param {{key: Uint8Array, from: number, rows: Uint8Array, blindings: bigint[][], openings: bigint[], weightNonces: bigint[]}} slice
 * @returns {Pausable<{rows: Uint8Array, commitments: Uint8Array, sums: Uint8Array}>}
 */
export function* reencryptSlice({ key, from, rows, blindings, openings, weightNonces }) {
  const bases = [BASE.toBytes(), key].map(fixedBase);
  const columns = 2 * blindings[0].length;
  const sums = Array.from({ length: 1 + columns }, () => IDENTITY);
  const [shuffled, commitments] = /** @type {Uint8Array[][]} */ ([[], []]);
  for (const [i, weightNonce] of weightNonces.entries()) {
    const position = generator(from + i + 1);
    commitments.push(multiplySecret(bases[0], openings[i]).add(position).toBytes());
    sums[0] = sums[0].add(multiplySecret(position, weightNonce));
    for (let column = 0; column < columns; column++) {
      yield;
      const blinding = multiplySecret(bases[column % 2], blindings[i][column >> 1]);
      const point = trustedPoint(wordAt(rows, i * columns + column)).add(blinding);
      shuffled.push(point.toBytes());
      sums[1 + column] = sums[1 + column].add(multiplySecret(point, weightNonce));
    }
  }
  return { rows: join(shuffled), commitments: join(commitments), sums: encodePoints(sums) };
}

/**
 * Links of the chain and their nonces, from their logarithms to G and H_0.
 * @param {{link: bigint[], nonce: bigint[]}[]} logarithms @returns {Pausable<{links: Uint8Array, nonces: Uint8Array}>}
 */
export function* chainSlice(logarithms) {
  const [base, first] = [BASE, generator(0)].map((point) => fixedBase(point.toBytes()));
  /** @param {bigint[]} scalars */
  const commit = ([ofBase, ofFirst]) => multiplySecret(base, ofBase).add(multiplySecret(first, ofFirst)).toBytes();
  const [links, nonces] = /** @type {Uint8Array[][]} */ ([[], []]);
  for (const { link, nonce } of logarithms) {
    links.push(commit(link));
    nonces.push(commit(nonce));
    yield;
  }
  return { links: join(links), nonces: join(nonces) };
}
