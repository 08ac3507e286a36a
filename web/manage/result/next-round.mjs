// @ts-check
// Who stands in a further round and what it takes to win it. Statutes differ, so the organiser is shown the usual choice.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { asWritten, field } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { parts, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { tidyText } from "../../ui/tidy.mjs";
import { checkboxes, menu } from "../parts/choices.mjs";
import { Form } from "../parts/form.mjs";
import { beginWithdrawal, isAboutThings } from "./rulings.mjs";

/**
 * @typedef {import("#api").Schemas["ResultsView"]} Results
 * @typedef {import("#api").Schemas["Decision"]} Decision
 * @typedef {{field: string, needs: string, names: Record<number, string>, limits: Record<string, string[]>,
 *   details: Record<string, Record<string, string>>}} Plan
 */

const NEEDS = [">1/2", ">=3/5", ">=2/3", ">=3/4"];
const REPEATED = ["no_quorum", "undecided"];
const HELD_AGAIN = ["no_majority", "tied", "new_vote", ...REPEATED];
/** @type {Plan} */
const BLANK = { field: "", needs: "", names: {}, limits: {}, details: {} };

/** What was chosen, by the id of the election on whose result it was. @type {Map<string, Form<Plan>>} */
const plans = new Map();
/** The forms whose fields the organiser has asked for. @type {WeakSet<Form<Plan>>} */
const unfolded = new WeakSet();

/** Only somebody new can fill a seat on whose candidates the voters have had their say. @param {Decision} decision */
const needsNominations = ({ verdict, open_seats: open, unfilled = [] }) =>
  Boolean(open) && (!HELD_AGAIN.includes(verdict) || unfilled.some(({ next_step: step }) => step === "nominate"));

/** The numbers of the questions that a further round would decide. @param {Results} results */
export const undecidedQuestions = ({ next_round: numbers = [] }) => numbers;

/** Whether it must be said which question is meant. @param {Results} results */
export const hasSeveral = ({ questions, unopposed = [] }) => questions.length + unopposed.length > 1;

/** @param {Results} results */
export const nextRoundNumber = (results) =>
  1 + Math.max(1, ...undecidedQuestions(results).map((number) => results.decision?.[number].rounds?.length ?? 1));

/** The ending of the messages that offer the round. @param {Results} results */
export function roundKind(results) {
  const kinds = undecidedQuestions(results).map((number) => {
    const verdict = results.decision?.[number].verdict ?? "";
    if (verdict === "not_carried") return ".motion";
    if (REPEATED.includes(verdict) || traitsOf(results.questions[number].method).isMotion) return ".repeat";
    return ["no_majority", "tied"].includes(verdict) || !results.decision?.[number].open_seats ? "" : ".vacancy";
  });
  return kinds.includes("") ? "" : kinds[0];
}

/** Lists the names that were typed, one to a line. @param {string} typed */
export const namesIn = (typed = "") => [...new Set(typed.split("\n").map((name) => name.trim()))].filter(Boolean);

/**
 * Asks which of the question's limits each new candidate belongs to, or for the details from which that follows.
 * @param {Form<Plan>} form @param {Results} results @param {number} number
 */
function limitFields(form, results, number) {
  const plan = form.values;
  const binding = [...(results.limits?.[number] ?? []), ...(results.unstated_limits?.[number] ?? [])];
  const details = results.details?.[number] ?? [];
  /** @type {[string, unknown][]} */
  const limits = binding
    .filter(({ name }) => !details.some(({ label }) => name.startsWith(`${label}: `)))
    .map(({ name }) => [name, asWritten(name)]);
  return namesIn(plan.names[number]).map((name, at) => {
    const key = `${number} ${name}`;
    const tick = (/** @type {string[]} */ ticked) => form.set({ limits: { ...plan.limits, [key]: ticked } });
    const boxes = checkboxes(`round-limits-${number}-${at}`, limits, plan.limits[key] ?? [], tick);
    const answers = details.map(({ id, label }, column) =>
      field({
        name: `round-detail-${number}-${at}-${column}`,
        label: `${label}: ${name}`,
        value: plan.details[key]?.[id || label] ?? "",
        onInput: (answer) =>
          form.set({ details: { ...plan.details, [key]: { ...plan.details[key], [id || label]: answer } } }),
      }),
    );
    return html`${answers}
      ${limits.length ? html`<fieldset><legend>${t("round.limits", { name })}</legend>${boxes}</fieldset>` : nothing}`;
  });
}

