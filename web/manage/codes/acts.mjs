// What an organiser does to an election. Every such request is made here, with a signed order where one is needed.

import { timeLimit } from "../../lib/client/nodes.mjs";
import { api, shortForm } from "../../ui/api.mjs";
import { loadCodeTools } from "./loading.mjs";

/** A million voters take about a minute to open. To ask another node meanwhile would begin it all again. */
const OPENING_MS = 300_000;
const PATIENCE_MS = 14 * 86_400_000;

/** From the opening on; with the way "mail" only to give codes. */
function needsOrder({ id, meeting, status, way }, name) {
  if (meeting === id) return name === "codes";
  if (way === "mail") return name === "codes" && status !== "draft";
  return name === "open" || status !== "draft";
}

/**
 * Whether a vote's meeting has declared its code file lost. Outside the room, a vote that has no order shows that.
 * @param {import("../desk.mjs").Desk} desk @param {any} vote @param {string} name
 */
function goesOnUnsigned({ meeting }, vote, name) {
  const isLost = meeting ? meeting.code_file_lost_at : vote.meeting && vote.eid && vote.orders?.number === 0;
  return Boolean(isLost) && ["open", "close", "cancel", "annul", "give-up", "paper/ballots"].includes(name);
}

/** A count that waits for the organiser needs no code file from 14 days after the deadline. @param {any} election */
const isCountOverdue = ({ counts_at: counts, closes_at: closes }) =>
  !counts && Date.now() >= Date.parse(closes) + PATIENCE_MS;

/**
 * Does it, and asks for the code file if that takes an order. Throws Stopped, Refused, NoAnswer.
 * @param {import("../desk.mjs").Desk} desk
 * @param {string} name As in `ACTS` of orders.mjs.
 * @param {any} [election] Another than the one at hand: a vote of its meeting.
 * @param {string} [shortener] A query parameter that shortens the answer.
 * @returns {Promise<any>} What the route answers.
 */
export async function act(desk, name, body = {}, election = desk.election, shortener = "") {
  const path = `/api/elections/${election.id}`;
  const isExempt = goesOnUnsigned(desk, election, name) || (name === "count" && isCountOverdue(election));
  const query =
    needsOrder(election, name) && !isExempt
      ? `?order=${await (await loadCodeTools()).orderFor(desk, election, name, body)}`
      : "";
  if (name === "remove") {
    const version = body.version === undefined ? "" : `${query ? "&" : "?"}version=${body.version}`;
    return api.delete(`${path}/roll/${body.voter}${query}${version}`);
  }
  if (name === "open") return patiently(`${path}/open${query}`, body);
  const address = `${path}/${name}${query}`;
  return shortener ? shortForm(address, shortener, (to) => api.post(to, body)) : api.post(address, body);
}

/** As `api.post`, for the opening. */
export async function patiently(path, body) {
  return (await api.ask("POST", path, body, {}, { signal: timeLimit(OPENING_MS) })).json();
}
