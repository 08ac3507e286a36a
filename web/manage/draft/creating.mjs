// @ts-check
// Creates a new election exactly once, however often an answer is lost, the page is reloaded or a button is pressed.

import { api, Refused } from "../../ui/api.mjs";
import { bodyOf, changes } from "../contests/draft.mjs";

/**
 * @typedef {import("#api").Schemas["ElectionView"]} Election
 * @typedef {{key: string, body?: Record<string, unknown>}} Request The Idempotency-Key, and what was first sent with it.
 */

/** @returns {Request} */
export const newRequest = () => ({ key: crypto.randomUUID() });

/**
 * Repeats the first request unchanged, and then amends the election with whatever was typed since. Throws Refused, NoAnswer.
 * @param {import("../contests/draft.mjs").Draft & {request: Request}} draft As it is typed. @param {() => void} keep Stores it in the browser.
 * @returns {Promise<Election>}
 */
export async function createElection(draft, keep) {
  const body = bodyOf(draft);
  const first = draft.request.body ?? body;
  const changed = changes(first, body);
  const isChanged = Object.keys(changed).length > 0;
  const startOver = () => {
    draft.request = newRequest();
    keep();
  };
  draft.request.body = first;
  keep();
  /** @type {Election} */
  let election;
  try {
    const headers = { "Idempotency-Key": draft.request.key };
    election = await (await api.ask("POST", "/api/elections?unfinished=1", first, headers)).json();
  } catch (error) {
    // Without an answer or a login, nobody knows what became of the first request.
    if (!(error instanceof Refused) || error.status === 401 || error.status === 403) throw error;
    startOver();
    if (isChanged || error.refusal === "IdempotencyKeyReused") return createElection(draft, keep);
    throw error;
  }
  if (election.status === "cancelled" || (isChanged && election.status !== "draft")) {
    startOver(); // That one was deleted, or opened in another tab with other words.
    return createElection(draft, keep);
  }
  return isChanged ? api.patch(`/api/elections/${election.id}`, changed) : election;
}
