// What an election needs next: the screen to go to, and the sentence that says so (a key of the messages).

import { traitsOf } from "../../schemes/index.mjs";

/** @typedef {{screen: string, key: string, values?: Record<string, string | number>, kind?: "good" | "warn" | ""}} Step */

/** Where a second round uses the key of the first, nobody has to make one. */
export const trusteesWithoutKey = ({ trustees, scheme, first_round: first }) =>
  traitsOf({ scheme }).takesTurns && first ? 0 : trustees.filter(({ status }) => status === "invited").length;

/** She then makes her key and counts in the console. A meeting's votes are counted on the trustee's page. */
export const holdsTheOnlyKey = ({ trustees, scheme, meeting, seat }) =>
  Boolean(traitsOf({ scheme }).takesTurns && !meeting && seat === "organiser") &&
  trustees.length === 1 &&
  Boolean(trustees[0].user);

/** Whether voting has not ended yet. @param {{status: string}} election */
export const isRunning = ({ status }) => ["scheduled", "open"].includes(status);

/** Whether it waits for the organiser's decision after a restore. @param {{after_restore?: string | null}} election */
export const isPaused = ({ after_restore: effect }) => effect === "paused";

/** Its status, or "paused". @param {{status: string, after_restore?: string | null}} election */
export const phaseOf = (election) => (isPaused(election) ? "paused" : election.status);

/** Online and on paper. @param {{cast: number, on_paper?: number}} election */
export const votesIn = ({ cast, on_paper: onPaper = 0 }) => cast + onPaper;

/** @param {{status: string, cast: number, roll_size: number, after_restore?: string | null}} election */
export const hasEverybodyVoted = (election) =>
  election.status === "open" && !isPaused(election) && votesIn(election) >= election.roll_size;

/** The log forgets nothing: a deleted draft stays in it as cancelled. @param {import("#api").Schemas["ElectionView"]} election */
export const isDeleted = ({ status, eid, concluded }) => status === "cancelled" && !eid && !concluded;

/** Whether every position is unopposed or vacant. @param {import("#api").Schemas["ElectionView"]} election */
export const isAllUnopposed = ({ questions, unopposed, vacancies }) =>
  !questions.length && Boolean(unopposed?.length || vacancies?.length);

/** Whether it has a result without a vote. That of a meeting's vote is shown with the meeting. */
export function needsNoVote(election) {
  const { nominations, meeting } = election;
  if (meeting || nominations === "pending" || isDeleted(election)) return false;
  return isAllUnopposed(election);
}

/** Whether its candidates are still to be typed. It looks vacant until then. @param {import("#api").Schemas["ElectionView"]} election */
export const lacksCandidates = ({ nominations, unopposed, concluded }) =>
  !(nominations || unopposed?.length || concluded);

/** What is missing before a draft can open, first things first. @returns {Step[]} */
export function missing(election) {
  const count = trusteesWithoutKey(election);
  const { trustees: wanted } = traitsOf(election);
  const isLate = election.closes_at && Date.parse(election.closes_at) < Date.now();
  const isShort = election.trustees.length > 0 && election.keys_needed > election.trustees.length;
  const isHigh = ({ rules }) => rules.quorum_by !== "weight" && rules.quorum > election.roll_size;
  const { questions, trustees, roll_size: size } = election;
  const awaitsCall = !election.nominations && election.contests?.some(({ nominations }) => nominations);
  const decidedOn = election.nominations ? "nominations" : "questions";
  const keyless = holdsTheOnlyKey(election) ? "own.missing" : "next.trustees";
  return [
    election.nominations === "pending" && { screen: "nominations", key: "next.nominations" },
    awaitsCall && { screen: "nominations", key: "cause.nominations_not_called" },
    election.unopposed?.length && !questions.length && { screen: decidedOn, key: "next.unopposed" },
    !questions.length &&
      !awaitsCall &&
      election.nominations !== "pending" && { screen: "questions", key: "next.questions" },
    !size && { screen: "voters", key: "next.voters" },
    size && questions.some(isHigh) && { screen: "questions", key: "next.quorum" },
    wanted === "required" && !trustees.length && { screen: "trustees", key: "next.nobody" },
    wanted === "none" && trustees.length && { screen: "trustees", key: "next.named_trustees" },
    count && { screen: "trustees", key: keyless, values: { count } },
    trustees.some(({ lost }) => lost) && { screen: "trustees", key: "next.lost" },
    isShort && { screen: "trustees", key: "next.threshold", values: { needed: election.keys_needed } },
    election.way !== "mail" && !election.closes_at && { screen: "dates", key: "codes.deadline" },
    isLate && { screen: "dates", key: "next.dates" },
  ].filter(Boolean);
}

/** Tells whether voting has closed, and the committee has yet to say who voted on paper. @param {{paper?: boolean, count_waits_for?: string | null}} election */
export const awaitsTicks = ({ paper, count_waits_for: reason }) => Boolean(paper) && reason === "organiser";

/** @returns {Step} */
export function nextStep(election, moment) {
  const { status, roll_size: roll, keys_missing: keys } = election;
  if (election.concluded) return { kind: "good", screen: "results", key: "conclude.done" };
  if (election.seat === "observer" && (!election.eid || keys)) {
    return { screen: election.eid ? "results" : "voters", key: "committee.observing" };
  }
  if (awaitsTicks(election)) return { kind: "warn", screen: "paper", key: "paper.waits" };
  if (election.count_waits_for === "organiser") return { kind: "warn", screen: "results", key: "next.count.organiser" };
  if (election.count_waits_for === "time") {
    return { screen: "results", key: "next.count.time", values: { time: moment(election.counts_at, election) } };
  }
  if (election.awaits_paper) return { kind: "warn", screen: "paper", key: "paper.waits" };
  if (keys && holdsTheOnlyKey(election)) return { kind: "warn", screen: "results", key: "own.count.next" };
  switch (status) {
    case "draft":
      if (election.after_restore) return { kind: "warn", screen: "review", key: "next.restored" };
      return { kind: "warn", key: "next.open", ...missing(election)[0], screen: "summary" };
    case "scheduled":
      return { screen: "live", key: "next.scheduled", values: { time: moment(election.opens_at, election) } };
    case "open":
      if (isPaused(election)) return { kind: "warn", screen: "live", key: "next.paused" };
      return { screen: "live", key: "next.live", values: { count: votesIn(election), roll } };
    case "tallied":
      return { kind: "good", screen: "results", key: "next.results" };
    case "cancelled":
      return {
        screen: "results",
        key: election.after_restore === "cancelled" ? "restored.cancelled" : "next.cancelled",
      };
    default:
      return keys
        ? { kind: "warn", screen: "trustees", key: "next.keys", values: { count: keys } }
        : { screen: "results", key: "next.counting" };
  }
}
