// @ts-check
// The fingerprint that a trustee's page shows for each answer of a server, or why it shows none.
//
//   node fingerprints.mjs PUBLIC_KEYS < answers of GET .../mixnet

import { readFileSync } from "node:fs";
import { unhex } from "../../../web/lib/format/bytes.mjs";
import { ownFingerprint } from "../../../web/schemes/mixnet/trustee/key-making.mjs";

for (const progress of JSON.parse(readFileSync(0, "utf8"))) {
  const found = await ownFingerprint(progress, unhex(process.argv[2])).catch(({ fault }) => fault);
  console.log(JSON.stringify(found ?? null));
}
