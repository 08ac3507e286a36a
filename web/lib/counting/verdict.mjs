// From a count to a verdict: majority, "none of these", ties and quorum take away seats that the method gave.

import { baseOf, expressed } from "./condition-counts.mjs";
import { CONDITIONS, isByHeads, readShare } from "./conditions.mjs";
import { doubleMajority } from "./heads.mjs";
import { favoured, result, seatsOf } from "./method.mjs";
import { carriedOrNot, fewest } from "./motion.mjs";
import { traitsOf } from "./traits.mjs";

/**
 * `people`: how many `voters` have a valid ballot, and as { voters, weight } the `roll` at the close and all `members`.
 * Where both majorities are needed, it has the count by `heads`.
 */
export function decide(question, counted, people) {
  const isMotion = traitsOf(question.method).isMotion;
  if (!isMotion && !CONDITIONS.some((rule) => rule in question.rules)) return counted;
  const { of, abstention_ceiling: ceiling, abstentions_of: ceilingOf = "took_part" } = question.rules;
  const [by, { heads }] = [isByHeads(question) ? "heads" : "weight", people];
  let decided = (isMotion ? carriedOrNot : judgeElection)(question, counted, baseOf({ of, by }, counted, people));
  if (heads)
    decided = doubleMajority(decided, carriedOrNot(question, heads, baseOf({ of, by: "heads" }, heads, people)));
  if (ceiling) decided = withAbstentions(question, decided, baseOf({ of: ceilingOf, by }, counted, people));
  const quorum = quorumOf(question.rules, people, counted.ballots);
  if (!quorum) return decided;
  const spare = quorum.reached - quorum.needed;
  if (spare < 0) return { ...withoutQuorum(decided), quorum, margin: -spare };
  return { ...decided, quorum, margin: Math.min(decided.margin, spare + 1) };
}

function withoutQuorum(decided) {
  const voided = only(decided, [], "no_quorum");
  if (!voided.lists) return voided;
  return { ...voided, rounds: voided.rounds.map(untied), lists: voided.lists.map((list) => ({ ...list, seats: 0 })) };
}

function quorumOf({ quorum, quorum_by: by = "heads", quorum_of: of }, people, weight) {
  if (quorum === undefined) return null;
  const { voters, members = people.roll, decimals = 0 } = people;
  const roll = of === "members" ? members : people.roll;
  const one = by === "heads" ? 1 : 10 ** decimals;
  const needed =
    typeof quorum === "number" ? quorum * one : fewest(readShare(quorum), by === "heads" ? roll.voters : roll.weight);
  return { by, needed, reached: by === "heads" ? voters : weight };
}

function withAbstentions({ rules }, decided, whole) {
  const votes = decided.ballots - expressed(decided);
  const ceiling = Math.max(1, fewest(readShare(rules.abstention_ceiling), whole));
  const abstentions = { votes, ceiling };
  if (votes >= ceiling) return { ...only(decided, [], "undecided"), abstentions, margin: votes - ceiling + 1 };
  return { ...decided, abstentions, margin: Math.min(decided.margin, ceiling - votes) };
}

/** The result by majority, "none of these" and ties. `whole` is what the majority is a share of. */
export function judgeElection(question, counted, whole) {
  const { needs, none_of_these: none, ties = "lot", quota_required: needsQuota } = question.rules;
  let decided = { ...counted, verdict: counted.winners.length ? "elected" : "nobody" };
  // The count of lists leaves a tie open by itself.
  if (counted.lists) return counted.rounds[0].tie?.broken_by === "open" ? { ...decided, verdict: "tied" } : decided;
  if (needs) decided = byMajority(question, decided, whole);
  const isShort = decided.winners.length < seatsOf(question) && counted.ballots > counted.blank;
  if ((needsQuota || counted.conditions) && isShort) decided.verdict = "no_majority";
  const place = decided.winners.indexOf(none);
  if (place >= 0) {
    const margin = seatsOf(question) === 1 ? decided.margin : 0;
    decided = { ...only(decided, decided.winners.slice(0, place), "none_of_these"), margin };
  }
  return ties === "lot" ? decided : withoutLots(decided);
}

/** A runoff has gone on until two were left. It ends with the first round in which the winner has enough. */
function byMajority(question, counted, whole) {
  const { winners, ballots: total, blank } = counted;
  const needed = Math.max(1, fewest(readShare(question.rules.needs), whole));
  const lead = ({ votes, threshold }, option) => votes[option] - threshold;
  let rounds = counted.rounds.map((entry) => ({ ...entry, threshold: Math.max(entry.threshold, needed) }));
  const early = winners.length && rounds.slice(0, -1).find((entry) => lead(entry, winners[0]) >= 0);
  if (early) rounds = [...rounds.slice(0, early.round - 1), { ...untied(early), elected: winners, eliminated: [] }];
  const decided = { ...counted, ...result(question, { total, blank }, rounds, winners), whole };
  const leads = winners.map((winner) => lead(rounds.at(-1), winner));
  decided.margin = Math.min(decided.margin, ...leads.map((votes) => (votes < 0 ? -votes : votes + 1)));
  const staying = winners.filter((_, at) => leads[at] >= 0);
  return staying.length < seatsOf(question) && total > blank ? only(decided, staying, "no_majority") : decided;
}

/** Whoever the lot put before a loser loses the seat. The count ends there, unless others are elected later. */
export function withoutLots(counted) {
  const lucky = counted.rounds.map((entry) => (entry.tie?.broken_by === "lot" ? favoured(entry, counted.winners) : []));
  const firstOpen = lucky.findIndex((options) => options.length);
  if (firstOpen < 0) return counted;
  const opened = (entry, at) =>
    lucky[at].length ? { ...entry, tie: { ...entry.tie, chosen: [], broken_by: "open" } } : entry;
  const staying = counted.winners.filter((winner) => !lucky.flat().includes(winner));
  const { rounds, ...decided } = only({ ...counted, rounds: counted.rounds.map(opened) }, staying, "tied");
  const last = rounds.findLastIndex(({ elected }, at) => elected.length || at === firstOpen);
  return { ...decided, rounds: [...rounds.slice(0, last), { ...rounds[last], eliminated: [] }], margin: 0 };
}

/** The result in which only these stay elected. A tie that elected only others has decided nothing. */
function only(counted, winners, verdict) {
  const isGone = (option) => counted.winners.includes(option) && !winners.includes(option);
  const round = (entry) => {
    const chosen = entry.tie?.chosen ?? [];
    const isIdle = chosen.length && chosen.every((option) => isGone(option) && entry.elected.includes(option));
    return { ...(isIdle ? untied(entry) : entry), elected: entry.elected.filter((option) => !isGone(option)) };
  };
  return { ...counted, rounds: counted.rounds.map(round), winners, verdict };
}

const untied = ({ tie: _, ...entry }) => entry;
