// A motion: yes, no and perhaps abstain, and a share that must be yes.

import { readShare } from "./conditions.mjs";
import { FORMS } from "./forms.mjs";
import { result, roundEntry, sorted } from "./method.mjs";

/** The fewest that are this share of so many. */
export function fewest({ isMore, part, whole }, votes) {
  const exactly = BigInt(votes) * BigInt(part);
  return Number(exactly / BigInt(whole)) + Number(isMore || exactly % BigInt(whole) > 0n);
}

export const motion = {
  ...FORMS.motion,
  /** The votes alone: `verdict.mjs` makes a result of them. */
  count(question, ballots) {
    const given = sorted(ballots);
    const votes = new Map(question.options.map((_, option) => [option, 0]));
    for (const [[option], weight] of given.marked) votes.set(option, votes.get(option) + weight);
    return result(question, given, [roundEntry(1, votes)], []);
  },
};

/** The result by the majority alone. `whole` is what that is a share of. */
export function carriedOrNot({ rules }, counted, whole) {
  const [entry] = counted.rounds;
  const { 0: yes, 1: no } = entry.votes;
  const share = readShare(rules.needs ?? ">1/2");
  const least = Math.max(1, fewest(share, whole));
  const majority = least + Number(2 * share.part >= share.whole && 2 * least === yes + no);
  const threshold = Math.max(majority, (rules.min_yes ?? 0) * 10 ** (counted.decimals ?? 0));
  const isTied = rules.ties && yes > 0 && yes === no && yes === threshold - 1;
  const failed = isTied ? ["tied", [], 0] : ["not_carried", [], threshold - yes];
  const [verdict, winners, margin] = yes < threshold ? failed : ["carried", [0], yes - threshold + 1];
  return { ...counted, rounds: [{ ...entry, threshold, elected: winners }], winners, margin, verdict, whole };
}
