// @ts-check
// Tiers of tied candidates, and what all the ways to break their ties have in common.

/**
 * @typedef {string[]} Tier
 * @typedef {{chosen: string[], others: string[]}} TieRuling
 * @typedef {{round: number, tied: Tier, picked: Tier, courses?: {draws: Draw[], end: string}[]}} Draw One way in which
 *   a tie can fall. It can also stand for all the draws of a count, and then picks the `end` of some of its `courses`.
 */

/** @template T @param {Iterable<T>} items */
export const distinct = (items) => [...new Set(items)];
/** @template T @param {T[]} items @param {T[]} others */
export const within = (items, others) => items.filter((item) => others.includes(item));
/** @template T @param {T[]} items @param {T[]} others */
export const except = (items, others) => items.filter((item) => !others.includes(item));
/** The same text for all lists with the same members. @param {Iterable<string>} items */
export const setKey = (items) => JSON.stringify(distinct(items).sort());

/** @template T @param {Map<string, T>} known @param {string} key @param {() => T} compute */
export function remembered(known, key, compute) {
  if (!known.has(key)) known.set(key, compute());
  return /** @type {T} */ (known.get(key));
}

/** @param {Tier[]} tiers @param {TieRuling[]} rulings */
export function split(tiers, rulings) {
  let parts = tiers;
  for (const { chosen, others } of rulings) {
    parts = parts.flatMap((tier) => {
      const first = within(tier, chosen);
      return first.length && within(tier, others).length ? [first, except(tier, chosen)] : [tier];
    });
  }
  return parts;
}

/** @param {Tier[]} tiers @param {string[]} names */
export const among = (tiers, names) => tiers.map((tier) => within(tier, names)).filter((tier) => tier.length);

/** The tiers that begin within the first places. @template T @param {T[][]} tiers @param {number} places */
export const leading = (tiers, places) => tiers.filter((_, at) => tiers.slice(0, at).flat().length < places);

/** Those who are in every order. They are tied unless all orders agree on who comes first. @param {Tier[][]} orders */
export function commonTiers(orders) {
  const names = orders.map((order) => order.flat()).reduce(within);
  const rows = orders.map((order) => names.map((name) => order.findIndex((tier) => tier.includes(name))));
  const cuts = [...names.keys()].filter((at) =>
    rows.every((row) => Math.max(...row.slice(0, at)) < Math.min(...row.slice(at))),
  );
  return cuts.map((start, at) => names.slice(start, cuts[at + 1]));
}

/**
 * The first draw that changes which ends can be reached.
 * @param {{draws: Draw[], end: string}[]} ways Some of their ends differ. @returns {Draw}
 */
export function decisiveDraw(ways, depth = 0) {
  /** @type {Map<string, typeof ways>} */
  const byPick = new Map();
  for (const way of ways) remembered(byPick, setKey(way.draws[depth].picked), () => []).push(way);
  const reachable = new Map([...byPick].map(([pick, branch]) => [pick, setKey(branch.map(({ end }) => end))]));
  if (new Set(reachable.values()).size === 1) return decisiveDraw([...byPick.values()][0], depth + 1);
  const first = ways[0].draws[depth];
  if (!first.courses) return first;
  return decisiveDraw(first.courses.map(({ draws, end }) => ({ draws, end: reachable.get(setKey([end])) ?? "" })));
}
