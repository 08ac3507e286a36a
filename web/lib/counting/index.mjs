// The counting methods by name, and the count of all questions.

import { resolve } from "../definitions/names.mjs";
import { compare, u32, xor } from "../format/bytes.mjs";
import { frameHash } from "../format/frame.mjs";
import { borda } from "./borda.mjs";
import { isFor } from "./conditions.mjs";
import { irv } from "./irv.mjs";
import { majorityJudgement } from "./majority.mjs";
import { approval, plurality } from "./marks.mjs";
import { meek } from "./meek.mjs";
import { motion } from "./motion.mjs";
import { schulze } from "./schulze.mjs";
import { score } from "./score.mjs";
import { star } from "./star.mjs";
import { stv } from "./stv.mjs";
import { decide } from "./verdict.mjs";
import { countWithout } from "./withdrawal.mjs";

export { MOST_POINTS } from "./method.mjs";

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
    const { count_by: by = "weight" } = question.rules;
    const heads =
      by === "weight"
        ? null
        : grouped(
            counted.map((vote) => ({ ...vote, weight: 1 })),
            number,
          );
    if (by === "both") Object.assign(people, { heads: motion.count(question, heads) });
    const withdrawn = withdrawals.filter((entry) => entry.question === number).map(({ option }) => option);
    const result = countQuestion(question, by === "heads" ? heads : grouped(counted, number), lot, people, withdrawn);
    return { ...result, ...(turnout && { turnout }) };
  });
}

/** Those on the roll who may answer the question. */
function entitled(question, roll) {
  if (!(roll instanceof Map)) return roll;
  const parts = [...roll].filter(([group]) => isFor(question, group));
  const sum = (name) => parts.reduce((total, [, part]) => total + part[name], 0);
  return { voters: sum("voters"), weight: sum("weight") };
}

export function countQuestion(question, given, lot, people = { voters: given.length, roll: null }, withdrawn = []) {
  const decimals = question.rules.count_by === "heads" ? 0 : people.decimals;
  const counted = countBallots(question, given, lot, withdrawn, decimals);
  return decide(question, decimals ? { ...counted, decimals } : counted, people);
}

/** The method's result, without a verdict. */
export function countBallots(stated, given, lot, withdrawn = [], decimals = 0) {
  // The quorum is in whole votes, and the method counts without the point.
  const { option_quorum: quorum } = stated.rules;
  const question = quorum ? { ...stated, rules: { ...stated.rules, option_quorum: quorum * 10 ** decimals } } : stated;
  const method = METHODS[question.method];
  const count = withdrawn.length
    ? (asked, ballots, order) => countWithout(method.count, asked, ballots, order, withdrawn)
    : method.count;
  // A candidate must do better than "none of these".
  const { none_of_these: none } = question.rules;
  const drawn = none === undefined ? lot : [none, ...lot.filter((option) => option !== none)];
  if (!question.writeIns) return count(question, given, drawn);
  const { ballots, written } = resolve(question, given);
  return { ...count(question, ballots, drawn), write_ins: written };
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
