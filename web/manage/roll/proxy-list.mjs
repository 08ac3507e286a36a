// Proxies by name, for the console's screens.

import { base64url, unbase64url } from "../../lib/format/bytes.mjs";
import { labelOf } from "../../lists/members.mjs";
import { api } from "../../ui/api.mjs";
import { t } from "../../ui/i18n.mjs";
import { membersOf } from "../parts/names.mjs";

/**
 * @typedef {import("#api").Schemas["CommitteeProxyList"]} ProxyList
 * @typedef {(said: string, work: () => Promise<unknown>, words?: Record<string, string>) => Promise<boolean>} Change
 *   Does the work, reads the list again, and shows the message `said`. `words` has the messages for some refusals.
 */

/** A member as the API names one. With the way "code" only the code file knows more than the id. */
export function nameIn(file, member) {
  const { number, name, email } = (file && membersOf(file).get(member.id)) || member;
  return labelOf({ number, name, email: name ? "" : email }) || (member.erased ? t("named.erased") : member.id);
}

/** Null where none are allowed. @param {import("../desk.mjs").Desk} desk @returns {Promise<ProxyList | null>} */
export const readProxies = async (desk) => (desk.election.proxies ? api.get(`${desk.path}/proxies`) : null);

/** Lists the proxies that this member holds. @param {ProxyList} list @param {{id: string}} member */
export const heldBy = ({ proxies }, { id }) => proxies.filter(({ holder }) => holder.id === id);

/** Whether the named holder has as many proxies as the cap allows. @param {ProxyList} list */
export const isAtCap = (list) =>
  Boolean(list.named_holder && heldBy(list, list.named_holder.member).length >= list.most);

/** Sorts proxies into one list for each holder. @param {ProxyList["proxies"]} proxies */
export function byHolder(proxies) {
  const holders = new Set(proxies.map(({ holder }) => holder.id));
  return [...holders].map((id) => proxies.filter(({ holder }) => holder.id === id));
}

/**
 * Returns the query with the code file's signature on giving a proxy, or on taking it back.
 * @param {import("../desk.mjs").Desk} desk @param {typeof import("../../lib/format/proxy.mjs").giving} words
 * @param {string} member @param {string} holder @param {number} turn
 */
export async function signedQuery(desk, words, member, holder, turn) {
  const message = words(unbase64url(desk.election.id), unbase64url(member), unbase64url(holder), turn);
  const key = await desk.codes.key();
  return `?signature=${base64url(await key.sign(message))}`;
}
