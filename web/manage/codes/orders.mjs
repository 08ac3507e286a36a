// The orders that an organiser signs with the key in the code file.

import { readDefinition } from "../../lib/definitions/definition.mjs";
import { base64url, unbase64url } from "../../lib/format/bytes.mjs";
import * as orders from "../../lib/format/orders.mjs";
import { paperDigest } from "../../lib/format/paper-digest.mjs";
import { api } from "../../ui/api.mjs";
import { merging } from "./merging.mjs";

/**
 * What is signed, by the name of the route. It is made from the request, and never from what a node says.
 * Only a late voter's class comes from the definition. The nodes refuse an order for any other class.
 * Likewise, a resumption names the pause that the node shows.
 */
const ACTS = {
  open: ({ eid }) => orders.opening(unbase64url(eid)),
  start: () => orders.STARTING,
  "back-to-draft": () => orders.REDRAFTING,
  deadline: ({ closes_at: time }) => orders.extending(BigInt(Date.parse(time)) * 1000n),
  notice: ({ text }) => orders.noticing(tidy(text)),
  withdraw: ({ question, name, undo, hold, salt }) =>
    hold
      ? orders.holding(orders.withdrawalCommitment(unbase64url(salt), question, name), undo)
      : orders.withdrawing(question, name, undo),
  statement: ({ question, name, text }) => orders.addingStatement(question, name, tidy(text)),
  resume: (_, { pause }) => orders.resuming(unbase64url(pause.hash)),
  close: () => orders.CLOSING,
  "paper/voters": ({ voters, undo }) => orders.ticking(voters.map(unbase64url), undo),
  "paper/ballots": ({ batches, salt }) => orders.enteringPaper(paperDigest(batches, salt)),
  "paper/confirm": ({ digest }) => orders.confirmingPaper(unbase64url(digest)),
  count: () => orders.COUNTING,
  cancel: () => orders.CANCELLING,
  "give-up": ({ reason }) => orders.givingUp(tidy(reason)),
  annul: ({ reason }) => orders.annulling(tidy(reason)),
  rulings: (ruling) => orders.ruling({ ...ruling, reason: tidy(ruling.reason) }),
  "rulings/take-back": ({ number, reason }) => orders.takingRulingBack(number, tidy(reason)),
  roll: ({ voters }, { definition }) =>
    orders.adding(voters.map(merging(readDefinition(unbase64url(definition)))).map(added)),
  remove: ({ voter }) => orders.removing(unbase64url(voter)),
  codes: ({ codes }) => orders.givingCodes(codes.map(({ voter, key }) => [unbase64url(voter), unbase64url(key)])),
};

const added = ({ id, weight, group = "", key }) => [unbase64url(id), ...digitsOf(weight), group, unbase64url(key)];

/** A text as the nodes record it. */
const tidy = (text) => text.replaceAll("\r\n", "\n").replaceAll("\t", " ").trim();

/** A weight as the log has it: without its point, and how many decimals it has. */
export function digitsOf(weight) {
  const [whole, decimals = ""] = Number(weight)
    .toFixed(9)
    .replace(/\.?0+$/, "")
    .split(".");
  return [Number(whole + decimals), decimals.length];
}

/** The signed order for a request, as its query has it. Throws Stopped, Refused, NoAnswer. */
export async function orderFor(desk, election, name, body) {
  const [order] = await ordersFor(desk, election, [[name, body]]);
  return order;
}

/** Signs an order for each of these routes and bodies, so that each follows the one before. Throws as `orderFor`. */
export async function ordersFor(desk, { id }, requests) {
  const key = await desk.codes.key();
  // Read now: a deputy may have signed one since this screen was opened.
  const election = await api.get(`/api/elections/${id}`);
  const { number, hash } = election.orders;
  const signed = [];
  for (const [name, body] of requests) {
    const newest = signed.length ? orders.asNewest(signed.at(-1)) : { number, hash: unbase64url(hash) };
    signed.push(await orders.signOrder(key, unbase64url(id), ACTS[name](body, election), newest));
  }
  return signed.map((order) => base64url(order));
}
