// @ts-check
// The events that only this scheme has: their fields, and the states in which they may come.

import { AFTER_CLOSE, COUNTABLE, RUNNING, UNCOUNTED, when } from "../../lib/audit/life-cycle.mjs";
import {
  blob,
  bytes,
  count,
  hash,
  id,
  int,
  label,
  list,
  named,
  optional,
  positive,
  rsa3072,
  truth,
  uint32,
} from "../../lib/format/fields.mjs";

const prime = bytes(192);
const rsa2048 = bytes(256);

export const KINDS = {
  TrusteeEnrolled: { election: id, user: id, number: int, name: label, n: rsa3072, proof: rsa3072 },
  TrusteeKeyOffered: { node: positive, n: rsa3072, signer: hash, proof: rsa3072, signature: rsa3072 },
  TrusteeKeyDropped: { election: id, user: id, n: rsa3072 },
  TrusteeKeyLost: { ...named, user: id, name: label, n: rsa3072 },
  CredentialIssued: {
    ...named,
    voter: id,
    signature: optional(bytes(64)),
    holder: optional(id),
    meeting: optional(id),
    identity: optional(hash),
    blinded: rsa3072,
    identity_sig: optional(rsa3072),
    blind_sig: rsa3072,
  },
  BallotCast: named,
  EpochEnded: { ...named, epoch: uint32, casts: count },
  BallotsPublished: {
    ...named,
    chunk: count,
    last: truth,
    ballots: list(blob),
    epoch: optional(uint32),
    end: optional(truth),
  },
  TrusteeKeyReleased: { ...named, number: count, p: prime, q: prime, size: count, root: hash, signature: rsa3072 },
  CredentialUnused: { ...named, bpk: rsa2048, prefix: hash, credential: rsa3072, signature: rsa2048 },
  TallySeeds: { ...named, chunk: count, last: truth, seeds: list(blob) },
  BoardAttested: { ...named, board: count, node: positive, agrees: truth, digest: hash, signature: rsa3072 },
  BoardRejected: { ...named, board: count },
};

// biome-ignore format: a table
export const LIFE_CYCLE = {
  // event                 during                        level      finding
  TrusteeEnrolled:    when(["draft"],                    "ballots", "ChangedAfterFreeze"),
  TrusteeKeyDropped:  when(["draft"],                    "ballots", "ChangedAfterFreeze"),
  TrusteeKeyLost:     when([...RUNNING, ...UNCOUNTED],   "ballots", "KeyLostWrongly"),
  CredentialIssued:   when(["open"],                     "ballots", "IssuedOutsideElection"),
  BallotCast:         when(["open"],                     "ballots", "CastOutsideElection"),
  EpochEnded:         when(["open"],                     "ballots", "EpochWrongly"),
  BallotsPublished:   when(["open", "closed"],           "ballots", "PublishedWrongly"),
  CredentialUnused:   when(AFTER_CLOSE,                  "ballots", "ClaimedTooEarly"),
  BoardAttested:      when(["published"],                "count",   "AttestedTooEarly"),
  BoardRejected:      when(["published"],                "ballots", "RejectedWrongly"),
  TrusteeKeyReleased: when(COUNTABLE,                    "count",   "ReleasedTooEarly"),
  TallySeeds:         when(["published"],                "count",   "SeedsOutOfOrder"),
};
