// Checks the lists on standard input as the console's table does.

import { readFileSync } from "node:fs";
import { checkList } from "../../web/lists/checking/check.mjs";
import { sourceOf } from "../../web/lists/source.mjs";

for (const { bytes, choices, needsAddresses = true } of JSON.parse(readFileSync(0, "utf8"))) {
  const source = await sourceOf(Uint8Array.from(Buffer.from(bytes, "hex"))).catch((unclear) => unclear);
  const result = checkList(source, choices, { groups: [], needsAddresses });
  const { uses, voters, isClean, isSettled } = result;
  const rows = result.outcomes.map(({ entry, kind, cause, voter }) => ({
    line: entry.row.line,
    kind,
    cause,
    voter: voters.indexOf(voter),
  }));
  const values = [...(result.values?.values() ?? [])].map(({ key, count, givesVote }) => [key, count, givesVote]);
  console.log(JSON.stringify({ uses: Object.values(uses), voters, rows, values, isClean, isSettled }));
}
