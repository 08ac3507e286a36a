// @ts-check
// A count from its input to the plain ballots: which step is due, and how to make, check and accept one.

import { equal } from "../../lib/format/bytes.mjs";
import { frameHash } from "../../lib/format/frame.mjs";
import { stage } from "../../lib/parallel/work.mjs";
import { pieceOf } from "./ballot.mjs";
import { hashToPoint, IDENTITY, trustedPoint } from "./fast-points.mjs";
import { ensure, join, splitWords, WORD } from "./group.mjs";
import { PIECE } from "./limits.mjs";
import { checkPart, emptyInput, extendInput, partCount, partLength, signParts, stepStart } from "./parts.mjs";
import { checkShares, decrypt, lagrangeCoefficients, makeShares } from "./shares.mjs";
import { shuffleList } from "./shuffle.mjs";
import { checkShuffle } from "./shuffle-check.mjs";
import { rowLength, shuffleLength } from "./shuffle-statement.mjs";

/**
 * @typedef {import("../../lib/parallel/work.mjs").Work} Work
 * @typedef {import("./parts.mjs").Part} Part
 * @typedef {import("./parts.mjs").StepKind} StepKind
 * @typedef {{eid: Uint8Array, keys: import("./keys.mjs").ElectionKeys, width: number, classes: number}} Setup
 * @typedef {{kind: StepKind, author: number, previous: Uint8Array, parts: Part[]}} Step As it is sent.
 * @typedef {{kind: StepKind, author: number, data: Uint8Array, digest: Uint8Array}} SignedStep With its last digest.
 */

export const SERVERS = 0;

/** A count never changes: accepting a step returns another. Whatever is refused throws MixError. */
export class Count {
  /**
   * The count before its first step.
   * @param {Setup} setup
   * @param {import("./ballot.mjs").Cast[]} casts The input in the order of the log. The caller has checked the ballots.
   */
  static start(setup, casts) {
    /** @type {Uint8Array[][]} */
    const rows = Array.from({ length: setup.classes }, () => []);
    for (const { weightClass, ballot } of casts) rows[weightClass].push(ballot.subarray(0, rowLength(setup.width)));
    return new Count(setup, casts.reduce(extendInput, emptyInput(setup.eid)), rows.map(join), []);
  }

  /** Use `start`. @param {Setup} setup @param {Uint8Array} input @param {Uint8Array[]} lists @param {SignedStep[]} steps */
  constructor(setup, input, lists, steps) {
    this.setup = setup;
    this.input = input;
    /** The rows of each class, after the latest shuffle. */
    this.lists = lists;
    /** The accepted steps. */
    this.steps = steps;
    /** The number of ballots in each class. */
    this.sizes = lists.map((rows) => rows.length / rowLength(setup.width));
    this.previous = this.#accepted("shuffle").at(-1)?.digest ?? input;
  }

