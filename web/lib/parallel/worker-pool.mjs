// @ts-check
// Runs a ballot scheme's tasks in workers that execute its worker.mjs.

import { inThisThread } from "./work.mjs";

/**
 * Workers are started when they are needed. If one cannot start or fails, the page takes over the work.
 * @param {() => Worker} start Starts worker.mjs as a module.
 * @param {number} lanes
 * @returns {import("./work.mjs").Runner & {warmUp: () => void, close: () => void}} `warmUp` starts the workers ahead
 *   of their first task, and `close` ends those that are idle.
 */
export function workerPool(start, lanes) {
  /** @type {Worker[]} */
  const idle = [];
  let isBroken = false;
  return {
    lanes,
    async run(task, argument) {
      if (isBroken) return inThisThread.run(task, argument);
      let worker;
      try {
        worker = idle.pop() ?? start();
        const result = await ask(worker, { task: task.name, argument });
        idle.push(worker);
        return result;
      } catch {
        isBroken = true;
        worker?.terminate();
        return inThisThread.run(task, argument);
      }
    },
    warmUp() {
      try {
        while (idle.length < lanes) idle.push(Object.assign(start(), { onerror: () => (isBroken = true) }));
      } catch {
        isBroken = true;
      }
    },
    close() {
      for (const worker of idle.splice(0)) worker.terminate();
    },
  };
}

/** @param {Worker} worker @param {unknown} message @returns {Promise<any>} */
const ask = (worker, message) =>
  new Promise((resolve, reject) => {
    worker.onmessage = ({ data }) => resolve(data);
    worker.onerror = reject;
    worker.onmessageerror = reject;
    worker.postMessage(message);
  });
