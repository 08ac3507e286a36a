// @ts-check
// What pages know and say of named votes.

/** @import { SchemeTraits } from "../../interface.mjs" */

/** @type {SchemeTraits} */
export const TRAITS = {
  trustees: "none",
  trust: {
    sentences: (signIn) => ["e.named.trust", `e.mixnet.${signIn}`],
    couldLearn: "trust.named",
    limits: ["check.cannot.named"],
  },
};
