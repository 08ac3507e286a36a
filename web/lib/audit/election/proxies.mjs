// @ts-check
// Proxies: who may use another member's vote (section 7).

import { isSigned } from "../../cryptography/signing.mjs";
import { equal, hex } from "../../format/bytes.mjs";
import {
  directing,
  directingContests,
  giving,
  holderCommitment,
  instructing,
  takingBack,
} from "../../format/proxy.mjs";
import { ensure } from "../book.mjs";
import { guestKey, NO_BYTES, voterOf } from "../tables.mjs";
import { definitionIn } from "./opening.mjs";

/**
 * @import { Step, Topic } from "../book.mjs"
 * @import { Election, Proxy } from "../tables.mjs"
 * @import { Voting } from "./casting.mjs"
 */

/** @param {Election} election @param {string} voter @returns {Proxy} */
const proxyOf = ({ proxies }, voter) => proxies.get(voter) ?? { holder: "", signer: "", turn: 0, held: 0, used: 0 };

/** @param {Election} election @param {string} voter @param {Partial<Proxy>} values */
const update = (election, voter, values) => election.proxies.set(voter, { ...proxyOf(election, voter), ...values });

/** How many proxies are in force, and how many were used. @param {Election} election */
export function countProxies({ proxies }) {
  /** @param {"held" | "used"} name */
  const sum = (name) => [...proxies.values()].reduce((total, proxy) => total + proxy[name], 0);
  return { proxies_given: sum("held"), proxies_used: sum("used") };
}

/** @param {Election} election @param {number} count How many the holder has so far. */
function ensureBelowCap({ definition }, count) {
  ensure(!definition || count < (definition.proxies ?? 0), "ballots", "TooManyProxies", "beyond the cap");
}

/** @param {Election} election @param {string} voter @param {string} signer */
function ensureSigner(election, voter, signer) {
  const { definition } = election;
  const key = hex(voterOf(election, voter).key);
  if (!definition || !(key || definition.way)) return;
  const isRight = signer && [key, definition.organiser_key].includes(signer);
  ensure(isRight, "signatures", "ProxySignature", "neither the member's key signed it, nor the organiser's");
}

/** @param {Step<"ProxyGiven">} step */
function aMemberGivesOneProxyToAnother({ event, election }) {
  const [voter, holder] = [hex(event.voter), hex(event.holder)];
  const isVote = election.meeting && !election.isList;
  ensure(!isVote, "ballots", "ProxyWrongly", "those of a vote stand on its meeting's list");
  const areTwo = election.hasVoter(voter) && election.hasVoter(holder) && voter !== holder;
  ensure(areTwo, "ballots", "ProxyWrongly", "not two members");
  ensure(!proxyOf(election, voter).holder, "ballots", "ProxyWrongly", "the member has given one already");
}

/** @param {Step<"ProxyGiven">} step */
function proxiesFormNoChain({ event, election }) {
  const isChain = proxyOf(election, hex(event.voter)).held || proxyOf(election, hex(event.holder)).holder;
  ensure(!isChain, "ballots", "ProxyChained", "it would be passed on");
}

/** @param {Step<"ProxyGiven">} step */
function nobodyHoldsMoreThanTheCap({ event, election }) {
  ensureBelowCap(election, proxyOf(election, hex(event.holder)).held);
}

/** The cap becomes public here. @param {Step<"ElectionOpened">} step */
function nobodyHoldsMoreThanTheCapAtTheOpening({ event, election }) {
  const { proxies } = election.meeting?.list ?? election;
  const cap = definitionIn(event).proxies ?? 0;
  const isKept = [...proxies.values()].every(({ held }) => held <= cap);
  ensure(isKept, "ballots", "TooManyProxies", "somebody holds more proxies than the cap");
}

/** @param {Step<"ProxyTakenBack" | "HolderInstructed" | "ProxyDirected" | "ContestsDirected">} step */
function theProxyIsInForce({ event, election }) {
  const isGiven = proxyOf(election, hex(event.voter)).holder === hex(event.holder);
  ensure(isGiven, "ballots", "ProxyWrongly", "there is no such proxy");
}

/** @param {Step<"ProxyGiven" | "ProxyTakenBack">} step */
function theMemberHasNotBegunToVote({ event, election }) {
  ensure(!election.voted.has(hex(event.voter)), "ballots", "ProxyTooLate", "the member has begun to vote");
}

