// @ts-check
// Loads the console's part of a ballot scheme.

import { NEWER } from "../../lib/format/newer.mjs";
import { schemeOf, TRUSTEE_SCHEME } from "../../lib/scheme/name.mjs";
import { SCHEMES } from "../../schemes/index.mjs";

/** @import { SchemeConsole } from "../../schemes/interface.mjs" */

/** @param {{scheme?: string}} vote @returns {Promise<SchemeConsole>} */
export async function loadScheme(vote) {
  const name = schemeOf(vote);
  if (!Object.hasOwn(SCHEMES, name)) throw new Error(NEWER);
  return (await import(`../../schemes/${name}/ui/console.mjs`)).CONSOLE;
}

const loadTrusteeScheme = async () =>
  /** @type {Required<SchemeConsole>} */ (await loadScheme({ scheme: TRUSTEE_SCHEME }));

export const loadOwnKey = async () => (await loadTrusteeScheme()).loadOwnKey();

export const loadOwnCount = async () => (await loadTrusteeScheme()).loadOwnCount();
