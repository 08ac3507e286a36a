// @ts-check
// An election and its further rounds end in one decision for each contest. The port of `further_rounds/rounds.py`.

import { drawLot } from "../counting/index.mjs";
import { candidatesOf } from "../counting/seat-rules.mjs";
import { personOf } from "../definitions/one-office.mjs";
import { unhex } from "../format/bytes.mjs";
import { Contest } from "../seating/contest.mjs";
import { decideElection } from "../seating/decision.mjs";
import { CURRENT, editionsCanDiffer } from "../seating/editions.mjs";
import { joinedPeople, respelledContest, respelledStep } from "./respelling.mjs";
import { matchByText } from "./text-matching.mjs";

/**
 * @import { OneOffice } from "../definitions/one-office.mjs"
 * @import { Ballots, Question } from "../seating/contest.mjs"
 * @import { Decision, Ruling, Step, Withdrawal } from "../seating/decision-types.mjs"
 * @import { Names } from "./respelling.mjs"
 * @typedef {{way?: string, organiser_key?: string}} Signed How voters sign in, and the key that signs the orders.
 * @typedef {{election: string, question: number}} RoundLink One question of one election.
 * @typedef {{index: number, until?: number}} Logged It is in force between these two entries of the log.
 * @typedef {Logged & {place: number, step: Step}} LoggedStep A step of the contest with this place.
 *
 * @typedef {object} FixedRules What `RulesFixed` recorded.
 * @property {number[]} continues
 * @property {[number, [string, string]][]} respelled
 * @property {string[]} nominees
 * @property {boolean} across_meeting
 *
 * @typedef {object} CountedRound
 * @property {string} election
 * @property {Signed & {questions: Question[], one_office?: OneOffice, first_round?: string, needs_quorum?: boolean,
 *   meeting?: {id: string, excluded?: {id: string}[]}}} definition
 * @property {{lot: string, questions: any[]}} tally
 * @property {number} countedAt The index of its count in the log.
 * @property {number} [openedAt] The index of its opening.
 * @property {(Ruling & Logged)[]} rulings
 * @property {(Withdrawal & Logged)[]} [withdrawals] From further rounds that were cancelled or annulled.
 * @property {boolean} lacksQuorum
 * @property {Ballots[]} ballots For each question.
 * @property {FixedRules | null} [fixed]
 * @property {string[]} [nominees]
 * @property {boolean} [isAnnulled]
 */

/** Whether a round may change the decision of the one that it names. @param {Signed} later @param {Signed} earlier */
export const continues = (later, earlier) =>
  !earlier.way || (Boolean(later.way) && later.organiser_key === earlier.organiser_key);

/** Returns a candidate's name in the round before. @param {FixedRules} fixed @param {number} question @param {string} name */
export function formerName({ respelled }, question, name) {
  for (const [number, [oldName, newName]] of respelled) {
    if (number === question && newName === name) return oldName;
  }
  return name;
}

/**
 * Groups the elections that are decided together: the rounds of one, or a meeting's votes with one office each.
 * @template {Omit<CountedRound, "tally" | "ballots">} R @param {R[]} rounds @returns {R[][]}
 */
export function chained(rounds) {
  /** By the id of their first election, or of their meeting. @type {Map<string, R[]>} */
  const chains = new Map();
  /** The elections that a further round can continue. @type {Map<string | undefined, {definition: Signed, chainId: string}>} */
  const validRounds = new Map();

  /** @param {R} round */
  function chainIdOf({ election, definition, fixed, isAnnulled }) {
    if (isAnnulled) return election;
    const earlier = validRounds.get(definition.first_round);
    if (earlier && continues(definition, earlier.definition)) return earlier.chainId;
    return fixed?.across_meeting && definition.meeting ? definition.meeting.id : election;
  }

  for (const round of [...rounds].sort((first, second) => first.countedAt - second.countedAt)) {
    const chainId = chainIdOf(round);
    chains.set(chainId, [...(chains.get(chainId) ?? []), round]);
    if (!round.isAnnulled) validRounds.set(round.election, { definition: round.definition, chainId });
  }
  return [...chains.values()];
}

