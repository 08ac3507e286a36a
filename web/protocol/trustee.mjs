export { enrolKey, fingerprint, releaseKey, wholeBoard } from "../schemes/blind/trustee.mjs";
