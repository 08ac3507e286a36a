// A voting file, sealed for another device, leads to the same secrets there. Prints one line: whether it does.

import { BALLOT_BITS, newKey } from "../../web/lib/cryptography/keys.mjs";
import { equal, utf8 } from "../../web/lib/format/bytes.mjs";
import { open, seal } from "../../web/schemes/blind/keepsake.mjs";
import { readFile, votingFile } from "../../web/schemes/blind/wallet.mjs";

const bytes = (length) => crypto.getRandomValues(new Uint8Array(length));
const [eid, definition] = [bytes(32), utf8("{}")];
const secrets = {
  eid,
  definition,
  key: await newKey(BALLOT_BITS),
  prefix: bytes(32),
  blinded: bytes(384),
  unblinder: bytes(384),
};

const { code, data } = await seal(votingFile(secrets), eid);
const election = { id: "", eid, data: definition, definition: {}, registrar: bytes(384) };
const found = await readFile(await open(code.toLowerCase(), data, eid), election);

const same = ["eid", "prefix", "blinded", "unblinder"].every((name) => equal(found[name], secrets[name]));
console.log(JSON.stringify(same && equal(found.key.n, secrets.key.n) && found.credential === undefined));
