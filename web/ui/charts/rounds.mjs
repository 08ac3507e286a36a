// @ts-check
// The rounds of a question: the turnout of each, and what the organiser changed in it.

import { notice } from "../components.mjs";
import { has, t } from "../i18n.mjs";
import { amount, conditionPhrases, seatSentences, thresholdSentences } from "../rules.mjs";
import { html, nothing } from "../vendor/lit-html.js";
import { isolated } from "./words.mjs";

/** @import { Schemas } from "#api" */

const QUALIFIERS = ["quorum_by", "quorum_of", "abstentions_of"];
const STRUCTURED = "conditions limits further_rounds terms seat_names points groups grades answers ratios".split(" ");

/** @param {Record<string, any>} rules @param {boolean} inMeeting @returns {string[]} */
function majorityPhrases(rules, inMeeting) {
  /** @type {Record<string, any>[]} */
  const listed = rules.conditions ?? (rules.needs || rules.of ? [rules] : []);
  return conditionPhrases(
    listed.map(({ needs = ">1/2", of = "counted", by = "weight", group = "" }) => ({ needs, of, by, group })),
    inMeeting,
  );
}

/**
 * A rule without a message stays as it is written.
 * @param {string} rule @param {Record<string, any>} rules @param {boolean} inMeeting
 */
function rulePhrases(rule, rules, inMeeting) {
  const { [rule]: value, quorum_by: by = "heads", abstentions_of } = rules;
  if (["needs", "of", "conditions"].includes(rule)) return majorityPhrases(rules, inMeeting);
  if (rule === "abstention_ceiling") return thresholdSentences({ [rule]: value, abstentions_of }, inMeeting);
  if (rule === "further_rounds")
    return [
      t("rounds.rule.further_rounds", { number: value.length }),
      ...value.flatMap((/** @type {object} */ plan) => majorityPhrases(plan, inMeeting)),
    ];
  if (rule === "ratios") return Object.entries(value).map(([name, ratio]) => t("rule.ratio", { name, ratio }));
  if (rule === "limits") return seatSentences({ rules: { limits: value } });
  const key =
    {
      quorum: `${rules.quorum_of === "members" ? "rule.quorum.members" : "motion.quorum"}.${by}`,
      ties: { open: "rule.ties", decide: "rule.ties.decide" }[String(value)] ?? "rounds.rule.lot",
      count_by: `motion.count_by.${value}`,
      method: value === "approval" ? "rounds.rule.approval" : `method.${value}`,
      replacement: `rule.replacement.${value}`,
      min_yes: "rule.min_yes",
      terms: "rule.terms",
      seat_names: "rule.seat_names",
      points: "rule.points",
      quota_required: "rule.quota",
      default_option: "rule.default",
      option_quorum: "rule.default.quorum",
      none_of_these: "rule.none",
      unranked: `rule.${value}`,
      grades: "rounds.rule.answers",
    }[rule] ?? `rounds.rule.${rule}`;
  const text = [value].flat().join(", ");
  return has(key)
    ? t(key, { needs: amount(text), number: text, name: text, terms: text, points: text })
    : `${rule}: ${text}`;
}

/** @param {string[]} written Each as "rule: value". @param {boolean} inMeeting */
export function rulesInWords(written, inMeeting) {
  const pairs = written.map((line) => line.split(/: (.*)/s));
  const rules = Object.fromEntries(
    pairs.map(([rule, value]) => [rule, STRUCTURED.includes(rule) ? JSON.parse(value) : value]),
  );
  const phrases = pairs.flatMap(([rule]) => (QUALIFIERS.includes(rule) ? [] : rulePhrases(rule, rules, inMeeting)));
  return [...new Set(phrases)].map((phrase) => phrase.replace(/[.。]$/, "")).join("; ") || t("rounds.rule.none");
}

/** @param {Schemas["RoundChange"]} change @param {boolean} inMeeting */
function changeSentence({ kind, before = [], after = [], count = 0 }, inMeeting) {
  const [old, now] = [before, after].map((side) =>
    ["threshold", "rules"].includes(kind)
      ? rulesInWords(side, inMeeting)
      : side.filter(Boolean).map(isolated).join(", ") || "–",
  );
  return t(`rounds.change.${kind}`, { before: old, after: now, number: count });
}

/** @param {Schemas["RoundChange"][]} changes @param {boolean} inMeeting */
const changeLines = (changes, inMeeting) =>
  html`${changes.map((change) => html`<span class="lines">${changeSentence(change, inMeeting)}</span><br>`)}`;

/** Before a round's count. @param {Pick<Schemas["ElectionView"], "questions" | "round_changes" | "meeting">} election */
export const roundChangeNotices = ({ questions, meeting, round_changes: all = [] }) =>
  all.map((changes, at) => {
    const title = t("rounds.differs") + (all.length > 1 ? `: ${isolated(questions[at].text)}` : "");
    return changes.length ? notice({ kind: "warn", title, text: changeLines(changes, Boolean(meeting)) }) : nothing;
  });

/** @param {{allRounds?: Schemas["RoundSummary"][], inMeeting?: boolean}} story */
export const roundsView = ({ allRounds = [], inMeeting = false }) =>
  allRounds.map(({ voted, voters, changes }, at) => {
    const text = changeLines(changes, inMeeting);
    return html`<p class="remark">${t("rounds.turnout", { number: at + 1, voted, voters })}</p>
      ${changes.length ? notice({ kind: "warn", title: t("rounds.changed", { number: at + 1 }), text }) : nothing}`;
  });
