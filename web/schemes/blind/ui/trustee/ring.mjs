// A trustee's keys for a meeting: one for each vote, all under one passphrase. The file is their key files, one below
// the other. This browser keeps the same text, and which vote each key was given to.

import { alone } from "../../../../lib/client/store.mjs";
import { KeyFileError, Lock } from "../../../../lib/cryptography/keyfile.mjs";
import { newKey } from "../../../../lib/cryptography/keys.mjs";
import { fingerprint } from "../../trustee.mjs";
import { KEY_BITS } from "./office.mjs";

const BLOCKS = /-----BEGIN[^-]+-----[^-]+-----END[^-]+-----\s*/g;

export class Ring {
  /** By fingerprint. @type {Map<string, {key: import("../../../../lib/cryptography/keys.mjs").Key, text: string}>} */
  #keys = new Map();

  /** @param {import("../../../../lib/client/store.mjs").Store} store @param {string} name Of the ring's record. */
  constructor(store, name, passphrase) {
    this.store = store;
    this.name = name;
    this.lock = new Lock(passphrase);
  }

  get text() {
    return [...this.#keys.values()].map(({ text }) => text).join("");
  }

  get fingerprints() {
    return [...this.#keys.keys()];
  }

  /** Takes the keys of a file, and returns their fingerprints. Throws KeyFileError. */
  async read(file) {
    const blocks = file.match(BLOCKS);
    if (!blocks) throw new KeyFileError("file");
    const fingerprints = [];
    for (const text of blocks) {
      const key = await this.lock.read(text);
      this.#add(key, text);
      fingerprints.push(fingerprint(key));
    }
    return fingerprints;
  }

  async grow(count) {
    const keys = await Promise.all(Array.from({ length: count }, () => newKey(KEY_BITS)));
    for (const key of keys) this.#add(key, await this.lock.write(key));
  }

  #add(key, text) {
    this.#keys.set(fingerprint(key), { key, text });
  }

  find(print) {
    return this.#keys.get(print)?.key;
  }

  /** Stores the keys in this browser. */
  keep() {
    return alone(this.name, async () =>
      this.store.save(this.name, { given: {}, ...(await this.store.load(this.name)), text: this.text }),
    );
  }

  /**
   * The key for this vote, if one is left. It is never given to another vote, whatever a node says later.
   * @param {string} vote @param {Set<string>} used Fingerprints that the nodes know.
   */
  giveTo(vote, used) {
    return alone(this.name, async () => {
      const { text, given } = await this.store.load(this.name);
      const free = [...this.#keys.keys()].filter((print) => !used.has(print));
      const print = free.find((one) => given[one] === vote) ?? free.find((one) => !(one in given));
      if (print) await this.store.save(this.name, { text, given: { ...given, [print]: vote } });
      return this.find(print);
    });
  }
}
