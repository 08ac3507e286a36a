// @ts-check
// The options that only one counting method has: a required quota, "no opinion", a default option, points by rank.

import { MOST_POINTS } from "../../lib/counting/limits.mjs";
import { choice } from "../../ui/components.mjs";
import { plainDigits, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { typedNumber } from "./conditions.mjs";
import { candidateNames, pointsIn } from "./methods.mjs";

/** @typedef {ReturnType<typeof import("./conditions.mjs").foldedForm>} Form */

export const METHOD_RULES = ["unranked", "default_option", "points"];
const RATIOS = [1, "3/2", 2, 3];

/** @param {Form} form */
export function methodFields(form) {
  const { question, set, ask } = form;
  if (question.method === "stv") return checkbox(form, "quota", "quota_required", true);
  if (question.method === "schulze")
    return html`${checkbox(form, "no_opinion", "unranked", "no_opinion")} ${defaultOptionFields(form)}`;
  if (question.method !== "borda") return nothing;
  const { points = "" } = question.rules;
  return ask("points", {
    label: t("electing.points"),
    hint: t("electing.points.hint"),
    value: Array.isArray(points) ? points.join(", ") : points,
    onInput: (/** @type {string} */ typed) => set({ points: typed.trim() && plainDigits(typed) }),
  });
}

/** @param {Form} form @param {string} name @param {string} rule @param {string | boolean} value */
function checkbox({ question, number, set }, name, rule, value) {
  const box = choice({
    name: `${name}-${number}`,
    value: name,
    type: "checkbox",
    label: t(`electing.${name}`),
    checked: question.rules[rule] === value,
    onChange: (checked) => set({ [rule]: checked ? value : "" }),
  });
  return html`<div class="field"><div>${box}</div></div>`;
}

/** @param {Form} form */
function defaultOptionFields({ question, set, ask }) {
  const { default_option: chosen = "", option_quorum: quorum = "", ratios = {} } = question.rules;
  const names = candidateNames(question);
  const option = ask("default_option", {
    label: t("electing.default"),
    value: chosen,
    options: ["", ...new Set([...names, chosen].filter(Boolean))].map((name) => [
      name,
      name || t("electing.default.none"),
    ]),
    onInput: (/** @type {string} */ name) =>
      set(name ? { default_option: name } : { default_option: "", option_quorum: "", ratios: "" }),
  });
  if (!chosen) return option;
  /** @param {string} name @param {string} typed */
  const setRatio = (name, typed) => {
    const others = Object.entries(ratios).filter(([other]) => other !== name);
    set({ ratios: Object.fromEntries(typed === "1" ? others : [...others, [name, Number(typed) || typed]]) });
  };
  /** @param {string} name @param {number} at */
  const ratio = (name, at) => {
    const value = String(Object.entries(ratios).find(([own]) => own === name)?.[1] ?? 1);
    const offered = [...new Set([...RATIOS.map(String), value])];
    return ask(`ratio${at}`, {
      label: t("electing.ratio", { name }),
      value,
      options: offered.map((own) => [own, own.includes("/") ? own.replace("/", ":") : `${own}:1`]),
      onInput: (/** @type {string} */ typed) => setRatio(name, typed),
    });
  };
  const least = ask("option_quorum", {
    label: t("electing.option_quorum"),
    value: String(quorum),
    inputmode: "numeric",
    onInput: (/** @type {string} */ typed) => set({ option_quorum: typedNumber(typed) }),
  });
  return html`${option} ${least} ${names.filter((name) => name !== chosen).map(ratio)}`;
}

/** What is wrong with these options as they are typed, or null. @param {import("./methods.mjs").TypedQuestion} question @param {number} number */
export function methodFault(question, number) {
  const { default_option: chosen, points: typed } = question.rules;
  const names = candidateNames(question);
  if (chosen && !names.includes(chosen) && !question.none)
    return { field: `default_option-${number}`, text: t("electing.default.wrong") };
  const points = pointsIn(typed ?? [1]);
  const isFalling = points.every(
    (worth, rank) => Number.isInteger(worth) && worth >= 0 && worth <= (points[rank - 1] ?? MOST_POINTS),
  );
  const fits = isFalling && points[0] > 0 && points.length <= names.length + Number(question.none);
  return !typed || fits ? null : { field: `points-${number}`, text: t("electing.points.wrong") };
}
