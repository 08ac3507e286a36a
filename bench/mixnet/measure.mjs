// Times each stage of a count with 2 of 3 trustees, in a page: see browser.py.

import { electionWith } from "../../tests/web/mixnet/election.mjs";
import { concat, unsigned } from "../../web/lib/format/bytes.mjs";
import { workerPool } from "../../web/lib/parallel/worker-pool.mjs";
import { ballotStatement } from "../../web/schemes/mixnet/ballot.mjs";
import { ballotFaults } from "../../web/schemes/mixnet/ballot-check.mjs";
import { Count } from "../../web/schemes/mixnet/count.mjs";
import { BASE, fixedBase } from "../../web/schemes/mixnet/fast-points.mjs";
import { encodePoints, multiplySecret, randomScalar } from "../../web/schemes/mixnet/group.mjs";
import { proveKnowledge } from "../../web/schemes/mixnet/knowledge.mjs";

const TICK_MS = 20;
const startWorker = () =>
  new Worker(new URL("../../web/schemes/mixnet/worker.mjs", import.meta.url), { type: "module" });

/** All encrypt one point, because finding a point for a vote takes most of a voter's time and none of the count's. */
function quickBallots(setup, length) {
  const [base, key] = [BASE.toBytes(), setup.key].map(fixedBase);
  return Array.from({ length }, (_, number) => {
    const [voter, secret] = [{ voter: unsigned(number, 16), weightClass: 0 }, randomScalar()];
    const row = encodePoints([multiplySecret(base, secret), multiplySecret(key, secret).add(BASE)]);
    return {
      ...voter,
      ballot: concat(row, proveKnowledge(ballotStatement(setup, voter, row), [secret], randomScalar)),
    };
  });
}

/** The seconds of each stage, and the longest time in which the page could not have answered a tap. */
export async function measure(vector, ballots, workers) {
  const seconds = {};
  async function timed(stage, task) {
    const began = performance.now();
    const result = await task();
    seconds[stage] = (performance.now() - began) / 1000;
    return result;
  }

  const { setup, holders } = await electionWith(vector, 0);
  const casts = quickBallots(setup, ballots);
  let [longestMs, tickedAt] = [0, performance.now()];
  const ticking = setInterval(() => {
    longestMs = Math.max(longestMs, performance.now() - tickedAt - TICK_MS);
    tickedAt = performance.now();
  }, TICK_MS);

  const runner = workers ? workerPool(startWorker, workers) : undefined;
  const work = { runner };
  const faults = await timed("check ballots", () => ballotFaults(setup, casts, work));
  if (faults.some(Boolean)) throw new Error("a ballot was refused");
  let count = Count.start(setup, casts);
  for (const kind of /** @type {const} */ (["shuffle", "shares"])) {
    // Of all pairs of trustees, 1 and 3 take longest to combine.
    for (const author of [0, 1, 3]) {
      const { step, after } = await timed(`make ${kind}`, () => count.make(kind, holders[author], work));
      if (author === 0) await timed(`check ${kind}`, () => count.verify(step, work));
      count = after;
    }
  }
  await timed("decrypt", () => count.decrypt(work));
  clearInterval(ticking);
  runner?.close();
  return { seconds, longestMs };
}
