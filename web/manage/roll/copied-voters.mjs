// @ts-check
// How many voters an election hands on to its copy.

import { wholeRoll } from "../parts/roll-pages.mjs";

/**
 * Those who were erased are left out. Throws Refused, NoAnswer.
 * @param {import("../desk.mjs").Desk} desk @param {import("../desk.mjs").Election} election
 */
export async function countCopiedVoters({ codes }, election) {
  const { id, way, roll_size: size } = election;
  const unaddressed = size
    ? await wholeRoll({ election, codes, path: `/api/elections/${id}` }, { has_email: "no" })
    : [];
  const count = size - unaddressed.filter(({ erased }) => erased).length;
  // With codes alone, a roll is copied even after all its details were erased, because the code file has them.
  return way === "code" && !count ? size : count;
}
