// @ts-check
// What a trustee has to do depends on the ballot scheme, so each scheme with trustees has a folder here.

import { schemeOf } from "../schemes/definitions.mjs";

/**
 * Gives the election or the meeting's list, and the screen. Throws Error("stranger") for who is no trustee of it.
 * @typedef {import("#api").Schemas["ElectionView"] & {scheme?: string}} Shown
 * @typedef {(page: {update: () => void, turn: () => void, learn: (area: string) => Promise<unknown>}, shown: Shown) =>
 *   Promise<{election: Shown, view: () => unknown}>} OpenDuties
 */

/** @type {Record<string, () => Promise<{openDuties: OpenDuties}>>} */
const SCHEMES = {
  blind: () => import("../schemes/blind/ui/trustee/index.mjs"),
  mixnet: () => import("../schemes/mixnet/ui/trustee/index.mjs"),
  // A meeting of named votes has trustees only for its secret ones.
  open: () => import("../schemes/blind/ui/trustee/index.mjs"),
};

/** @type {OpenDuties} */
export const openDuties = async (page, shown) => {
  const load = SCHEMES[schemeOf(shown)];
  if (!load) throw new Error("stranger"); // The scheme has no trustees.
  return (await load()).openDuties(page, shown);
};