/**
 * The input of one decision: the contests with which it begins, and the steps that follow in the log.
 * The contests of all its elections are numbered together, and a contest's number is its *place*.
 */
export class Chain {
  /** The contests with which the decision begins. Those of a meeting's later votes come as steps. @type {Contest[]} */
  contests = [];
  /** For each election, the places of its questions. @type {Record<string, number[]>} */
  places = {};
  /** For each place, the questions that were its rounds. @type {RoundLink[][]} */
  links = [];
  /** For each further round, the names that it spells differently. @type {Map<RoundLink, Names>} */
  respelled = new Map();
  /** @type {LoggedStep[]} */
  #steps = [];

  /** @param {CountedRound[]} rounds In the order of their counts. */
  constructor(rounds) {
    this.rounds = Object.fromEntries(rounds.map((round) => [round.election, round]));
    this.edition = editionOf(rounds);
    this.oneOffice = oneOfficeOf(rounds);
    for (const round of rounds) {
      this.places[round.election] = this.#addQuestions(round);
      this.#addRulings(round);
    }
  }

  /** Decides each contest as it stood just before this entry. @returns {Decision[]} */
  decide(before = Infinity, edition = this.edition) {
    const steps = this.#stepsInForce(before).map(({ step }) => step);
    const decisions = decideElection(this.contests, steps, this.oneOffice, { edition });
    return decisions.map((decision, place) => ({ ...decision, rounds: this.links[place] }));
  }

  /** Lists the rounds of one contest that were counted before this entry. @param {number} place @returns {Contest[]} */
  counts(place, before = Infinity) {
    const steps = this.#stepsInForce(before).filter((logged) => logged.place === place);
    const laterCounts = steps.flatMap(({ step }) => ("contest" in step ? [step.contest] : []));
    return place in this.contests ? [this.contests[place], ...laterCounts] : laterCounts;
  }

  /** Returns the ruling in this entry, if it is about a tie. @param {number} index */
  tieRuledAt(index) {
    const step = this.#steps.find((logged) => logged.index === index)?.step;
    return step && "kind" in step && step.kind === "tie" ? step : undefined;
  }

  /** Lists the rounds of a contest, and of all that "one office each" connects it with. @param {number} place @param {number} before */
  related(place, before) {
    const peopleByPlace = [...this.links.keys()].map((other) => this.#peopleIn(other, before));
    const group = new Set([place]);
    // This loop also visits the places that it adds.
    for (const member of group) {
      for (const [other, people] of peopleByPlace.entries()) {
        if (people.some((person) => peopleByPlace[member].includes(person))) group.add(other);
      }
    }
    return [...group].flatMap((member) => this.links[member]);
  }

  /** Lists those in a contest who can hold only one office. @param {number} place @param {number} before */
  #peopleIn(place, before) {
    const counts = this.counts(place, before);
    if (counts[0]?.question.rules.things) return [];
    return namesIn(counts).flatMap((name) => personOf(this.oneOffice, name) ?? []);
  }

