// @ts-check
// From what the committee types about paper ballots to the batches that are recorded, and back. It uses no DOM.

import { isFor } from "../../lib/counting/conditions.mjs";
import { FORMS, OVERVOTED } from "../../lib/counting/forms.mjs";
import { NO_NUMBER } from "../../lib/counting/limits.mjs";
import { listNumbers, listsOf, markable, membersOf, perCandidate } from "../../lib/counting/list-rules.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { normalForm } from "../../lib/definitions/names.mjs";
import { isAnswer } from "../../lib/format/paper.mjs";

/**
 * @import { Answer, Batch, QuestionCount } from "../../lib/format/paper.mjs"
 * @typedef {Member & {units: number, slip?: boolean}} Voter
 * @typedef {{id: string, number: string | null, name: string | null, email: string | null, weight: number,
 *   group: string}} Member Ticked off or not.
 * @typedef {{key: string, voters: Voter[]}} Pile Members whose ballots are entered together.
 * @typedef {object} Typed What was typed for one pile and one question.
 * @property {Record<string, string>} cells By `cellOf` a mark, "blank" or "spoilt": totals, or the next single ballot.
 * @property {(Answer | null)[]} ballots The single ballots so far. Null is a spoilt one.
 * @property {string[]} names Those that were written in, in their normal form.
 * @property {string} [noted] Of a raised hand: the cells that the servers last had.
 */

/** `cell` is the one to blame, and `key` that of the message. */
export class Fault extends Error {
  /** @param {string} cell @param {string} key @param {Record<string, number>} [values] */
  constructor(cell, key, values = {}) {
    super(key);
    this.cell = cell;
    this.key = key;
    this.values = values;
  }
}

/** @returns {Typed} */
export const nothingTyped = () => ({ cells: {}, ballots: [], names: [] });

/** @param {any} question As a definition has it, like all questions here. */
export const takesTotals = ({ method }) => traitsOf(method).ticks;
/** @param {any} question */
export const isSingleChoice = (question) => takesTotals(question) && question.maxChoices === 1;
/** Tells whether one ballot's answer is a set of ticks, and needs no numbers. @param {any} question */
export const isAnsweredByTicks = (question) =>
  isSingleChoice(question) || (takesTotals(question) && !traitsOf(question.method).repeatsMarks);
/** @param {any} question */
export const formOf = ({ method }) => FORMS[/** @type {keyof typeof FORMS} */ (method)].form;

/** @param {number | string} mark */
export const cellOf = (mark) => (typeof mark === "string" ? `name-${encodeURIComponent(mark)}` : String(mark));

/** Returns each list's name with the numbers that can be marked on it, as the paper has them. @param {any} question */
export function marksByList(question) {
  const offered = markable(question);
  const numbers = listNumbers(question);
  const members = membersOf(question);
  return listsOf(question).map(({ name }, place) => ({
    name,
    marks: [numbers[place], ...members[place]].filter((mark) => offered.includes(mark)),
  }));
}

/** Returns the numbers that can be marked, in the order of the paper. @param {any} question @returns {number[]} */
export const optionsOf = (question) =>
  traitsOf(question.method).hasLists
    ? marksByList(question).flatMap(({ marks }) => marks)
    : [...question.options.keys()];

/** Options by number, and written names. @param {any} question @param {Typed} typed @returns {Answer} */
export const marksOf = (question, { names }) => [
  ...optionsOf(question),
  ...new Set([...question.declared.map(normalForm), ...names]),
];

/** @param {{units: number, group: string}} voter */
export const classOf = ({ units, group }) => `${units}-${encodeURIComponent(group)}`;

/** As `Map.groupBy`, which browsers of 2022 lack. @template T @param {T[]} items @param {(item: T) => string} keyOf */
function groupBy(items, keyOf) {
  /** @type {Map<string, T[]>} */
  const groups = new Map();
  for (const item of items) if (!groups.get(keyOf(item))?.push(item)) groups.set(keyOf(item), [item]);
  return [...groups];
}

/** @template {Voter} V @param {V[]} voters @param {(voter: V) => boolean} isAlone Whether the member's ballot is entered by itself. */
export function pilesOf(voters, isAlone) {
  /** @param {V} voter */
  const keyOf = (voter) => (voter.slip ? `slips-${classOf(voter)}` : isAlone(voter) ? voter.id : classOf(voter));
  return groupBy(voters, keyOf).map(([key, members]) => ({ key, voters: members }));
}

/** Null for an empty cell. Throws Fault. @param {Typed} typed @param {string} cell */
function numberIn({ cells }, cell) {
  const text = (cells[cell] ?? "").trim();
  if (text && !/^\d{1,6}$/.test(text)) throw new Fault(cell, "paper.fault.number");
  return text ? Number(text) : null;
}

/**
 * Ballots with these totals. The marks are dealt out in turn, so that no ballot has too many of one. Throws Fault.
 * @param {any} question @param {Typed} typed @param {number} count So many members are in the pile.
 */
