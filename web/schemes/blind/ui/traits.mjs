// @ts-check
// What pages know and say of blind signatures.

/** @import { SchemeTraits } from "../../interface.mjs" */

/** @type {SchemeTraits} */
export const TRAITS = {
  trustees: "optional",
  hasCredentials: true,
  trust: {
    sentences: (signIn) => [`e.way.${signIn}`],
    limits: ["check.cannot.pressure"],
  },
};
