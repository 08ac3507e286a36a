// What a voter saves as a file: the wallet record of `ballot voter`, which takes these files as its own (docs/guide/voters.md).

import { keyOf } from "../../lib/cryptography/keys.mjs";
import { base64, equal, fromUtf8, unbase64, utf8 } from "../../lib/format/bytes.mjs";

const [HEAD, TAIL] = ["-----BEGIN PRIVATE KEY-----\n", "-----END PRIVATE KEY-----\n"];
const NONE = new Uint8Array();

/** Not a file that was saved here, or one of another election. */
export class WalletError extends Error {
  name = "WalletError";
}

const pem = (pkcs8) => utf8(HEAD + base64(pkcs8).replace(/.{1,64}/g, "$&\n") + TAIL);

function unpem(data) {
  const text = fromUtf8(data);
  return unbase64(text.slice(HEAD.length, text.indexOf(TAIL)).replaceAll("\n", ""));
}

/** @typedef {import("./voter.mjs").Secrets} Secrets */

/** The text of a file with which another browser goes on. @param {Secrets} secrets */
export function votingFile(secrets) {
  return written({ ...secrets, ballot_key: pem(secrets.key.pkcs8), inverse: secrets.unblinder });
}

/** The text of a file that proves the vote to be recorded, and can cast nothing. @param {Secrets} secrets */
export const receiptFile = ({ eid, body, receipt }) => written({ eid, body, receipt });

function written(fields) {
  const { eid, ballot_key = NONE, prefix = NONE, blinded = NONE, inverse = NONE } = fields;
  const { credential = NONE, body = NONE, receipt = "" } = fields;
  const record = { eid, ballot_key, prefix, blinded, inverse, credential, body, receipt: utf8(receipt) };
  return JSON.stringify(Object.fromEntries(Object.entries(record).map(([name, value]) => [name, base64(value)])));
}

/**
 * The secrets in a voting file of this election. Throws WalletError.
 * @param {string} text
 * @param {import("./voter.mjs").Election} election
 * @returns {Promise<Secrets>}
 */
export async function readFile(text, { eid, data }) {
  const record = read(text);
  if (!record.eid || !equal(record.eid, eid)) throw new WalletError("the file of another election");
  const { prefix, blinded, inverse: unblinder, credential, body, receipt } = record;
  const key = await keyOf(unpem(record.ballot_key)).catch(() => {
    throw new WalletError("a receipt, with which nobody can vote");
  });
  const later = { credential: some(credential), body: some(body), receipt: fromUtf8(receipt) };
  return { eid, definition: data, key, prefix, blinded, unblinder, ...later };
}

function read(text) {
  try {
    const bytes = ([name, value]) => [name, typeof value === "string" ? unbase64(value) : value];
    return Object.fromEntries(Object.entries(JSON.parse(text)).map(bytes));
  } catch {
    throw new WalletError("not a voting file");
  }
}

const some = (data) => (data?.length ? data : undefined);
