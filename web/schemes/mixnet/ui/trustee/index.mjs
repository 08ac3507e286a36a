// @ts-check
// A trustee's page for the mix-net: the trustees make a key together, and after the close they shuffle and decrypt.

import { Session } from "./session.mjs";
import { stepsView } from "./steps.mjs";

/** @import { OpenDuties } from "../../../interface.mjs" */

/** @type {OpenDuties} */
export async function openDuties(page, shown) {
  await page.learn("trustee-mixnet"); // If this fails, no session must be left running.
  const session = new Session(page, shown);
  await session.start();
  return { election: session.election, view: () => stepsView(session) };
}
