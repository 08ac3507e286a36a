// @ts-check
// The keys of trustees and registrars, from their enrolment to the opening (sections 6 and 7).

import { ensure, ensureSigned } from "../../../lib/audit/book.mjs";
import { weakness } from "../../../lib/audit/chain.mjs";
import { ensureNodeSigned, votingNodes } from "../../../lib/audit/election/nodes.mjs";
import { definitionIn } from "../../../lib/audit/election/opening.mjs";
import { equal, hex, u32, unhex, utf8 } from "../../../lib/format/bytes.mjs";
import { frame, keyHash } from "../../../lib/format/frame.mjs";
import { definitionOf, keysOf } from "./tables.mjs";

/**
 * @import { Step, Topic } from "../../../lib/audit/book.mjs"
 * @import { AuditState } from "../../../lib/audit/state.mjs"
 * @import { BlindDefinition } from "../definition.mjs"
 */

/**
 * Whether the trustees are all nodes that vote, each with an unused key, and more than half of them are needed.
 * @param {AuditState} state @param {BlindDefinition} definition
 */
function areTheNodes(state, { trustees, k }) {
  const nodes = votingNodes(state);
  if (trustees.length !== nodes.length || k !== Math.floor(nodes.length / 2) + 1) return false;
  return trustees.every(({ name, n }, at) => {
    const { id, rsa } = nodes[at];
    const offer = keysOf(state).offered.get(n);
    return name === `node ${id}` && offer?.node === id && offer.signer === hex(keyHash(rsa));
  });
}

/** @param {Step<"TrusteeKeyOffered">} step */
async function aNodeOffersNewKeysOfItsOwn({ state, event: { node, n, signer, proof, signature } }) {
  const message = frame("trustee-offer", u32(node), n);
  const { rsa } = await ensureNodeSigned(state, node, signature, message);
  ensure(
    equal(signer, keyHash(rsa)),
    "signatures",
    "OfferSignature",
    `node ${node} has another key than the one named`,
  );
  await ensureSigned("OfferSignature", n, proof, message);
  ensure(!keysOf(state).offered.has(hex(n)), "signatures", "KeyReused", "this key was offered before");
}

/** @param {Step<"TrusteeEnrolled">} step */
function anInvitedTrusteeEnrolsOneKey({ event, election: { trustees } }) {
  const [user, next] = [hex(event.user), trustees.enrolments + 1];
  ensure(trustees.invited.get(user) === event.name, "ballots", "TrusteeNotInvited", `${user} as ${event.name}`);
  const isNext = event.number === next && !trustees.enrolled.has(user);
  ensure(isNext, "ballots", "TrusteeMisnumbered", `enrolment ${next} comes next`);
}

/** @param {Step<"TrusteeEnrolled">} step */
const holderIn = ({ event }) => `${hex(event.election)} ${hex(event.user)}`;

/** @param {Step<"TrusteeEnrolled">} step */
async function anEnrolledKeyIsTheTrusteesOwn(step) {
  const { election, name, n, proof } = step.event;
  await ensureSigned("TrusteeKeyProof", n, proof, frame("trustee-key", election, utf8(name), n));
  const holder = keysOf(step.state).enrolled.get(hex(n));
  ensure(holder === undefined || holder === holderIn(step), "signatures", "KeyReused", "another trustee's");
}

/** @param {Step<"TrusteeKeyDropped" | "TrusteeKeyLost">} step */
function aTrusteeLosesOnlyTheirOwnKey({ kind, event, election }) {
  const own = election.trustees.enrolled.get(hex(event.user));
  const isOwn = own?.key === hex(event.n) && (kind === "TrusteeKeyDropped" || event.name === own.name);
  ensure(isOwn, "ballots", "KeyLostWrongly", "no such trustee has enrolled this key");
}

/** @param {Step<"ElectionOpened">} step */
function everyInvitedTrusteeHasEnrolled({ election: { trustees } }) {
  const areAll = trustees.invited.size <= trustees.enrolled.size;
  ensure(areAll, "ballots", "TrusteeMissing", "somebody who is invited has not enrolled a key");
}

