// @ts-check
// Who will be able to read a vote. That depends on the server, and not on the audience of the result page.

import { isForMembers } from "../../ui/api.mjs";
import { t } from "../../ui/i18n.mjs";

let forMembers = false;

/** Call it before `readersRow`. Throws Refused, NoAnswer. */
export async function readReaders() {
  forMembers = await isForMembers();
}

/** @param {{contact?: string}} draft */
export function readersRow({ contact }) {
  const readers = forMembers ? "readers.members" : "readers.anybody";
  return { label: t("readers"), text: t(contact ? `${readers}.contact` : readers) };
}
