// The counting methods by name, and the count of all questions.

import { resolve } from "../definitions/names.mjs";
import { compare, u32, xor } from "../format/bytes.mjs";
import { frameHash } from "../format/frame.mjs";
import { borda } from "./borda.mjs";
import { amongQualified, baseOf, countCondition, entitled } from "./condition-counts.mjs";
import { conditionsOf, isByHeads, isFor, listsConditions } from "./conditions.mjs";
import { irv } from "./irv.mjs";
import { LIST_FORMS } from "./list-rules.mjs";
import { majorityJudgement } from "./majority.mjs";
import { approval, cumulative, plurality } from "./marks.mjs";
import { meek } from "./meek.mjs";
import { motion } from "./motion.mjs";
import { countLists } from "./party-lists.mjs";
import { schulze } from "./schulze.mjs";
import { score } from "./score.mjs";
import { star } from "./star.mjs";
import { stv } from "./stv.mjs";
import { traitsOf } from "./traits.mjs";
import { decide } from "./verdict.mjs";
import { countWithout } from "./withdrawal.mjs";

export const METHODS = {
  plurality,
  approval,
  irv,
  stv,
  schulze,
  majority_judgement: majorityJudgement,
  score,
  meek,
  star,
  motion,
  borda,
  cumulative,
  closed_list: { ...LIST_FORMS.closed_list, count: countLists },
  open_list: { ...LIST_FORMS.open_list, count: countLists },
};

/** Numbers of candidates in the order drawn, the first preferred. */
export function drawLot(seed, question, candidates) {
  const drawn = Array.from({ length: candidates }, (_, number) => [
    number,
    frameHash("lot", seed, u32(question), u32(number)),
  ]);
  return drawn.sort(([, a], [, b]) => compare(a, b)).map(([number]) => number);
}

/** The XOR of the seeds of the valid ballots. */
export const lotSeed = (votes) => votes.reduce((seed, vote) => xor(seed, vote.seed), new Uint8Array(32));

/**
 * One result a question, from votes with `answers`, `weight` and `group`. A verdict may need the `roll`:
 * { voters, weight }, or a Map with that of each group. In a meeting it may need all `members`, in the same form.
 * `withdrawals` has the `question` and `option` of each candidate who has withdrawn.
 */
export function countQuestions(questions, votes, seed, roll = null, decimals = 0, members = roll, withdrawals = []) {
  return questions.map((question, number) => {
    const lot = drawLot(seed, number, question.candidates.length);
    const counted = votes.filter(({ group }) => isFor(question, group));
    const people = {
      voters: counted.length,
      roll: entitled(question, roll),
      members: entitled(question, members),
      decimals,
    };
    const turnout = question.groups.length && roll && { voters: people.voters, entitled: people.roll.voters };
    const withdrawn = withdrawals.filter((entry) => entry.question === number).map(({ option }) => option);
    const count = (scope) => countBallots(question, inScope(counted, number, scope), lot, withdrawn);
    const figures = (condition) => {
      const [part, { group }] = [count(condition), condition];
      const electorates = { roll: entitled(question, roll, group), members: entitled(question, members, group) };
      return countCondition(question, condition, part.rounds[0].votes, baseOf(condition, part, electorates), decimals);
    };
    if (listsConditions(question)) Object.assign(people, { conditions: conditionsOf(question).map(figures) });
    else if (question.rules.count_by === "both") Object.assign(people, { heads: count({ by: "heads" }) });
    const result = countQuestion(question, ballotsOf(question, votes, number), lot, people, withdrawn);
    return { ...result, ...(turnout && { turnout }) };
  });
}

/** The answers that the result's rounds count, each with its votes. */
export const ballotsOf = (question, votes, number) =>
  inScope(
    votes.filter(({ group }) => isFor(question, group)),
    number,
    { by: isByHeads(question) ? "heads" : "weight" },
  );

function inScope(votes, number, { by, group = "" }) {
  const counted = group ? votes.filter((vote) => vote.group === group) : votes;
  return grouped(by === "heads" ? counted.map((vote) => ({ ...vote, weight: 1 })) : counted, number);
}

export function countQuestion(question, given, lot, people = { voters: given.length, roll: null }, withdrawn = []) {
  const decimals = isByHeads(question) ? 0 : people.decimals;
  const counted = countBallots(question, given, lot, withdrawn, decimals, people.conditions);
  return decide(question, decimals ? { ...counted, decimals } : counted, people);
}

/**
 * The method's result, without a verdict.
 * @param {import("./conditions.mjs").ConditionCount[]} [conditions] Their figures, if the result lists them.
 */
export function countBallots(stated, given, lot, withdrawn = [], decimals = 0, conditions = undefined) {
  // The quorum is in whole votes, and the method counts without the point.
  const { option_quorum: quorum } = stated.rules;
  const question = quorum ? { ...stated, rules: { ...stated.rules, option_quorum: quorum * 10 ** decimals } } : stated;
  if (traitsOf(question.method).hasLists) return countLists(question, given, lot, withdrawn);
  const method = METHODS[question.method];
  const count = withdrawn.length
    ? (asked, ballots, order) => countWithout(method.count, asked, ballots, order, withdrawn)
    : method.count;
  // A candidate must do better than "none of these".
  const { none_of_these: none } = question.rules;
  const drawn = none === undefined ? lot : [none, ...lot.filter((option) => option !== none)];
  const { ballots, written } = question.writeIns ? resolve(question, given) : { ballots: given, written: null };
  const counted = {
    ...count(question, ballots, drawn),
    ...(written && { write_ins: written }),
    ...(conditions && { conditions }),
  };
  return conditions && !traitsOf(question.method).isMotion ? amongQualified(question, counted, drawn) : counted;
}

/** Equal answers are counted together. */
export function grouped(votes, number) {
  const given = new Map();
  for (const { answers, weight } of votes) {
    const name = JSON.stringify(answers[number]);
    given.set(name, [answers[number], (given.get(name)?.[1] ?? 0) + weight]);
  }
  return [...given.values()];
}
