// @ts-check
// A trustee's page for blind signatures: a key is enrolled before the opening, and released after the close.

import { agendaView } from "./agenda.mjs";
import { Office } from "./office.mjs";
import { Sitting } from "./sitting.mjs";
import { stepsView } from "./steps.mjs";

/** @import { OpenDuties } from "../../../interface.mjs" */

/** @type {OpenDuties} */
export async function openDuties(page, { id, meeting }) {
  const office = meeting ? new Sitting(page, meeting) : new Office(page, id);
  await office.load();
  const view = () => (office instanceof Sitting ? agendaView(office) : stepsView(office));
  return { election: /** @type {any} */ (office.election), view };
}
