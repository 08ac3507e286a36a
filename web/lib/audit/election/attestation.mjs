// @ts-check
// What the nodes attest of a count: a majority must have found it for themselves. In elections of earlier versions
// they spoke after the result, with `TallyAttested`.

import { sha256 } from "../../cryptography/sha256.mjs";
import { equal, u32 } from "../../format/bytes.mjs";
import { frame } from "../../format/frame.mjs";
import { ensure } from "../book.mjs";
import { theCountMayStart } from "./count-gate.mjs";
import { ensureNodeSigned, isMajority } from "./nodes.mjs";
import { definitionIn } from "./opening.mjs";

/** @import { Step, Topic } from "../book.mjs" */

/** @param {Step<"ElectionOpened">} step */
function theNodesWillAttest({ state, event }) {
  const isConfirmed = definitionIn(event).attested || state.isBeforeOffers;
  ensure(isConfirmed, "ballots", "NotAttested", "the nodes would not confirm the ballots and the count");
}

/** @param {Step<"CountAttested" | "TallyAttested">} step */
async function eachNodeAttestsOneCount({ state, event: { eid, node, digest, signature }, election }) {
  ensure(!election.count.attestations.has(node), "count", "AttestedTwice", `node ${node}`);
  await ensureNodeSigned(state, node, signature, frame("attest", eid, u32(node), digest));
}

/** @param {Step<"TallyPublished">} step */
function theResultIsWhatAMajorityFound({ state, event, election }) {
  const published = sha256(event.document);
  const finders = [...election.count.attestations.values()].filter(({ digest }) => equal(digest, published)).length;
  const isFound = !election.isAttested || isMajority(state, finders);
  ensure(isFound, "count", "CountNotAttested", `only ${finders} nodes found this count`);
}

/** @param {Step<"TallyAttested">} step */
function onlyEarlierElectionsAreAttestedAfterwards({ election }) {
  ensure(!election.isAttested, "count", "AttestedTooEarly", "there is no count to attest");
}

/** @param {Step<"TallyAttested">} step */
function theVerdictFitsTheDigest({ event, election }) {
  const fits = event.agrees === equal(event.digest, sha256(election.count.document));
  ensure(fits, "count", "AttestationMisstated", "digest and verdict disagree");
}

/** @param {Step<"CountAttested" | "TallyAttested">} step */
function countAttested({ index, event, election }) {
  election.count.attestations.set(event.node, { digest: event.digest, index });
}

/** @type {Topic} */
export const ATTESTATION = {
  ElectionOpened: { rules: [theNodesWillAttest] },
  CountAttested: { rules: [theCountMayStart, eachNodeAttestsOneCount], changes: [countAttested] },
  TallyPublished: { rules: [theResultIsWhatAMajorityFound] },
  TallyAttested: {
    rules: [onlyEarlierElectionsAreAttestedAfterwards, eachNodeAttestsOneCount],
    objections: [theVerdictFitsTheDigest],
    changes: [countAttested],
  },
};