  /** @param {number} before */
  #stepsInForce(before) {
    return this.#steps
      .filter(({ index, until = Infinity }) => index < before && before <= until)
      .sort((first, second) => first.index - second.index);
  }

  /** Adds each question as a new contest or as a further round, and returns their places. @param {CountedRound} round */
  #addQuestions(round) {
    const isLaterVote = Boolean(round.fixed) && this.links.length > 0;
    const places = [];
    for (const [question, earlierPlace] of this.#continuedPlaces(round).entries()) {
      const link = { election: round.election, question };
      if (earlierPlace !== undefined) this.#addFurtherRound(link, earlierPlace);
      places.push(earlierPlace ?? this.#addContest(link, isLaterVote));
    }
    return places;
  }

  /** Finds for each question the contest that it continues. @param {CountedRound} round @returns {(number | undefined)[]} */
  #continuedPlaces({ definition, fixed, countedAt }) {
    if (!fixed) {
      const earlierQuestions = this.contests.map(({ question }) => question);
      return matchByText(definition.questions, earlierQuestions, () => this.decide(countedAt));
    }
    const earlierPlaces = this.places[definition.first_round ?? ""] ?? [];
    return definition.questions.map((_, number) => earlierPlaces[fixed.continues[number]]);
  }

  /** Adds a contest with this first round, and returns its place. @param {RoundLink} link @param {boolean} isLaterVote */
  #addContest(link, isLaterVote) {
    const round = this.rounds[link.election];
    const contest = contestOf(round, link.question);
    const place = this.links.length;
    if (isLaterVote) this.#steps.push({ index: round.countedAt, place, step: { contest } });
    else this.contests.push(contest);
    this.links.push([link]);
    return place;
  }

  /** @param {RoundLink} link @param {number} place */
  #addFurtherRound(link, place) {
    const round = this.rounds[link.election];
    const contest = contestOf(round, link.question);
    if (round.fixed?.respelled.length) {
      const names = respellingsOf(round.fixed, link.question, namesIn(this.counts(place)), namesIn([contest]));
      this.respelled.set(link, names);
      this.#respell(place, names);
    }
    this.#steps.push({ index: round.countedAt, place, step: { question: place, contest } });
    this.links[place].push(link);
  }

  /** Adds the rulings and withdrawals of a round whose questions have their places. @param {CountedRound} round */
  #addRulings({ election, rulings, withdrawals = [] }) {
    for (const step of [...rulings, ...withdrawals]) {
      const place = this.places[election][step.question];
      if (place === undefined) continue; // The step is about an unopposed position.
      this.#steps.push({ index: step.index, until: step.until, place, step: { ...step, question: place } });
    }
  }

  /** Replaces the older spellings in all that a contest has had so far. @param {number} place @param {Names} names */
  #respell(place, names) {
    if (place in this.contests) this.contests[place] = respelledContest(this.contests[place], names);
    for (const logged of this.#steps) {
      if (logged.place === place) logged.step = respelledStep(logged.step, names);
    }
    const samePeople = [...names].filter(([oldName]) => personOf(this.oneOffice, oldName));
    this.oneOffice = joinedPeople(this.oneOffice, samePeople, allNames(Object.values(this.rounds)));
  }
}

/**
 * Finds the new spellings that take effect: those in which a new name takes the place of one that no longer stands.
 * @param {FixedRules} fixed @param {number} question @param {string[]} earlierNames @param {string[]} currentNames
 */
function respellingsOf(fixed, question, earlierNames, currentNames) {
  /** @type {Names} */
  const names = new Map();
  for (const name of currentNames) {
    if (earlierNames.includes(name)) continue;
    const oldName = formerName(fixed, question, name);
    if (earlierNames.includes(oldName) && !currentNames.includes(oldName)) names.set(oldName, name);
  }
  return names;
}

/** @param {CountedRound} round @param {number} number */
export function contestOf({ definition, tally, ballots, lacksQuorum, nominees }, number) {
  const question = definition.questions[number];
  const lot = drawLot(unhex(tally.lot), number, question.candidates.length);
  return new Contest(question, tally.questions[number], lot, ballots[number], lacksQuorum, nominees?.[number]);
}

/** Lists everybody who stood, once. @param {Contest[]} contests */
export function namesIn(contests) {
  const names = contests.flatMap(({ question, nominee }) => [...candidatesOf(question).values(), nominee]);
  return [...new Set(names)].filter(Boolean);
}

/** @param {CountedRound[]} rounds */
const allNames = (rounds) =>
  namesIn(rounds.flatMap((round) => round.definition.questions.map((_, number) => contestOf(round, number))));

/** Chooses the edition of the seating rules, by the first round that records or depends on one. @param {CountedRound[]} rounds */
function editionOf(rounds) {
  const decidingRound = rounds.find(({ fixed, definition }) => fixed || editionsCanDiffer(definition));
  return decidingRound && !decidingRound.fixed ? 1 : CURRENT;
}

/**
 * Finds who can hold only one office. Across a meeting, equal names are one person, and so are those that a vote lists
 * together.
 * @param {CountedRound[]} rounds
 */
function oneOfficeOf(rounds) {
  const rules = rounds.map(({ definition }) => definition.one_office ?? false);
  if (!rounds[0].fixed?.across_meeting) return rules[0];
  const listedPeople = rules.flatMap((rule) => (Array.isArray(rule) ? rule : []));
  return joinedPeople(true, listedPeople, allNames(rounds));
}
