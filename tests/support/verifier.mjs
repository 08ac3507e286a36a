// @ts-check
// Audits many exports in one process. Each line of input is a request in JSON, and is answered by a line with the report.

import { createInterface } from "node:readline";
import { audit } from "../../web/lib/audit/run.mjs";
import { readExport } from "../../web/lib/format/export.mjs";

for await (const line of createInterface({ input: process.stdin })) {
  const { data, genesis, organisers } = JSON.parse(line);
  const records = readExport(new Uint8Array(Buffer.from(data, "base64")));
  console.log(JSON.stringify(await audit(records, genesis, undefined, organisers)));
}
