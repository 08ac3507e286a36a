// Questions, and the counting method that two plain questions lead to (docs/counting.md).

import { CONDITIONS, WITH_MAJORITY } from "../lib/counting/conditions.mjs";
import { asFraction } from "./percentages.mjs";

/** What is decided, and the ways to decide it; the first is proposed. */
export const WAYS = {
  yesno: ["motion"],
  one: ["irv", "plurality", "approval"],
  several: ["stv", "approval"],
};
const NUMBERED = ["schulze", "majority_judgement", "score", "star"];
/** The ways that are folded away. */
export const RARE = { yesno: [], one: NUMBERED, several: ["meek", ...NUMBERED] };
const SINGLE = ["plurality", "motion"];
const BEST_POINTS = 10;
/** As the definition has it. The pages show it in the reader's language. */
const NONE = "None of these";

/**
 * @typedef {{text: string, link: string, photo?: string}} About
 * @typedef {{text: string, kind: string, method: string, options: string[], most: number, none: boolean,
 *   rules: Record<string, number | boolean | string>, grades: string[], write_ins: number, declared: string[],
 *   about: About[], full_text: string, shuffle: boolean, groups?: string[]}} TypedQuestion See `blankQuestion`.
 */

/**
 * A question as it is typed: as the API has it, with `kind`, a key of WAYS, `most` the choices allowed, 0 for as many
 * as the method proposes, and `none` for "none of these", which is not among its options.
 * @returns {any}
 */
export const blankQuestion = () => ({
  ...{ text: "", kind: "one", method: "irv", options: ["", "", ""], most: 0 },
  ...{ rules: {}, grades: [], write_ins: 0, declared: [], about: [], full_text: "", none: false, shuffle: false },
});

export const seatsOf = ({ rules }) => rules.seats ?? 1;

/** Word processors bring tabs and line breaks of their own, which no definition may have. @param {string} text */
export const tidyText = (text) =>
  text
    .replaceAll("\t", " ")
    .replace(/\r\n|[\r\v\f\u2028\u2029]/g, "\n")
    .trim();

const optionsOf = ({ options, none }) => [...options.map(tidyText).filter(Boolean), ...(none ? [NONE] : [])];

/** How many options one person may choose or rank where the organiser says nothing else. */
function proposed(question) {
  const count = optionsOf(question).length;
  if (SINGLE.includes(question.method)) return 1;
  return question.method === "approval" && seatsOf(question) > 1 ? Math.min(count, seatsOf(question)) : count;
}

/** The question as the API wants it: trimmed, without empty lines. */
export function tidyQuestion(question) {
  const { text, method, write_ins, declared, none, shuffle } = question;
  const isFilled = (_, at) => question.options[at].trim() !== "";
  const about = question.options.map((_, at) => aboutOf(question, at)).filter(isFilled);
  const given = Object.fromEntries(Object.entries(question.rules).map(([rule, value]) => [rule, asFraction(value)]));
  const rules = none ? { ...given, none_of_these: about.length } : given;
  if (none) about.push({ text: "", link: "" });
  const mayLimit = !NUMBERED.includes(method) && !SINGLE.includes(method);
  return {
    ...{ text: tidyText(text), method, write_ins, declared, options: optionsOf(question) },
    max_choices: (mayLimit && question.most) || proposed(question),
    rules: method === "score" ? { max_score: BEST_POINTS, ...rules } : rules,
    grades: method === "majority_judgement" ? question.grades : [],
    about: about.some(({ text, link, photo }) => text || link || photo) ? about : [],
    ...(shuffle && { shuffle }),
    groups: question.groups ?? [],
    full_text: tidyText(question.full_text ?? ""),
  };
}

/** @returns {About} */
export function aboutOf({ about }, option) {
  const { text = "", link = "", photo } = about[option] ?? {};
  return {
    ...(photo && { photo }),
    text: tidyText(text),
    link: link.trim() && !/^https?:/i.test(link.trim()) ? `https://${link.trim()}` : link.trim(),
  };
}

/** What can be typed about a question that a node has. */
export function typedQuestion(question) {
  const { none_of_these: none, ...rules } = question.rules ?? {};
  const others = (list = []) => list.filter((_, at) => at !== none);
  const own = { rules, options: others(question.options), about: others(question.about), none: none !== undefined };
  const typed = { ...blankQuestion(), ...question, ...own, kind: kindOf(question) };
  return { ...typed, most: question.max_choices === proposed(typed) ? 0 : question.max_choices };
}

/** @param {any} question */
function kindOf({ method, rules = {} }) {
  if ((rules.seats ?? 1) > 1) return "several";
  return method === "motion" ? "yesno" : "one";
}

/** The question once another kind of decision is chosen; `yesNo` are the words for the two answers. */
export function ofKind(question, kind, yesNo) {
  const [method] = WAYS[kind];
  const seats = kind === "several" ? { seats: Math.max(2, seatsOf(question)) } : {};
  const changed = { ...question, kind, rules: { ...stillFitting(question, method), ...seats }, method, most: 0 };
  if ((kind === "yesno") === (question.kind === "yesno")) return changed;
  // A motion has answers of its own. What was typed is put aside, and comes back with its kind.
  const { options, about, write_ins, declared, full_text, none, shuffle } = question;
  const fresh = {
    options: kind === "yesno" ? yesNo : ["", "", ""],
    about: [],
    write_ins: 0,
    declared: [],
    full_text: "",
    none: false,
    shuffle: false,
  };
  return {
    ...changed,
    ...(question.aside ?? fresh),
    aside: { options, about, write_ins, declared, full_text, none, shuffle },
  };
}

/** Those of majority, quorum and ties that mean the same with another method. */
function stillFitting({ rules, method: before }, method) {
  const isAlike = before !== "motion" && method !== "motion";
  const fits = (rule) => rule.startsWith("quorum") || (isAlike && (rule === "ties" || WITH_MAJORITY.includes(method)));
  return Object.fromEntries(Object.entries(rules).filter(([rule]) => CONDITIONS.includes(rule) && fits(rule)));
}

/** The question counted by another method; `grades` are the words for a scale. */
export function byMethod(question, method, grades) {
  const rules = { ...stillFitting(question, method), ...(question.rules.seats && { seats: question.rules.seats }) };
  const scale = method === "majority_judgement" && !question.grades.length ? grades : question.grades;
  return { ...question, method, rules, grades: scale, most: 0 };
}
