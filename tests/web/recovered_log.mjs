// Visits logs one after the other with one browser's storage: node recovered_log.mjs SERVER, with the visits as input.
//
// The log of visit N is at SERVER/N. Prints "believed" for each visit, or the class of its error.

import { readFileSync } from "node:fs";
import { Log } from "../../web/lib/client/log.mjs";
import { memoryStore } from "../../web/lib/client/store.mjs";
import { unhex } from "../../web/lib/format/bytes.mjs";

const { visits, step, election, body } = JSON.parse(readFileSync(0, "utf8"));
const store = memoryStore();
const named = { election: new Uint8Array(16), eid: new Uint8Array(32), opensUs: 0, closesUs: 2e15 };
const STEPS = {
  entry: (log) => log.entry(2),
  opening: (log) => log.confirmOpening(unhex(election), named.eid),
  receipt: (log, receipt) => log.receipt(unhex(receipt), unhex(body), named),
};

for (const [number, { accepted, receipt }] of visits.entries()) {
  try {
    const log = await Log.open([`${process.argv[2]}/${number}`], null, store, null, { acceptedRecoveries: accepted });
    await STEPS[step](log, receipt);
    await STEPS.receipt(log, receipt);
    console.log('"believed"');
  } catch (error) {
    console.log(JSON.stringify(error.constructor.name));
  }
}
