// @ts-check
// A worker of lib/parallel/worker-pool.mjs.

import { checkBallotSlice } from "./ballot-check.mjs";
import { combineSlice, decryptSlice, shareSlice } from "./shares.mjs";
import { chainSlice, reencryptSlice } from "./shuffle.mjs";
import { checkShuffleSlice } from "./shuffle-check.mjs";

/** @type {Record<string, (argument: any) => import("../../lib/parallel/work.mjs").Pausable<unknown>>} */
const TASKS = {
  chainSlice,
  checkBallotSlice,
  checkShuffleSlice,
  combineSlice,
  decryptSlice,
  reencryptSlice,
  shareSlice,
};

globalThis.onmessage = ({ data: { task, argument } }) => {
  const running = TASKS[task](argument);
  let step = running.next();
  while (!step.done) step = running.next();
  globalThis.postMessage(step.value);
};
