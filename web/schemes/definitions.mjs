// @ts-check
// Each ballot scheme's part of a definition.

import { schemeOf } from "../lib/scheme/name.mjs";
import { DEFINITION as blind } from "./blind/definition.mjs";
import { DEFINITION as mixnet } from "./mixnet/definition.mjs";
import { DEFINITION as open } from "./open/definition.mjs";

/** @import { SchemeDefinition } from "./interface.mjs" */

/** @type {Record<string, SchemeDefinition>} */
export const DEFINITIONS = { blind, mixnet, open };

/** The weights and groups that a definition's ballots can have. @param {{scheme?: string}} definition */
export const weightClassesOf = (definition) => DEFINITIONS[schemeOf(definition)].classes(definition);
