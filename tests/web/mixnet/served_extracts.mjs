// What a trustee is shown after each of a node's answers: node served_extracts.mjs < INPUT
//
// INPUT has `genesis` and `seed` in hex, `election`, `scope`, and `pages`, each a list of the visits of one open page. In
// each visit the node has the `name` of an extract, and its `downloads` in hex, by the entry at which they begin. Prints a
// line for each visit.

import { readFileSync } from "node:fs";
import { memoryStore } from "../../../web/lib/client/store.mjs";
import { unbase64url, unhex } from "../../../web/lib/format/bytes.mjs";
import { AuditedLog } from "../../../web/schemes/mixnet/trustee/audited-log.mjs";
import { Counter } from "../../../web/schemes/mixnet/trustee/counter.mjs";
import { TrusteeKey } from "../../../web/schemes/mixnet/trustee-key.mjs";

const { genesis, seed, election, scope, pages } = JSON.parse(readFileSync(0, "utf8"));
const key = await TrusteeKey.derive({ scope: unbase64url(scope), seed: unhex(seed) });

for (const visits of pages) {
  const account = {};
  const log = new AuditedLog(account, { genesis: unhex(genesis), follow: async () => {} }, election, {});
  const counter = new Counter(election, { account, log, store: memoryStore(), key });

  for (const { name, downloads } of visits) {
    account.ask = async (_, path) => {
      const query = new URLSearchParams(path.split("?")[1]);
      if (query.get("election") !== election) throw new Error("it asks for the whole log");
      return new Response(unhex(downloads[query.get("from")]), { headers: { "Ledger-Extract": name } });
    };
    const outcome = counter.review(() => {}).then((review) => (review ? `unproven: ${review.unproven}` : "no count"));
    console.log(JSON.stringify(await outcome.catch((error) => `${error.constructor.name}: ${error.message}`)));
  }
}
