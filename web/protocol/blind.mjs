export { BlindError, blind, unblind } from "../schemes/blind/signatures.mjs";
export { random } from "../lib/format/bytes.mjs";
