// @ts-check
// Loads a ballot scheme's rules once the log needs them.

import { EVENTS } from "../../schemes/events.mjs";

/** @import { SchemeAudit } from "../../schemes/interface.mjs" */

/** The schemes that have this kind of event; none if it is a common one. @param {string} kind */
export const schemesWith = (kind) =>
  Object.entries(EVENTS).flatMap(([name, { KINDS }]) => (Object.hasOwn(KINDS, kind) ? [name] : []));

/** @type {Record<string, SchemeAudit>} */
const loaded = {};

/** @param {string} name That of a known scheme. */
export async function loadAudit(name) {
  loaded[name] ??= (await import(`../../schemes/${name}/audit/index.mjs`)).AUDIT;
  return loaded[name];
}
