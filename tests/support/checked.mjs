// Audits the export on standard input, in base64, and prints the check page's record of each counted election.

import { text } from "node:stream/consumers";
import { recordOf } from "../../web/check/record.mjs";
import { shownElections } from "../../web/check/shown.mjs";
import { inBatches, piecesOf } from "../../web/lib/audit/batches.mjs";
import { auditAll } from "../../web/lib/audit/run.mjs";

const file = new Blob([Buffer.from(await text(process.stdin), "base64")]);
const { report, state } = await auditAll(inBatches(piecesOf(file, () => {})));
const elections = shownElections(state, report);
for (const election of elections) if (election.tally) console.log(JSON.stringify(recordOf(election, elections)));
