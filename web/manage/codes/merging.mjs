// @ts-check
// The class that a member is in once the opening has merged those that no question tells apart. Whoever signs works it
// out, and does not take a node's word for it. This is `class_for` in `voting/merging.py`.

import { groupsCountedApart, isByHeads, isFor } from "../../lib/counting/conditions.mjs";
import { weightClassesOf } from "../../schemes/definitions.mjs";

/**
 * @typedef {{weight: number | string, group?: string}} Franchise
 * @typedef {import("../../lib/counting/conditions.mjs").Conditional} Question
 */

/** @param {Question} question */
const usesWeights = (question) => !isByHeads(question) || question.rules?.quorum_by === "weight";

/** All that the count needs to know of a class. @param {Question[]} questions @param {Franchise} franchise */
function essential(questions, { weight, group = "" }) {
  const asked = questions.map((question) => isFor(question, group));
  const isWeighed = questions.some((question, at) => asked[at] && usesWeights(question));
  const isApart = questions.some((question) => groupsCountedApart(question).includes(group));
  return [isWeighed ? Number(weight) : 1, ...asked, isApart ? group : ""].join();
}

/** @param {Franchise} franchise */
const name = ({ weight, group = "" }) => `${Number(weight)} ${group}`;

/**
 * Returns a function that gives a member the weight and group of their class.
 * @param {{scheme?: string, decimals?: number, questions: Question[]}} definition
 */
export function merging(definition) {
  const { questions, decimals = 0 } = definition;
  /** @type {Franchise[]} */
  const classes = weightClassesOf(definition).map((/** @type {Franchise} */ { weight, group = "" }) => ({
    weight: Number(`${weight}e-${decimals}`),
    group,
  }));
  const known = new Set(classes.map(name));
  const byEssential = new Map(classes.reverse().map((franchise) => [essential(questions, franchise), franchise]));
  return /** @template {Franchise} Member @param {Member} member */ (member) =>
    known.has(name(member)) ? member : { ...member, ...byEssential.get(essential(questions, member)) };
}

/**
 * The same for a meeting's vote, where only groups are merged. This is `group_for`.
 * @param {{questions: Question[], meeting?: {members: {group: string}[]}}} definition
 */
export function regrouping({ questions, meeting }) {
  const groups = [...new Set(meeting?.members.map(({ group }) => group))];
  const asked = (/** @type {string} */ group) => essential(questions, { weight: 1, group });
  return /** @template {Franchise} Member @param {Member} member */ (member) => {
    const listed = member.group ?? "";
    const group = groups.includes(listed) ? listed : groups.find((other) => asked(other) === asked(listed));
    return { ...member, group: group ?? listed };
  };
}
