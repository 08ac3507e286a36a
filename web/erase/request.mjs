// @ts-check
// An erasure and its preview search all records, which can take longer than other requests may.

import { timeLimit } from "../lib/client/nodes.mjs";
import { api } from "../ui/api.mjs";

const PATIENCE_MS = 300_000;

/** Null for an answer without content. @param {"GET" | "POST"} method @param {string} path @param {object} [body] */
export async function askPatiently(method, path, body) {
  const response = await api.ask(method, path, body, {}, { signal: timeLimit(PATIENCE_MS) });
  return response.json();
}