/** Before the first offer, the cluster had one key. @param {Step<"ElectionOpened">} step */
function theTrusteesAreThoseEnrolledOrElseTheNodes({ state, event, election }) {
  const definition = /** @type {BlindDefinition} */ (definitionIn(event));
  const people = [...election.trustees.enrolled.values()].map(({ name, key }) => [name, key]);
  if (people.length && !definition.node_trustees) {
    const named = definition.trustees.map(({ name, n }) => [name, n]);
    const areSame = JSON.stringify(named) === JSON.stringify(people);
    ensure(areSame, "ballots", "TrusteesDiffer", "other trustees than those enrolled");
    return;
  }
  const isRight = definition.node_trustees ? !people.length && areTheNodes(state, definition) : state.isBeforeOffers;
  ensure(isRight, "ballots", "KeysNotOffered", "the trustees are not all nodes, each with a key that it offered");
}

/** @param {Step<"TrusteeKeyOffered">} step */
function trusteeKeyOffered({ state, event }) {
  state.isBeforeOffers = false;
  keysOf(state).offered.set(hex(event.n), { node: event.node, signer: hex(event.signer) });
}

/** @param {Step<"TrusteeEnrolled">} step */
function trusteeEnrolled(step) {
  const { event, election } = step;
  keysOf(step.state).enrolled.set(hex(event.n), holderIn(step));
  election.trustees.enrolments += 1;
  election.trustees.enrolled.set(hex(event.user), { name: event.name, key: hex(event.n) });
}

/** @param {Step<"TrusteeKeyDropped">} step */
function trusteeKeyDropped({ event, election }) {
  election.trustees.enrolled.delete(hex(event.user));
}

/** @param {Step<"TrusteeKeyLost">} step */
function trusteeKeyLost(step) {
  step.election.trustees.lost.add(hex(step.event.n));
}

/** @param {Step<"ElectionOpened">} step */
function offeredKeysUsed({ state, election }) {
  const { trustees, node_trustees: areNodes } = definitionOf(election);
  if (areNodes) for (const { n } of trustees) keysOf(state).offered.set(n, null);
}

/** @param {Step<"ElectionOpened">} step */
function keysAreSoundAndHaveOneOwner({ state, index, election }) {
  const { trustees, registrars, node_trustees: areNodes } = definitionOf(election);
  const id = hex(election.id);
  const keys = [
    ...trustees.map(({ n, name }) => [n, areNodes ? name : `a trustee of election ${id}`]),
    ...registrars.map(({ n }, number) => [n, `registrar ${number} of election ${id}`]),
  ];
  for (const [digits, owner] of keys) {
    const modulus = unhex(digits);
    state.own(index, modulus, owner);
    const flaw = state.covers(election) && weakness(modulus);
    if (flaw) state.find("signatures", "WeakKey", index, `the key of ${owner}: ${flaw}`);
  }
}

/** @type {Topic} */
export const KEYS = {
  TrusteeKeyOffered: {
    rules: [aNodeOffersNewKeysOfItsOwn],
    changes: [trusteeKeyOffered],
    checks: [({ state, index, event }) => state.own(index, event.n, `node ${event.node}`)],
  },
  TrusteeEnrolled: {
    rules: [anInvitedTrusteeEnrolsOneKey, anEnrolledKeyIsTheTrusteesOwn],
    changes: [trusteeEnrolled],
    checks: [({ state, index, event }) => state.own(index, event.n, `a trustee of election ${hex(event.election)}`)],
  },
  TrusteeKeyDropped: { rules: [aTrusteeLosesOnlyTheirOwnKey], changes: [trusteeKeyDropped] },
  TrusteeKeyLost: { rules: [aTrusteeLosesOnlyTheirOwnKey], changes: [trusteeKeyLost] },
  ElectionOpened: {
    rules: [everyInvitedTrusteeHasEnrolled, theTrusteesAreThoseEnrolledOrElseTheNodes],
    changes: [offeredKeysUsed],
    checks: [keysAreSoundAndHaveOneOwner],
  },
};
