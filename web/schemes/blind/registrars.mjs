// The registrars of an election: which one signs for a voter, and which one signed a credential (section 8).

import { verifyPss } from "../../lib/cryptography/rsa.mjs";
import { findWeightClass } from "../../lib/definitions/weight-classes.mjs";
import { concat, u32, unhex } from "../../lib/format/bytes.mjs";
import { frame } from "../../lib/format/frame.mjs";

/** The number of the registrar for a weight, in the definition's units, and a group. -1 if there is none. */
export const registrarFor = ({ registrars }, weight, group = "") => findWeightClass(registrars, weight, group);

/** What the prefix of a credential by this registrar must begin with. The rest of it is random. */
export const leadOf = ({ numbered }, number) => (numbered ? u32(number).slice(2) : new Uint8Array());

/** The number of the registrar that signed a credential; null when none did. @param {{registrars: any[], numbered?: boolean}} definition */
export async function signerOf({ registrars, numbered }, eid, { bpk, prefix, credential }) {
  const message = concat(prefix, frame("credential", eid, bpk));
  for (const number of numbered ? [numberIn(prefix)] : registrars.keys()) {
    if (number < registrars.length && (await verifyPss(unhex(registrars[number].n), credential, message)))
      return number;
  }
  return null;
}

/** The group of the voter whose credential has this prefix. */
export const groupOf = ({ registrars, numbered }, prefix) => (numbered && registrars[numberIn(prefix)].group) || "";

const numberIn = (prefix) => 256 * prefix[0] + prefix[1];
