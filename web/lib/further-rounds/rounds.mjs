// @ts-check
// An election and its further rounds end in one decision for each contest. The port of `counting/rounds.py`.

import { drawLot } from "../counting/index.mjs";
import { candidatesOf } from "../counting/seat-rules.mjs";
import { traitsOf } from "../counting/traits.mjs";
import { personOf } from "../definitions/one-office.mjs";
import { unhex } from "../format/bytes.mjs";
import { Contest } from "../seating/contest.mjs";
import { decideElection } from "../seating/decision.mjs";
import { CURRENT, editionsCanDiffer } from "../seating/editions.mjs";
import { joinedPeople, respelledContest, respelledStep } from "./respelling.mjs";

/**
 * @import { OneOffice } from "../definitions/one-office.mjs"
 * @import { Ballots, Question } from "../seating/contest.mjs"
 * @import { Decision, Ruling, Step, Withdrawal } from "../seating/decision-types.mjs"
 * @typedef {{way?: string, organiser_key?: string}} Signed
 * @typedef {{election: string, question: number}} RoundLink
 * @typedef {{index: number, until?: number}} Logged In force between these two entries of the log.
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
 * @property {number} countedAt An index in the log, like the next.
 * @property {number} [openedAt]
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

/** @param {FixedRules} fixed @param {number} question @param {string} name */
export const formerName = ({ respelled }, question, name) =>
  respelled.find(([number, [, now]]) => number === question && now === name)?.[1][0] ?? name;

/**
 * Groups the elections that are decided together: the rounds of one, or a meeting's votes with one office each.
 * @template {Omit<CountedRound, "tally" | "ballots">} R @param {R[]} rounds @returns {R[][]}
 */
export function chained(rounds) {
  /** @type {Map<string, R[]>} */
  const chains = new Map();
  /** @type {Map<string | undefined, {definition: Signed, chain: string}>} */
  const valid = new Map();
  for (const round of [...rounds].sort((a, b) => a.countedAt - b.countedAt)) {
    const { definition } = round;
    let chain = round.election;
    if (!round.isAnnulled) {
      const earlier = valid.get(definition.first_round);
      if (earlier && continues(definition, earlier.definition)) chain = earlier.chain;
      else if (round.fixed?.across_meeting && definition.meeting) chain = definition.meeting.id;
      valid.set(round.election, { definition, chain });
    }
    chains.set(chain, [...(chains.get(chain) ?? []), round]);
  }
  return [...chains.values()];
}

/** The input of one decision. It numbers the contests of all its elections. */
export class Chain {
  /** A meeting's later votes bring theirs as steps. @type {Contest[]} */
  contests = [];
  /** For each election, the contests of its questions. @type {Record<string, number[]>} */
  places = {};
  /** The rounds of each contest. @type {RoundLink[][]} */
  links = [];
  /** @type {Map<RoundLink, Map<string, string>>} */
  respelled = new Map();
  /** @type {(Logged & {place: number, step: Step})[]} */
  #steps = [];

  /** @param {CountedRound[]} rounds In the order of their counts. */
  constructor(rounds) {
    this.rounds = Object.fromEntries(rounds.map((round) => [round.election, round]));
    const deciding = rounds.find(({ fixed, definition }) => fixed || editionsCanDiffer(definition));
    this.edition = deciding && !deciding.fixed ? 1 : CURRENT;
    this.oneOffice = oneOfficeOf(rounds);
    for (const round of rounds) this.#add(round);
  }

  /** One for each contest, as it stood just before this entry. @returns {Decision[]} */
  decide(before = Infinity, edition = this.edition) {
    const steps = this.#inForce(before).map(({ step }) => step);
    const decisions = decideElection(this.contests, steps, this.oneOffice, { edition });
    return decisions.map((decision, place) => ({ ...decision, rounds: this.links[place] }));
  }

  /** The rounds of one contest that were counted before this entry. @param {number} place @returns {Contest[]} */
  counts(place, before = Infinity) {
    const own = this.#inForce(before).filter((logged) => logged.place === place);
    return [
      ...this.contests.slice(place, place + 1),
      ...own.flatMap(({ step }) => ("contest" in step ? [step.contest] : [])),
    ];
  }

  /** @param {number} index */
  tieRuledAt(index) {
    const step = this.#steps.find((logged) => logged.index === index)?.step;
    return step && "kind" in step && step.kind === "tie" ? step : undefined;
  }

  /** The rounds of a contest, and of all that "one office each" connects it with. @param {number} place @param {number} before */
  related(place, before) {
    const people = this.links
      .map((_, at) => this.counts(at, before))
      .map((counts) => (counts[0]?.question.rules.things ? [] : namesIn(counts)))
      .map((names) => names.flatMap((name) => personOf(this.oneOffice, name) ?? []));
    const group = new Set([place]);
    for (const member of group)
      for (const [other, own] of people.entries())
        if (own.some((person) => people[member].includes(person))) group.add(other);
    return [...group].flatMap((member) => this.links[member]);
  }

