// What a trustee is shown of an election, or why not, for each election or meeting that their page may follow.
//
//   node review.mjs EXPORT GENESIS ELECTION SCOPE SEED FOLLOWED...

import { readFileSync } from "node:fs";
import { memoryStore } from "../../../web/lib/client/store.mjs";
import { unbase64url, unhex } from "../../../web/lib/format/bytes.mjs";
import { AuditedLog } from "../../../web/schemes/mixnet/trustee/audited-log.mjs";
import { Counter } from "../../../web/schemes/mixnet/trustee/counter.mjs";
import { TrusteeKey } from "../../../web/schemes/mixnet/trustee-key.mjs";

const [file, genesis, election, scope, seed, ...followed] = process.argv.slice(2);
const key = await TrusteeKey.derive({ scope: unbase64url(scope), seed: unhex(seed) });
const account = /** @type {any} */ ({ ask: async () => new Response(readFileSync(file)) });
const seen = /** @type {any} */ ({ genesis: unhex(genesis), follow: async () => {} });

for (const id of followed) {
  const log = new AuditedLog(account, seen, id, {}, 1);
  const counter = new Counter(election, { account, log, store: memoryStore(), key });
  const shown = counter
    .review(() => {})
    .then((review) => {
      const exposed = review?.exposed
        .filter(({ cause }) => cause === "withdrawal")
        .map(({ ballots }) => `exposed: ${ballots}`);
      return [review?.title ?? "no count", ...counter.warnings, ...(exposed ?? [])].join("; ");
    });
  console.log(JSON.stringify(await shown.catch(({ message }) => message)));
}