/** A holder may also hand a proxy back, signed as their own vote would be. @param {Step<"ProxyGiven" | "ProxyTakenBack">} step */
function theMemberOrTheOrganiserSigns({ kind, event, election }) {
  const signer = hex(event.signer ?? NO_BYTES);
  const holderKey = hex(voterOf(election, hex(event.holder)).key);
  const isByHolder = signer === holderKey && Boolean(holderKey || !election.definition?.way);
  if (kind === "ProxyGiven" || !isByHolder) ensureSigner(election, hex(event.voter), signer);
}

/** @param {Step<"ProxyGiven" | "ProxyTakenBack">} step */
async function theSignatureVerifies({ kind, event: { voter, holder, signer, signature }, election }) {
  if (!signer && !signature) return;
  const words = kind === "ProxyGiven" ? giving : takingBack;
  const message = words(election.id, voter, holder, proxyOf(election, hex(voter)).turn);
  const isRight = signer && signature && (await isSigned(signer, signature, message));
  ensure(isRight, "signatures", "ProxySignature", "it does not verify");
}

/** @param {{event: {voter: Uint8Array, weight: number}, election: Election}} step */
function nobodyWithAProxyLeavesTheRoll({ event, election }) {
  const { holder, held } = proxyOf(election, hex(event.voter));
  ensure(event.weight || !(holder || held), "ballots", "ProxyWrongly", "the voter has given a proxy, or holds one");
}

/** @param {{event: {keys: [Uint8Array, Uint8Array][]}, election: Election}} step */
function noProxyLapsesWithANewKey({ event, election }) {
  const wouldLapse = event.keys.some(([id]) => {
    const { holder, signer } = proxyOf(election, hex(id));
    return holder && ["", hex(voterOf(election, hex(id)).key)].includes(signer);
  });
  ensure(!wouldLapse, "ballots", "ProxyWrongly", "a proxy would not count with the new key");
}

/** For a scheme's rules: see casting.mjs. @param {Voting} step */
export function aHolderHasTheProxy({ event, election }) {
  if (event.holder === undefined) return;
  const [voter, holder] = [hex(event.voter), hex(event.holder)];
  const list = election.meeting?.list;
  const given = proxyOf(list ?? election, voter);
  const isHeld = equal(event.meeting ?? NO_BYTES, list?.id ?? NO_BYTES) && given.holder === holder;
  const takesPart = election.hasVoter(holder) || guestKey(election, holder) !== undefined;
  ensure(isHeld && takesPart, "ballots", "IssuedWithoutProxy", `${holder} holds no proxy of ${voter}`);
  ensureBelowCap(election, proxyOf(election, holder).used);
  ensureSigner(election, voter, given.signer);
}

/** For a scheme's changes. @param {Voting} step */
export function proxyUsed({ event, election }) {
  if (!event.holder) return;
  update(election, hex(event.holder), { used: proxyOf(election, hex(event.holder)).used + 1 });
  update(election, hex(event.voter), { isUsed: true });
}

/** Returns the holder of each proxy that is in force and unused, by its member. @param {Election} election */
export const unusedProxies = ({ proxies }) =>
  new Map(
    [...proxies].filter(([, { holder, isUsed }]) => holder && !isUsed).map(([voter, { holder }]) => [voter, holder]),
  );

/** @param {Election} election @param {string} voter The member who gave it. */
export function endProxy(election, voter) {
  const { holder, turn } = proxyOf(election, voter);
  update(election, voter, { holder: "", signer: "", turn: turn + 1 });
  update(election, holder, { held: proxyOf(election, holder).held - 1 });
}

/** @param {Step<"ProxyGiven">} step */
function proxyGiven({ event, election }) {
  const [voter, holder, signer] = [event.voter, event.holder, event.signer ?? NO_BYTES].map(hex);
  update(election, voter, { holder, signer, turn: proxyOf(election, voter).turn + 1 });
  update(election, holder, { held: proxyOf(election, holder).held + 1 });
}

/** @param {Step<"ProxyTakenBack">} step */
const proxyTakenBack = ({ event, election }) => endProxy(election, hex(event.voter));

