// Ballots: what a voter signs, the ledger records and the board publishes (section 8).

import { flawAtAGlance } from "../../lib/cryptography/keycheck.mjs";
import { privateKey, verifyPss } from "../../lib/cryptography/rsa.mjs";
import { readChoice } from "../../lib/definitions/definition.mjs";
import { equal, unhex } from "../../lib/format/bytes.mjs";
import { FrameError, frame, keyHash, parseFrame } from "../../lib/format/frame.mjs";
import { Context, openWithKeys, openWithSeed, parseEnvelope } from "./envelope.mjs";
import { signerOf } from "./registrars.mjs";

/** A ballot's parts, null when it is malformed. */
export function parseBallot(body) {
  try {
    const [cast, signature] = parseFrame("ballot", body, 2);
    const [eid, bpk, prefix, credential, envelope] = parseFrame("cast", cast, 5);
    const sizes = [eid, bpk, prefix, credential, signature].map((field) => field.length);
    if (sizes.join() !== "32,256,32,384,256") return null;
    return { cast, signature, eid, bpk, prefix, credential, envelope, bid: keyHash(bpk) };
  } catch (error) {
    if (error instanceof FrameError) return null;
    throw error;
  }
}

export function contextOf(definition, eid, bid) {
  return new Context(
    eid,
    bid,
    definition.k,
    definition.trustees.map((trustee) => unhex(trustee.n)),
    definition.padLen,
  );
}

/** What is wrong with a ballot of the board, as it was checked when it was cast. */
export async function ballotFlaws(definition, eid, body) {
  const ballot = parseBallot(body);
  const weakness = flawAtAGlance(ballot.bpk, 2048);
  const flaws = weakness ? [["signatures", "WeakKey", `a ballot key: ${weakness}`]] : [];
  if ((await signerOf(definition, eid, ballot)) === null) flaws.push(badCredential());
  if (!(await verifyPss(ballot.bpk, ballot.signature, ballot.cast))) {
    flaws.push(["signatures", "BallotSignature", "the ballot key did not sign this cast"]);
  }
  if (parseEnvelope(contextOf(definition, eid, ballot.bid), ballot.envelope) === null) {
    flaws.push(["ballots", "BadEnvelope", "the envelope has another shape"]);
  }
  return flaws;
}

const badCredential = () => ["signatures", "BadCredential", "no registrar key signed this ballot key"];

/** Which signature of a claim is wrong (empty when none is), and the number of its registrar. */
export async function judgeClaim(definition, { eid, bpk, prefix, credential, signature }) {
  const [registrar, isSigned] = await Promise.all([
    signerOf(definition, eid, { bpk, prefix, credential }),
    verifyPss(bpk, signature, frame("unused", eid, bpk, prefix, credential)),
  ]);
  if (registrar === null) return { flaw: "BadCredential", registrar };
  return { flaw: isSigned ? "" : "ClaimSignature", registrar };
}

const openers = new WeakMap();

/** See `Opener.open`; `primes` is a Map from trustees' numbers to [p, q], the same object for all ballots of an election. */
export function openBallot(definition, eid, primes, body, seed) {
  if (!openers.has(primes)) openers.set(primes, new Opener(definition, eid, primes));
  return openers.get(primes).open(body, seed);
}

/** Opens the ballots of one election. */
class Opener {
  constructor(definition, eid, primes) {
    this.definition = definition;
    this.eid = eid;
    const rising = [...primes].sort(([a], [b]) => a - b);
    this.keys = new Map(rising.map(([number, [p, q]]) => [number, privateKey(p, q)]));
  }

  /**
   * [vote or null, flaws]: by the seed where it proves the ballot valid, otherwise with the keys. `seed` is undefined
   * where none was published, empty where the ballot is called invalid.
   * @returns {Promise<[{seed: Uint8Array, answers: any[][], weight: number, group: string} | null, string[][]]>}
   */
  async open(body, seed) {
    const ballot = parseBallot(body);
    const registrar = ballot && (await this.registrar(ballot));
    const isOurs = registrar !== null;
    const bySeed = isOurs && seed?.length ? await this.bySeed(ballot, seed, registrar) : null;
    if (bySeed !== null) return [bySeed, []];
    if (isOurs && this.keys.size < this.definition.k) {
      const bad = seed?.length ? [["count", "BadSeed", "the seed does not open the ballot"]] : [];
      return [null, [...bad, ["count", "KeysMissing", "fewer keys than needed"]]];
    }
    const vote = isOurs ? await this.byKeys(ballot, registrar) : null;
    if (seed === undefined || equal(seed, vote?.seed ?? new Uint8Array())) return [vote, []];
    return [vote, [["count", seed.length ? "BadSeed" : "SeedKeptBack", "another seed than the one published"]]];
  }

  /** The number of the registrar that signed the credential; null when the ballot is not rightly signed throughout. */
  async registrar(ballot) {
    const isSigned = equal(ballot.eid, this.eid) && (await verifyPss(ballot.bpk, ballot.signature, ballot.cast));
    return isSigned ? signerOf(this.definition, this.eid, ballot) : null;
  }

  async bySeed(ballot, seed, registrar) {
    const choice = await openWithSeed(contextOf(this.definition, this.eid, ballot.bid), ballot.envelope, seed);
    return choice && this.vote(registrar, { seed, choice });
  }

  async byKeys(ballot, registrar) {
    const opened = await openWithKeys(contextOf(this.definition, this.eid, ballot.bid), ballot.envelope, this.keys);
    return opened && this.vote(registrar, opened);
  }

  vote(registrar, { seed, choice }) {
    const answers = readChoice(this.definition.questions, choice);
    const { weight, group = "" } = this.definition.registrars[registrar];
    return answers && { seed, answers, weight, group };
  }
}
