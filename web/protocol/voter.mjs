export { Voter } from "../schemes/blind/voter.mjs";
