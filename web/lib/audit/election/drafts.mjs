// @ts-check
// An election before its opening, and that the definition says what the draft said (section 7).

import { DEFINITIONS } from "../../../schemes/definitions.mjs";
import { traitsOf } from "../../counting/traits.mjs";
import { DocumentError, decode, encode } from "../../definitions/document.mjs";
import { equal, hex } from "../../format/bytes.mjs";
import { frameHash } from "../../format/frame.mjs";
import { schemeOf } from "../../scheme/name.mjs";
import { vacanciesIn } from "../../seating/unopposed.mjs";
import { ensure } from "../book.mjs";
import { Election, NO_BYTES } from "../tables.mjs";
import { definitionIn } from "./opening.mjs";

/** @import { Step, Topic } from "../book.mjs" */

/** What a definition takes over from its draft. */
const BOUND = [
  "attachments",
  ...["title", "questions", "opens_us", "closes_us"],
  ...["description", "organised_by", "contact", "late_voters", "first_round", "way", "organiser_key", "proxies"],
  "paper",
  "counts_us",
  "one_office",
  "needs_quorum",
  "unopposed",
];
/** It takes over these too, if its ballot scheme has them. */
const BOUND_IN_SOME = ["claims_s", "epochs"];

/** The members of a document; none if it is no object. @param {Uint8Array} document @returns {Record<string, any>} */
function membersOf(document) {
  try {
    const value = decode(document);
    return typeof value === "object" && !Array.isArray(value) ? value : {};
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    return {};
  }
}

/** A sealed draft is shown with the opening. @param {Step<"ElectionOpened">} step */
const draftOf = ({ event, election }) => election.draft ?? event.draft ?? NO_BYTES;

/** @param {Step<"ElectionDrafted">} step */
function anElectionIsDraftedOnce({ election }) {
  ensure(!election, "ballots", "DraftedTwice", "it exists already");
}

/** @param {Step<"ElectionOpened">} step */
function aSealedDraftIsShown(step) {
  if (step.election.draft !== undefined) return;
  const digest = frameHash("private", step.event.draft_salt ?? NO_BYTES, draftOf(step));
  const isSame = equal(digest, step.election.draftDigest);
  ensure(isSame, "ballots", "DraftDiffers", "the draft shown is not the one that was sealed");
}

/** @param {Step<"ElectionOpened">} step */
function theDefinitionFollowsItsDraft(step) {
  const [asked, made] = [membersOf(draftOf(step)), membersOf(step.event.definition)];
  /** @param {unknown} value */
  const written = (value) => (value === undefined || value === false || value === "" ? "" : hex(encode(value)));
  const { optional } = DEFINITIONS[schemeOf(made)];
  const names = [...BOUND, ...BOUND_IN_SOME.filter((name) => optional.includes(name))];
  const bound = names.filter((name) => step.election.draft === undefined || Object.hasOwn(asked, name));
  const differing = ["scheme", ...bound].filter((name) => written(asked[name]) !== written(made[name]));
  ensure(!differing.length, "ballots", "DraftDiffers", `the definition has another ${differing.join()}`);
}

/** It is the draft's `k`, or else more than half of the trustees. @param {Step<"ElectionOpened">} step */
function theThresholdFollowsTheDraft(step) {
  const { trustees, k, node_trustees: areNodes } = definitionIn(step.event);
  if (areNodes || !trustees) return;
  const asked = membersOf(draftOf(step)).k;
  const needed = Number.isSafeInteger(asked) && asked > 0 ? asked : Math.floor(trustees.length / 2) + 1;
  ensure(k === needed, "ballots", "ThresholdDiffers", "the draft asks for another number of trustees");
}

/** @param {Step<"ElectionDrafted">} step */
function electionDrafted({ state, digest, event }) {
  state.elections.set(hex(event.election), new Election(event.election, event.draft, digest, event.organiser));
}

/** @param {Step<"ElectionAmended">} step */
function electionAmended({ digest, event, election }) {
  election.draft = event.draft;
  election.draftDigest = digest;
}

/** @param {Step<"ElectionOpened">} step */
function positionsStated(step) {
  const draft = membersOf(draftOf(step));
  const stated = step.election.fixed?.nominees ?? draft.nominees;
  const names = Array.isArray(stated) && stated.every((name) => typeof name === "string") ? stated : [];
  const { questions } = definitionIn(step.event);
  step.election.nominees = questions.map(({ method }, at) => (traitsOf(method).isMotion && names[at]) || "");
  step.election.vacancies = vacanciesIn(draft);
}

/** @type {Topic} */
export const DRAFTS = {
  ElectionDrafted: { rules: [anElectionIsDraftedOnce], changes: [electionDrafted] },
  ElectionAmended: { changes: [electionAmended] },
  ElectionOpened: {
    rules: [aSealedDraftIsShown, theDefinitionFollowsItsDraft, theThresholdFollowsTheDraft],
    changes: [positionsStated],
  },
};
