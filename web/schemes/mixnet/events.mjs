// @ts-check
// The events that only the mix-net has: their fields, and the states in which they may come.

import { RUNNING, UNCOUNTED, when } from "../../lib/audit/life-cycle.mjs";
import {
  blob,
  bytes,
  count,
  hash,
  id,
  label,
  list,
  named,
  oneOf,
  optional,
  positive,
  rsa3072,
  truth,
  uint32,
} from "../../lib/format/fields.mjs";

const signature = bytes(64);
const enrolment = bytes(288);
const ofStep = { ...named, kind: oneOf(["shuffle", "shares"]), author: uint32, digest: hash };
const inAttempt = { election: id, attempt: positive, trustee: uint32 };

export const KINDS = {
  MixTrusteeEnrolled: { election: id, user: id, name: label, enrolment },
  MixKeyDropped: { election: id, user: id, key: hash },
  CeremonyStarted: {
    election: id,
    attempt: positive,
    k: uint32,
    trustees: list(id, 9),
    names: list(label, 9),
    enrolments: list(enrolment, 9),
  },
  KeyDealt: { ...inAttempt, deal: blob },
  KeyConfirmed: { ...inAttempt, signature },
  DealDisputed: { ...inAttempt, dealer: uint32, signature },
  MixKeyLost: { ...named, user: id, trustee: uint32, name: label },
  MixBallotCast: {
    ...named,
    voter: id,
    weight_class: uint32,
    ballot: blob,
    input: hash,
    signature: optional(signature),
    holder: optional(id),
    meeting: optional(id),
  },
  MixStarted: { ...named, input: hash, sizes: list(count, 1000) },
  MixPartSent: { ...ofStep, previous: hash, part: uint32, data: blob, last: truth, signature },
  MixStepAttested: {
    ...ofStep,
    step: count,
    node: positive,
    fault: label,
    outcome: oneOf(["pending", "accepted", "rejected"]),
    signature: rsa3072,
  },
  MixCancelled: named,
};

// biome-ignore format: a table
export const LIFE_CYCLE = {
  // event                 during                      level      finding
  MixTrusteeEnrolled: when(["draft"],                  "ballots", "ChangedAfterFreeze"),
  MixKeyDropped:      when(["draft"],                  "ballots", "ChangedAfterFreeze"),
  CeremonyStarted:    when(["draft"],                  "ballots", "ChangedAfterFreeze"),
  KeyDealt:           when(["draft"],                  "ballots", "ChangedAfterFreeze"),
  KeyConfirmed:       when(["draft"],                  "ballots", "ChangedAfterFreeze"),
  DealDisputed:       when(["draft"],                  "ballots", "ChangedAfterFreeze"),
  MixKeyLost:         when([...RUNNING, ...UNCOUNTED], "ballots", "KeyLostWrongly"),
  MixBallotCast:      when(["open"],                   "ballots", "CastOutsideElection"),
  MixStarted:         when(["closed"],                 "count",   "MixStartedTooEarly"),
  MixPartSent:        when(["published"],              "count",   "StepOutOfTurn"),
  MixStepAttested:    when(["published"],              "count",   "AttestedTooEarly"),
  MixCancelled:       when([...RUNNING, ...UNCOUNTED], "ballots", "CancelledAfterClose"),
};
