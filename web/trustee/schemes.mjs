// @ts-check
// What a trustee has to do depends on the ballot scheme, which has the screens for it.

import { secretSchemeOf } from "../lib/scheme/name.mjs";
import { SCHEMES } from "../schemes/index.mjs";

/** @import { OpenDuties } from "../schemes/interface.mjs" */

/** @type {OpenDuties} */
export const openDuties = async (page, shown) => {
  const name = secretSchemeOf(shown); // A meeting of named votes has trustees only for its secret ones.
  if (!Object.hasOwn(SCHEMES, name) || SCHEMES[name].trustees === "none") throw new Error("stranger");
  return (await import(`../schemes/${name}/ui/trustee/index.mjs`)).openDuties(page, shown);
};
