export { allMembers, electorates, isOnRoll, rollLeaf, voterIn, votersOf } from "../lib/audit/roll.mjs";
export { registrarOf } from "../schemes/blind/audit/casting.mjs";
