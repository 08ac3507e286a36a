// @ts-check
// Reads the records of an export in order, and lets a rule look at those to come.

import { equal, utf8 } from "../format/bytes.mjs";
import { headerFields } from "../format/entry.mjs";
import { FrameError } from "../format/frame.mjs";
import { EventError, readEvent } from "./events.mjs";

/** @import { Event, Kind } from "./events.mjs" */

const RECORDS_AHEAD = 20_000;

export class Lookahead {
  #source;
  /** @type {any[]} */
  #waiting = [];
  #position = 0;
  /** @type {unknown[]} An error of the source is thrown only when the records before it have been read. */
  #errors = [];

  /** @param {Iterable<any>} records */
  constructor(records) {
    this.#source = records[Symbol.iterator]();
  }

  *[Symbol.iterator]() {
    while (this.#position < this.#waiting.length || this.#fill(1)) yield this.#waiting[this.#position++];
    if (this.#errors.length) throw this.#errors[0];
  }

  /** Whether any record is waiting. @param {number} count How many should be. */
  #fill(count) {
    [this.#waiting, this.#position] = [this.#waiting.slice(this.#position), 0];
    try {
      while (this.#waiting.length < count && !this.#errors.length) {
        const { done, value } = this.#source.next();
        if (done) break;
        this.#waiting.push(value);
      }
    } catch (error) {
      this.#errors.push(error);
    }
    return this.#waiting.length > 0;
  }

  /**
   * The well-formed events of one kind among the next records. Nothing else about them has been checked.
   * @template {Kind} K @param {K} kind @param {number} current The index of the entry that was read last.
   * @returns {{index: number, event: Event<K>}[]}
   */
  events(kind, current) {
    this.#fill(RECORDS_AHEAD);
    const name = utf8(kind);
    return this.#waiting
      .filter(({ type }) => type !== "end" && type !== "checkpoint")
      .flatMap(({ type, header, public: publicPart }, position) => {
        if (type === "withheld") return [];
        try {
          const fields = headerFields(header);
          if (!equal(fields.kind, name)) return [];
          return [{ index: current + 1 + position, event: readEvent({ kind, labels: fields.labels, publicPart }) }];
        } catch (error) {
          if (error instanceof FrameError || error instanceof EventError) return [];
          throw error;
        }
      });
  }
}
