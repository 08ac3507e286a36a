// Shows an election to the voter's and the trustee's page, with Node.js: node opening.mjs NODE FILE
//
// FILE has `shown`, the election as a node shows it, and the trustee's key `n` in hex. Prints what each of them says.

import { readFileSync } from "node:fs";
import { Log } from "../../web/lib/client/log.mjs";
import { unhex } from "../../web/lib/format/bytes.mjs";
import { wholeBoard } from "../../web/schemes/blind/trustee.mjs";
import { Voter } from "../../web/schemes/blind/voter.mjs";

const [node, file] = process.argv.slice(2);
const { shown, n } = JSON.parse(readFileSync(file, "utf8"));
const store = { load: async () => undefined, save: async () => {}, remove: async () => {}, lasts: false };
const log = await Log.open([node], undefined, store);
const voter = new Voter(null, log, store, []);

for (const look of [
  () => voter.believe(shown.id, shown),
  () => wholeBoard(log, shown, { n: unhex(n), pkcs8: null }, null),
]) {
  const said = await look().then(
    () => "believed",
    (error) => error.message,
  );
  console.log(JSON.stringify(said));
}
