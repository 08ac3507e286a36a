// @ts-check
// A trustee's secrets, and the messages with which they take part in making the key.

import { signingKey } from "../../lib/cryptography/signing.mjs";
import { concat, equal, u32, utf8 } from "../../lib/format/bytes.mjs";
import { frameHash } from "../../lib/format/frame.mjs";
import { BASE, encodeScalars, ensure, hashToScalar, multiplySecret, randomScalar, reduce, WORD } from "./group.mjs";
import {
  committedShare,
  complaintMessage,
  confirmationMessage,
  dealMessage,
  dealStatement,
  enrolmentMessage,
  transcriptOf,
  trusteeHash,
} from "./keys.mjs";
import { proveKnowledge, publicPoints } from "./knowledge.mjs";

/**
 * @typedef {import("./keys.mjs").Attempt} Attempt
 * @typedef {import("./keys.mjs").Deal} Deal
 * @typedef {import("./group.mjs").Point} Point
 * @typedef {import("../../lib/cryptography/signing.mjs").SigningKey} SigningKey
 * @typedef {{number: number, secretShare: bigint, sign: SigningKey["sign"]}} KeyHolder What the steps of a count need.
 */

/** @returns {Uint8Array} */
export const newSeed = () => crypto.getRandomValues(new Uint8Array(WORD));

/** @param {Attempt} attempt @param {number} dealer @param {number} trustee @param {Point} ephemeralKey @param {Point} shared */
const pad = ({ context }, dealer, trustee, ephemeralKey, shared) =>
  hashToScalar("mix-pad", context, u32(dealer), u32(trustee), ephemeralKey.toBytes(), shared.toBytes());

export class TrusteeKey {
  #signing;
  #receiving;
  #own;

  /** @param {{scope: Uint8Array, seed: Uint8Array}} content Of the key file. */
  static async derive({ scope, seed }) {
    return new TrusteeKey(scope, seed, await signingKey(frameHash("mix-secret", seed, scope, utf8("signing"))));
  }

  /** Use `derive`. @param {Uint8Array} scope @param {Uint8Array} seed @param {SigningKey} signing */
  constructor(scope, seed, signing) {
    this.#signing = signing;
    this.#receiving = hashToScalar("mix-secret", seed, scope, utf8("receiving"));
    this.#own = hashToScalar("mix-secret", seed, scope, utf8("own"));
    this.scope = scope;
    this.signingKey = signing.public;
    /** @type {Uint8Array} */
    this.publicKeys = concat(signing.public, publicPoints([this.#receiving, this.#own]));
  }

  /** The hash whose fingerprint the trustee compares with the organiser if k = n. @param {string} name @returns {Uint8Array} */
  hash(name) {
    return trusteeHash(this.scope, name, this.publicKeys);
  }

  /** @param {string} name @returns {Promise<Uint8Array>} */
  async enrol(name, random = randomScalar) {
    const body = concat(this.publicKeys, proveKnowledge(this.hash(name), [this.#receiving, this.#own], random));
    return concat(body, await this.#signing.sign(enrolmentMessage(this.scope, name, body)));
  }

  /** This trustee's number, from 1. Throws `UnknownTrustee` if the attempt does not have this key. @param {Attempt} attempt */
  numberIn({ scope, trustees }) {
    const index = trustees.findIndex(({ name, hash }) => equal(hash, this.hash(name)));
    ensure(equal(scope, this.scope) && index >= 0, "UnknownTrustee");
    return index + 1;
  }

  /** Deals a new random polynomial. @param {Attempt} attempt @returns {Promise<Uint8Array>} */
  async deal(attempt, random = randomScalar) {
    const dealer = this.numberIn(attempt);
    ensure(attempt.k < attempt.trustees.length, "CeremonyOutOfTurn");
    const coefficients = Array.from({ length: attempt.k }, () => random());
    const ephemeral = random();
    const ephemeralKey = multiplySecret(BASE, ephemeral);
    const shares = encodeScalars(
      attempt.trustees.map(({ receivingKey }, index) => {
        const share = coefficients.reduceRight((sum, coefficient) => reduce(sum * BigInt(index + 1) + coefficient));
        return share + pad(attempt, dealer, index + 1, ephemeralKey, multiplySecret(receivingKey, ephemeral));
      }),
    );
    const secrets = [...coefficients, ephemeral];
    const proof = proveKnowledge(dealStatement(attempt, dealer, shares), secrets, random);
    const body = concat(publicPoints(secrets), proof, shares);
    return concat(body, await this.#signing.sign(dealMessage(attempt, dealer, body)));
  }

  /** What each dealer gave this trustee, or null where that is wrong. @param {Attempt} attempt @param {Deal[]} deals */
  #received(attempt, deals) {
    const number = this.numberIn(attempt);
    return deals.map((deal, index) => {
      const shared = multiplySecret(deal.ephemeralKey, this.#receiving);
      const share = reduce(deal.shares[number - 1] - pad(attempt, index + 1, number, deal.ephemeralKey, shared));
      return multiplySecret(BASE, share).equals(committedShare(deal, number)) ? share : null;
    });
  }

  /**
   * A confirmation, or a complaint if the answer names a `dealer`.
   * @param {Attempt} attempt @param {Deal[]} deals From `checkDeals`.
   * @returns {Promise<{signature: Uint8Array, dealer?: number}>}
   */
  async answer(attempt, deals) {
    ensure(deals.length === attempt.trustees.length, "CeremonyOutOfTurn");
    const dealer = this.#received(attempt, deals).indexOf(null) + 1;
    if (dealer) return { dealer, signature: await this.#signing.sign(complaintMessage(attempt, dealer)) };
    return { signature: await this.#signing.sign(confirmationMessage(transcriptOf(attempt, deals))) };
  }

  /** This trustee's part in an election's count. @param {import("./keys.mjs").ElectionKeys} keys @returns {KeyHolder} */
  holder({ attempt, deals }) {
    const number = this.numberIn(attempt);
    let secretShare = deals.length ? 0n : this.#own;
    for (const share of this.#received(attempt, deals)) {
      ensure(share !== null, "InvalidCeremony");
      secretShare = reduce(secretShare + share);
    }
    return { number, secretShare, sign: this.#signing.sign };
  }
}
