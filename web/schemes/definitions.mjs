// @ts-check
// The ballot schemes, as a definition names them. The other files of this folder say what else a scheme provides.

import { DEFINITION as blind } from "./blind/definition.mjs";
import { DEFINITION as mixnet } from "./mixnet/definition.mjs";
import { DEFINITION as open } from "./open/definition.mjs";

/**
 * A definition as `readDefinition` gives it (section 7). Each scheme has more fields.
 * @typedef {object} Definition
 * @property {string} [scheme]
 * @property {string} title
 * @property {any[]} questions
 * @property {number} opensUs
 * @property {number} closesUs
 * @property {{size: number, root: string}} roll
 * @property {string} origin
 * @property {string} genesis
 * @property {string} [pages]
 * @property {number} [decimals]
 * @property {number} [proxies]
 * @property {true} [late_voters]
 * @property {true} [attested]
 * @property {true} [paper]
 * @property {number} [counts_us] The count waits until then; with 0, until an organiser starts it.
 * @property {string} [first_round]
 * @property {"code" | "both"} [way]
 * @property {string} [organiser_key]
 * @property {{id: string, members: object[], entitled?: object[], guests?: {id: string, key: string}[],
 *   excluded?: {id: string, group: string, weight: number, decimals: number}[]}} [meeting]
 * @property {{name: string}[]} [trustees] With `k` and `node_trustees`, only in a scheme that has trustees.
 * @property {number} [k]
 * @property {true} [node_trustees]
 */

/**
 * @typedef {object} SchemeDefinition
 * @property {string[]} fields Those that it requires beside the common ones. All schemes but "blind" list "scheme".
 * @property {string[]} optional
 * @property {(value: any, questions: any[]) => object} checkDefinition Gives the members to add to the
 *   definition. Throws DefinitionError.
 * @property {(value: any) => import("../lib/definitions/weight-classes.mjs").WeightClass[]} classes In their order.
 * @property {(value: any) => boolean} [hasSoundClasses] Whether its own fields fit the classes. An organiser
 *   asks before signing.
 */

/** @type {Record<string, SchemeDefinition>} */
export const SCHEMES = {
  blind,
  mixnet,
  open,
};

/** The scheme of a definition, or of an election as the API shows it. @param {{scheme?: string} | null} [named] */
export const schemeOf = (named) => named?.scheme ?? "blind";

/** The weights and groups that a definition's ballots can have. @param {{scheme?: string}} definition */
export const weightClassesOf = (definition) => SCHEMES[schemeOf(definition)].classes(definition);
