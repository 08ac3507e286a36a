export { ATTESTED as HANDLERS, isFound, requireBoard, takeCount } from "../lib/audit/earlier.mjs";
export { unheard } from "../lib/audit/recount.mjs";
export { areTheNodes } from "../schemes/blind/audit/keys.mjs";
