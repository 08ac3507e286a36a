// @ts-check
// What letters say of a meeting, and of an election's motions.

import { traitsOf } from "../lib/counting/traits.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["MeetingNotice"]} Notice
 */

/**
 * Returns each motion with its wording below it, or nothing if the title says it all.
 * @param {{title: string, questions?: Pick<Schemas["Question"], "text" | "method" | "full_text">[]}} election
 */
export function motionsOf({ title, questions = [] }) {
  const motions = questions
    .filter(({ method }) => traitsOf(method).isMotion)
    .map(({ text, full_text: wording }) => [text, wording].filter(Boolean).join("\n"));
  return motions.every((motion) => motion === title) ? [] : motions;
}

/** Returns a meeting's items, each with its number before its title. @param {Notice} notice */
export const numberedItems = ({ items = [] }) =>
  items.map(({ number, wording }) => ({ number: number.includes(".") ? number : `${number}.`, wording }));

/** Returns the message that states the quorum of a later sitting, or "" for the first. @param {Notice} notice */
export function quorumKey({ sitting = 1, needed, quorum_by: unit }) {
  if (sitting === 1) return "";
  return needed ? `quorum.${unit}` : "quorum.present";
}
