// @ts-check
// Puts a list into a secret order, because the public log shows voters in the order of their arrival.

import { Lookalikes, nameKey, unpadded } from "./likeness.mjs";

/** @typedef {{number: string, name: string, email: string}} Named */

const MAX_RANDOM_VALUES = 16_384;

/**
 * The members in a random order. Those who may be one person keep their order, because the first of them wins.
 * @template {Named} Member @param {Member[]} members @returns {Member[]}
 */
export function mixed(members) {
  const ranks = new Uint32Array(members.length);
  for (let start = 0; start < ranks.length; start += MAX_RANDOM_VALUES)
    crypto.getRandomValues(ranks.subarray(start, start + MAX_RANDOM_VALUES));
  for (const family of familiesOf(members)) {
    const shared = family.map((place) => ranks[place]).sort(ascending);
    for (const [position, place] of family.sort(ascending).entries()) ranks[place] = shared[position];
  }
  return [...members.keys()].sort((first, second) => ranks[first] - ranks[second]).map((place) => members[place]);
}

/**
 * Sorts voters who are on a roll already. Their ids are random, so this order says nothing about their names.
 * @template {{id: string}} Voter @param {Voter[]} voters
 */
export const sortedById = (voters) => [...voters].sort((first, second) => (first.id < second.id ? -1 : 1));

/** @param {number} first @param {number} second */
const ascending = (first, second) => first - second;

/** Members who share none of these are not alike, which spares nearly all comparisons. @param {Named} member */
const detailsOf = ({ number, name, email }) => [email.toLowerCase() || nameKey(name), unpadded(number)].filter(Boolean);

/** The places of members who resemble each other, directly or through others. @param {Named[]} members */
export function familiesOf(members) {
  const details = members.map(detailsOf);
  /** @type {Map<string, number>} */
  const uses = new Map();
  for (const detail of details.flat()) uses.set(detail, (uses.get(detail) ?? 0) + 1);
  const suspects = [...members.keys()]
    .filter((place) => details[place].some((detail) => uses.get(detail) !== 1))
    .map((place) => ({ ...members[place], place }));
  const lookalikes = new Lookalikes(suspects);
  /** @type {Map<number, number[]>} */
  const families = new Map();
  for (const suspect of suspects) {
    const places = [suspect, ...lookalikes.alike(suspect)].map(({ place }) => place);
    const family = [...new Set(places.flatMap((place) => families.get(place) ?? [place]))];
    for (const place of family) families.set(place, family);
  }
  return new Set(families.values());
}