/** @param {import("../desk.mjs").Desk} desk @param {string} id @param {Results} results */
export function roundFields(desk, id, results) {
  const { questions, decision } = results;
  const open = undecidedQuestions(results).filter((number) => !traitsOf(questions[number].method).isMotion);
  // What was typed for one office's round must not reach another's.
  const subject = `${id}:${open.map((number) => `${number}.${decision?.[number].rounds?.length}`)}`;
  const earlier = plans.get(id);
  const form = earlier?.subject === subject ? earlier : new Form(desk, "round-", subject, BLANK);
  plans.set(id, form);
  if (!open.length) return nothing;
  const lacksCandidates = open.some((number) => decision && needsNominations(decision[number]));
  const isPreset =
    lacksCandidates ||
    open.some(
      (number) =>
        ["further_rounds", "conditions"].some((rule) => questions[number].rules?.[rule]) ||
        ["new_vote", ...REPEATED].includes(decision?.[number].verdict ?? ""),
    );
  const preset = t("round.field.preset");
  const fields = menu("round.field", ["best", "all", "all_but_last"]);
  const standing = form.field("field", {
    label: t("round.field"),
    options: isPreset ? [["", preset], ...fields] : [["", fields[0][1]], ...fields.slice(1)],
  });
  const unstated = open.some((number) => questions[number].rules?.conditions) ? preset : t("electing.needs.most");
  const majority = form.field("needs", {
    label: t("electing.needs"),
    options: [["", unstated], ...menu("motion.needs.is", NEEDS)],
  });
  const { names } = form.values;
  /** @param {number} number */
  const nominations = (number) =>
    field({
      name: `round-names-${number}`,
      label: hasSeveral(results) ? t("round.names.for", { question: questions[number].text }) : t("round.names"),
      value: names[number] ?? "",
      lines: true,
      onInput: (typed) => form.set({ names: { ...names, [number]: typed } }),
    });
  const asksMajority =
    open.every((number) => traitsOf(questions[number].method).takesMajority) && (!isPreset || form.values.field);
  const isChanged = Object.keys(roundBody(id)).length > 0;
  const summary = isPreset || !asksMajority ? "round" : "round.usual";
  /** @param {number} number */
  const announced = (number) => {
    const names = decision?.[number].runoff?.join(", ");
    const title = open.length > 1 ? html`${asWritten(questions[number].text)} → ` : nothing;
    return names && !isChanged
      ? html`<p>${title}${parts("rulings.preview.runoff", { names: asWritten(names) })}</p>`
      : nothing;
  };
  const content = html`${standing} ${asksMajority ? majority : nothing}
    ${open.map((number) => [nominations(number), limitFields(form, results, number)])}
    <p class="soft small">${t("round.public")}</p>`;
  if (lacksCandidates || isChanged) unfolded.add(form);
  return html`${open.map(announced)}${withdrawalButton(results)}
    <div id="round">${unfolded.has(form) ? content : linkToFields(desk, form, summary)}</div>`;
}

/** @param {import("../desk.mjs").Desk} desk @param {Form<Plan>} form @param {string} label The key of a message. */
function linkToFields(desk, form, label) {
  const unfold = () => {
    unfolded.add(form);
    desk.page.update();
    document.getElementById("round-field")?.focus();
  };
  return html`<p>${linkButton(t(label), unfold, { id: "round-change" })}</p>`;
}

/** A withdrawal between two rounds is a ruling, so this leads to that form. @param {Results} results */
export function withdrawalButton(results) {
  const offices = undecidedQuestions(results).filter((number) => !isAboutThings(results, number));
  const question = offices.find((number) => results.decision?.[number].runoff?.length);
  if (question === undefined) return nothing;
  return html`<p>${linkButton(t("round.withdraw"), () => beginWithdrawal(question))}</p>`;
}

/** @param {Record<string, string>} answers */
const tidyAnswers = (answers = {}) =>
  Object.fromEntries(Object.entries(answers).map(([detail, answer]) => [detail, tidyText(answer)]));

/** Returns the fields of POST …/second-round: what the organiser has changed about the round. @param {string} id */
export function roundBody(id) {
  const { field: standing, needs, names, limits, details } = plans.get(id)?.values ?? BLANK;
  const nominated = Object.entries(names).flatMap(([question, typed]) =>
    namesIn(typed).map((name) => ({
      question: Number(question),
      name,
      limits: limits[`${question} ${name}`] ?? [],
      details: tidyAnswers(details[`${question} ${name}`]),
    })),
  );
  return {
    ...(standing && { field: standing }),
    ...(needs && { needs }),
    ...(nominated.length > 0 && { nominated }),
  };
}