  /** @param {StepKind} kind */
  #accepted(kind) {
    return this.steps.filter((step) => step.kind === kind);
  }

  /** The kind of step that comes next, or null when the ballots can be decrypted. @returns {StepKind | null} */
  get phase() {
    const { k } = this.setup.keys.attempt;
    if (this.#accepted("shuffle").length <= k) return "shuffle";
    return this.#accepted("shares").length <= k ? "shares" : null;
  }

  /** @param {StepKind} kind @param {number} author */
  isDue(kind, author) {
    const authors = this.#accepted(kind).map((step) => step.author);
    return kind === this.phase && (authors.length ? !authors.includes(author) : author === SERVERS);
  }

  /** The length of a step's data. @param {StepKind} kind */
  dataLength(kind) {
    const { width } = this.setup;
    if (kind === "shuffle") return this.sizes.reduce((length, size) => length + shuffleLength(size, width), 0);
    return (this.sizes.reduce((points, size) => points + size * width, 0) + 3) * WORD;
  }

  /** @param {StepKind} kind @param {number} author */
  startOf(kind, author) {
    return stepStart(this.setup.eid, kind, author, this.previous);
  }

  /** Checks a whole step: that it is due, its signatures and its proof. Returns the count after it. @param {Step} step @param {Work} work */
  async verify({ kind, author, previous, parts }, work = {}) {
    const signingKey = this.setup.keys.signingKeys[author];
    ensure(signingKey, "UnknownTrustee");
    ensure(this.isDue(kind, author) && equal(previous, this.previous), "StepOutOfTurn");
    const length = this.dataLength(kind);
    ensure(parts.length === partCount(length), "WrongLength");
    let digest = this.startOf(kind, author);
    for (const [number, part] of parts.entries()) {
      ensure(part.data.length === partLength(length, number), "WrongLength");
      digest = await checkPart(signingKey, digest, part);
    }
    const step = { kind, author, data: join(parts.map((part) => part.data)), digest };
    await this.checkProof(step, work);
    return this.accept(step);
  }

  /** Checks the words and proofs in the data of a step. @param {SignedStep} step @param {Work} work */
  async checkProof({ kind, author, data }, work = {}) {
    if (kind === "shares") await checkShares(this.#sharesStatement(author), data, work);
    else {
      for (const { statement, offset, length, from, to } of this.#shuffles(author)) {
        await checkShuffle(statement, data.subarray(offset, offset + length), stage(work, from, to));
      }
    }
  }

  /** The count after a step, which this does not check. @param {SignedStep} step */
  accept(step) {
    const lists =
      step.kind === "shuffle"
        ? this.#shuffles(step.author).map(({ statement, offset }) =>
            step.data.subarray(offset, offset + statement.rows.length),
          )
        : this.lists;
    return new Count(this.setup, this.input, lists, [...this.steps, step]);
  }

  /**
   * Makes the holder's step, which must be due. Every earlier step must have been verified.
   * @param {StepKind} kind @param {import("./trustee-key.mjs").KeyHolder} holder @param {Work} work
   * @returns {Promise<{step: Step, after: Count}>} `after` is the count if the step is accepted.
   */
  async make(kind, { number: author, secretShare, sign }, work = {}) {
    ensure(this.isDue(kind, author), "StepOutOfTurn");
    const pieces = [];
    if (kind === "shares") pieces.push(await makeShares(this.#sharesStatement(author), secretShare, work));
    else {
      for (const { statement, from, to } of this.#shuffles(author)) {
        pieces.push(await shuffleList(statement, stage(work, from, to)));
      }
    }
    const data = join(pieces);
    const { parts, digest } = await signParts(this.startOf(kind, author), data, sign);
    return {
      step: { kind, author, previous: this.previous, parts },
      after: this.accept({ kind, author, data, digest }),
    };
  }

  /** The plaintexts of each class, and the seed of the lot. Every step must have been verified. @param {Work} work */
  async decrypt(work = {}) {
    ensure(this.phase === null, "StepOutOfTurn");
    const { eid, keys, width } = this.setup;
    const [servers, ...trustees] = this.#accepted("shares").map((step) => step.data.subarray(0, -2 * WORD));
    const authors = this.#accepted("shares").flatMap((step) => (step.author === SERVERS ? [] : [step.author]));
    const coefficients = keys.deals.length
      ? lagrangeCoefficients(authors)
      : { numerators: authors.map(() => 1n), denominator: 1n };
    // The point of the lot has no second half. With the identity in its place, it decrypts to -K.
    const masked = join([...this.#halves(1), IDENTITY.toBytes()]);
    const messages = await decrypt({ masked, servers, trustees }, coefficients, work);
    const pieces = join(splitWords(messages).map(pieceOf));
    let offset = 0;
    const nextPlaintext = () => {
      offset += width * PIECE;
      return pieces.subarray(offset - width * PIECE, offset);
    };
    const combined = trustedPoint(messages.subarray(-WORD)).negate().toBytes();
    return {
      plaintexts: this.sizes.map((length) => Array.from({ length }, nextPlaintext)),
      lot: /** @type {Uint8Array} */ (frameHash("mix-lot", eid, this.input, combined)),
    };
  }

  /** For each list: the statement of its shuffle, its place in the data, and its share of the work. @param {number} author */
  #shuffles(author) {
    const { keys, width } = this.setup;
    const [start, total] = [this.startOf("shuffle", author), this.dataLength("shuffle") || 1];
    let end = 0;
    return this.lists.map((rows, weightClass) => {
      const [offset, length] = [end, shuffleLength(this.sizes[weightClass], width)];
      end += length;
      const statement = { start, key: keys.key, weightClass, width, rows };
      return { statement, offset, length, from: offset / total, to: end / total };
    });
  }

  /** The first or the second point of every ciphertext. @param {0 | 1} half */
  #halves(half) {
    return this.lists.flatMap((rows) => splitWords(rows).filter((_, index) => index % 2 === half));
  }

  /** @param {number} author */
  #sharesStatement(author) {
    const { eid, keys } = this.setup;
    const lotPoint = hashToPoint(frameHash("mix-lot-point", eid, this.input));
    const points = join([...this.#halves(0), lotPoint.toBytes()]);
    return { start: this.startOf("shares", author), publicShare: keys.publicShares[author], points };
  }
}
