// @ts-check
// Votes on paper, or by hand in a meeting: who is ticked off, their ballots, and the second organiser who confirms them.

import { equal, hex, unbase64url } from "../../format/bytes.mjs";
import { isPossible, readPaper, takesPaper } from "../../format/paper.mjs";
import { documentDigest } from "../../format/paper-digest.mjs";
import { isNamed } from "../../scheme/name.mjs";
import { ensure } from "../book.mjs";
import { inUnits } from "../roll.mjs";
import { definitionOf, voterOf } from "../tables.mjs";
import { countWaits, isCountHeld } from "./count-gate.mjs";

/**
 * @import { Step, Topic } from "../book.mjs"
 * @import { Election } from "../tables.mjs"
 * @typedef {"PaperVotersTicked" | "PaperVotersUnticked"} Ticking
 * @typedef {"PaperBallotsEntered" | "PaperBallotsSealed"} Entering
 * @typedef {"PaperBallotsEntered" | "PaperBallotsConfirmed"} Publishing
 */

/** @param {Step<Ticking | "PaperSlipsIssued" | Entering | "PaperBallotsConfirmed">} step */
function organisersRecordPaperUntilTheCountMayBegin({ kind, event, election }) {
  const isTeller = kind !== "PaperBallotsConfirmed" && election.tellers.some((teller) => equal(teller, event.by));
  ensure(
    isTeller || election.isOrganisedBy(event.by),
    "ballots",
    "NotOnCommittee",
    "it was done by somebody who is no organiser",
  );
  ensure(takesPaper(definitionOf(election)), "ballots", "PaperNotAllowed", "the election has no paper ballots");
  ensure(election.status === "open" || countWaits(election), "ballots", "PaperTooLate", "the count has begun");
}

/** @param {Step<Ticking>} step */
function nobodyIsNamedTwice({ event }) {
  const isDistinct = new Set(event.voters.map(hex)).size === event.voters.length;
  ensure(isDistinct, "ballots", "TickedWrongly", "a member is named twice");
}

/** @param {Step<"PaperVotersTicked">} step */
function theFirstVoteCounts({ event, election }) {
  for (const voter of event.voters.map(hex)) {
    ensure(election.hasVoter(voter), "ballots", "NotOnRoll", `voter ${voter}`);
    ensure(!election.voted.has(voter), "ballots", "IssuedTwice", `voter ${voter}`);
  }
}

/** @param {Step<"PaperSlipsIssued">} step */
function slipsAreForASecretVoteOfAMeeting({ election }) {
  const takesSlips = election.meeting && !isNamed(definitionOf(election));
  ensure(takesSlips, "ballots", "PaperNotAllowed", "only a secret vote of a meeting has paper slips");
}

/** @param {Step<"PaperVotersUnticked" | "PaperSlipsIssued">} step */
function allAreTickedOff({ event, election }) {
  const areTicked = event.voters.every((voter) => election.paper.voters.has(hex(voter)));
  ensure(areTicked, "ballots", "TickedWrongly", "the member is not ticked off");
}

/** @param {Step<Ticking>} step */
function ticksChanged({ kind, event, election }) {
  const { paper } = election;
  for (const voters of [election.voted, paper.voters]) {
    for (const voter of event.voters.map(hex)) voters[kind === "PaperVotersTicked" ? "add" : "delete"](voter);
  }
  paper.entered = null;
  paper.isFinal = false;
  paper.hasChangedSinceClose = election.status !== "open";
}

/** They are public once they are final. @param {Step<Entering>} step */
function paperBallotsWaitWithTheCount({ election }) {
  ensure(!isCountHeld(election), "count", "CountedTooEarly", "the count has to wait");
}

