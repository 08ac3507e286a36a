export { COUNT as HANDLERS } from "../lib/audit/earlier.mjs";
export { checkAttestations, recount } from "../lib/audit/recount.mjs";
export { countDocument } from "../schemes/blind/audit/recount.mjs";
