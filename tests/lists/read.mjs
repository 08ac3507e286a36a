// Reads the lists on standard input as the page does: first unasked, then with what was chosen.

import { readFileSync } from "node:fs";
import { readRoll } from "../../web/lists/roll.mjs";
import { sourceOf } from "../../web/lists/source.mjs";

for (const { bytes, chosen } of JSON.parse(readFileSync(0, "utf8"))) {
  const found = await sourceOf(Uint8Array.from(Buffer.from(bytes, "hex"))).then(
    (source) => ({ ...readRoll(source, chosen), unclear: readRoll(source).unclear }),
    (unclear) => ({ members: [], refused: [], unclear }),
  );
  const voters = {};
  for (const { email, weight } of found.members) if (email) voters[email] = (voters[email] ?? 0) + weight;
  const members = found.members.map(({ number, name, email, weight, group, postal }) =>
    [number, name, email, weight, group, postal.join("/")].join("|"),
  );
  const refused = found.refused.map(({ line, cause }) => [line, cause]);
  console.log(JSON.stringify({ asks: found.unclear?.what ?? "", voters, members, refused }));
}
