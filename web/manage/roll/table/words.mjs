// @ts-check
// What the table and the list's field say about a checked list.

import { sumOf } from "../../../lists/weights.mjs";
import { t } from "../../../ui/i18n.mjs";

/**
 * @import { CheckedList } from "../../../lists/checking/check.mjs"
 * @import { Outcome } from "../../../lists/checking/outcomes.mjs"
 * @import { Column } from "../../../lists/columns.mjs"
 */

const MAX_CELL_LENGTH = 100;

/** @param {string} text */
export const shortened = (text) => (text.length > MAX_CELL_LENGTH ? `${text.slice(0, MAX_CELL_LENGTH)}…` : text);

/** @param {Column} column */
export const columnName = ({ number, heading }) => heading || t("list.column", { number });

/** Counts the rows of the file, of which some have several entries. @param {Outcome[]} outcomes */
export const rowCount = (outcomes) =>
  outcomes.filter(({ entry }, place) => entry.row !== outcomes[place - 1]?.entry.row).length;

/** @param {CheckedList} result */
export const countSentence = ({ voters }) => t("list.count", { count: voters.length });

/** Says how many rows get no vote of their own, or "". @param {CheckedList} result */
export function leftOutSentences({ counts: { out, part }, problems }) {
  const repeats = problems.find(({ cause }) => cause === "repeated")?.outcomes.filter(isRepeat).length ?? 0;
  const addresses = problems.find(({ cause }) => cause === "twoAddresses")?.outcomes.filter(isSpareAddress).length ?? 0;
  const merged = part - repeats - addresses;
  return sentences([
    out > 0 && t("list.out", { count: out }),
    merged > 0 && t("list.merged", { count: merged }),
    repeats > 0 && t("list.repeats", { count: repeats }),
  ]);
}

/** @param {Outcome} outcome */
const isRepeat = ({ kind, cause }) => kind === "part" && cause === "repeated";

/** @param {Outcome} outcome */
const isSpareAddress = ({ kind, cause }) => kind === "part" && cause === "twoAddresses";

/** Says how many voters share a mailbox, and how many a name, or "". @param {CheckedList} result */
export function sharingSentence({ problems }) {
  /** @param {string} sharedCause @param {string} key */
  function sentence(sharedCause, key) {
    const outcomes = problems.find(({ cause }) => cause === sharedCause)?.outcomes ?? [];
    const voters = outcomes.filter(({ kind }) => kind === "voter");
    const count = voters.some(({ cause }) => cause === sharedCause) ? voters.length : 0;
    return count > 1 && t(key, { count });
  }
  return sentences([sentence("sameAddress", "list.sharing"), sentence("namesakes", "list.namesakes")]);
}

/** Says how the voters are reached and what they weigh, where that differs, or "". @param {CheckedList} result @param {boolean} mails */
export function votersSentences({ voters, counts: { byMail }, hasWeights }, mails) {
  const weights = hasWeights ? voters.map(({ weight }) => weight).sort((first, second) => first - second) : [];
  const others = voters.length - byMail;
  return sentences([
    mails && others > 0 && t("list.ways", { byMail, others }),
    weights.some((weight) => weight !== 1) &&
      t("voters.weights", { least: weights[0], most: weights[weights.length - 1], sum: sumOf(weights) }),
  ]);
}

/** Says what still needs an answer, or "". @param {CheckedList} result */
export function openSentence({ hasOpenQuestion, counts: { undecided } }) {
  if (hasOpenQuestion) return t("list.open.question");
  return undecided ? t("list.open.rows", { count: undecided }) : "";
}

/** @param {(string | false)[]} candidates */
export const sentences = (candidates) => candidates.filter(Boolean).join(" ");
