// @ts-check
// How a further round differs from the one that the rules announced. The port of `counting/round_changes.py`.

import { conditionsOf, isByHeads, isFor, MAJORITY_RULES } from "../counting/conditions.mjs";
import { traitsOf } from "../counting/traits.mjs";
import { encode } from "../definitions/document.mjs";
import { compare, equal, fromUtf8, utf8 } from "../format/bytes.mjs";

/**
 * @import { Question } from "../seating/contest.mjs"
 * @import { SeatLimit } from "../counting/seat-rules.mjs"
 * @typedef {{kind: string, before: string[], after: string[], count: number}} RoundChange
 * @typedef {Map<string, {weight: number, decimals: number, group: string, key: Uint8Array}>} Roll
 */

/** If one rule of such a set differs, all of them are reported. */
const READ_TOGETHER = [MAJORITY_RULES, ["quorum", "quorum_by", "quorum_of"], ["abstention_ceiling", "abstentions_of"]];

/** @param {string} kind @param {string[]} before @param {string[]} after @returns {RoundChange[]} */
export const changed = (kind, before, after) =>
  before.length || after.length ? [{ kind, before, after, count: 0 }] : [];

/** @param {Record<string, number>} voters @returns {RoundChange[]} */
const counted = (voters) =>
  Object.entries(voters).flatMap(([kind, count]) => (count ? [{ kind, before: [], after: [], count }] : []));

/** @param {string[]} some @param {string[]} others */
const without = (some, others) => some.filter((name) => !others.includes(name));

/** Those on the roll who could answer the question. @param {Question} question @param {Roll} roll @returns {Roll} */
export const askedIn = (question, roll) =>
  new Map([...roll].filter(([, { weight, group }]) => weight && isFor(question, group)));

/** @param {Question} announced @param {Question} held */
export const wordingChanges = (announced, held) => [
  ...(held.text === announced.text ? [] : changed("text", [announced.text], [held.text])),
  ...(held.fullText === announced.fullText ? [] : changed("full_text", [announced.fullText], [held.fullText])),
];

/** @param {string} name */
const unaccented = (name) =>
  name
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[\u0300-\u036f]/g, "");

/**
 * The new names by the old ones, where only accents or case differ. Version 0.4 did not record who is who.
 * @param {string[]} earlier @param {string[]} held
 */
export function unrecordedRespellings(earlier, held) {
  const missing = new Map(without(earlier, held).map((name) => [unaccented(name), name]));
  /** @type {Map<string, string>} */
  const respelled = new Map();
  for (const name of without(held, earlier)) {
    const old = missing.get(unaccented(name));
    if (old) respelled.set(old, name);
  }
  return respelled;
}

/** @param {string[]} announced @param {string[]} held */
export const fieldChanges = (announced, held) => [
  ...changed("added", [], without(held, announced)),
  ...changed("removed", without(announced, held), []),
];

/** @param {Record<string, unknown>} announced @param {Record<string, unknown>} held */
export function ruleChanges(announced, held) {
  const [before, after] = [written(announced), written(held)];
  const differing = Object.keys({ ...before, ...after })
    .filter((rule) =>
      (READ_TOGETHER.find((set) => set.includes(rule)) ?? [rule]).some((own) => before[own] !== after[own]),
    )
    .sort();
  return ["threshold", "rules"].flatMap((kind) => {
    const rules = differing.filter((rule) => MAJORITY_RULES.includes(rule) === (kind === "threshold"));
    const [old, now] = [before, after].map((side) => rules.flatMap((rule) => side[rule] ?? []));
    return changed(kind, old, now);
  });
}

/**
 * Returns the rule for ties that counts as announced. A runoff that no longer needs a majority may allow a ruling.
 * @param {Question} announced @param {Question} held @param {Question} previousRound
 */
export function announcedTies(announced, held, previousRound) {
  const losesMajority = conditionsOf(previousRound).length > 0 && conditionsOf(announced).length === 0;
  const { ties } = announced.rules;
  return losesMajority && ties === "open" && held.rules.ties === "decide" ? "decide" : ties;
}

/** All that decides how it is answered and counted, whatever the order of its candidates. @param {Question} question */
export function rulesOf({ method, maxChoices, grades, writeIns, groups, options, candidates, rules }) {
  /** @param {SeatLimit} limit */
  const sorted = (limit) => ({ ...limit, candidates: [...limit.candidates].sort((a, b) => compare(utf8(a), utf8(b))) });
  return {
    ...rules,
    method,
    max_choices: maxChoices,
    grades,
    write_ins: writeIns,
    groups,
    seats: rules.seats ?? 1,
    limits: rules.limits?.map(sorted),
    none_of_these: candidates[rules.none_of_these],
    drop_in_round_1: candidates[rules.drop_in_round_1],
    answers: traitsOf(method).isMotion && options,
  };
}

/** @param {Record<string, unknown>} rules @returns {Record<string, string>} */
function written(rules) {
  const given = Object.entries(rules).filter(
    ([, value]) => value && (typeof value !== "object" || Object.keys(value).length),
  );
  return Object.fromEntries(
    given.map(([rule, value]) => [rule, `${rule}: ${typeof value === "string" ? value : fromUtf8(encode(value))}`]),
  );
}

/**
 * Up to version 0.4 a round gave its voters new ids, so that only their numbers can be compared.
 * @param {[Question, Question]} questions The earlier one first. @param {[Roll, Roll]} rolls @param {boolean} hasSameIds
 */
export function voterChanges(questions, rolls, hasSameIds) {
  const [before, now] = questions.map((question, at) => askedIn(question, rolls[at]));
  /** @param {string} group */
  const matters = (group) =>
    group &&
    questions.every((question) =>
      conditionsOf(question).some((/** @type {{group: string}} */ own) => own.group === group),
    );
  const isWeighed = !questions.some(isByHeads);
  let [kept, others] = [0, 0];
  for (const [id, voter] of now) {
    const old = before.get(id);
    if (!old) continue;
    kept += 1;
    const hasMoved = old.group !== voter.group && [old.group, voter.group].some(matters);
    const hasOtherWeight = isWeighed && (old.weight !== voter.weight || old.decimals !== voter.decimals);
    others += Number(hasMoved || hasOtherWeight || !equal(old.key, voter.key));
  }
  const same = hasSameIds ? kept : Math.min(before.size, now.size);
  return counted({ voters_added: now.size - same, voters_removed: before.size - same, voters_changed: others });
}

/** Those present vote in a meeting, so the chair can change only who is excluded. @param {{excluded?: {id: string}[]}[]} meetings */
export function exclusionChanges(...meetings) {
  const [before, now] = meetings.map(({ excluded = [] }) => excluded.map(({ id }) => id));
  return counted({ voters_added: without(before, now).length, voters_removed: without(now, before).length });
}