function fromTotals(question, typed, count) {
  const marks = marksOf(question, typed);
  const totals = marks.map((mark) => numberIn(typed, cellOf(mark)) ?? 0);
  const [blank, spoilt] = ["blank", "spoilt"].map((cell) => numberIn(typed, cell) ?? 0);
  const [marked, sum] = [count - blank - spoilt, totals.reduce((all, total) => all + total, 0)];
  const found = sum + blank + spoilt;
  const first = cellOf(marks[0]);
  if (count === 1 && !found) throw new Fault(first, "paper.fault.choose", { found, count });
  if (question.maxChoices === 1 && sum !== marked) throw new Fault(first, "paper.fault.sum", { found, count });
  if (marked < 0) throw new Fault("blank", "paper.fault.sum", { found: blank + spoilt, count });
  const { repeatsMarks } = traitsOf(question.method);
  const cap = repeatsMarks ? perCandidate(question) : 1;
  const high = totals.findIndex((total) => total > marked * cap);
  if (high >= 0 && cap > 1) throw new Fault(cellOf(marks[high]), "paper.fault.cap", { most: marked * cap, cap });
  if (high >= 0) throw new Fault(cellOf(marks[high]), "paper.fault.high", { marked });
  const most = marked * question.maxChoices;
  if (sum < marked || sum > most) throw new Fault(first, "paper.fault.marks", { found: sum, marked, most });
  /** @type {Answer[]} */
  const answers = Array.from({ length: marked }, () => []);
  const dealt = marks.flatMap((mark, at) => Array(totals[at]).fill(mark));
  if (repeatsMarks) dealt.sort((lower, higher) => lower - higher);
  for (const [turn, mark] of dealt.entries()) answers[turn % marked].push(mark);
  if (!answers.every((answer) => isAnswer(question, answer))) throw new Fault("0", "paper.fault.written");
  return [...answers, ...Array(blank).fill([]), ...Array(spoilt).fill(null)];
}

/** The single ballot that is in the cells. Throws Fault. @param {any} question @param {Typed} typed @returns {Answer} */
export function typedBallot(question, typed) {
  const marks = marksOf(question, typed);
  const numbers = marks.map((mark) => numberIn(typed, cellOf(mark)));
  if (numbers.every((number) => number === null)) throw new Fault("0", "paper.fault.empty");
  if (formOf(question) === "list") return ranking(question, marks, numbers);
  /** @param {number | null} number */
  const isWrong = (number) => number !== null && !isAnswer(question, Array(marks.length).fill(number));
  if (numbers.some(isWrong)) throw new Fault(String(numbers.findIndex(isWrong)), "paper.fault.range");
  return numbers.map((number) => number ?? NO_NUMBER);
}

/** Only instant runoff has rules for skipped and shared ranks. @param {any} question @param {Answer} marks @param {(number | null)[]} ranks */
function ranking(question, marks, ranks) {
  const wrong = ranks.findIndex((rank) => rank !== null && (rank < 1 || rank > question.maxChoices));
  if (wrong >= 0) throw new Fault(cellOf(marks[wrong]), "paper.fault.rank", { most: question.maxChoices });
  const places = Array.from({ length: Math.max(...ranks.map(Number)) }, (_, place) =>
    marks.filter((_, at) => ranks[at] === place + 1),
  );
  const shared = places.find((place) => place.length > 1);
  if (shared && !traitsOf(question.method).keepsSpoiltRanks) throw new Fault(cellOf(shared[1]), "paper.fault.shared");
  const kept = places.filter((place) => place.length || traitsOf(question.method).keepsSpoiltRanks);
  const answer = kept.map((place) => (place.length > 1 ? OVERVOTED : (place[0] ?? NO_NUMBER)));
  if (!isAnswer(question, answer)) throw new Fault("0", "paper.fault.written");
  return answer;
}

/** One ballot for each member of the pile who may answer. Throws Fault. @param {any} question @param {Typed} typed @param {Pile} pile @returns {(Answer | null)[]} */
export function ballotsOf(question, typed, { voters }) {
  if (!isFor(question, voters[0].group)) return [];
  if (takesTotals(question)) return fromTotals(question, typed, voters.length);
  const values = { found: typed.ballots.length, count: voters.length };
  if (values.found !== values.count) throw new Fault("0", "paper.fault.sum", values);
  return typed.ballots;
}

/** Sorted, so that it does not tell in which order the ballots lay. @param {(Answer | null)[]} ballots @returns {QuestionCount} */
function questionCount(ballots) {
  const texts = ballots.filter(Boolean).map((answer) => JSON.stringify(answer));
  const answers = groupBy(texts.sort(), String).map(([text, same]) => ({
    answer: JSON.parse(text),
    ballots: same.length,
  }));
  return { answers, spoilt: ballots.filter((answer) => answer === null).length };
}

/**
 * In a secret vote, members of one weight and group share a batch, also if their ballots were entered one by one.
 * @param {(Pile & {ballots: (Answer | null)[][]})[]} piles With their ballots for each question. @param {boolean} isNamed
 * @returns {Batch[]}
 */
export function batchesOf(piles, isNamed) {
  return groupBy(piles, (pile) => (isNamed ? pile.key : classOf(pile.voters[0]))).map(([, parts]) => ({
    voters: parts.flatMap(({ voters }) => voters.map(({ id }) => id)).sort(),
    weight: parts[0].voters[0].units,
    group: parts[0].voters[0].group,
    questions: parts[0].ballots.map((_, at) => questionCount(parts.flatMap(({ ballots }) => ballots[at]))),
  }));
}

/** What would have been typed for this count. @param {any} question @param {QuestionCount} count @returns {Typed} */
export function typedFor(question, { answers, spoilt }) {
  const names = [...new Set(answers.flatMap(({ answer }) => answer.filter((mark) => typeof mark === "string")))];
  if (!takesTotals(question)) {
    const ballots = answers.flatMap(({ answer, ballots: count }) => Array(count).fill(answer));
    return { cells: {}, ballots: [...ballots, ...Array(spoilt).fill(null)], names };
  }
  /** @type {Record<string, string>} */
  const cells = spoilt ? { spoilt: String(spoilt) } : {};
  for (const { answer, ballots } of answers)
    for (const cell of answer.length ? answer.map(cellOf) : ["blank"])
      cells[cell] = String(Number(cells[cell] ?? 0) + ballots);
  return { cells, ballots: [], names };
}
