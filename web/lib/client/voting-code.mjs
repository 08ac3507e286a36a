// What a voter with a code does beyond the others: sign in with it, and believe only its organiser (section 7).

import { base64url, unbase64url, unhex } from "../format/bytes.mjs";
import { attendanceMessage, fingerprint, isMadeBy, requestMessage, signInMessage, voterKey } from "../format/codes.mjs";
import {
  addingStatement,
  extending,
  holding,
  isOrdered,
  noticing,
  ORDER_BYTES,
  opening,
  resuming,
  STARTING,
  withdrawalCommitment,
  withdrawing,
} from "../format/orders.mjs";
import { Refused, sendPatiently } from "./nodes.mjs";
import { demand } from "./reader.mjs";

const SIGN_IN = "/api/auth/voting-code";
const TRIES = 3;

/** The nodes' answer to a signed challenge. Throws Refused, NoAnswer. */
export async function signIn(nodes, code, election) {
  const headers = { "Content-Type": "application/json" };
  const post = async (path, body) =>
    (await sendPatiently(nodes, path, { method: "POST", headers, body: JSON.stringify(body) })).json();
  const key = await voterKey(code);
  for (let tries = 1; ; tries++) {
    const { challenge } = await post(`${SIGN_IN}/challenge`, {});
    const signature = base64url(await key.sign(signInMessage(unbase64url(challenge))));
    try {
      return await post(SIGN_IN, { key: base64url(key.public), challenge, signature, election });
    } catch (error) {
      // A challenge works once, and the answer of the first node may have been lost.
      if (!(error instanceof Refused && error.refusal === "SignInExpired") || tries === TRIES) throw error;
    }
  }
}

/**
 * Throws Untrusted unless the election is that of the code's organiser. `order` is that of the entry that opened it. A
 * meeting's vote needs none if the voter `acceptsUnsigned` ones.
 */
export async function demandOrganiser(code, { id, eid, definition }, order, acceptsUnsigned = false) {
  const { way = "mail", organiser_key: digits = "" } = definition;
  demand(isMadeBy(code, fingerprint(unhex(digits), way)), "the election has another organiser's key than the code");
  if (acceptsUnsigned && definition.meeting && order === undefined) return;
  if (way !== "mail") await demandOrder(definition, unbase64url(id), opening(eid), order);
}

const CORRECTIONS = {
  started_early: () => STARTING,
  resumed: (fields) => resuming(fields.get("pause")),
  deadline_moved: (fields) => extending(fields.get("closes_us")),
  notice: (fields) => noticing(fields.get("text")),
  withdrawn: (fields) => withdrawing(fields.get("question"), fields.get("name")),
  statement: (fields) => addingStatement(fields.get("question"), fields.get("name"), fields.get("text")),
  reinstated: (fields) => withdrawing(fields.get("question"), fields.get("name"), true),
};

/** Throws Untrusted unless the organiser signed this correction: one that the log has may be void. */
export function demandOrdered(kind, fields, definition) {
  const election = fields.get("election");
  if (kind !== "withdrawn" || !fields.has("salt"))
    return demandOrder(definition, election, CORRECTIONS[kind](fields), fields.get("order"));
  const commitment = withdrawalCommitment(fields.get("salt"), fields.get("question"), fields.get("name"));
  return demandOrder(definition, election, holding(commitment), fields.get("hold_order"));
}

async function demandOrder({ organiser_key: key }, election, act, order) {
  const isSigned = order?.length === ORDER_BYTES && (await isOrdered(unhex(key), election, act, order));
  demand(isSigned, "the organiser did not sign what the node shows");
}

/** Which of the `voters` of an election, as a node shows them, has this code. */
export async function holderOf(code, voters) {
  const own = base64url((await voterKey(code)).public);
  const voter = voters?.find(({ key }) => key === own);
  return voter?.holder ?? voter?.id; // A guest of a meeting has only the ballots of others.
}

/** @param {string} code @param {Uint8Array} message */
export const sign = async (code, message) => (await voterKey(code)).sign(message);

/** The `signature` of a request for this voter's credential. */
export async function signRequest(code, { id, eid }, voter, blinded) {
  return base64url(await sign(code, requestMessage(unbase64url(id), eid, unbase64url(voter), blinded)));
}

/**
 * The `signature` with which a member arrives at a meeting, or leaves it.
 * @param {string} code @param {string} meeting @param {string} voter @param {boolean} present
 */
export async function signAttendance(code, meeting, voter, present) {
  return base64url(await sign(code, attendanceMessage(unbase64url(meeting), unbase64url(voter), present)));
}
