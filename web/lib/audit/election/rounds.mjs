// @ts-check
// What an opening records of its seating rules and earlier rounds, and whether rounds and rulings were due (section 7).

import { traitsOf } from "../../counting/traits.mjs";
import { canContinue } from "../../further-rounds/next-round.mjs";
import { continues } from "../../further-rounds/rounds.mjs";
import { SEAT_KEEPING } from "../../seating/decision-types.mjs";
import { ensure } from "../book.mjs";
import { definitionOf, table } from "../tables.mjs";
import { isAnnulled } from "./motions.mjs";
import { definitionIn } from "./opening.mjs";

/**
 * @import { Chain, RoundLink } from "../../further-rounds/rounds.mjs"
 * @import { Step, Topic } from "../book.mjs"
 * @import { AuditState } from "../state.mjs"
 * @import { Election } from "../tables.mjs"
 */

/** Rounds and rulings are judged after the recounts. Until then, this keeps what was being voted on at their entries. */
class Noted {
  /** @type {{index: number, isRound: boolean, question: number, votedOn: RoundLink[]}[]} */
  acts = [];
}
const notedOf = table(Noted);

/** @param {Election} election */
export const isDropped = (election) => election.status === "cancelled" || isAnnulled(election);

/** @param {unknown} condition @param {string} detail */
const ensureFixed = (condition, detail) => ensure(condition, "ballots", "RulesFixedWrongly", detail);

/** @param {Step<"ElectionOpened">} step */
function theFixedRulesFitTheDefinition({ event, election: { fixed } }) {
  if (!fixed) return;
  const { questions, first_round: named, meeting, one_office: oneOffice } = definitionIn(event);
  ensureFixed(fixed.continues.length === (named ? questions.length : 0), "a question continues none");
  const areMotions = fixed.nominees.every((name, number) => !name || traitsOf(questions[number]?.method).isMotion);
  ensureFixed(areMotions, "only a Yes/No question has a nominee");
  ensureFixed(!fixed.across_meeting || (meeting && oneOffice), "this is no vote of a meeting with one office each");
}

/** @param {Step<"ElectionOpened">} step */
function aRoundContinuesContestsOfTheRoundBefore({ state, event, election: { fixed } }) {
  const definition = definitionIn(event);
  const named = state.elections.get(definition.first_round ?? "");
  ensureFixed(fixed || !named?.fixed, "it does not say which questions it continues");
  if (!named || !fixed) return;
  const earlier = definitionOf(named);
  ensureFixed(continues(definition, earlier), "it lacks the voting codes or the key of the round before");
  ensureFixed(new Set(fixed.continues).size === fixed.continues.length, "it continues a question twice");
  for (const [at, number] of fixed.continues.entries()) {
    const [own, other] = [definition.questions[at], earlier.questions[number]];
    ensureFixed(
      other && traitsOf(own.method).isMotion === traitsOf(other.method).isMotion,
      "there is no such question to continue",
    );
    const hasLists = traitsOf(own.method).hasLists || traitsOf(other.method).hasLists;
    ensureFixed(!hasLists, "an election by lists has no further round, and cannot be one");
  }
}

/** @param {Step<"RulesFixed">} step */
function rulesFixed({ event, election }) {
  const { continues, respelled, nominees, across_meeting } = event;
  election.fixed = { continues, respelled, nominees, across_meeting };
}

/** The questions that running rounds continue. @param {AuditState} state @param {Election} apartFrom */
const beingVotedOn = (state, apartFrom) =>
  [...state.elections.values()].flatMap((round) => {
    const election = round.definition?.first_round;
    if (!election || round === apartFrom || round.count.at || isDropped(round)) return [];
    return round.fixed?.continues.map((question) => ({ election, question })) ?? [];
  });

/** @param {AuditState} state @param {number} index @param {Election} election @param {Uint8Array} user */
function checkCommittee(state, index, election, user) {
  const earlier = state.elections.get(definitionOf(election).first_round ?? "");
  if (earlier) checkCommittee(state, index, earlier, user);
  else if (!election.isOrganisedBy(user))
    state.find("ballots", "NotOnCommittee", index, "this is no organiser of the first round");
}

/** @param {Step<"ElectionOpened">} step */
function noteRound({ state, index, event, election }) {
  const named = state.elections.get(definitionIn(event).first_round ?? "");
  if (!named || !election.fixed) return;
  checkCommittee(state, index, named, event.actor ?? election.committee.owner);
  const votedOn = beingVotedOn(state, election);
  for (const question of election.fixed.continues)
    notedOf(named).acts.push({ index, isRound: true, question, votedOn });
}

/** @param {Step<"RulingMade" | "NomineeRulingMade" | "TieConceded" | "RulingTakenBack">} step */
function noteRuling({ state, index, event, election }) {
  if (election.fixed) checkCommittee(state, index, election, event.by);
  const { kind, question } = election.rulings[event.number - 1];
  if (!SEAT_KEEPING.includes(kind))
    notedOf(election).acts.push({ index, isRound: false, question, votedOn: beingVotedOn(state, election) });
}

/** @param {RoundLink[]} some @param {RoundLink[]} others */
const overlap = (some, others) =>
  some.some((a) => others.some((b) => a.election === b.election && a.question === b.question));

/** Holds each further round and ruling against the decision as it stood. @param {AuditState} state @param {Chain} chain */
export function checkChain(state, chain) {
  for (const [id, places] of Object.entries(chain.places)) {
    const election = /** @type {Election} */ (state.elections.get(id));
    for (const { index, isRound, question, votedOn } of notedOf(election).acts) {
      const place = places[question];
      if (place === undefined || isBeforeAnnulment(state, election, index)) continue;
      if (isRound) {
        if (
          !canContinue(chain.counts(place, index), chain.decide(index)[place]) ||
          overlap(votedOn, chain.links[place])
        )
          state.find("count", "RoundNotDue", index, "its question was decided, had to wait, or was being voted on");
      } else if (votedOn.length && overlap(votedOn, chain.related(place, index)))
        state.find("count", "RuledDuringRound", index, "it could settle what a running round was about");
      else if (election.fixed && !decidesAnOpenTie(chain, place, index))
        state.find("count", "TieDecidedWrongly", index, "these were not tied");
    }
  }
}

/** Also true for an entry that is no ruling on a tie. @param {Chain} chain @param {number} place @param {number} index */
function decidesAnOpenTie(chain, place, index) {
  const named = chain.tieRuledAt(index)?.candidates;
  if (!named) return true;
  const { tie, ties } = chain.decide(index)[place];
  return [tie, ...ties].some(
    (own) =>
      own?.decidable && own.candidates.length === named.length && named.every((name) => own.candidates.includes(name)),
  );
}

/** An annulment changes what had been decided. @param {AuditState} state @param {Election} vote @param {number} index */
const isBeforeAnnulment = (state, { meeting }, index) =>
  meeting &&
  [...state.elections.values()].some(
    (vote) =>
      vote.meeting === meeting && vote.history.corrections.some((own) => own.kind === "annulled" && index < own.index),
  );

/** @type {Topic} */
export const ROUNDS = {
  RulesFixed: { changes: [rulesFixed] },
  ElectionOpened: {
    rules: [theFixedRulesFitTheDefinition, aRoundContinuesContestsOfTheRoundBefore],
    checks: [noteRound],
  },
  RulingMade: { checks: [noteRuling] },
  NomineeRulingMade: { checks: [noteRuling] },
  TieConceded: { checks: [noteRuling] },
  RulingTakenBack: { checks: [noteRuling] },
};
