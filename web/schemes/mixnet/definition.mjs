// @ts-check
// The fields of a definition that only the mix-net has (section 13). Only their form is checked here: see keys.mjs.

import { MAX_OPTIONS } from "../../lib/counting/limits.mjs";
import { demand, hasExactly, isHex, isInt, isText, MAX_NAME } from "../../lib/definitions/checking.mjs";
import { isShown } from "../../lib/definitions/names.mjs";
import { checkWeightClasses, MAX_WEIGHT_CLASSES } from "../../lib/definitions/weight-classes.mjs";
import { isThreshold, MAX_WIDTH, widthOf } from "./limits.mjs";

/**
 * @import { WeightClass } from "../../lib/definitions/weight-classes.mjs"
 * @import { Definition, SchemeDefinition } from "../interface.mjs"
 * @import { KeyDocument } from "./keys.mjs"
 * @typedef {Definition & {k: number, mixnet: KeyDocument & {width: number, classes: WeightClass[]}}} MixDefinition
 */

/** @type {SchemeDefinition} */
export const DEFINITION = {
  fields: ["scheme", "k", "mixnet"],
  optional: [],
  checkDefinition({ mixnet, k, decimals, attested }, questions) {
    demand(attested, "the nodes would not confirm the count");
    demand(hasExactly(mixnet, ["width", "classes", "scope", "attempt", "trustees", "servers"]), "the mix-net's fields");
    const { width, classes, scope, attempt, trustees, servers } = mixnet;
    demand(width === widthOf(questions) && width <= MAX_WIDTH, "the width");
    demand(
      questions.every(({ candidates }) => candidates.length <= MAX_OPTIONS),
      "a mark does not fit into a byte",
    );
    checkWeightClasses(classes, decimals);
    demand(classes.length <= MAX_WEIGHT_CLASSES, "too many weight classes");
    demand(isHex(scope, 16) && isInt(attempt) && 1 <= attempt && attempt < 2 ** 32, "the scope or the attempt");
    demand(Array.isArray(trustees) && isInt(k) && isThreshold(k, trustees.length), "k, or the number of trustees");
    for (const trustee of trustees) checkTrustee(trustee, k, trustees.length);
    demand(isHex(servers, 128), "the servers' key");
    return { trustees };
  },
  classes: (/** @type {MixDefinition} */ { mixnet }) => mixnet.classes,
};

/** @param {any} trustee @param {number} k @param {number} n */
function checkTrustee(trustee, k, n) {
  const lengths = { enrolment: 288, ...(k < n && { deal: 32 * (3 * (k + 1) + n) + 64, confirmation: 64 }) };
  demand(hasExactly(trustee, ["name", ...Object.keys(lengths)]), "a trustee's fields");
  demand(isText(trustee.name) && isShown(trustee.name, MAX_NAME), "a trustee's name");
  for (const [name, length] of Object.entries(lengths)) demand(isHex(trustee[name], length), `a trustee's ${name}`);
}
