// @ts-check
// A three-way merge of drafts as they are typed: what was typed here since `base`, and what somebody else has saved.

import { traitsOf } from "../../lib/counting/traits.mjs";

/**
 * @import { Draft } from "../contests/draft.mjs"
 * @typedef {"mine" | "theirs"} Side
 * @typedef {object} Conflict Something that both have changed, each in another way.
 * @property {string} field A field of the draft or of a contest, or the list that an item is in.
 * @property {string} name Of the contest or the candidate; "" for a field of the draft.
 * @property {unknown} theirs The value that is saved; undefined if it was removed.
 * @typedef {Pick<Conflict, "field" | "name">} Place
 */

/** The items of these lists have ids. */
const LISTS = ["contests", "candidates", "details"];
/** These fields only serve the editor. */
const UNSAVED = ["aside", "typedOver", "isRespelled", "followsDefaultTies", "previousMethod", "savedText"];
const FOR_ANY_METHOD = /^(quorum|abstention|ties|limits|terms|seat_names|reserves|things)/;

/** Spaces at the ends are not saved, and neither is the difference between empty and missing. @param {unknown} value @returns {unknown} */
function normal(value) {
  if (typeof value === "string") return value.trim();
  if (Array.isArray(value)) return value.length ? value.map(normal) : "";
  if (typeof value !== "object" || value === null) return value ?? "";
  const entries = Object.entries(value).map(([name, inner]) => [name, normal(inner)]);
  return {
    ...Object.fromEntries(entries.filter(([name, inner]) => inner !== "" && !UNSAVED.includes(String(name))).sort()),
  };
}

/** @param {unknown} first @param {unknown} second */
const same = (first, second) => JSON.stringify(normal(first)) === JSON.stringify(normal(second));

/**
 * The draft with both sides' changes. Where they collide it has those of `preferred`, and `conflicts` says where.
 * @param {Draft} base @param {Draft} mine @param {Draft} theirs @param {Side} [preferred]
 * @returns {{draft: Draft, conflicts: Conflict[]}}
 */
export function mergeDrafts(base, mine, theirs, preferred = "mine") {
  /** @type {Conflict[]} */
  const conflicts = [];

  /** @param {any[]} sides @param {Place} place */
  function conflict([, own, saved], place) {
    conflicts.push({ ...place, theirs: saved });
    return preferred === "mine" ? own : saved;
  }

  /** @param {any[]} sides The base, mine and theirs. @param {Place} place @returns {any} */
  function merged(sides, place) {
    const [before, own, saved] = sides;
    if (same(before, saved) || same(own, saved)) return own;
    if (same(before, own)) return saved;
    if (own?.isRespelled && !saved) return saved; // A candidate who has left stays out, however the name is spelled.
    if (place.field === "lists" && sides.every(Array.isArray)) return mergedLists(sides) ?? conflict(sides, place);
    if (sides.every(Array.isArray)) return LISTS.includes(place.field) ? list(sides, place) : conflict(sides, place);
    if (!sides.every((side) => side && typeof side === "object")) return conflict(sides, place);
    return isRedefined(sides) ? conflict(sides, place) : fields(sides, place.name);
  }

  /** @param {any[]} sides @param {string} name */
  function fields(sides, name) {
    const keys = Object.keys(Object.assign({}, ...sides));
    const valuesOf = (/** @type {string} */ field) => sides.map((side) => side[field]);
    const entries = keys.map((field) => [field, merged(valuesOf(field), { field, name })]);
    return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
  }

  /** @param {{id: string, name?: string, text?: string}[][]} sides @param {Place} place */
  function list(sides, place) {
    const order = mergedOrder(sides.map((side) => side.map(({ id }) => id)));
    if (!order) return conflict(sides, place);
    return order.flatMap((id) => {
      const items = sides.map((side) => side.find((item) => item.id === id));
      const named = items[1] ?? items[2];
      return merged(items, { field: "item", name: named?.name ?? named?.text ?? place.name }) ?? [];
    });
  }

  return { draft: /** @type {Draft} */ (fields([base, mine, theirs], "")), conflicts };
}

/**
 * Whether one side's changes may not fit the other's: a candidate with another name may be somebody else, a motion has
 * answers instead of candidates, and some rules belong to a method.
 * @param {any[]} sides
 */
function isRedefined([base, mine, theirs]) {
  if (mine.method === theirs.method) return !same(mine.isRespelled ? base.name : mine.name, theirs.name);
  const unchanged = mine.method === base.method ? mine : theirs;
  const rules = Object.keys({ ...base.rules, ...unchanged.rules }).filter((rule) => !FOR_ANY_METHOD.test(rule));
  return (
    [mine, theirs].some(({ method }) => traitsOf(method).isMotion) ||
    rules.some((rule) => !same(unchanged.rules[rule], base.rules[rule]))
  );
}

/**
 * Merges the candidates of each party list. Lists have no ids, so all sides must have the same names in the same order.
 * @param {import("../contests/contest.mjs").CandidateList[][]} sides
 * @returns {import("../contests/contest.mjs").CandidateList[] | null} Null if the changes collide.
 */
function mergedLists(sides) {
  const names = sides.map((side) => side.map(({ name }) => name));
  if (!names.every((other) => same(other, names[0]))) return null;
  const lists = [];
  for (const [place, name] of names[0].entries()) {
    const [base, mine, theirs] = sides.map((side) => side[place].candidates);
    const order = mergedOrder([base, mine, theirs]);
    const haveBothAdded = [mine, theirs].every((ids) => ids.some((id) => !base.includes(id)));
    if (!order || haveBothAdded) return null;
    const stays = (/** @type {string} */ id) => !base.includes(id) || (mine.includes(id) && theirs.includes(id));
    lists.push({ name, candidates: order.filter(stays) });
  }
  const everybody = lists.flatMap(({ candidates }) => candidates);
  return new Set(everybody).size === everybody.length ? lists : null;
}

/** The ids that either side has. Null if both have reordered them, each in another way. @param {string[][]} sides */
function mergedOrder(sides) {
  const [base, mine, theirs] = sides.map((side) => side.filter((id) => sides.every((other) => other.includes(id))));
  if (!same(base, mine) && !same(base, theirs) && !same(mine, theirs)) return null;
  const [order, other] = same(base, theirs) ? [[...sides[1]], sides[2]] : [[...sides[2]], sides[1]];
  for (const [at, id] of other.entries())
    if (!order.includes(id)) order.splice(order.indexOf(other[at - 1]) + 1, 0, id);
  return order;
}
