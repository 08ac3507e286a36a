// A ballot as it was counted. Its seed left the voter's program only inside the ballot: that the published seeds open it
// proves that it was on the board and was opened.

import { demand } from "../../lib/client/reader.mjs";
import { readChoice, readDefinition } from "../../lib/definitions/definition.mjs";
import { equal, unbase64url } from "../../lib/format/bytes.mjs";
import { unpack } from "../../lib/format/msgpack.mjs";
import { contextOf, parseBallot } from "./ballot.mjs";
import { openWithSeed } from "./envelope.mjs";

/**
 * The answers of one's own ballot, one list a question, as the published count opens them; null where it opens none.
 * Throws Untrusted, NoAnswer.
 * @param {import("../../lib/client/log.mjs").Log} log
 * @param {string} id The election's.
 * @param {import("./voter.mjs").Secrets} secrets
 * @param {number} from The entry after which to look.
 */
export async function countedAnswers(log, id, { body, eid, definition }, from) {
  const read = readDefinition(definition);
  const ballot = parseBallot(body);
  const context = contextOf(read, eid, ballot.bid);
  for await (const { index, leaf, seeds } of seedsOf(log.reader, unbase64url(id), from)) {
    for (const seed of seeds) {
      const choice = seed.length ? await openWithSeed(context, ballot.envelope, seed) : null;
      if (choice === null) continue;
      demand(equal((await log.entry(Number(index))).leaf, leaf), "these seeds are not in the log");
      return readChoice(read.questions, choice);
    }
  }
  return null;
}

async function* seedsOf(reader, election, from) {
  for await (const { kind, index, leaf, publicPart } of reader.entries(from)) {
    if (kind !== "TallySeeds" && kind !== "TallyPublished") continue;
    const fields = unpack(publicPart, { textKeys: true });
    if (!equal(fields.get("election"), election)) continue;
    if (kind === "TallyPublished") return;
    yield { index, leaf, seeds: fields.get("seeds") };
  }
}
