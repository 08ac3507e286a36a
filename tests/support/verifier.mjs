// Audits many exports in one process. Each line of input is a request in JSON, and is answered by a line with the report.
// A request may name an `election`, in hex. If an extract lacks it, or withholds all, the answer is `no_such_election`.

import { createInterface } from "node:readline";
import { auditAll, NoSuchElection } from "../../web/lib/audit/run.mjs";
import { readExport } from "../../web/lib/format/export.mjs";

for await (const line of createInterface({ input: process.stdin })) {
  const { data, genesis, organisers, election } = JSON.parse(line);
  const records = readExport(new Uint8Array(Buffer.from(data, "base64")));
  try {
    const { report } = await auditAll(records, genesis, undefined, undefined, organisers, election);
    console.log(JSON.stringify(report));
  } catch (error) {
    if (!(error instanceof NoSuchElection)) throw error;
    console.log(JSON.stringify({ no_such_election: error.message }));
  }
}
