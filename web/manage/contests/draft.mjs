// A draft as it is typed, and as the API wants it.

import { DEFAULT_SCHEME } from "../../lib/scheme/name.mjs";
import { branding } from "../../ui/branding.mjs";
import { currentLanguage } from "../../ui/i18n.mjs";
import { tidyText } from "../../ui/tidy.mjs";
import { inAWeek, ownZone } from "../parts/clock.mjs";
import { isBegun, savedContest } from "./contest.mjs";
import { tidyContest } from "./tidy.mjs";

/**
 * @import { Contest } from "./contest.mjs"
 * @typedef {{title: string, organised_by: string, contact: string, description: string, scheme: string,
 *   language: string, late_voters: boolean, personal_links: boolean, paper: boolean, k: number,
 *   count_waits: boolean, counts_at: string | null, opens_at: string | null, closes_at: string | null,
 *   one_office: boolean, needs_quorum: boolean, time_zone: string, named?: boolean, contests: Contest[]}} Draft
 */

const TEXTS = ["title", "organised_by", "contact", "description"];
/** These fields of a draft belong to each vote, and not to the meeting. */
const OF_A_VOTE = ["contests", "late_voters", "paper", "k", "count_waits", "counts_at", "closes_at", "named"];

/** What most clubs want. With many voters some address is always wrong, so the roll may be mended while the vote is open. */
const usualRules = () => ({
  scheme: DEFAULT_SCHEME,
  language: currentLanguage(),
  late_voters: true,
  personal_links: true,
  paper: false,
  one_office: false,
  needs_quorum: false,
  k: 0,
  count_waits: false,
  counts_at: null,
  opens_at: null,
  closes_at: inAWeek(),
});
const RULES = Object.keys(usualRules());

export function blank(contact = "") {
  const texts = { title: "", organised_by: branding.name, contact, description: "" };
  return { ...texts, ...usualRules(), time_zone: ownZone(), contests: [] };
}

export const blankMeeting = (contact = "") => ({ ...blank(contact), needs_quorum: true });

/** What can be typed about an election, from what a node says of it. @returns {Draft} */
export function draftOf(election) {
  const fields = Object.fromEntries([...TEXTS, ...RULES].map((name) => [name, election[name]]));
  return {
    .../** @type {Draft} */ (fields),
    ...(election.meeting && { named: election.named }),
    time_zone: election.time_zone ?? ownZone(),
    one_office: Boolean(election.one_office),
    contests: (election.contests ?? []).map(savedContest),
  };
}

/** The fields of POST and PATCH /api/elections. @returns {any} */
export function bodyOf(draft) {
  const texts = Object.fromEntries(TEXTS.map((name) => [name, tidyText(draft[name])]));
  const rules = Object.fromEntries(RULES.map((name) => [name, draft[name]]));
  return {
    ...texts,
    ...rules,
    scheme: draft.scheme === DEFAULT_SCHEME ? null : draft.scheme, // The server lets it follow the trustees.
    ...(draft.named !== undefined && { named: draft.named }),
    time_zone: draft.time_zone ?? ownZone(),
    contests: draft.contests.filter(isBegun).map(tidyContest),
  };
}

/** Returns the fields of POST /api/meetings that a draft has. @returns {any} */
export const meetingBodyOf = (draft) =>
  Object.fromEntries(Object.entries(bodyOf(draft)).filter(([name]) => !OF_A_VOTE.includes(name)));

/** The fields of POST …/reissue. What was not edited is left out, so a colleague's change to it stands. */
export function correctionBody(original, draft) {
  const body = bodyOf(draft);
  const edited = changes(bodyOf(draftOf(original)), body);
  return { ...edited, contests: body.contests, one_office: body.one_office, basis: original.basis };
}

const differ = (one, other) => JSON.stringify(one) !== JSON.stringify(other);

/** The fields of `now` that are not as in `before`. */
export const changes = (before, now) =>
  Object.fromEntries(Object.entries(now).filter(([name, value]) => differ(before[name], value)));
