// @ts-check
// Builds the record of a result from what the audit counted in this browser.

import { outcomeOf } from "../lib/counting/outcome.mjs";
import { candidatesOf } from "../lib/counting/seat-rules.mjs";
import { fillsVacancy, lastRecounts } from "../lib/statements/decision.mjs";
import { hasShares, signedCount, winnersOf } from "../lib/statements/record.mjs";

/**
 * @import { Decision, ResultRecord, Tally } from "../lib/statements/record.mjs"
 * @typedef {{index: number, kind: string, text: string}} Correction
 * @typedef {Omit<import("#api").Schemas["RulingView"], "taken_back"> & {index: number, taken_back: string}} Ruling
 * @typedef {{election: string, rounds?: ResultRecord["rounds"], rulings: Ruling[]}} Audited
 * @typedef {{corrections: Correction[], meeting?: string, hasQuorum: boolean | null, exposedByReentry: boolean,
 *   openedAt: number, amendments: string[], lostPeriods: import("#api").Schemas["LostPeriod"][],
 *   allowsDoubleVotes: boolean}} Circumstances
 * @typedef {ResultRecord & Circumstances & {tally: Tally, audited: Audited}} Checked
 */

/**
 * @param {Checked} election @param {Checked[]} elections All that were checked, with its other rounds and amendments.
 * @returns {ResultRecord}
 */
export function recordOf(election, elections) {
  const { tally, corrections, decision, meeting, audited } = election;
  const byId = new Map(elections.map((checked) => [checked.audited.election, checked]));
  const rounds = carriedRounds(election).flatMap((link) => byId.get(link.election) ?? []);
  const links = (decision ?? []).flatMap((decided) => decided.rounds ?? []);
  const allRounds = [...new Set([election, ...links.flatMap((link) => byId.get(link.election) ?? [])])];
  allRounds.sort((first, second) => first.openedAt - second.openedAt);
  return {
    ...election,
    poll: {
      has_shares: hasShares(tally),
      has_quorum: election.hasQuorum,
      exposed_by_reentry: election.exposedByReentry,
      lost_periods: allRounds.flatMap((round) => round.lostPeriods),
      allowed_double_votes: allRounds.some((round) => round.allowsDoubleVotes),
    },
    annulled: annulmentOf(election),
    amended: rounds.some((motion) => followsAmendment(motion, byId)),
    rounds: audited.rounds,
    rulings: rulingsOn(election, byId),
    vacant_seats: decision?.map((decided) => vacantSeatsOf(decided, byId)),
    basis: decision?.map((decided, number) => basisOf(election, number, decided, byId)),
    notices: standingNotices(corrections),
    in_meeting: Boolean(meeting),
  };
}

/** @param {Checked} election */
const annulmentOf = ({ corrections }) => corrections.find(({ kind }) => kind === "annulled")?.text;

/** Returns the rounds in which a motion was put, if a vote has carried one. @param {Checked} election */
const carriedRounds = ({ decision }) =>
  (decision ?? []).flatMap(({ verdict, rounds = [] }) => (verdict === "carried" ? rounds : []));

/**
 * Tells whether an amendment that stands was carried in a round that opened before this round of a motion.
 * @param {Checked} motion @param {Map<string, Checked>} byId
 */
function followsAmendment({ amendments, openedAt }, byId) {
  return amendments
    .flatMap((id) => byId.get(id) ?? [])
    .filter((amendment) => !annulmentOf(amendment))
    .flatMap(({ decision }) => decision ?? [])
    .flatMap(({ verdict, rounds = [] }) => (verdict === "carried" ? rounds.slice(-1) : []))
    .some((last) => (byId.get(last.election)?.openedAt ?? Infinity) < openedAt);
}

/**
 * The seats that were left off the ballot of this contest. See `vacant_seats_of` in `reports/record.py`.
 * @param {Decision} decision @param {Map<string, Checked>} byId
 */
function vacantSeatsOf({ rounds: [first] = [] }, byId) {
  const firstRound = byId.get(first.election);
  if (!firstRound) return 0;
  const { questions, unopposed = [] } = firstRound;
  const question = questions[first.question];
  const vacancies = unopposed.filter(({ position, decision }) => position === question.text && !decision.order?.length);
  const alike = questions.filter(({ text }) => text === question.text);
  const short = alike.filter(
    ({ rules = {}, ...other }) =>
      alike.length === 1 || candidatesOf({ ...other, rules }).size <= Number(rules.seats ?? 1),
  );
  return (short.length === vacancies.length && vacancies[short.indexOf(question)]?.decision.open_seats) || 0;
}

/** Those of all rounds, in the order in which they were made. @param {Checked} election @param {Map<string, Checked>} byId */
function rulingsOn({ decision, unopposed = [] }, byId) {
  const decisions = [...(decision ?? []), ...unopposed.map((position) => position.decision)];
  const links = decisions.flatMap(({ rounds = [] }, number) => rounds.map((link) => ({ ...link, number })));
  const rulings = links.flatMap(({ election, question, number }) =>
    (byId.get(election)?.audited.rulings ?? [])
      .filter((ruling) => ruling.question === question)
      .map((ruling) => ({
        ...ruling,
        question: number,
        taken_back: ruling.taken_back ? { reason: ruling.taken_back, by: "", at: null } : null,
      })),
  );
  return rulings.sort((first, second) => first.index - second.index);
}

/** @param {Checked} election @param {number} number @param {Decision} decision @param {Map<string, Checked>} byId */
function basisOf(election, number, decision, byId) {
  const { rounds = [], recounts = [] } = decision;
  const seating = recounts.filter((recount) => !fillsVacancy(decision, recount));
  const [earlier = signedCount(election, number)] = ownCounts(election, number, { ...decision, recounts: seating });
  return {
    counts: ownCounts(election, number, decision),
    before_vacancy: seating.length < recounts.length ? [earlier] : [],
    winners: rounds.flatMap((link) => {
      const round = byId.get(link.election);
      return round?.tally ? winnersOf(signedCount(round, link.question)) : [];
    }),
  };
}

/**
 * The count that decided this round of a question, if it is a recount or one of several rounds.
 * @param {Checked} record @param {number} number @param {Decision} decision
 */
function ownCounts(record, number, decision) {
  const { rounds = [] } = decision;
  const round = rounds.findIndex((link) => link.election === record.audited.election) + 1;
  const signed = { ...signedCount(record, number), round };
  const recount = lastRecounts(decision).get(round);
  if (!recount?.result) return rounds.length > 1 ? [signed] : [];
  const result = { ...signed.result, ...recount.result };
  const outcome = { ...outcomeOf(signed.question, result), paper: signed.outcome.paper };
  // A recount treats those whom it leaves out as withdrawn.
  if (outcome.withdrawn) outcome.withdrawn = { ...outcome.withdrawn, options: signed.outcome.withdrawn?.options ?? [] };
  return [{ ...signed, result, outcome, is_recount: recount.without.length > 0 }];
}

/** The notices that were not taken off the ballot again. @param {Correction[]} corrections */
function standingNotices(corrections) {
  const start = corrections.map(({ kind }) => kind).lastIndexOf("back_to_draft") + 1;
  const notices = corrections.slice(start).filter(({ kind }) => kind === "notice");
  return notices.filter(({ text }, at) => text && (at === notices.length - 1 || notices[at + 1].text));
}