/** @param {Step<"HolderInstructed" | "ProxyDirected" | "ContestsDirected">} step */
async function instructionsComeFromTheMemberOrAnOrganiser({ kind, event, election }) {
  const { by, voter, holder, digest, signer, signature } = event;
  ensure(!by.length || election.isOrganisedBy(by), "ballots", "NotOnCommittee", "they are by no organiser");
  const { key } = voterOf(election, hex(voter));
  const hasSigner = !key.length || (signer && (by.length > 0 || equal(signer, key)));
  ensure(hasSigner, "signatures", "ProxySignature", "neither the member's key signed them, nor the organiser's");
  ensureSigner(election, hex(voter), hex(signer ?? NO_BYTES));
  if (!signer && !signature) return;
  const words = { HolderInstructed: instructing, ProxyDirected: directing, ContestsDirected: directingContests }[kind];
  const message = words(election.id, voter, holder, proxyOf(election, hex(voter)).turn, digest);
  const isRight = signer && signature && (await isSigned(signer, signature, message));
  ensure(isRight, "signatures", "ProxySignature", "it does not verify");
}

/** @param {Step<"ProxyDirected" | "ContestsDirected">} step */
function onlyAMeetingHasDirections({ election }) {
  ensure(election.isList, "ballots", "ProxyWrongly", "only the proxies of a meeting can be directed");
}

/** @param {Step<"HolderNamed">} step */
function anOrganiserNamesTheHolderOfAMeeting({ event, election }) {
  ensure(election.isList, "ballots", "HolderNamedWrongly", "only a meeting has a named holder");
  ensure(election.isOrganisedBy(event.by), "ballots", "NotOnCommittee", "it was done by no organiser");
}

/** @param {Step<"HolderAgreed">} step */
function onlyTheNamedMemberAgrees({ event: { voter: holder, salt }, election }) {
  const isNamed = election.holderCommitment === hex(holderCommitment(salt, holder));
  ensure(isNamed, "ballots", "HolderNamedWrongly", "this member is not the one who is named");
  ensure(election.hasVoter(hex(holder)), "ballots", "HolderNamedWrongly", "the holder is not on the list");
  ensure(!proxyOf(election, hex(holder)).holder, "ballots", "ProxyChained", "the holder has given a proxy");
}

/** @param {Step<"HolderReleased">} step */
function theHolderOrAnOrganiserEndsANaming({ event: { by }, election }) {
  ensure(election.holderCommitment, "ballots", "HolderNamedWrongly", "nobody is named");
  ensure(!by.length || election.isOrganisedBy(by), "ballots", "NotOnCommittee", "it was done by no organiser");
}

/** @param {Step<"HolderNamed" | "HolderReleased">} step */
function namingChanged({ event, election }) {
  election.holderCommitment = "commitment" in event ? hex(event.commitment) : "";
}

const OF_BOTH = [theMemberHasNotBegunToVote, theMemberOrTheOrganiserSigns, theSignatureVerifies];

/** @type {Topic} */
export const PROXIES = {
  ProxyGiven: {
    rules: [aMemberGivesOneProxyToAnother, proxiesFormNoChain, nobodyHoldsMoreThanTheCap, ...OF_BOTH],
    changes: [proxyGiven],
  },
  ProxyTakenBack: { rules: [theProxyIsInForce, ...OF_BOTH], changes: [proxyTakenBack] },
  HolderInstructed: { rules: [theProxyIsInForce, instructionsComeFromTheMemberOrAnOrganiser] },
  ContestsDirected: {
    rules: [onlyAMeetingHasDirections, theProxyIsInForce, instructionsComeFromTheMemberOrAnOrganiser],
  },
  ProxyDirected: { rules: [onlyAMeetingHasDirections, theProxyIsInForce, instructionsComeFromTheMemberOrAnOrganiser] },
  HolderNamed: { rules: [anOrganiserNamesTheHolderOfAMeeting], changes: [namingChanged] },
  HolderAgreed: { rules: [onlyTheNamedMemberAgrees] },
  HolderReleased: { rules: [theHolderOrAnOrganiserEndsANaming], changes: [namingChanged] },
  ElectionOpened: { objections: [nobodyHoldsMoreThanTheCapAtTheOpening] },
  VoterChanged: { rules: [nobodyWithAProxyLeavesTheRoll] },
  CodesGiven: { rules: [noProxyLapsesWithANewKey] },
};
