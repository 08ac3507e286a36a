// @ts-check
// The events that only a named vote has: their fields, and the states in which they may come.

import { when } from "../../lib/audit/life-cycle.mjs";
import { blob, bytes, hash, id, list, named, optional, pair, truth } from "../../lib/format/fields.mjs";

const MAX_PUBLISHED = 200;

export const KINDS = {
  NamedBallotCast: {
    ...named,
    voter: id,
    digest: hash,
    signature: optional(bytes(64)),
    holder: optional(id),
    meeting: optional(id),
  },
  NamedBallotsPublished: { ...named, ballots: list(pair(id, blob), MAX_PUBLISHED), last: truth },
};

// biome-ignore format: a table
export const LIFE_CYCLE = {
  // event                    during      level      finding
  NamedBallotCast:       when(["open"],   "ballots", "CastOutsideElection"),
  NamedBallotsPublished: when(["closed"], "ballots", "PublishedWrongly"),
};
