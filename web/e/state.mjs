// @ts-check
// Where an election stands, and how a question is decided, each in one sentence.

import { traitsOf } from "../lib/counting/traits.mjs";
import { moment, t } from "../ui/i18n.mjs";
import { conditions } from "../ui/rules.mjs";

/** @import { Schemas } from "#api" */

/** Tells whether it waits for its organiser after a restore. @param {Schemas["ElectionView"]} election */
export const isPaused = ({ status, after_restore: effect }) => status === "open" && effect === "paused";

/** "Voting is open until Friday, 18 June, 18:00." @param {Schemas["ElectionView"]} election */
export function stateSentence(election) {
  const { status, opens_at: opens, closes_at: closes, keys_missing: missing, count_waits_for: reason } = election;
  if (reason === "time" || reason === "organiser") return `${t("state.over")} ${countSentence(election)}`;
  if (isPaused(election)) return t("state.paused");
  if (status === "scheduled") return t("state.scheduled", { time: moment(opens, election) });
  if (status === "open") return closes ? t("state.open.until", { time: moment(closes, election) }) : t("state.open");
  if (status === "published" && missing) return t("state.keys", { count: missing });
  return t(`state.${status}`);
}

/** When a count that waits will start; "" if it follows the close. @param {Schemas["ElectionView"]} election */
export function countSentence(election) {
  const { count_waits: waits, counts_at: time } = election;
  if (!waits) return "";
  return time ? t("state.count.time", { time: moment(time, election) }) : t("state.count.organiser");
}

/** @param {Schemas["Question"]} question */
export function methodSentence(question, inMeeting = false) {
  const method = traitsOf(question.method).isMotion
    ? ""
    : t(`method.${question.method}`, { count: question.max_choices });
  return [method, conditions(question, inMeeting, { inFull: true })].filter(Boolean).join(" ");
}

/**
 * How its tag looks: amber for nothing here, since nothing needs the reader.
 * @param {Schemas["ElectionView"]} election
 */
export const stateTag = (election) => t(`tag.${isPaused(election) ? "paused" : election.status}`);
