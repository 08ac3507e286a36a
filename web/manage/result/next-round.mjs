// @ts-check
// Who stands in a further round and what it takes to win it. Statutes differ, so the organiser is shown the usual choice.

import { WITH_MAJORITY } from "../../lib/counting/conditions.mjs";
import { field } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";

/**
 * @typedef {import("#api").Schemas["ResultsView"]} Results
 * @typedef {import("#api").Schemas["Decision"]} Decision
 * @typedef {{field: string, needs: string, names: Record<number, string>}} Plan
 */

const NEEDS = [">1/2", ">=3/5", ">=2/3", ">=3/4"];
const HELD_AGAIN = ["no_majority", "tied", "new_vote", "undecided"];

/** What was chosen, by the id of the round before. @type {Map<string, Plan>} */
const plans = new Map();
/** @param {string} id @returns {Plan} */
const planFor = (id) => plans.get(id) ?? { field: "", needs: "", names: {} };

/** Only somebody new can fill a seat that the rules or a ruling have left nobody for. @param {Decision} decision */
const needsNominations = ({ verdict, open_seats: open, passed_over: passedOver }) =>
  Boolean(open && passedOver?.length) && ["elected", "nobody", "none_of_these"].includes(verdict);

/** The numbers of the questions that a further round would decide. @param {Results} results */
export const undecidedQuestions = ({ decision, outcome }) =>
  (decision ?? outcome ?? []).flatMap((own, number) =>
    HELD_AGAIN.includes(own.verdict) || (decision && needsNominations(decision[number])) ? [number] : [],
  );

/** @param {string} id @param {Results} results @param {() => void} update */
export function roundFields(id, results, update) {
  const { questions, decision } = results;
  const open = undecidedQuestions(results).filter((number) => questions[number].method !== "motion");
  if (!open.length) return nothing;
  const plan = planFor(id);
  /** @param {Partial<Plan>} changes */
  const change = (changes) => {
    plans.set(id, { ...planFor(id), ...changes });
    update();
  };
  const lacksCandidates = open.some((number) => decision && needsNominations(decision[number]));
  const isPreset =
    lacksCandidates ||
    open.some((number) => questions[number].rules?.further_rounds || decision?.[number].verdict === "new_vote");
  const standing = field({
    name: "round-field",
    label: t("round.field"),
    value: plan.field,
    options: ["", ...(isPreset ? ["best"] : []), "all", "all_but_last"].map((value) => [
      value,
      t(`round.field.${value || (isPreset ? "preset" : "best")}`),
    ]),
    onInput: (value) => change({ field: value }),
  });
  const majority = field({
    name: "round-needs",
    label: t("electing.needs"),
    value: plan.needs,
    options: ["", ...NEEDS].map((value) => [value, t(value ? `motion.needs.is.${value}` : "electing.needs.most")]),
    onInput: (needs) => change({ needs }),
  });
  /** @param {number} number */
  const nominations = (number) =>
    field({
      name: `round-names-${number}`,
      label: open.length > 1 ? t("round.names.for", { question: questions[number].text }) : t("round.names"),
      value: plan.names[number] ?? "",
      lines: true,
      onInput: (typed) => change({ names: { ...planFor(id).names, [number]: typed } }),
    });
  const asksMajority =
    open.every((number) => WITH_MAJORITY.includes(questions[number].method)) && (!isPreset || plan.field);
  const summary = isPreset || plans.has(id) || !asksMajority ? "round" : "round.usual";
  return html`<details class="rare" id="round" ?open=${lacksCandidates}><summary>${t(summary)}</summary>
    ${standing} ${asksMajority ? majority : nothing} ${open.map(nominations)}</details>`;
}

/** The fields of POST …/second-round. @param {string} id */
export function roundBody(id) {
  const { field: standing, needs, names } = planFor(id);
  const nominated = Object.entries(names).flatMap(([question, typed]) =>
    typed
      .split("\n")
      .map((name) => ({ question: Number(question), name: name.trim() }))
      .filter(({ name }) => name),
  );
  return { ...(standing && { field: standing }), ...(needs && { needs }), ...(nominated.length > 0 && { nominated }) };
}
