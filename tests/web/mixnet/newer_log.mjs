// What the check page and a trustee's page make of one election: node newer_log.mjs EXPORT GENESIS ELECTION...

import { readFileSync } from "node:fs";
import { auditAll } from "../../../web/lib/audit/run.mjs";
import { base64url, unhex } from "../../../web/lib/format/bytes.mjs";
import { readExport } from "../../../web/lib/format/export.mjs";
import { AuditedLog } from "../../../web/schemes/mixnet/trustee/audited-log.mjs";

const [file, genesis, ...elections] = process.argv.slice(2);
const data = new Uint8Array(readFileSync(file));
const seen = /** @type {any} */ ({ genesis: unhex(genesis), follow: async () => {} });
const account = /** @type {any} */ ({ ask: async () => new Response(data) });

for (const election of elections) {
  const { report } = await auditAll(readExport(data), genesis, undefined, undefined, [], election);
  const log = new AuditedLog(account, seen, base64url(unhex(election)), {});
  const trustee = (await log.catchUp().catch((error) => error.constructor.name)) ?? "";
  console.log(JSON.stringify({ report, trustee, warnings: log.state.warnings }));
}
