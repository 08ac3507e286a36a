export { random } from "../lib/format/bytes.mjs";
export { BlindError, blind, unblind } from "../schemes/blind/signatures.mjs";
