// @ts-check
// What a ballot scheme gives a voter's page or program, which loads only the scheme of its election.

import { DefinitionError } from "../definitions/checking.mjs";
import { fromUtf8, unbase64url } from "../format/bytes.mjs";
import { NEWER } from "../format/newer.mjs";
import { schemeOf } from "../../schemes/definitions.mjs";

/**
 * @import { Log } from "../client/log.mjs"
 * @import { BaseVoter } from "../client/voter.mjs"
 */

/**
 * A vote goes through `believe`, `begin`, `reserve`, `fillIn` and `cast` of the scheme's `Voter`. What it keeps on the
 * device has at least `eid` and `definition`, then the ballot as `body`, and in the end `receipt` and `recorded`. If
 * the ballot can only be sent with a login, `castFor` is the id of its voter.
 * @typedef {object} SchemeVoting
 * @property {new (...parts: ConstructorParameters<typeof BaseVoter>) => BaseVoter & Casting} Voter
 * @property {() => void} prepare Begins slow work for the next ballot, while the voter reads.
 * @property {(kept: any) => boolean} isReserved Whether this device can cast without a sign-in.
 * @property {(shown: any) => boolean} isCast For a voter who has begun to vote: whether the ballot is surely cast.
 * @property {(definition: any, kept: any) => string} groupOf The group for which this device's ballot is.
 * @property {(kept: any) => string} receiptFile
 * @property {(log: Log, id: string, kept: any, from: number) => Promise<any[][] | null>} [countedAnswers] The voter's
 *   own answers as they were counted, or null if the count does not have them. Only where a receipt shows the vote.
 * @property {(log: Log, kept: any) => Promise<boolean>} [isCounted] In its place, where a receipt does not.
 * @property {(kept: any) => string} [votingFile] Only where a vote can be begun and not cast. Then the page offers to
 *   go on at another device, and the `Voter` has `privateCode`, `resumeLink`, `resumeFile` and `regain`.
 *
 * @typedef {object} Casting
 * @property {(id: string, answers: any[][]) => Promise<boolean>} fillIn Seals the ballot. False if there is one already.
 * @property {(id: string) => Promise<{index: number, signers: number, servers: number}>} cast Sends it, and checks the
 *   receipt. After NoAnswer it is called again.
 */

/** @type {Record<string, () => Promise<{VOTING: SchemeVoting}>>} */
const SCHEMES = {
  blind: () => import("../../schemes/blind/voting.mjs"),
  mixnet: () => import("../../schemes/mixnet/voting.mjs"),
  open: () => import("../../schemes/open/voting.mjs"),
};

/** The scheme that a document names. `believe` decides whether the document is right. @param {Uint8Array} definition */
function schemeIn(definition) {
  try {
    return schemeOf(JSON.parse(fromUtf8(definition)));
  } catch {
    return schemeOf();
  }
}

/**
 * The scheme of an election, by what this device has `kept` of the vote or else by what a node has `shown`.
 * @param {{scheme?: string, definition?: string | null} | null} [shown] @param {{definition?: Uint8Array}} [kept]
 */
export async function loadVoting(shown, kept) {
  const definition = kept?.definition ?? (shown?.definition && unbase64url(shown.definition));
  const name = definition ? schemeIn(definition) : schemeOf(shown);
  if (!Object.hasOwn(SCHEMES, name)) throw new DefinitionError(NEWER);
  return (await SCHEMES[name]()).VOTING;
}
