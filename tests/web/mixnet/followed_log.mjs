// How a trustee's page reads a log whose first download breaks off: node followed_log.mjs EXPORT GENESIS FOLLOWED...
//
// Prints, for each election that is followed, how the two downloads went and whose rolls it keeps.

import { readFileSync } from "node:fs";
import { unhex } from "../../../web/lib/format/bytes.mjs";
import { ExportReader } from "../../../web/lib/format/export.mjs";
import { AuditedLog } from "../../../web/schemes/mixnet/trustee/audited-log.mjs";

const [file, genesis, ...followed] = process.argv.slice(2);
const data = new Uint8Array(readFileSync(file));
const seen = /** @type {any} */ ({ genesis: unhex(genesis), follow: async () => {} });

/** Where each entry's record begins, for `?from=`. The reader gets one byte at a time. */
const starts = [];
const reader = new ExportReader();
let start = 0;
for (let at = 0; at < data.length; at++) {
  for (const { type } of reader.read(data.subarray(at, at + 1))) {
    if (type === "entry") starts.push(start);
    start = at + 1;
  }
}
reader.end();

/** @param {Uint8Array} bytes */
function inPieces(bytes) {
  const pieces = Array.from({ length: Math.ceil(bytes.length / 1000) }, (_, n) =>
    bytes.slice(1000 * n, 1000 * n + 1000),
  );
  return new ReadableStream({ pull: (stream) => (pieces.length ? stream.enqueue(pieces.shift()) : stream.close()) });
}

for (const id of followed) {
  const asked = [];
  const ask = async (_, path) => {
    asked.push(Number(path.split("from=")[1]));
    return new Response(inPieces(asked.length === 1 ? data.subarray(0, -100) : data.subarray(starts[asked[1] - 1])));
  };
  const log = new AuditedLog(/** @type {any} */ ({ ask }), seen, id, {}, 4000);
  const first = await log.catchUp().catch((error) => error.constructor.name);
  await log.catchUp();
  const kept = [...log.state.elections.values()].filter(({ roll }) => roll.size).map(({ status }) => status);
  console.log(JSON.stringify({ first, isContinued: asked[1] > 1, entries: log.state.tree.size, kept }));
}
