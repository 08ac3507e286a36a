// @ts-check
// A trustee's page for the mix-net: the trustees make a key together, and after the close they shuffle and decrypt.

import { Session } from "./session.mjs";
import { stepsView } from "./steps.mjs";

/** @import { OpenDuties } from "../../../interface.mjs" */

/** @type {OpenDuties} */
export async function openDuties(page, shown) {
  const session = new Session(page, shown);
  await Promise.all([page.learn("trustee-mixnet"), session.start()]);
  return { election: session.election, view: () => stepsView(session) };
}
