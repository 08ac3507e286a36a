// Proxies by name, for the console's screens.

import { labelOf } from "../../lists/members.mjs";
import { api } from "../../ui/api.mjs";
import { t } from "../../ui/i18n.mjs";
import { membersOf } from "../codes/names.mjs";

/** A member as the API names one. With the way "code" only the code file knows more than the id. */
export function nameIn(file, member) {
  const { number, name, email } = (file && membersOf(file).get(member.id)) || member;
  return labelOf({ number, name, email: name ? "" : email }) || (member.erased ? t("named.erased") : member.id);
}

/** Null where none are allowed. @param {import("../desk.mjs").Desk} desk @returns {Promise<import("#api").Schemas["CommitteeProxyList"] | null>} */
export const readProxies = async (desk) => (desk.election.proxies ? api.get(`${desk.path}/proxies`) : null);
