// Holds web/schemes/mixnet/ against the mix-net's vectors: node vectors.mjs FOLDER
//
// Prints one line a file: its name, how many cases agree, and those that do not. Valid cases are also made again, byte
// for byte, and the others must be refused with the fault that they name.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { sha256 } from "../../../web/lib/cryptography/sha256.mjs";
import { isSigned, signingKey } from "../../../web/lib/cryptography/signing.mjs";
import { readQuestion } from "../../../web/lib/definitions/definition.mjs";
import { hex, u32, unhex, utf8 } from "../../../web/lib/format/bytes.mjs";
import { inThisThread } from "../../../web/lib/parallel/work.mjs";
import { ballotFingerprint, castMessage, encryptBallot } from "../../../web/schemes/mixnet/ballot.mjs";
import { ballotFaults } from "../../../web/schemes/mixnet/ballot-check.mjs";
import { checkTest, sealWithSeed } from "../../../web/schemes/mixnet/ballot-test.mjs";
import { Count } from "../../../web/schemes/mixnet/count.mjs";
import * as group from "../../../web/schemes/mixnet/group.mjs";
import { checkKeys, complaintMessage, fingerprint } from "../../../web/schemes/mixnet/keys.mjs";
import { widthOf } from "../../../web/schemes/mixnet/limits.mjs";
import { checkPart, PART_LENGTH, signParts } from "../../../web/schemes/mixnet/parts.mjs";
import { decodePlaintext, encodePlaintext } from "../../../web/schemes/mixnet/plaintext.mjs";
import { checkShares, makeShares } from "../../../web/schemes/mixnet/shares.mjs";
import { shuffleList } from "../../../web/schemes/mixnet/shuffle.mjs";
import { checkShuffle } from "../../../web/schemes/mixnet/shuffle-check.mjs";
import { generator } from "../../../web/schemes/mixnet/shuffle-statement.mjs";
import { TrusteeKey } from "../../../web/schemes/mixnet/trustee-key.mjs";
import { holdersOf } from "./election.mjs";

const [folder] = process.argv.slice(2);
const read = (name) => JSON.parse(readFileSync(join(folder, `${name}.json`), "utf8"));
const same = (bytes, digits) => assert.equal(hex(bytes), digits);

/** With two lanes, even a short list is cut into slices. */
const runner = { ...inThisThread, lanes: 2 };

function labelled(label) {
  let number = 0;
  return () => group.reduce(group.decodeScalars(sha256(utf8(label), u32(number++)))[0]);
}

const keysOf = (given) => checkKeys(unhex(given.election), { k: given.k, mixnet: given });

const partsOf = (data, signatures) =>
  signatures.map((signature, part) => ({
    data: data.subarray(part * PART_LENGTH, (part + 1) * PART_LENGTH),
    signature: unhex(signature),
  }));

