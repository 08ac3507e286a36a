// @ts-check
// Where a counted election stands: its decision, and the rounds that led to it. See `counting/standing.py`.

import { CURRENT } from "../seating/editions.mjs";
import { SeatLimits } from "../seating/look-ahead.mjs";
import { inFormOf } from "./lone-candidate.mjs";
import { announcedField, ballotFor, standingIn, withNewcomers } from "./next-round.mjs";
import {
  announcedTies,
  askedIn,
  changed,
  exclusionChanges,
  fieldChanges,
  ruleChanges,
  rulesOf,
  unrecordedRespellings,
  voterChanges,
  wordingChanges,
} from "./round-changes.mjs";
import { contestOf, namesIn } from "./rounds.mjs";

/**
 * @import { Decision } from "../seating/decision-types.mjs"
 * @import { Roll } from "./round-changes.mjs"
 * @import { Chain, RoundLink } from "./rounds.mjs"
 * @typedef {(election: string) => {roll: Roll, voted: Set<string>}} Voters
 */

const MAX_SEARCH = 50_000;

/** The first edition accepted limits for which the current one would search too long. @param {Chain["contests"][0]} contest */
const isTooEntangled = ({ question: { rules } }) =>
  new SeatLimits(rules.limits ?? [], rules.seats ?? 1).searchSize() > MAX_SEARCH;

/** What an audit reports for each election of the chain. @param {Chain} chain @param {Voters} votersOf */
export function standings(chain, votersOf) {
  const decisions = chain.decide();
  const current =
    chain.edition === CURRENT || chain.contests.some(isTooEntangled) ? decisions : chain.decide(Infinity, CURRENT);
  const corrected = current.map((decision, place) =>
    outcome(decision) === outcome(decisions[place]) ? null : decision,
  );
  const rounds = chain.links.map((links) =>
    links.length > 1 ? links.map((link, at) => summary(chain, link, at === 0, votersOf)) : [],
  );
  /** @param {number[]} places */
  const report = (places) => ({
    decision: places.map((place) => decisions[place]),
    ...(places.some((place) => rounds[place].length) && { rounds: places.map((place) => rounds[place]) }),
    ...(places.some((place) => corrected[place]) && {
      corrected_decision: places.map((place) => corrected[place] ?? decisions[place]),
    }),
  });
  return new Map(Object.entries(chain.places).map(([election, places]) => [election, report(places)]));
}

/** @param {Decision} decision */
const outcome = ({ verdict, seats }) =>
  JSON.stringify([verdict === "carried", seats.map(({ name, term }) => [name, term]).sort()]);

/** @param {Chain} chain @param {RoundLink} link @param {boolean} isFirst @param {Voters} votersOf */
function summary(chain, link, isFirst, votersOf) {
  const contest = contestOf(chain.rounds[link.election], link.question);
  const { roll, voted } = votersOf(link.election);
  const asked = [...askedIn(contest.question, roll).keys()];
  return {
    ...link,
    text: contest.question.text,
    full_text: contest.question.fullText,
    candidates: namesIn([contest]),
    voters: asked.length,
    voted: asked.filter((voter) => voted.has(voter)).length,
    changes: isFirst ? [] : changesOf(chain, link, votersOf),
  };
}

/** @param {Chain} chain @param {RoundLink} link @param {Voters} votersOf */
function changesOf(chain, link, votersOf) {
  const { definition, openedAt, countedAt, fixed } = chain.rounds[link.election];
  const [named, place] = [definition.first_round ?? "", chain.places[link.election][link.question]];
  const [counts, decision] = [chain.counts(place, openedAt), chain.decide(openedAt)[place]];
  const [held] = chain.counts(place, countedAt + 1).slice(-1);
  const [names, earlier] = [standingIn([held]), chain.rounds[named].definition];
  const announced = inFormOf(ballotFor(withNewcomers(counts, held.question), decision, names), held.question);
  const known = standingIn(counts);
  const respelled = fixed ? new Map(chain.respelled.get(link)) : unrecordedRespellings(known, names);
  const spelling = (/** @type {string} */ name) => respelled.get(name) ?? name;
  // The decisions of the first edition do not say who goes on.
  const field =
    chain.edition === CURRENT
      ? announcedField(counts, decision).map(spelling)
      : known.map(spelling).filter((name) => names.includes(name));
  const asked = earlier.questions[chain.places[named].indexOf(place)] ?? announced;
  const ties = announcedTies(announced, held.question, counts[counts.length - 1].question);
  return [
    ...wordingChanges(announced, held.question),
    ...[...respelled].flatMap(([old, now]) => changed("respelled", [old], [now])),
    ...fieldChanges(field, names),
    ...ruleChanges(
      { ...rulesOf(announced), ties, needs_quorum: earlier.needs_quorum },
      { ...rulesOf(held.question), needs_quorum: definition.needs_quorum },
    ),
    ...(earlier.meeting && definition.meeting
      ? exclusionChanges(earlier.meeting, definition.meeting)
      : voterChanges([asked, held.question], [votersOf(named).roll, votersOf(link.election).roll], Boolean(fixed))),
  ];
}