/** @param {Step<Publishing>} step */
function theBallotsAreThoseOfTheMembersTickedOff({ event, election }) {
  if (!event.document) return;
  const [definition, batches, ticked] = [definitionOf(election), readPaper(event.document), election.paper.voters];
  const arePossible = batches?.every((batch) => isPossible(definition, batch));
  ensure(batches && arePossible, "ballots", "MalformedPaper", "these cannot be ballots of this election");
  const idOf = (/** @type {string} */ voter) => hex(unbase64url(voter));
  const voters = batches.flatMap((batch) => batch.voters.map(idOf));
  const areAll = voters.length === ticked.size && new Set(voters).size === ticked.size;
  ensure(areAll && voters.every((voter) => ticked.has(voter)), "ballots", "PaperDiffers", "others are ticked off");
  for (const { voters, weight, group } of batches) {
    const members = voters.map((voter) => voterOf(election, idOf(voter)));
    const areAlike = members.every((member) => inUnits(definition, member) === weight && member.group === group);
    ensure(areAlike, "ballots", "PaperDiffers", "a member has another weight or group");
  }
}

/** @param {Election} election @param {Uint8Array} enteredBy */
const needsConfirming = ({ meeting, committee }, enteredBy) =>
  !meeting && [committee.owner, ...committee.organisers].some((organiser) => !equal(organiser, enteredBy));

/** @param {Step<"PaperBallotsEntered">} step */
function aSecondOrganiserHasASay({ event, election }) {
  const isRight = !event.final || !needsConfirming(election, event.by);
  ensure(isRight, "ballots", "PaperNotConfirmed", "a second organiser has to confirm the paper ballots");
}

/** @param {Step<Entering>} step */
function ballotsEntered({ kind, timeUs, event, election: { paper } }) {
  const isSealed = kind === "PaperBallotsSealed";
  const digest = isSealed ? event.commitment : documentDigest(event.document);
  paper.entered = { document: new Uint8Array(), digest, by: event.by, timeUs };
  paper.isFinal = !isSealed && event.final;
  paper.isConfirmedBySecond = false;
  paper.hasChangedSinceClose = true;
}

/** @param {Step<"PaperBallotsConfirmed">} step */
function anotherOrganiserConfirmsTheNewestEntry({ event, election }) {
  const { entered, isFinal } = election.paper;
  const isNewest = entered && !isFinal && equal(entered.digest, event.digest);
  ensure(entered && isNewest, "ballots", "PaperNotConfirmed", "these ballots do not wait to be confirmed");
  const isSecond = !equal(event.by, entered.by) || !needsConfirming(election, event.by);
  ensure(isSecond, "ballots", "PaperNotConfirmed", "they are confirmed by the organiser who entered them");
  const document = event.document ?? entered.document;
  const isOpened = document.length > 0 && equal(documentDigest(document, event.salt), event.digest);
  ensure(isOpened, "ballots", "PaperNotConfirmed", "these are not the ballots that were sealed");
}

/** @param {Step<"PaperBallotsConfirmed">} step */
function ballotsConfirmed({ event, election: { paper } }) {
  paper.isFinal = true;
  paper.isConfirmedBySecond = !equal(event.by, paper.entered?.by ?? event.by);
}

/** @param {Step<Publishing>} step */
function ballotsPublished({ event: { document }, election: { paper } }) {
  if (!document || !paper.entered) return;
  paper.entered.document = document;
  paper.entries.push((readPaper(document) ?? []).map(({ voters }) => voters));
}

const IN_TIME = organisersRecordPaperUntilTheCountMayBegin;

/** @type {Topic} */
export const PAPER = {
  PaperVotersTicked: { rules: [IN_TIME, nobodyIsNamedTwice, theFirstVoteCounts], changes: [ticksChanged] },
  PaperVotersUnticked: { rules: [IN_TIME, nobodyIsNamedTwice, allAreTickedOff], changes: [ticksChanged] },
  PaperSlipsIssued: { rules: [IN_TIME, slipsAreForASecretVoteOfAMeeting, allAreTickedOff] },
  PaperBallotsEntered: {
    rules: [IN_TIME, paperBallotsWaitWithTheCount, theBallotsAreThoseOfTheMembersTickedOff, aSecondOrganiserHasASay],
    changes: [ballotsEntered, ballotsPublished],
  },
  PaperBallotsSealed: { rules: [IN_TIME, paperBallotsWaitWithTheCount], changes: [ballotsEntered] },
  PaperBallotsConfirmed: {
    rules: [IN_TIME, anotherOrganiserConfirmsTheNewestEntry, theBallotsAreThoseOfTheMembersTickedOff],
    changes: [ballotsConfirmed, ballotsPublished],
  },
};
