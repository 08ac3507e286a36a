// Holds this verifier against the test vectors: node vectors.mjs FOLDER
//
// Prints one line a file: its name, how many cases agree, and those that do not.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readEvent } from "../../web/lib/audit/events.mjs";
import { audit } from "../../web/lib/audit/run.mjs";
import { countQuestion, drawLot } from "../../web/lib/counting/index.mjs";
import { isSound } from "../../web/lib/cryptography/ed25519.mjs";
import { longLivedFlaw, oneUseFlaw } from "../../web/lib/cryptography/keycheck.mjs";
import { isBlindSignature, privateKey, verifyPss } from "../../web/lib/cryptography/rsa.mjs";
import { sha256 } from "../../web/lib/cryptography/sha256.mjs";
import { isSigned } from "../../web/lib/cryptography/signing.mjs";
import { readChoice, readDefinition, readQuestion } from "../../web/lib/definitions/definition.mjs";
import { decode, encode } from "../../web/lib/definitions/document.mjs";
import { normalForm } from "../../web/lib/definitions/names.mjs";
import { equal, hex, unhex, utf8 } from "../../web/lib/format/bytes.mjs";
import { verifyNote } from "../../web/lib/format/checkpoint.mjs";
import * as codes from "../../web/lib/format/codes.mjs";
import { leafOf, readEntry } from "../../web/lib/format/entry.mjs";
import { readExport } from "../../web/lib/format/export.mjs";
import { frame, frameHash, parseFrame } from "../../web/lib/format/frame.mjs";
import { isConsistent, isIncluded, leafHash, Tree } from "../../web/lib/format/merkle.mjs";
import { Foreign, unpack } from "../../web/lib/format/msgpack.mjs";
import * as orders from "../../web/lib/format/orders.mjs";
import { answerOf, contestsDigest, contestWordingHash, marksOf } from "../../web/lib/format/proxy.mjs";
import { checkReceipt, foundersOf } from "../../web/lib/format/receipt.mjs";
import { ballotFlaws, parseBallot } from "../../web/schemes/blind/ballot.mjs";
import { Context, openWithKeys, openWithSeed } from "../../web/schemes/blind/envelope.mjs";

const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);
const sameDocument = (one, other) => equal(encode(one), encode(other));
const bytesOf = (object, ...names) => names.map((name) => unhex(object[name]));

