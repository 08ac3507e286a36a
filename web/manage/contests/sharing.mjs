// @ts-check
// The rules by which lists share the seats, and by which a voter shares out votes. `rules.mjs` describes their form.

import { FORMULAS } from "../../lib/counting/list-rules.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { listSentences } from "../../ui/rules.mjs";
import { radioButtons } from "../parts/choices.mjs";
import { hasLists } from "./contest.mjs";
import { numbers } from "./form.mjs";
import { tidyRules } from "./tidy.mjs";

/**
 * @import { Contest } from "./contest.mjs"
 * @import { ContestForm } from "./form.mjs"
 * @import { Rule } from "./rules.mjs"
 */

/** Makes a rule that lists require. Nothing is chosen at first. @param {string} rule @param {string[]} values @returns {Rule} */
function requiredChoice(rule, values) {
  /** @param {ContestForm} form */
  const fields = (form) => {
    const id = `${rule}-${form.number}`;
    const error = form.desk.errorAt(id);
    /** @type {import("../parts/choices.mjs").Option[]} */
    const options = values.map((value) => [value, t(`${rule}.${value}`), t(`${rule}.${value}.about`)]);
    return html`<fieldset id=${id} tabindex="-1"><legend>${t(`field.${rule}`)}</legend>
      <p class="hint">${t("formula.hint")}</p>
      ${radioButtons(id, options, form.contest.rules[rule], (value) => form.set({ [rule]: value }))}
      ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}</fieldset>`;
  };
  return {
    fits: hasLists,
    isUsed: hasLists,
    isRequired: hasLists,
    add: () => {},
    fields,
    summary: ({ contest }) => t(`${rule}.${contest.rules[rule]}`),
  };
}

/** Makes a rule that lists may have. @param {string} rule @param {unknown} initial @returns {Rule} */
const optionalRule = (rule, initial) => ({
  fits: hasLists,
  isUsed: (contest) => hasLists(contest) && rule in contest.rules,
  add: (form) => form.set({ [rule]: initial }),
  summary: ({ contest }) => listSentences({ [rule]: tidyRules(contest)[rule] }).join(" "),
});

/** @param {Contest} contest */
const heapsVotes = ({ method }) => traitsOf(method).repeatsMarks;

/** @type {Record<string, Rule>} */
export const SHARING_RULES = {
  formula: requiredChoice("formula", FORMULAS),
  exhausted: requiredChoice("exhausted", ["vacant", "pass_on"]),
  threshold: {
    ...optionalRule("threshold", ""),
    fields: (form) => form.rule("threshold", { hint: t("threshold.hint") }),
  },
  larger_first: optionalRule("larger_first", true),
  per_candidate: {
    fits: (contest) => heapsVotes(contest) && contest.max_choices > 1,
    add: (form) => form.set({ per_candidate: 1 }),
    fields: (form) => {
      const { max_choices: votes, rules } = form.contest;
      const options = numbers(1, Math.max(votes, rules.per_candidate));
      const setCap = (/** @type {string} */ cap) => form.set({ per_candidate: Number(cap) });
      return form.select("per_candidate", t("field.per_candidate"), rules.per_candidate, options, setCap);
    },
    summary: ({ contest }) => t("rule.per_candidate", { number: contest.rules.per_candidate }),
  },
  list_votes: {
    fits: (contest) => hasLists(contest) && heapsVotes(contest) && contest.max_choices === 1,
    add: (form) => form.set({ list_votes: true }),
    summary: () => `${t("part.list_votes.offer")}.`,
  },
};
