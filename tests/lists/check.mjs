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
  /** The columns that have each use, or are asked about for it. */
  const candidates = {};
  for (const [number, use] of Object.entries(uses)) candidates[use] = [...(candidates[use] ?? []), Number(number)];
  for (const { use, columns } of result.doubts) candidates[use] = columns.map(({ number }) => number);
  const { columns, titles, hasFurtherColumns } = result.unused;
  const unused = {
    columns: Object.fromEntries(
      columns.map(({ column, addresses, values }) => [
        column.heading,
        addresses || values.map(({ text, count }) => [text, count]),
      ]),
    ),
    titles: titles.map(({ text }) => text),
    hasFurtherColumns,
  };
  console.log(
    JSON.stringify({ uses: Object.values(uses), candidates, voters, rows, values, unused, isClean, isSettled }),
  );
}
