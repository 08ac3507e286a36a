// @ts-check
// Opens the log as every page must: with the recoveries that came with the page.

import { Log } from "../lib/client/log.mjs";
import { acceptedRecoveries } from "./api.mjs";

/**
 * @param {string[]} nodes @param {import("../lib/client/store.mjs").Store} store
 * @param {import("../lib/client/account.mjs").Account | null} [member] See `Reader`.
 */
export const openLog = (nodes, store, member = null) => Log.open(nodes, null, store, member, { acceptedRecoveries });
