// A roll in parts: the nodes give it page by page, and take it piece by piece.

import { api } from "../../ui/api.mjs";
import { t } from "../../ui/i18n.mjs";
import { named } from "./names.mjs";

const MOST = 1000;
export const PIECE = 500;
const ORDER = new Intl.Collator(undefined, { numeric: true });

/** By number, with 9 before 10, then by name, and erased members last. Never by when somebody took part. */
export const inOrder = (one, other) =>
  Number(Boolean(one.erased)) - Number(Boolean(other.erased)) ||
  ["number", "name", "email"].reduce((found, field) => found || ORDER.compare(one[field] ?? "", other[field] ?? ""), 0);

/**
 * Throws Refused, NoAnswer.
 * @param {import("../desk.mjs").Desk} desk @param {Record<string, any>} wanted The parameters of GET /roll.
 * @param {string | null} [cursor]
 */
export async function rollPage(desk, wanted, cursor = null) {
  // With the way "code" no node has a name, and none must learn one from a search.
  const isNameless = desk.election.way === "code";
  const { find, ...others } = wanted;
  const asked = { limit: String(MOST), ...(isNameless ? others : wanted) };
  const page = await api.get(`${desk.path}/roll?${new URLSearchParams({ ...asked, ...(cursor && { cursor }) })}`);
  if (isNameless) desk.codes.compare(page.voters);
  if (isNameless) page.voters = named(page.voters, desk.codes.file, find);
  for (const voter of page.voters) if (voter.erased) voter.name ??= t("named.erased");
  page.voters.sort(inOrder);
  return page;
}

/** Throws Refused, NoAnswer. @returns {Promise<import("#api").Schemas["VoterView"][]>} */
export async function wholeRoll(desk, wanted = {}) {
  const pages = [await rollPage(desk, wanted)];
  while (pages.at(-1).next) pages.push(await rollPage(desk, wanted, pages.at(-1).next));
  return pages.flatMap(({ voters }) => voters).sort(inOrder);
}

/** Splits voters or changes into lists that each fit into one request. @template T @param {T[]} items */
export const pieces = (items) =>
  Array.from({ length: Math.ceil(items.length / PIECE) }, (_, at) => items.slice(at * PIECE, (at + 1) * PIECE));
