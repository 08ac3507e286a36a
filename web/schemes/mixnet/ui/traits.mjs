// @ts-check
// What pages know and say of the mix-net.

/** @import { SchemeTraits } from "../../interface.mjs" */

/** @type {SchemeTraits} */
export const TRAITS = {
  trustees: "required",
  takesTurns: true,
  trust: {
    sentences: (signIn) => ["e.mixnet", `e.mixnet.${signIn}`],
    couldLearn: "trust.mixnet",
    proven: "check.mixnet",
    limits: ["check.cannot.pressure.mixnet"],
    limitsAmongOthers: ["check.cannot.pressure", "check.cannot.mixnet"],
  },
};
