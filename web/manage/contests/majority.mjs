// @ts-check
// Majorities and quorums in plain words, read back with the roll's numbers.

import { conditionsOf, fewest, MAJORITY_RULES } from "../../lib/counting/conditions.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { distinctRounds } from "../../ui/rules.mjs";
import { menu } from "../parts/choices.mjs";
import { typedShare, USUAL_SHARES } from "./amounts.mjs";
import { takesConditions } from "./checks.mjs";
import { withRules } from "./contest.mjs";
import { numbers, spliced } from "./form.mjs";
import { tidyCondition } from "./tidy.mjs";

/**
 * @import { Condition } from "../../lib/counting/conditions.mjs"
 * @import { Rules } from "./contest.mjs"
 * @import { ContestForm } from "./form.mjs"
 */

const EXAMPLE_VOTES = 33;
const [MOST_CONDITIONS, MOST_DISTINCT_ROUNDS] = [20, 8];
export const NO_MAJORITY = Object.fromEntries(MAJORITY_RULES.map((rule) => [rule, undefined]));

/** Such as "667 of 1,000 shares"; "" if the whole is not known yet. @param {ContestForm} form @param {Condition} condition */
export function inNumbers(form, condition) {
  const { needs, of, by, group } = tidyCondition(condition);
  const [share, total] = [typedShare(needs), form.size(by, group)];
  if (!share || !total || !(of === "members" || (of === "roll" && !form.inMeeting))) return "";
  const decimals = by === "heads" ? 0 : form.roll.decimals;
  if (decimals === undefined) return "";
  const unitsPerVote = 10 ** decimals;
  const amount = t(by === "weight" && form.isWeighted ? "majority.shares" : "majority.members", {
    needed: fewest(share, Math.round(total * unitsPerVote)) / unitsPerVote,
    total,
  });
  return group ? `${amount} (${group})` : amount;
}

/** @param {ContestForm} form @param {Condition[]} conditions */
export function readBack(form, conditions) {
  const amounts = conditions.map((condition) => inNumbers(form, condition)).filter(Boolean);
  return amounts.length ? t("majority.that_is", { amounts: amounts.join("; ") }) : "";
}

/** @param {ContestForm} form @returns {Condition} */
export function quorumOf({ contest: { rules } }) {
  return { needs: rules.quorum, of: rules.quorum_of ?? "roll", by: rules.quorum_by ?? "heads", group: "" };
}

/**
 * The conditions that a winner or a motion must meet.
 * @param {ContestForm} form @param {Rules} rules Those of the contest, or of one round.
 * @param {(changes: Rules) => void} set @param {{prefix?: string, method?: string}} [options]
 */
export function majorityFields(form, rules, set, { prefix = "", method = form.contest.method } = {}) {
  const conditions = conditionsOf({ method, rules });
  const { isMotion } = traitsOf(method);
  const mayList = isMotion || takesConditions(form.contest);
  const save = (/** @type {Condition[]} */ changed) => set({ ...NO_MAJORITY, conditions: changed });
  const wholes = [
    ...menu("motion.whole.is", [isMotion ? "yes_no" : "counted", "took_part"]),
    ...(form.inMeeting ? menu("chair.whole", ["roll", "members"]) : menu("motion.whole.is", ["roll"])),
  ];

  /** @param {Condition} condition @param {number} at */
  const fields = (condition, at) => {
    const { needs, of, by, group } = condition;
    /** @param {string} name @param {keyof Condition} key @param {string} label @param {unknown} value @param {object} more */
    const ask = (name, key, label, value, more) => {
      const set = (/** @type {string} */ typed) => save(spliced(conditions, at, 1, { ...condition, [key]: typed }));
      return form.field(`${prefix}${name}${at}`, t(label), value, set, more);
    };
    const [isUsual, share] = [USUAL_SHARES.includes(String(needs)), typedShare(tidyCondition(condition).needs)];
    const shares = [...menu("motion.needs.is", USUAL_SHARES), ["", t("motion.needs.is.other")]];
    const groups = [
      ["", t("majority.group.all")],
      ...[...new Set([...form.groups, group])].filter(Boolean).map((name) => [name, name]),
    ];
    const example = share && t("majority.example", { count: EXAMPLE_VOTES, needed: fewest(share, EXAMPLE_VOTES) });
    const remove = button(t("majority.remove"), { onClick: () => save(spliced(conditions, at, 1)) });
    const content = html`
      ${ask("needs", "needs", isMotion ? "motion.needs" : "electing.needs", isUsual ? needs : "", { options: shares })}
      ${isUsual ? nothing : ask("share", "needs", "motion.share", String(needs).replace(/^>=/, ""), { hint: t("motion.share.hint") })}
      ${share || needs === "" ? ask("whole", "of", "motion.whole", of === "members" && !form.inMeeting ? "roll" : of, { options: wholes }) : nothing}
      ${(mayList && form.isWeighted) || by === "heads" ? ask("by", "by", "majority.by", by, { options: menu("majority.by", ["weight", "heads"]) }) : nothing}
      ${(mayList && form.groups.length) || group ? ask("group", "group", "majority.group", group, { options: groups }) : nothing}
      <p class="meaning" role="status">${readBack(form, [condition]) || example}</p>`;
    return conditions.length > 1
      ? box(t("majority.condition", { number: at + 1 }), html`${content}${remove}`)
      : content;
  };

  const add = () => save([...conditions, { ...conditions[0], needs: USUAL_SHARES[0], group: "" }]);
  return html`${conditions.map(fields)}
    ${mayList && conditions.length < MOST_CONDITIONS ? html`<p>${button(t("majority.add"), { onClick: add })}</p>` : nothing}`;
}