/** Each throws MixError where the case is to be refused. */
const CHECKS = {
  group({ point }, { generators, seed, weights }) {
    for (const [index, expected] of generators.entries()) same(generator(index).toBytes(), expected);
    same(group.encodeScalars(weights.map((_, index) => group.weight(unhex(seed), index))), weights.join(""));
    group.checkWords(unhex(point), 1, 0);
  },

  choices(given) {
    const questions = given.questions.map(readQuestion);
    assert.equal(widthOf(questions), given.width);
    const answers = decodePlaintext(questions, unhex(given.plaintext));
    group.ensure(answers, "InvalidChoice");
    assert.deepEqual(answers, given.answers);
    same(encodePlaintext(questions, answers), given.plaintext);
  },

  async keys(given) {
    const keys = await keysOf(given);
    const { attempt, deals } = keys;
    same(attempt.context, given.context);
    same(keys.transcript, given.transcript);
    same(keys.key, given.key);
    same(group.encodePoints(keys.publicShares), given.public_shares.join(""));
    assert.equal(fingerprint(keys.transcript), given.fingerprint);
    assert.equal(fingerprint(attempt.trustees[0].hash), given.first_trustee_fingerprint);
    for (const [index, { name, enrolment, deal, confirmation }] of given.trustees.entries()) {
      const number = index + 1;
      const key = await TrusteeKey.derive({ scope: unhex(given.scope), seed: unhex(given.seeds[number]) });
      same(await key.enrol(name, labelled(`enrolment ${number}`)), enrolment);
      same(group.encodeScalars([key.holder(keys).secretShare]), given.secret_shares[number]);
      if (!deal) continue;
      same(await key.deal(attempt, labelled(`deal ${number}`)), deal);
      same((await key.answer(attempt, deals)).signature, confirmation);
      if (number !== 1) continue;
      const wrong = deals.map((each, dealer) => (dealer === 1 ? { ...each, shares: each.shares.map(() => 1n) } : each));
      const complaint = await key.answer(attempt, wrong);
      assert.equal(complaint.dealer, 2);
      same(complaint.signature, given.complaint_of_1_about_2);
      assert(await isSigned(key.signingKey, complaint.signature, complaintMessage(attempt, 2)));
    }
  },

  async ballots(given, file) {
    const election = { eid: unhex(file.eid), key: unhex(file.key), width: file.width };
    const castOf = ({ ballot }) => ({
      voter: unhex(file.voter),
      weightClass: file.weight_class,
      ballot: unhex(ballot),
    });
    const [honest, cast] = [castOf(file.cases[0]), castOf(given)];
    const [before, fault, after] = await ballotFaults(election, [honest, cast, honest], { runner });
    assert.deepEqual([before, after], ["", ""]);
    group.ensure(!fault, fault);
    same(encryptBallot(election, cast, unhex(given.plaintext), labelled("ballot")), given.ballot);
    const [signer, holder] = [unhex(given.signer), unhex(given.holder)];
    assert(await isSigned(signer, unhex(given.signature), castMessage(election.eid, cast)));
    assert(await isSigned(signer, unhex(given.holder_signature), castMessage(election.eid, cast, holder)));
  },

  async tests({ questions: listed, test, answers, ballot, fingerprint: printed }, file) {
    const questions = listed.map((question) => readQuestion(question));
    const election = { eid: unhex(file.eid), key: unhex(file.key), width: widthOf(questions) };
    assert.deepEqual(await checkTest(election, questions, test), { answers, fingerprint: printed });
    const voter = { voter: unhex(file.voter), weightClass: file.weight_class };
    const sealed = await sealWithSeed(election, voter, encodePlaintext(questions, answers), unhex(file.seed));
    assert.deepEqual([hex(sealed.ballot), sealed.test], [ballot, test]);
    assert.equal(ballotFingerprint(election.eid, sealed.ballot), printed);
  },

  async shuffles({ width, rows, data }, file) {
    const [start, key] = [unhex(file.start), unhex(file.key)];
    const statement = { start, key, weightClass: file.weight_class, width, rows: unhex(rows) };
    await checkShuffle(statement, unhex(data), { runner });
    same(await shuffleList(statement, { runner, random: labelled("shuffle") }), data);
  },

  async shares({ data }, file) {
    const publicShare = group.trustedPoint(unhex(file.public_share));
    const statement = { start: unhex(file.start), publicShare, points: unhex(file.points) };
    await checkShares(statement, unhex(data), { runner });
    const [secret] = group.decodeScalars(unhex(file.secret_share));
    same(await makeShares(statement, secret, { runner, random: labelled("shares") }), data);
  },

  async parts({ length, signatures }, file) {
    const [start, data] = [unhex(file.start), new Uint8Array(length)];
    /** @type {Uint8Array} */
    let digest = start;
    for (const part of partsOf(data, signatures)) digest = await checkPart(unhex(file.signer), digest, part);
    const { parts } = await signParts(start, data, (await signingKey(unhex(file.secret))).sign);
    same(group.join(parts.map((part) => part.signature)), signatures.join(""));
  },

  async counts(given, file) {
    const keys = await keysOf(given);
    const { seeds } = read("keys").cases.find(({ servers }) => servers === given.servers);
    const holders = await holdersOf(keys, unhex(given.election), seeds.map(unhex));
    const casts = given.ballots.map(({ voter, weight_class: weightClass, ballot }) => ({
      voter: unhex(voter),
      weightClass,
      ballot: unhex(ballot),
    }));
    let count = Count.start({ eid: unhex(file.eid), keys, width: file.width, classes: given.classes }, casts);
    same(count.input, given.input);
    for (const [index, { kind, author, data, signatures, previous, start }] of given.steps.entries()) {
      const step = { kind, author, previous: unhex(previous), parts: partsOf(unhex(data), signatures) };
      const before = count;
      const verifying = async () => {
        count = await before.verify(step, { runner });
      };
      if (index === given.steps.length - 1) await verifying();
      else assert.equal(await group.faultOf(verifying), "");
      if (!given.valid) continue;
      same(before.startOf(kind, author), start);
      const made = await before.make(kind, holders[author], { runner, random: labelled(`${kind} ${author}`) });
      assert.deepEqual(made.step, step);
      assert.deepEqual(made.after, count);
    }
    const { plaintexts, lot } = await count.decrypt({ runner });
    assert.deepEqual(
      plaintexts.map((list) => list.map(hex)),
      given.plaintexts,
    );
    same(lot, given.lot);
  },
};

for (const name of readdirSync(folder).map((file) => file.replace(/\.json$/, ""))) {
  const file = read(name);
  const wrong = [];
  for (const given of file.cases) {
    try {
      assert.equal(await group.faultOf(() => CHECKS[name](given, file)), given.fault ?? "");
    } catch (error) {
      wrong.push(`${given.name}: ${error.stack.slice(0, 1000)}`);
    }
  }
  console.log(JSON.stringify({ name, agreed: file.cases.length - wrong.length, wrong }));
}
