// @ts-check
// Which lists of voters the short form cannot send by itself.

/** @import { Member } from "../../lists/members.mjs" */

/** Why a list needs the voters' screen, which makes letters and warns of votes that are not secret; "" if it does not. @param {Member[]} members */
export function obstacleIn(members) {
  if (members.some(({ email }) => !email)) return "letters";
  return new Set(members.map(({ weight, group }) => `${weight} ${group}`)).size > 1 ? "weights" : "";
}