/** @param {string} legend @param {unknown} content */
const box = (legend, content) => html`<fieldset class="boxed"><legend>${legend}</legend>${content}</fieldset>`;

/** @param {ContestForm} form */
export function quorumFields(form) {
  const { rules } = form.contest;
  return html`
    ${form.rule("quorum", { hint: t(form.inMeeting ? "chair.part.hint" : "motion.quorum.hint") })}
    ${form.inMeeting && typedShare(rules.quorum) ? form.rule("quorum_of", { options: menu("chair.whole", ["roll", "members"]) }) : nothing}
    ${form.isWeighted || rules.quorum_by === "weight" ? form.rule("quorum_by", { options: menu("majority.by", ["heads", "weight"]) }) : nothing}
    <p class="meaning" role="status">${readBack(form, [quorumOf(form)])}</p>`;
}

/** Whether a further round has the majority of the one before, unless it states its own. @param {ContestForm} form */
const keepsMajority = ({ contest }) => traitsOf(contest.method).isMotion || conditionsOf(contest).length > 1;

/** Adds the rule with the majority that a second round would have had without it. @param {ContestForm} form */
export function addRounds(form) {
  if (!keepsMajority(form)) return form.set({ further_rounds: [{}] });
  const conditions = conditionsOf(form.contest);
  const repeats = !traitsOf(form.contest.method).isMotion || undefined;
  form.set({ further_rounds: [{ conditions }], repeats });
}

/** @param {ContestForm} form */
export function roundFields(form) {
  const { method, rules } = form.contest;
  /** @type {{listed: Rules[], isRepeated: boolean}} */
  const { listed: rounds, isRepeated } = rules.repeats
    ? { listed: rules.further_rounds, isRepeated: true }
    : distinctRounds(rules.further_rounds);
  const save = (/** @type {Rules[]} */ listed, repeats = isRepeated) =>
    form.set({ further_rounds: listed, repeats: repeats || undefined });

  /** @param {Rules} round @param {number} at */
  const fields = (round, at) => {
    const prefix = `round${at}`;
    const set = (/** @type {Rules} */ changes) => save(spliced(rounds, at, 1, withRules(round, changes)));
    const { field = "best", best = "" } = round;
    const hasMajority = Boolean(round.needs || round.conditions);
    const standing = menu("rounds.field", ["best", "all", "all_but_last"]);
    const who = form.select(`${prefix}field`, t("rounds.field"), field, standing, (field) =>
      set({ field, best: undefined }),
    );
    /** @type {[string, string][]} */
    const counts = [["", t("rounds.best.usual")], ...numbers(2, Math.max(20, Number(best)))];
    const setBest = (/** @type {string} */ count) => set({ best: Number(count) || undefined });
    const howMany = form.select(`${prefix}best`, t("rounds.best"), best, counts, setBest);
    const toggle = (/** @type {boolean} */ isOn) => set({ ...NO_MAJORITY, needs: isOn ? USUAL_SHARES[0] : undefined });
    const otherwise = t(keepsMajority(form) ? "rounds.same" : "rounds.most");
    const majority = form.checkbox(`${prefix}own`, t("rounds.majority"), hasMajority, toggle, otherwise);
    const remove = button(t("rounds.remove"), { onClick: () => save(spliced(rounds, at, 1)) });
    return box(
      form.desk.election.first_round ? t("rounds.later", { number: at + 1 }) : t("rounds.number", { number: at + 2 }),
      html`${traitsOf(method).isMotion ? nothing : [who, field === "best" ? howMany : nothing]} ${majority}
        ${hasMajority ? majorityFields(form, round, set, { prefix }) : nothing} ${rounds.length > 1 ? remove : nothing}`,
    );
  };

  const add = button(t("rounds.add"), { onClick: () => save([...rounds, { ...rounds.at(-1) }]) });
  const setRepeated = (/** @type {boolean} */ isOn) => save(rounds, isOn);
  const repeat = form.checkbox("repeat", t("rounds.repeat"), isRepeated, setRepeated, t("rounds.repeat.about"));
  return html`${rounds.map(fields)} ${rounds.length < MOST_DISTINCT_ROUNDS ? html`<p>${add}</p>` : nothing}
    ${traitsOf(method).isMotion ? nothing : repeat}`;
}
