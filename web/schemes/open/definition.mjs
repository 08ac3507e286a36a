// @ts-check
// A named vote has no keys. It adds only the classes of its voters to a definition.

import { demand } from "../../lib/definitions/checking.mjs";
import { checkWeightClasses, MAX_WEIGHT_CLASSES } from "../../lib/definitions/weight-classes.mjs";

/**
 * @import { WeightClass } from "../../lib/definitions/weight-classes.mjs"
 * @import { Definition, SchemeDefinition } from "../interface.mjs"
 * @typedef {Definition & {classes: WeightClass[]}} OpenDefinition
 */

/** @type {SchemeDefinition} */
export const DEFINITION = {
  fields: ["scheme", "classes"],
  optional: [],
  checkDefinition({ classes, decimals, attested }) {
    demand(attested, "the nodes would not confirm the count");
    checkWeightClasses(classes, decimals);
    demand(classes.length <= MAX_WEIGHT_CLASSES, "too many weight classes");
    return {};
  },
  classes: (/** @type {OpenDefinition} */ { classes }) => classes,
};