/** Each gives whether a case holds, or throws where it is to be refused. `file` is the whole file of vectors. */
const CHECKS = {
  frames({ kind, fields, encoded, hash }) {
    const parsed = parseFrame(kind, unhex(encoded), fields.length);
    return (
      same(parsed.map(hex), fields) &&
      hex(frame(kind, ...parsed)) === encoded &&
      hex(frameHash(kind, ...parsed)) === hash
    );
  },
  documents: ({ value, encoded }) => sameDocument(decode(unhex(encoded)), value) && hex(encode(value)) === encoded,
  msgpack: ({ value, encoded }) => same(shown(unpack(unhex(encoded), { textKeys: true })), value),
  directions({ question: written, ids, wording, marks, answer, digest }, file) {
    const question = readQuestion(written);
    const form = [{ contest: unhex(file.contest), wording: unhex(wording), marks }];
    return (
      hex(contestWordingHash(file, question, ids)) === wording &&
      same(marksOf(question, ids, answer), marks) &&
      same(answerOf(question, ids, marks), answer) &&
      hex(contestsDigest(unhex(file.directions), form)) === digest
    );
  },
  entries(one) {
    const { entry, problem } = readEntry(...bytesOf(one, "header", "public"));
    if (problem || entry === null) return false;
    const numbers = [entry.index, entry.term, entry.timeUs].map(Number);
    const hashes = [entry.prevHash, entry.digest, entry.hash, leafHash(leafOf(unhex(one.header)))].map(hex);
    const digest = one.private === undefined ? "" : hex(frameHash("private", ...bytesOf(one, "salt", "private")));
    return (
      same(numbers, [one.index, one.term, one.time_us]) &&
      same(hashes, [one.prev_hash, one.private_digest, one.hash, one.leaf]) &&
      digest === one.private_digest
    );
  },
  labels(one) {
    const leaf = leafOf(unhex(one.header));
    if (hex(leaf) !== one.leaf || hex(leafHash(leaf)) !== one.leaf_hash) throw new Error("another leaf");
    const { entry, problem } = readEntry(...bytesOf(one, "header", "public"));
    return !problem && Boolean(readEvent(entry));
  },
  async extracts(one) {
    const { findings, withheld = 0, unproven = 0, passed } = await audit(readExport(unhex(one.export)));
    const outcome = [findings.map(({ name, index }) => [name, index]), withheld, unproven];
    if (!same(outcome, [one.findings, one.withheld, one.unproven])) throw new Error(JSON.stringify(outcome));
    return passed;
  },
  tree(one) {
    if (one.name === "root") return hex(grown.root(one.size)) === one.root;
    const proof = one.proof.map(unhex);
    if (one.name === "inclusion")
      return isIncluded(leafHash(unhex(one.leaf)), one.index, one.size, proof, unhex(one.root));
    return isConsistent(one.old, one.size, ...bytesOf(one, "old_root", "root"), proof);
  },
  async checkpoints({ note }, { origin, members }) {
    const known = members.map(({ name, ...keys }) => ({ name, ed25519: unhex(keys.ed25519), rsa: unhex(keys.rsa) }));
    await verifyNote(new Uint8Array(Buffer.from(note, "latin1")), origin, known);
    return true;
  },
  keys: ({ bits, long_lived: longLived, modulus }) => !(longLived ? longLivedFlaw : oneUseFlaw)(unhex(modulus), bits),
  signatures: (one) => verifyPss(...bytesOf(one, "modulus", "signature", "message")),
  definitions({ definition, eid }) {
    readDefinition(utf8(definition));
    return hex(frameHash("election", utf8(definition))) === eid;
  },
  choices: ({ method, choice }, { questions }) => readChoice([readQuestion(questions[method])], unhex(choice)) !== null,
  names: ({ name, normal_form: form }) => normalForm(name) === form,
  async codes(one, file) {
    if (one.typed !== undefined) return codeOrFlaw(one);
    const [seed, election, voter] = bytesOf(file, "seed", "election", "voter");
    const organiser = (await codes.organiserKey(seed)).public;
    const fingerprint = codes.fingerprint(organiser, one.way);
    const code = codes.makeCode(seed, election, voter, one.issue, fingerprint);
    const keys = [organiser, fingerprint, (await codes.voterKey(code)).public].map(hex);
    const made = [...keys, code, codes.writeLink(file.site, { election, code, fingerprint })];
    return same(made, [file.organiser_key, one.fingerprint, one.key, one.code, one.link]);
  },
  async orders(one, file) {
    const [key, election, order] = [await codes.organiserKey(unhex(file.seed)), unhex(file.election), unhex(one.order)];
    const act = one.act.map(unhex);
    if (!one.valid) return orders.isOrdered(key.public, election, act, order);
    const before = file.cases[file.cases.indexOf(one) - 1];
    const after = before ? orders.asNewest(unhex(before.order)) : orders.NO_ORDER;
    const again = await orders.signOrder(key, election, act, after, file.signed_us / 1000);
    return equal(again, order) && (await orders.isOrdered(key.public, election, act, order));
  },
  async requests(one, file) {
    const [key, signature] = bytesOf(one, "key", "signature");
    const request = codes.requestMessage(...bytesOf(file, "election", "eid", "voter", "blinded"));
    const message = one.of === "request" ? request : codes.signInMessage(unhex(file.challenge));
    const again = await (await codes.voterKey(file.code)).sign(message);
    if (isSound(key) !== one.sound || equal(again, signature) !== one.valid) throw new Error("it signs otherwise");
    return isSigned(key, signature, message);
  },
  credentials: async (one) =>
    isBlindSignature(...bytesOf(one, "n", "blinded", "blind_sig")) &&
    (await verifyPss(...bytesOf(one, "n", "signature", "message"))),
  async envelopes({ eid, bid, k, n, pad_len: padLen, ...one }, { trustees }) {
    const pairs = trustees.slice(0, n).map(({ p, q }) => [BigInt(`0x${p}`), BigInt(`0x${q}`)]);
    const moduli = pairs.map(([p, q]) => unhex((p * q).toString(16)));
    const ctx = new Context(unhex(eid), unhex(bid), k, moduli, padLen);
    const found = [];
    for (const chosen of subsets(
      pairs.map((pair, at) => [at + 1, pair]),
      k,
    )) {
      const keys = new Map(chosen.map(([number, pair]) => [number, privateKey(...pair)]));
      const opened = await openWithKeys(ctx, unhex(one.envelope), keys);
      found.push(opened && `${hex(opened.seed)} ${hex(opened.choice)}`);
    }
    if (new Set(found).size !== 1) throw new Error("it depends on the trustees");
    const bySeed = one.seed && (await openWithSeed(ctx, unhex(one.envelope), unhex(one.seed)));
    return found[0] === `${one.seed} ${one.choice}` && hex(bySeed) === one.choice;
  },
  async ballots({ name, body, flaws }, { definition, names }) {
    const ballot = parseBallot(unhex(body));
    const eid = frameHash("election", utf8(definition));
    const found =
      ballot === null
        ? [["ballots", "MalformedBallot"]]
        : await ballotFlaws(readDefinition(utf8(definition)), eid, unhex(body));
    const agrees =
      same(
        found.map((flaw) => flaw[1]),
        flaws,
      ) && hex(sha256(unhex(body))) === names[name];
    if (!agrees) throw new Error(`${name}: ${found}`);
    return found.length === 0;
  },
  async receipts({ receipt, body }, { genesis }) {
    await checkReceipt(utf8(receipt), foundersOf(unhex(genesis)), unhex(body));
    return true;
  },
  lots: ({ seed, question, candidates, lot }) => same(drawLot(unhex(seed), question, candidates), lot),
  counts({ question, ballots, seed, roll, withdrawn, result }) {
    const asked = readQuestion(question);
    const lot = drawLot(unhex(seed), 0, asked.candidates.length);
    return sameDocument(countQuestion(asked, ballots, lot, { voters: ballots.length, roll }, withdrawn), result);
  },
  async exports({ file, elections, recoveries, valid, ...said }) {
    const report = await audit(readExport(new Uint8Array(readFileSync(join(folder, file)))));
    const numbers = report.elections.map(({ eid, accounting }) => ({ eid, accounting }));
    const expected = elections.map(({ eid, accounting: { silent_votes: _, ...rest } }) => ({ eid, accounting: rest }));
    const happened = report.recoveries.map(({ index, hash }) => ({ index, hash }));
    const agrees =
      same(numbers, expected) &&
      same(happened, recoveries) &&
      Object.entries(said).every(([name, value]) => report[name] === value);
    return agrees && report.passed;
  },
};

