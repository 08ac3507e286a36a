// @ts-check
// Follows the events of the log, for as long as the caller likes and whatever happens to single nodes.

import { NoAnswer, send, serverSentEvents } from "./nodes.mjs";

/** @import { Account } from "./account.mjs" */
/**
 * @typedef {import("#api").Schemas["LedgerEvent"]} LedgerEvent
 * @typedef {{kinds?: string[], election?: string}} EventFilter
 */

/** A node gives a sign of life at least every fifteen seconds. */
const SILENCE_MS = 25_000;
const RECONNECT_MS = 1000;

/** @param {EventFilter} filter @param {Record<string, number>} range */
export function eventsPath({ kinds = [], election }, range) {
  const query = new URLSearchParams(Object.entries(range).map(([name, value]) => [name, String(value)]));
  if (kinds.length) query.set("kind", kinds.join(","));
  if (election) query.set("election", election);
  return /** @type {const} */ (`/api/ledger/events?${query}`);
}

/**
 * Every matching event from the index `from` on, once and in order, until `signal` aborts. Throws Refused.
 * @param {Account} account @param {EventFilter & {from?: number, signal?: AbortSignal}} [options]
 * @returns {AsyncGenerator<LedgerEvent, void>}
 */
export async function* followEvents(account, { from = 1, signal, ...filter } = {}) {
  let position = from;
  for (let turn = 0; !signal?.aborted; turn++) {
    const node = account.nodes[turn % account.nodes.length];
    try {
      for await (const event of oneStream(account, node, eventsPath(filter, { from: position }), signal)) {
        if (signal?.aborted) return;
        position = event.index + 1;
        account.noteIndex(event.index); // What the caller reads because of an event must not be older.
        yield event;
      }
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
    }
    if (!signal?.aborted) await new Promise((resolve) => setTimeout(resolve, Math.random() * RECONNECT_MS));
  }
}

/**
 * @param {Account} account @param {string} node @param {string} path @param {AbortSignal} [signal]
 * @returns {AsyncGenerator<LedgerEvent, void>}
 */
async function* oneStream(account, node, path, signal) {
  const connection = new AbortController();
  const disconnect = () => connection.abort();
  signal?.addEventListener("abort", disconnect);
  let silence = setTimeout(disconnect, SILENCE_MS);
  try {
    const headers = new Headers({ Accept: "text/event-stream" });
    const token = await account.accessToken();
    if (token) headers.set("Authorization", `Bearer ${token}`);
    for await (const messages of serverSentEvents(await send([node], path, { headers, signal: connection.signal }))) {
      clearTimeout(silence);
      for (const { data } of messages) if (data) yield JSON.parse(data);
      silence = setTimeout(disconnect, SILENCE_MS);
    }
  } finally {
    clearTimeout(silence);
    signal?.removeEventListener("abort", disconnect);
    disconnect();
  }
}
