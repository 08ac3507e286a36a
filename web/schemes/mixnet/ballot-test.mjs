// @ts-check
// Testing a ballot (Benaloh's cast-or-audit). Its randomness follows from a seed, so another device can seal it again.

import { demand } from "../../lib/client/reader.mjs";
import { memoryStore } from "../../lib/client/store.mjs";
import { BaseVoter } from "../../lib/client/voter.mjs";
import { isSigned } from "../../lib/cryptography/signing.mjs";
import { withSortedTicks } from "../../lib/definitions/definition.mjs";
import { base64url, concat, equal, random, u32, unbase64url } from "../../lib/format/bytes.mjs";
import { voterKey } from "../../lib/format/codes.mjs";
import { unpack } from "../../lib/format/msgpack.mjs";
import { inThisThread } from "../../lib/parallel/work.mjs";
import { ballotFingerprint, castMessage, encryptInSteps } from "./ballot.mjs";
import { ensure, hashToScalar } from "./group.mjs";
import { PIECE } from "./limits.mjs";
import { decodePlaintext, encodePlaintext } from "./plaintext.mjs";
import { electionKey } from "./voter.mjs";

/**
 * @import { BallotTests, UncastBallot } from "../interface.mjs"
 * @import { Election, Voter } from "./ballot.mjs"
 */

const TEST_PREFIX = "BALLOT-TEST-1.";
const EID_LENGTH = 32;
const SEED_LENGTH = 32;
/** A row depends on neither the voter nor the class. */
const ANYBODY = { voter: new Uint8Array(), weightClass: 0 };

/** @param {string} id */
const bytesOf = (id) => /** @type {Uint8Array} */ (unbase64url(id));

/**
 * Encrypts a plaintext piece by piece, so that the page can draw meanwhile. Returns the ballot and its test.
 * @param {Election} election @param {Voter} voter @param {Uint8Array} plaintext @param {Uint8Array} seed
 */
export async function sealWithSeed(election, voter, plaintext, seed) {
  let drawn = 0;
  const scalar = () => hashToScalar("mix-ballot-random", seed, election.eid, u32(drawn++));
  const ballot = await inThisThread.run(() => encryptInSteps(election, voter, plaintext, scalar), undefined);
  const marks = plaintext.subarray(
    0,
    plaintext.reduce((length, byte, index) => (byte ? index + 1 : length), 0),
  );
  return { ballot, test: TEST_PREFIX + base64url(concat(election.eid, seed, marks)) };
}

/**
 * Seals the ballot of a test again, and returns its answers and fingerprint. Throws MixError.
 * @param {Election} election @param {import("./limits.mjs").Question[]} questions @param {string} text
 */
export async function checkTest(election, questions, text) {
  const compact = text.replace(/\s/g, "");
  const data = compact.startsWith(TEST_PREFIX) ? unbase64url(compact.slice(TEST_PREFIX.length)) : null;
  ensure(data && data.length >= EID_LENGTH + SEED_LENGTH, "MalformedTest");
  const seed = data.subarray(EID_LENGTH, EID_LENGTH + SEED_LENGTH);
  const marks = data.subarray(EID_LENGTH + SEED_LENGTH);
  ensure(marks.at(-1) !== 0, "MalformedTest");
  ensure(equal(data.subarray(0, EID_LENGTH), election.eid), "OtherElection");
  const plaintext = new Uint8Array(Math.max(marks.length, election.width * PIECE));
  plaintext.set(marks);
  const answers = decodePlaintext(questions, plaintext);
  ensure(answers, "InvalidChoice");
  const { ballot } = await sealWithSeed(election, ANYBODY, plaintext, seed);
  return { answers, fingerprint: ballotFingerprint(election.eid, ballot) };
}

/**
 * Holds a ballot and its test in memory, and gives out only one of them, once.
 * @param {string} fingerprint
 * @param {{sealed: ReturnType<UncastBallot["release"]>, test: string} | null} contents
 * @returns {UncastBallot}
 */
function uncastBallot(fingerprint, contents) {
  function spend() {
    const spent = contents;
    if (!spent) throw new Error("this ballot has been tested or cast: seal another");
    contents = null;
    return spent;
  }
  return { fingerprint, test: () => spend().test, release: () => spend().sealed };
}

/**
 * Proves an election's opening without asking who the reader is. With a voting code, its organiser must have signed it.
 * @param {import("../../lib/client/log.mjs").Log} log @param {string} id @param {number} openedAt
 */
async function provenOpening(log, id, openedAt, code = "") {
  const definition = (await fieldsAt(log, openedAt, "ElectionOpened")).definition;
  const reader = Object.assign(new BaseVoter(/** @type {any} */ (null), log, memoryStore(), []), { code });
  return reader.believe(id, /** @type {any} */ ({ opened_at: openedAt, definition: base64url(definition) }));
}

/** @param {import("../../lib/client/log.mjs").Log} log @param {number} index @param {string} kind */
async function fieldsAt(log, index, kind) {
  const entry = /** @type {any} */ (await log.entry(index));
  demand(entry.kind === kind, `entry ${index} is no ${kind}`);
  return Object.fromEntries(unpack(entry.publicPart, { textKeys: true }));
}

/** @type {BallotTests} */
export const TESTS = {
  async seal({ eid, key, weightClass, definition, castFor, signedAs }, answers) {
    const voter = { voter: bytesOf(castFor), weightClass };
    const plaintext = encodePlaintext(definition.questions, withSortedTicks(definition.questions, answers));
    const election = { eid, key, width: definition.mixnet.width };
    const { ballot, test } = await sealWithSeed(election, voter, plaintext, random(SEED_LENGTH));
    const message = castMessage(eid, { ...voter, ballot }, signedAs && bytesOf(signedAs));
    return uncastBallot(ballotFingerprint(eid, ballot), { sealed: { ballot, message }, test });
  },

  async checker(log, id, openedAt) {
    const { eid, definition } = await provenOpening(log, id, openedAt);
    const election = { eid, key: await electionKey(id, definition), width: definition.mixnet.width };
    return { definition, check: (text) => checkTest(election, definition.questions, text) };
  },

  async recorded(log, shown, { id: voter, ballot_at: index }, code) {
    if (!index) return null;
    const { eid } = await provenOpening(log, shown.id, /** @type {number} */ (shown.opened_at), code);
    const cast = await fieldsAt(log, index, "MixBallotCast");
    const isOwn = equal(cast.election, bytesOf(shown.id)) && equal(cast.eid, eid) && equal(cast.voter, bytesOf(voter));
    demand(isOwn, `entry ${index} is not this member's ballot in this election`);
    if (code) {
      const message = castMessage(
        eid,
        { voter: cast.voter, weightClass: cast.weight_class, ballot: cast.ballot },
        cast.holder,
      );
      const isHers = cast.signature && (await isSigned((await voterKey(code)).public, cast.signature, message));
      demand(isHers, `the ballot in entry ${index} was not signed with this voting code`);
    }
    return { index, fingerprint: ballotFingerprint(eid, cast.ballot) };
  },
};
