// @ts-check
// Loads a ballot scheme's rules once the log needs them.

/** @import { SchemeAudit } from "../../schemes/interface.mjs" */

/** @type {Record<string, SchemeAudit>} */
const loaded = {};

/** @param {string} name That of a known scheme. */
export async function loadAudit(name) {
  loaded[name] ??= (await import(`../../schemes/${name}/audit/index.mjs`)).AUDIT;
  return loaded[name];
}