function codeOrFlaw({ typed, code, flaw }) {
  try {
    return (typed.includes("#") ? codes.readLink(typed).code : codes.readCode(typed)) === code;
  } catch (error) {
    throw error.flaw === flaw ? error : new Error(`another flaw: ${error.flaw}`);
  }
}

const grown = new Tree();
for (let number = 0; number < 300; number++) grown.append(utf8(`leaf ${number}`));

function shown(value) {
  if (value instanceof Uint8Array) return { hex: hex(value) };
  if (value instanceof Map) return { map: [...value].map(([key, item]) => [shown(key), shown(item)]) };
  if (value instanceof Foreign) throw new TypeError("a value of no field");
  if (Array.isArray(value)) return value.map(shown);
  return typeof value === "number" || typeof value === "bigint" ? { number: String(value) } : value;
}

function* subsets(items, size) {
  if (size === 0) yield [];
  else
    for (const [at, item] of items.entries())
      for (const rest of subsets(items.slice(at + 1), size - 1)) yield [item, ...rest];
}

async function holds(name, one, file) {
  try {
    return (await CHECKS[name](one, file)) === one.valid;
  } catch (error) {
    // What is refused is thrown as an error of the verifier's own; any other is a fault of it.
    if (one.valid || error.constructor === Error || error instanceof TypeError) return `${error.stack}`;
    return true;
  }
}

const [folder] = process.argv.slice(2);
for (const file of readdirSync(folder).filter((name) => name.endsWith(".json"))) {
  const name = file.slice(0, -5);
  const vectors = JSON.parse(readFileSync(join(folder, file), "utf8"));
  let agreed = 0;
  const wrong = [];
  for (const [at, one] of vectors.cases.entries()) {
    const answer = Object.hasOwn(CHECKS, name) ? await holds(name, one, vectors) : "no check";
    if (answer === true) agreed += 1;
    else wrong.push(`${at} ${one.name ?? ""} ${answer}`);
  }
  console.log(JSON.stringify({ name, agreed, wrong }));
  if (wrong.length) process.exitCode = 1;
}