  /** @param {number} before */
  #inForce(before) {
    return this.#steps
      .filter(({ index, until = Infinity }) => index < before && before <= until)
      .sort((a, b) => a.index - b.index);
  }

  /** @param {CountedRound} round */
  #add(round) {
    const { election, countedAt: index, fixed, rulings, withdrawals = [] } = round;
    const isFirst = !this.links.length;
    const places = this.#continued(round).map((earlier, question) => {
      const [link, contest] = [{ election, question }, contestOf(round, question)];
      const place = earlier ?? this.links.push([]) - 1;
      if (earlier !== undefined) {
        if (fixed?.respelled.length) this.#respell(fixed, place, link, contest);
        this.#steps.push({ index, place, step: { question: place, contest } });
      } else if (fixed && !isFirst) this.#steps.push({ index, place, step: { contest } });
      else this.contests.push(contest);
      this.links[place].push(link);
      return place;
    });
    this.places[election] = places;
    for (const step of [...rulings, ...withdrawals]) {
      const place = places[step.question]; // There is none for an unopposed position.
      if (place !== undefined)
        this.#steps.push({ index: step.index, until: step.until, place, step: { ...step, question: place } });
    }
  }

  /** For each of its questions, the contest that it continues. @param {CountedRound} round @returns {(number | undefined)[]} */
  #continued({ definition: { questions, first_round: named = "" }, fixed, countedAt }) {
    if (fixed) return questions.map((_, number) => this.places[named]?.[fixed.continues[number]]);
    const earlier = this.contests.map(({ question }) => question);
    const hasTwins = new Set(earlier.map(({ text }) => text)).size < earlier.length;
    const inOrder = hasTwins ? unsettledFirst(this.decide(countedAt)) : [...earlier.keys()];
    const free = new Map(inOrder.map((at) => [at, earlier[at]]));
    return questions.map((question) => {
      const place = matchedByText(question, free);
      if (place !== undefined) free.delete(place);
      return place;
    });
  }

  /**
   * The newest spelling of a name replaces the older one in all that came before.
   * @param {FixedRules} fixed @param {number} place @param {RoundLink} link @param {Contest} contest
   */
  #respell(fixed, place, link, contest) {
    const [known, standing] = [namesIn(this.counts(place)), namesIn([contest])];
    /** @type {[string, string][]} */
    const pairs = standing
      .filter((name) => !known.includes(name))
      .map((name) => [formerName(fixed, link.question, name), name]);
    const names = new Map(pairs.filter(([old]) => known.includes(old) && !standing.includes(old)));
    this.respelled.set(link, names);
    this.contests = this.contests.map((own, at) => (at === place ? respelledContest(own, names) : own));
    for (const logged of this.#steps) if (logged.place === place) logged.step = respelledStep(logged.step, names);
    const same = [...names].filter(([old]) => personOf(this.oneOffice, old));
    this.oneOffice = joinedPeople(this.oneOffice, same, allNames(Object.values(this.rounds)));
  }
}

/** @param {CountedRound} round @param {number} number */
export function contestOf({ definition, tally, ballots, lacksQuorum, nominees }, number) {
  const question = definition.questions[number];
  const lot = drawLot(unhex(tally.lot), number, question.candidates.length);
  return new Contest(question, tally.questions[number], lot, ballots[number], lacksQuorum, nominees?.[number]);
}

/** Everybody who stood, once. @param {Contest[]} contests */
export const namesIn = (contests) =>
  [...new Set(contests.flatMap(({ question, nominee }) => [...candidatesOf(question).values(), nominee]))].filter(
    Boolean,
  );

/** @param {CountedRound[]} rounds */
const allNames = (rounds) =>
  namesIn(rounds.flatMap((round) => round.definition.questions.map((_, number) => contestOf(round, number))));

/** Across a meeting, equal names are one person, and so are those that a vote lists together. @param {CountedRound[]} rounds */
function oneOfficeOf(rounds) {
  const rules = rounds.map(({ definition }) => definition.one_office ?? false);
  if (!rounds[0].fixed?.across_meeting) return rules[0];
  return joinedPeople(
    true,
    rules.flatMap((rule) => (Array.isArray(rule) ? rule : [])),
    allNames(rounds),
  );
}

// Rounds that do not say what they continue, as all did up to version 0.4.

/** The questions' numbers. Their order matters only where two have the same text. @param {Decision[]} decisions */
function unsettledFirst(decisions) {
  const isOpen = decisions.map(({ open_seats: open, verdict }) => open > 0 || ["tied", "undecided"].includes(verdict));
  return [...decisions.keys()].sort((a, b) => Number(isOpen[b]) - Number(isOpen[a]));
}

/**
 * The earlier question with the same text, or else the only one that shares a candidate with it.
 * @param {Question} question @param {Map<number, Question>} earlier @returns {number | undefined}
 */
function matchedByText(question, earlier) {
  const alike = [...earlier].filter(
    ([, { method }]) => traitsOf(method).isMotion === traitsOf(question.method).isMotion,
  );
  const names = [...candidatesOf(question).values()];
  const sameText = alike.filter(([, { text }]) => text === question.text);
  const sharing = alike.filter(([, other]) => [...candidatesOf(other).values()].some((name) => names.includes(name)));
  const found = sameText.find((entry) => sharing.includes(entry)) ?? sameText[0];
  return (found ?? (sharing.length === 1 ? sharing[0] : undefined))?.[0];
}
