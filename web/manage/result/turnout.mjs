// How the votes came in, as the public log has it.

import { api } from "../../ui/api.mjs";

/** @returns {Promise<{at: string, cast: number}[]>} In order of their time, up to now. */
export async function turnoutOf({ id, status, cast }) {
  const { points } = await api.get(`/api/elections/${id}/turnout`);
  return status === "open" || !points.length ? [...points, { at: new Date().toISOString(), cast }] : points;
}
