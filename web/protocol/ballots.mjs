export { BALLOTS as HANDLERS } from "../lib/audit/earlier.mjs";
export { findMinted, noCredentialIsCastAndClaimed as finish } from "../schemes/blind/audit/casting.mjs";
