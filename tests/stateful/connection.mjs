// One tab's connection, which a test can make bad. It has no clock: a slow one holds its answers until it is good again.

import { readFileSync } from "node:fs";

const never = new Promise(() => {});

export class Connection {
  /**
   * "slow" holds every answer and event. "broken" lets nothing through. "lossy" delivers requests and loses the answers.
   * @type {"good" | "slow" | "broken" | "lossy" | "closed"}
   */
  #quality = "good";
  #held = [];
  #streams = new Set();
  #pending = 0;
  #opening = 0;
  /** How many requests have failed, apart from those for a stream. */
  failures = 0;

  constructor(origin) {
    this.origin = origin;
  }

  /** Whether no request is waiting for its answer, and every stream has begun. */
  get isQuiet() {
    return !this.#pending && !this.#opening;
  }

  /** Held answers arrive newest first, so that a page which lets an old answer win shows it. */
  change(quality) {
    this.#quality = quality;
    if (["broken", "lossy", "closed"].includes(quality)) for (const stream of this.#streams) stream.abort();
    if (quality === "slow") return;
    for (const [turn, release] of this.#held.splice(0).reverse().entries()) setTimeout(release, 10 * turn);
  }

  close() {
    this.change("closed");
  }

  async #passage() {
    if (this.#quality === "slow") await new Promise((release) => this.#held.push(release));
    if (this.#quality === "closed") await never;
    if (["broken", "lossy"].includes(this.#quality)) throw new TypeError("Failed to fetch");
  }

  async fetch(address, options = {}) {
    const url = new URL(address, this.origin);
    if (url.protocol === "file:") return new Response(readFileSync(url));
    return this.#request(url, options).catch((error) => {
      if (!url.pathname.endsWith("/events")) this.failures++;
      throw error;
    });
  }

  /** @param {URL} url @param {RequestInit} options */
  async #request(url, options) {
    if (["broken", "closed"].includes(this.#quality)) await this.#passage();
    this.#pending++;
    try {
      if (url.pathname.endsWith("/events")) return await this.#stream(url, options);
      const response = await fetch(url, options);
      const body = await response.arrayBuffer();
      await this.#passage();
      return new Response(body.byteLength ? body : null, response);
    } finally {
      setImmediate(() => this.#pending--);
    }
  }

  async #stream(url, options) {
    await this.#passage();
    const stream = new AbortController();
    options.signal.addEventListener("abort", () => stream.abort());
    this.#streams.add(stream);
    const response = await fetch(url, { ...options, signal: stream.signal });
    if (!response.ok) return response;
    const [reader, last] = [response.body.getReader(), url.searchParams.has("own") ? "own" : "meeting"];
    let isOpening = true;
    const endOpening = () => {
      if (isOpening) setImmediate(() => this.#opening--);
      isOpening = false;
    };
    this.#opening++;
    const pull = async (body) => {
      try {
        const { done, value } = await reader.read();
        await this.#passage();
        if (done || Buffer.from(value).includes(`event: ${last}\n`)) endOpening();
        return done ? body.close() : body.enqueue(value);
      } catch (error) {
        endOpening();
        body.error(error);
      }
    };
    return new Response(new ReadableStream({ pull }), response);
  }
}
