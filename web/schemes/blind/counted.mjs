// A ballot as it was counted. Its seed left the voter's program only inside the ballot: that the published seeds open it
// proves that it was on the board and was opened.

import { eventsFrom } from "../../lib/client/cursor.mjs";
import { readChoice, readDefinition } from "../../lib/definitions/definition.mjs";
import { unbase64url } from "../../lib/format/bytes.mjs";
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
  for await (const { kind, event } of eventsFrom(log, unbase64url(id), from, ["TallySeeds", "TallyPublished"])) {
    if (kind === "TallyPublished") break;
    for (const seed of event.seeds) {
      const choice = seed.length ? await openWithSeed(context, ballot.envelope, seed) : null;
      if (choice !== null) return readChoice(read.questions, choice);
    }
  }
  return null;
}
