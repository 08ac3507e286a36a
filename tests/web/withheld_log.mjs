// Asks questions of nodes that may withhold entries: node withheld_log.mjs NODE FILE
//
// FILE has `genesis` (a genesis file), `election` and `eid` in hex, and `questions`, each a name and an argument.
// Prints each answer, or the name of the error and its message.

import { readFileSync } from "node:fs";
import { Log } from "../../web/lib/client/log.mjs";
import { memoryStore } from "../../web/lib/client/store.mjs";
import { base64url, unhex } from "../../web/lib/format/bytes.mjs";
import { checkRecordedFor } from "../../web/lib/format/receipt.mjs";
import { isAnnulledIn, wholeBoard } from "../../web/schemes/blind/trustee.mjs";

const [node, file] = process.argv.slice(2);
const { genesis, questions, ...ids } = JSON.parse(readFileSync(file, "utf8"));
const election = unhex(ids.election);
const eid = unhex(ids.eid);
const log = await Log.open([node], unhex(genesis), memoryStore());

const ANSWERS = {
  annulled: (annullableFrom) => isAnnulledIn(log, { id: base64url(election), eid, annullableFrom }),
  release: async ({ view, n }) => {
    const board = await wholeBoard(log, view, { n: unhex(n) });
    return (await isAnnulledIn(log, board)) ? "annulled" : "released";
  },
  entry: async (index) => (await log.entry(index)).kind,
  receipt: async (text) => checkRecordedFor(unhex(text), { election, eid, opensUs: 0, closesUs: 0 }) ?? "recorded",
};

for (const [name, argument] of questions) {
  const answer = await ANSWERS[name](argument).catch((error) => `${error.constructor.name}: ${error.message}`);
  console.log(JSON.stringify(answer));
}
