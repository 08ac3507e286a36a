// @ts-check
// Long work is cut into slices. A task handles one slice, either in the page, between whose frames it pauses, or in a
// worker (worker-pool.mjs). Its arguments and result must therefore be plain data.

import { turns } from "../client/turns.mjs";

/** @template T @typedef {Generator<void, T, void>} Pausable Yields wherever it may be paused. */

/**
 * @typedef {object} Runner
 * @property {number} lanes How many tasks it runs at once.
 * @property {<A, R>(task: (argument: A) => Pausable<R>, argument: A) => Promise<R>} run
 *
 * @typedef {object} Work How to do long work.
 * @property {Runner} [runner] By default, `inThisThread`.
 * @property {(fraction: number) => void} [onProgress] Is told how much is done, from 0 to 1.
 * @property {AbortSignal} [signal] Stops the work after the current slices, and throws the signal's reason.
 * @property {() => bigint} [random] Only tests replace the source of random numbers.
 */

const YIELDS_PER_TURN = 4;
const turn = turns();

/** @type {Runner} */
export const inThisThread = {
  lanes: 1,
  async run(task, argument) {
    const running = task(argument);
    for (let yields = 0; ; yields++) {
      if (yields % YIELDS_PER_TURN === 0) await turn();
      const { done, value } = running.next();
      if (done) return value;
    }
  },
};

/**
 * Like `Array.from`, but it lets the page draw.
 * @template T @param {number} length @param {(index: number) => T} make @returns {Promise<T[]>}
 */
export async function generate(length, make) {
  const items = [];
  for (let index = 0; index < length; index++) {
    if (index % 256 === 0) await turn();
    items.push(make(index));
  }
  return items;
}

/** The same work, for the stage that takes its progress from `from` to `to`. @param {Work} work @param {number} from @param {number} to @returns {Work} */
export const stage = (work, from, to) => ({
  ...work,
  onProgress: (fraction) => work.onProgress?.(from + fraction * (to - from)),
});

/**
 * Runs the task for slices of `count` items, and returns its results in order.
 * @template A, R
 * @param {(argument: A) => Pausable<R>} task
 * @param {{count: number, limit: number, slice: (from: number, to: number) => A}} items A slice has at most `limit` items.
 * @param {Work} work
 */
export async function runSlices(task, { count, limit, slice }, { runner = inThisThread, onProgress, signal }) {
  const rounds = Math.ceil(count / Math.max(1, Math.floor(limit)) / runner.lanes);
  const size = Math.ceil(count / (rounds * runner.lanes));
  /** @type {R[]} */
  const results = [];
  let [started, finished] = [0, 0];
  async function lane() {
    while (started < count) {
      if (signal?.aborted) throw signal.reason;
      const [from, to] = [started, Math.min(count, started + size)];
      started = to;
      results[from / size] = await runner.run(task, slice(from, to));
      finished += to - from;
      onProgress?.(finished / count);
    }
  }
  await Promise.all(Array.from({ length: runner.lanes }, lane));
  return results;
}
