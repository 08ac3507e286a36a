// @ts-check
// The rules that differ in a further round, in words.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { has, t } from "../i18n.mjs";
import { amount, conditionPhrases, seatSentences, thresholdSentences } from "../rules.mjs";

const QUALIFIERS = ["quorum_by", "quorum_of", "abstentions_of", "half_suffices"];
const STRUCTURED = "conditions limits further_rounds terms seat_names points groups grades answers ratios".split(" ");

/** The messages for the methods whose own message needs the number of choices. @type {Record<string, string>} */
const BY_MARKING = { some: "rounds.rule.approval", votes: "rounds.rule.cumulative" };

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
      method: BY_MARKING[traitsOf(value).marking ?? ""] ?? `method.${value}`,
      per_candidate: "rule.per_candidate",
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
