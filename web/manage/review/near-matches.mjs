// @ts-check
// What the organiser's answer to "Are these the same?" does to a draft. The nodes find the near matches.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { newId } from "../contests/contest.mjs";
import { sameKey } from "../contests/people.mjs";

/**
 * @import { Contest } from "../contests/contest.mjs"
 * @typedef {import("#api").Schemas["NearMatch"]} NearMatch
 */

/** The candidates who have this text as their name, or as their answer. @param {Contest[]} contests @param {NearMatch} match @param {string} text */
export function candidatesWith(contests, { detail, mentions }, text) {
  return contests
    .filter(({ id, method }) => (detail ? id === mentions[0].contest : !traitsOf(method).isMotion))
    .flatMap(({ candidates }) => candidates)
    .filter(({ name, details }) => sameKey(detail ? (details?.[detail] ?? "") : name) === sameKey(text));
}

/** Writes one spelling in place of both. @param {Contest[]} contests @param {NearMatch} match @param {string} spelling */
export function spellAlike(contests, match, spelling) {
  const { detail, mentions } = match;
  const candidates = mentions.flatMap(({ text }) => candidatesWith(contests, match, text));
  const { person } = candidates.find(({ nominated }) => nominated) ?? candidates.find(({ person }) => person) ?? {};
  for (const candidate of candidates.filter(({ nominated }) => !nominated)) {
    if (detail) candidate.details = { ...candidate.details, [detail]: spelling };
    else Object.assign(candidate, { name: spelling, person, typedOver: undefined });
  }
  const column = contests.find(({ id }) => id === mentions[0].contest)?.details.find(({ id }) => id === detail);
  const keys = mentions.map(({ text }) => sameKey(text));
  if (column) column.sitting = column.sitting.map((answer) => (keys.includes(sameKey(answer)) ? spelling : answer));
}

/** Records that two names belong to two people. @param {Contest[]} contests @param {NearMatch} match */
export function tellApart(contests, match) {
  for (const { text } of match.mentions) {
    const candidates = candidatesWith(contests, match, text);
    const person = candidates.find((candidate) => candidate.person)?.person ?? newId();
    for (const candidate of candidates) candidate.person ||= person;
  }
}
