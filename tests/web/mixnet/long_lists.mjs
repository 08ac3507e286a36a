// What the vectors are too short for: batched checks, several slices and key files. node long_lists.mjs KEYS.json
//
// Prints what each attempt led to.

import { readFileSync } from "node:fs";
import { toBigInt, unhex } from "../../../web/lib/format/bytes.mjs";
import { inThisThread } from "../../../web/lib/parallel/work.mjs";
import { ballotFaults } from "../../../web/schemes/mixnet/ballot-check.mjs";
import { linearCombination, validPoints } from "../../../web/schemes/mixnet/batch.mjs";
import { Count } from "../../../web/schemes/mixnet/count.mjs";
import { BASE } from "../../../web/schemes/mixnet/fast-points.mjs";
import * as group from "../../../web/schemes/mixnet/group.mjs";
import { readTrusteeFile, writeTrusteeFile } from "../../../web/schemes/mixnet/key-file.mjs";
import { electionWith } from "./election.mjs";

const BALLOTS = 60;
const ORDER_2 = group.trustedPoint(unhex(`ec${"ff".repeat(30)}7f`));
const vector = JSON.parse(readFileSync(process.argv[2], "utf8")).cases.find(({ name }) => name === "2 of 3");
const { setup, casts, holders } = await electionWith(vector, BALLOTS);
const work = { runner: { ...inThisThread, lanes: 2 } };

/** The data with `point` added to some of its words. */
function shifted(data, point, ...indexes) {
  const changed = data.slice();
  for (const index of indexes) {
    changed.set(group.trustedPoint(group.wordAt(data, index)).add(point).toBytes(), index * group.WORD);
  }
  return changed;
}

const points = group.join(casts.map(({ ballot }) => ballot.subarray(0, 3 * group.WORD)));
const subgroup = [];
for (const indexes of [[], [0], [179], [7, 8]]) {
  subgroup.push((await inThisThread.run(validPoints, shifted(points, ORDER_2, ...indexes))) !== null);
}

const sums = [];
for (const length of [1, 3, 20, 300, 3000]) {
  const scalars = Array.from({ length }, (_, index) => [-1n, 0n, group.randomScalar()][index % 3]);
  const terms = scalars.map((scalar) => [BASE, scalar]);
  const total = scalars.reduce((sum, scalar) => sum + scalar);
  sums.push((await inThisThread.run(linearCombination, terms)).equals(group.multiplyPublic(BASE, total)));
}

const copied = casts.map((cast, index) => (index === 41 ? { ...cast, ballot: casts[0].ballot } : cast));
const ballots = (await ballotFaults(setup, copied)).flatMap((fault, index) => (fault ? [[index, fault]] : []));

let count = Count.start(setup, casts);
const shuffles = [];
const progress = [];
for (const author of [0, 3, 1]) {
  const { step, after } = await count.make("shuffle", holders[author], work);
  if (author === 3) {
    // A shuffled row, and then the nonce of the first link in the second slice, which only one equation covers.
    for (const data of [5, 4.5 * BALLOTS].map((index) => shifted(step.parts[0].data, group.BASE, index))) {
      shuffles.push(await group.faultOf(() => count.checkProof({ ...after.steps.at(-1), data }, work)));
    }
    await count.verify(step, { ...work, onProgress: (fraction) => progress.push(fraction) });
  }
  count = after;
}
for (const author of [0, 3, 1]) count = await count.verify((await count.make("shares", holders[author], work)).step);
const numbers = (await count.decrypt(work)).plaintexts[0].map((plaintext) => Number(toBigInt(plaintext)));
const sorted = [...numbers].sort((a, b) => a - b);

// Two rows of one piece have 15 points and 8 scalars.
const short = Count.start(setup, casts.slice(0, 2));
const [honest] = (await short.make("shuffle", holders[0])).after.steps;
const faults = new Set();
for (let index = 0; index < honest.data.length / group.WORD; index++) {
  const data = index < 15 ? shifted(honest.data, group.BASE, index) : honest.data.slice();
  if (index >= 15) data[index * group.WORD] ^= 1;
  faults.add(await group.faultOf(() => short.checkProof({ ...honest, data })));
}
const words = [...faults];

const content = { scope: setup.keys.attempt.scope, seed: unhex(vector.seeds[1]) };
const file = await writeTrusteeFile(content, "caf\u00e9 au lait, please");
const reasonOf = (text, passphrase) =>
  readTrusteeFile(text, passphrase).then(
    (read) => JSON.stringify(read) === JSON.stringify(content),
    (error) => error.reason,
  );
const keyFile = await Promise.all([
  reasonOf(file, "cafe\u0301 au lait, please"),
  reasonOf(file, "tea, please"),
  reasonOf(file.replace("ballot-trustee", "ballot-codes"), ""),
  reasonOf(file.replace('"version":1', '"version":2'), ""),
]);

const isShuffled = String(numbers) !== String(sorted);
console.log(JSON.stringify({ subgroup, sums, ballots, shuffles, words, progress, sorted, isShuffled, keyFile }));
